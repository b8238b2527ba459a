//! A line of the destruction log with the protections of one child.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use serde::{Deserialize, Serialize};

use crate::protections::access::record::CaseAccess;
use crate::protections::causes::Restriction;
use crate::protections::holds::record::Hold;

/// A case, or `None` for the whole council.
pub type Protected = Option<CaseId>;

/// For each case, and for the council, the audit position of the last event that may have changed its protections.
pub(super) type Positions = BTreeMap<Protected, i64>;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Protections {
    pub council: CouncilCode,
    /// A case and then its merged duplicates, or the council.
    pub protects: Vec<Protected>,
    pub position: i64,
    pub restricted: bool,
    /// Why it is restricted. Versions before 2.0 did not log that.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub restrictions: Vec<Restriction>,
    /// The holds that are not released.
    pub holds: Vec<Hold>,
    /// Access and exclusions. A revoked grant keeps a post from giving access.
    pub access: Vec<CaseAccess>,
    /// The ids of the staff whom the case names.
    #[serde(default)]
    pub(super) named: Vec<String>,
    /// Digests of the child's references, by which the child is recognised if a restore loses the case.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub digests: Vec<String>,
    /// The time and the user of the event at `position`. Versions before 1.2 did not log them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changed_at: Option<DateTime<Utc>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changed_by: Option<String>,
}

impl Protections {
    pub(super) fn case_id(&self) -> Option<CaseId> {
        self.protects.first().copied().flatten()
    }

    /// Whether it has the same restriction, staff, holds and access.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        let state = |it: &CaseAccess| (it.id, it.revoked_at.is_some());
        let cause = |it: &Restriction| it.cause;
        self.protects == other.protects
            && self.restricted == other.restricted
            && self.restrictions.iter().map(cause).eq(other.restrictions.iter().map(cause))
            && self.named == other.named
            && self.holds.iter().map(|it| it.id).eq(other.holds.iter().map(|it| it.id))
            && self.access.iter().map(state).eq(other.access.iter().map(state))
    }

    pub(super) fn is_empty(&self) -> bool {
        !self.restricted
            && self.holds.is_empty()
            && self.access.iter().all(|it| it.revoked_at.is_some())
    }
}

/// The newest line for each case.
pub(super) fn latest(lines: &[Protections]) -> BTreeMap<Protected, &Protections> {
    let mut lines: Vec<&Protections> = lines.iter().collect();
    lines.sort_by_key(|line| line.position);
    lines.into_iter().flat_map(|line| line.protects.iter().map(move |it| (*it, line))).collect()
}
