//! Facts of a case: set by users, or taken from lists of other sources.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::FactName;
use permanence_core::care::FactSource;
use permanence_returns::SourceFact;
use permanence_store::ids::CaseId;
use serde::{Deserialize, Serialize};

/// The source of a fact that was imported from a table.
pub const FROM_TABLE: &str = "imported_table";

/// A fact of a case. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CaseFact {
    pub case_id: CaseId,
    /// Name, in snake case.
    pub name: FactName,
    /// Value, in the format of the fact's type; `null` means "known to be none".
    pub value: serde_json::Value,
    /// First day on which the value applies; `None` if it applies to every day.
    pub dated_on: Option<NaiveDate>,
    pub source: String,
    pub note: Option<String>,
    pub recorded_at: DateTime<Utc>,
    pub version: i64,
    /// Date on which it was withdrawn; the values of the other sources apply since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withdrawn_on: Option<NaiveDate>,
}

/// The facts that one imported list reports about a case. The audit log stores their JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ListedFacts {
    pub case_id: CaseId,
    pub source: FactSource,
    pub list: String,
    /// Date for which the list reports the facts.
    pub known_on: NaiveDate,
    pub facts: Vec<SourceFact>,
    /// Name of the imported file.
    pub file: String,
    /// Row in that file; the header is row 1.
    pub line: i64,
    pub version: i64,
    /// Time of the import.
    pub recorded_at: DateTime<Utc>,
}

impl ListedFacts {
    /// Whether this is the empty row that remains when the import of the list was undone.
    pub fn is_undone(&self) -> bool {
        self.known_on == NaiveDate::default()
    }
}
