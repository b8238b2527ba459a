//! A person's access to a restricted case.

use chrono::{DateTime, Utc};
use permanence_store::ids::{CaseAccessId, CaseId};
use serde::{Deserialize, Serialize};

/// Access of a person to a restricted case, or their exclusion from a case. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CaseAccess {
    pub id: CaseAccessId,
    pub case_id: CaseId,
    /// The person, by the `sub` claim of their tokens.
    pub person: String,
    pub reason: String,
    /// Whether the person took the access in an emergency.
    pub emergency: bool,
    /// Whether it excludes the person from the case, whatever access they have.
    #[serde(default)]
    pub excluded: bool,
    /// The caller who gave it.
    pub granted_by: String,
    /// End of the access; `None` if it is open-ended.
    pub until_at: Option<DateTime<Utc>>,
    /// Time at which it was taken back.
    pub revoked_at: Option<DateTime<Utc>>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// Filter for a list of accesses; an empty member does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AccessFilter {
    pub case_id: Option<CaseId>,
    pub person: Option<String>,
    /// Access that was taken in an emergency, or that was granted.
    pub emergency: Option<bool>,
    /// Exclusions, or access.
    pub excluded: Option<bool>,
    /// Not those of these cases.
    pub hidden: Vec<CaseId>,
}
