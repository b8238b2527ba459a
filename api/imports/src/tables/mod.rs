//! Imports a council's own spreadsheets, also called plain tables: staff, allocations, facts and the other [kinds](kinds::KINDS).
//!
//! A mapping, or the standard headings, say which tables a sheet contains (`sheet_tables`).
//! The rows about each child are then compared with the stored records, by one module for each kind. Users' edits are kept.
//! `work::plain` runs this comparison and writes the changes.
//!
//! An import never widens the importer's own access.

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
mod people;
pub(crate) mod records;
pub(crate) mod row;
pub(crate) mod sheet_tables;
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
use self::records::TableRecord;
use crate::staff::Staff;

/// The options of an import that its plain tables need. They are stored with the progress until the import ends.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct TableOptions {
    pub(crate) mapping: Mapping,
    /// The rights of the caller who sent the files. `None` if the server reads them itself, as from a watched folder.
    pub(crate) sender: Option<Sender>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Sender {
    /// Whether the sender may change every case anyway, so that an allocation cannot widen their access.
    pub(crate) changes_cases: bool,
    pub(crate) manages_people: bool,
    pub(crate) teams: Vec<String>,
}

/// The state that all rows of plain tables share during one import.
pub(crate) struct TablesContext {
    pub(crate) context: CouncilContext,
    pub(crate) import: ImportId,
    pub(crate) now: DateTime<Utc>,
    pub(crate) today: NaiveDate,
    pub(crate) sender: Option<Sender>,
    /// The council's people, including those whom this import has created.
    pub(crate) staff: Staff,
    pub(crate) numbers: Numbers,
    /// The outcomes that the council's policy allows, computed when a row first needs them.
    pub(crate) outcomes: OnceLock<Vec<Code>>,
}

/// One child's case and records, while the rows about that child are applied to them.
pub(crate) struct ChildChanges<'a> {
    pub(crate) run: &'a TablesContext,
    pub(crate) case: Case,
    pub(crate) history: &'a History,
    /// The new and changed records other than the case, each with its next version.
    pub(crate) records: Vec<TableRecord>,
}
