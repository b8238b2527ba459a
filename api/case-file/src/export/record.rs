//! The export of a case: its records, each with the parts that an officer must check before the child gets a copy.

use std::collections::BTreeMap;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_store::ids::SittingId;

use crate::history::service::RecordVersion;

/// Everything that is held on a child.
#[derive(Debug, Clone, PartialEq)]
pub struct CaseExport {
    pub at: DateTime<Utc>,
    /// The case first, then its records, grouped by kind.
    pub records: Vec<ExportedRecord>,
    pub readers: Vec<ReadsOfRole>,
    /// Each letter as it was issued.
    pub letters: Vec<ExportedRecord>,
    /// The earlier values of the records and the reasons for changes, oldest first.
    pub changes: Vec<ExportedRecord>,
    /// The panel and the day of each sitting that the records name.
    pub(super) sittings: BTreeMap<SittingId, (Code, NaiveDate)>,
    /// The role in which each user last changed a record.
    pub(super) roles: BTreeMap<String, String>,
}

/// A record with the parts that have to be checked.
#[derive(Debug, Clone, PartialEq)]
pub struct ExportedRecord {
    pub record: RecordVersion,
    /// The parts that an officer must check before the record is given out.
    pub marks: Marks,
}

/// Parts of a record that have to be checked, as JSON Pointers. The empty pointer is the whole record.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Marks {
    /// Parts that may be withheld.
    pub restricted: Vec<String>,
    /// Parts about other people, and free text that may name them.
    pub third_party: Vec<String>,
    /// The parts that an officer can choose, each before those inside it.
    pub parts: Vec<ExportPart>,
}

/// A part of a record that `omit` or `keep` can name.
#[dto]
#[derive(PartialEq, Eq)]
pub struct ExportPart {
    /// Id of the part. Parts with the same content have the same id.
    #[rule(len(8, 8))]
    #[schema(example = "3fa9c1d2")]
    pub id: String,
    /// Its place, as a JSON Pointer. An empty pointer is the whole record.
    #[rule(len(0, 2000))]
    #[schema(example = "/rationale")]
    pub pointer: String,
    /// The kind as which it counts if it is left out.
    pub kind: LeftOutKind,
}

/// Kind of the parts that a copy leaves out.
#[dto(code)]
pub enum LeftOutKind {
    /// Legal advice, privileged minutes, the protection of the case, files of withdrawn papers, copies of such text, and whole records.
    Restricted,
    /// Names of other people, and details about them.
    OtherPeople,
    /// Free text, which may name other people.
    FreeText,
    /// The text of a letter.
    Letter,
    /// The files of a paper.
    Files,
}

/// The people of one role who read the records.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReadsOfRole {
    /// Role; `None` for callers without one.
    pub role: Option<String>,
    /// Number of people and systems.
    pub people: usize,
    pub reads: usize,
    /// Time of the last read.
    pub last_at: DateTime<Utc>,
}
