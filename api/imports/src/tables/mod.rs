//! Plain tables of a council's own spreadsheets: staff, allocations, facts and the other [kinds](kinds::KINDS).
//!
//! A mapping, or the standard headings, divide each sheet into parts of one kind. The rows about a child are then compared with
//! the records. What a user entered stays.
//!
//! An action that a later table completes without a date is completed on that day. If a user has ended an action, an
//! open row with a new due date is a new action.
//!
//! The request checks the mapping, so a wrong heading is a 422. An import never widens the importer's own access.

mod actions;
mod allocations;
pub(crate) mod check;
mod days;
mod decisions;
mod facts;
pub(crate) mod history;
pub(crate) mod ids;
pub(crate) mod kinds;
pub(crate) mod mapping;
pub(crate) mod numbers;
mod own_workbook;
pub(crate) mod parts;
mod people;
pub(crate) mod records;
pub(crate) mod row;
pub(crate) mod staff;
mod store;
pub mod translation;
pub(crate) mod undo;
pub mod views;

use std::sync::OnceLock;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_service::CouncilContext;
use permanence_store::ids::ImportId;
use serde::{Deserialize, Serialize};

use self::history::History;
use self::mapping::Mapping;
use self::numbers::Numbers;
use self::records::Record;
use crate::staff::Staff;

/// What the tables of an import need from its request. It is stored with the progress until the import ends.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Request {
    pub(crate) mapping: Mapping,
    /// `None` if the server reads the files itself, as from a watched folder.
    pub(crate) sender: Option<Sender>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Sender {
    /// Whether they may change every case anyway, so that an allocation gives them nothing.
    pub(crate) changes_cases: bool,
    pub(crate) manages_people: bool,
    pub(crate) teams: Vec<String>,
}

/// What all rows of one import share.
pub(crate) struct Run {
    pub(crate) context: CouncilContext,
    pub(crate) import: ImportId,
    pub(crate) now: DateTime<Utc>,
    pub(crate) today: NaiveDate,
    pub(crate) sender: Option<Sender>,
    /// The council's people, with those of this import.
    pub(crate) staff: Staff,
    pub(crate) numbers: Numbers,
    /// The outcomes that the council's policy allows, once a row has needed them.
    pub(crate) outcomes: OnceLock<Vec<Code>>,
}

/// The changes to one child's records.
pub(crate) struct Plan<'a> {
    pub(crate) run: &'a Run,
    pub(crate) case: Case,
    pub(crate) history: &'a History,
    /// The other new and changed records, each with its next version.
    pub(crate) records: Vec<Record>,
}
