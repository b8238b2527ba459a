//! A child in care, as a panel sees the child.

use chrono::{DateTime, NaiveDate, Utc};
use serde::{Deserialize, Serialize};

use crate::codes::codes;
use crate::ids::Ids;

/// Member of a record's further details that lists its ids in other systems.
pub const EXTERNAL_REFS: &str = "externalRefs";

codes! {
    CaseStatus: "Status of a case.";
    Open = "open": "The case is active.",
    Closed = "closed": "The case is closed; no more work is done on it.",
}

/// A child's case. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Case<I: Ids> {
    /// Unique id.
    pub id: I::Case,
    /// The council's reference for the case.
    pub reference: String,
    /// Given names.
    pub given_name: Option<String>,
    /// Family name.
    pub family_name: Option<String>,
    /// Date of birth.
    pub date_of_birth: Option<NaiveDate>,
    /// Sex as recorded by the council, a code.
    pub sex: Option<String>,
    /// Social worker, by the council's id.
    pub social_worker: Option<String>,
    /// Team, a code.
    pub team: Option<String>,
    /// Service, a code.
    pub service: Option<String>,
    /// Status.
    pub status: CaseStatus,
    /// Date of closure.
    pub closed_on: Option<NaiveDate>,
    /// Reason for closure.
    pub closed_reason: Option<String>,
    /// Where the case was first recorded: `api` or an import.
    pub source: String,
    /// Further details.
    pub details: serde_json::Value,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Whether it is hidden from everyone without access to it.
    #[serde(default)]
    pub restricted: bool,
}

impl<I: Ids> Case<I> {
    /// Its ids in other systems.
    pub fn external_refs(&self) -> Vec<I::External> {
        let refs = self.details.get(EXTERNAL_REFS).cloned();
        refs.and_then(|refs| serde_json::from_value(refs).ok()).unwrap_or_default()
    }

    /// The child's names, or a note that they are not recorded.
    pub fn full_name(&self) -> String {
        let names = [&self.given_name, &self.family_name];
        let names: Vec<&str> = names.into_iter().flatten().map(String::as_str).collect();
        if names.is_empty() { "(name not recorded)".to_owned() } else { names.join(" ") }
    }
}
