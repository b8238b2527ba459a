//! A grant of access to a restricted case, a loan of any case, or an exclusion.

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
    /// Whether it excludes the person from the case, even if they have access.
    #[serde(default)]
    pub excluded: bool,
    #[serde(rename = "grantedBy")]
    pub grant: Grant,
    /// End of the access; `None` if it is open-ended.
    pub until_at: Option<DateTime<Utc>>,
    /// Time at which it was taken back.
    pub revoked_at: Option<DateTime<Utc>>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    /// Set if the grant is a loan, which adds the case to the person's scope. Any other grant only lifts the restriction for a
    /// person whose scope already has the case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub loan: Option<Loan>,
}

/// What a loan of a case allows. The person's roles must allow it too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Loan {
    Read,
    Write,
}

impl Loan {
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
        }
    }

    #[must_use]
    pub fn from_code(code: &str) -> Option<Self> {
        [Self::Read, Self::Write].into_iter().find(|it| it.as_str() == code)
    }
}

/// Who gave a grant, and whether it ends with the person's post. Rows and audit events store both in one text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub struct Grant {
    /// The caller who gave the grant.
    pub by: String,
    /// Whether the grant is valid only while the case names the person.
    pub ends_with_post: bool,
}

impl CaseAccess {
    #[must_use]
    pub fn is_current(&self, now: DateTime<Utc>) -> bool {
        self.revoked_at.is_none() && self.until_at.is_none_or(|until| until > now)
    }
}

/// Precedes the caller in the stored form of a grant that ends with the post.
const WITH_POST: &str = "with-post:";

impl From<String> for Grant {
    fn from(stored: String) -> Self {
        match stored.strip_prefix(WITH_POST) {
            Some(by) => Self { by: by.to_owned(), ends_with_post: true },
            None => Self { by: stored, ends_with_post: false },
        }
    }
}

impl From<Grant> for String {
    fn from(grant: Grant) -> Self {
        if grant.ends_with_post { format!("{WITH_POST}{}", grant.by) } else { grant.by }
    }
}

crate::audited!(CaseAccess as CASE_ACCESS, case_id);
