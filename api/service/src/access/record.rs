//! A grant of access to a restricted case, or an exclusion.

use chrono::{DateTime, Utc};
use permanence_store::ids::{CaseAccessId, CaseId};
use serde::{Deserialize, Serialize};

/// Precedes the caller in `granted_by` if the access ends with the person's post. The released type cannot get a field for this.
pub const WITH_POST: &str = "with-post:";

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
    /// Whether it excludes the person from the case, even if they have access.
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

impl CaseAccess {
    #[must_use]
    pub fn is_current(&self, now: DateTime<Utc>) -> bool {
        self.revoked_at.is_none() && self.until_at.is_none_or(|until| until > now)
    }

    /// Whether it counts only while the case names the person.
    #[must_use]
    pub fn ends_with_post(&self) -> bool {
        self.granted_by.starts_with(WITH_POST)
    }
}

crate::audited!(CaseAccess as CASE_ACCESS, case_id);
