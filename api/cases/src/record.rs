//! The case record, and the filters and sort orders of its queries.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_service::external::record::{ExternalRef, read_refs, with_ref};
use permanence_store::ids::CaseId;
use serde::{Deserialize, Serialize};

pub use permanence_core::case::{CaseKind, CaseStatus};

pub use permanence_service::records::Case;
pub use permanence_store::CaseScope;

/// Filter for a list of cases; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct CaseFilter {
    pub status: Vec<CaseStatus>,
    /// A case without a kind counts as a child's.
    pub kind: Option<CaseKind>,
    pub social_worker: Vec<String>,
    pub team: Vec<String>,
    pub service: Vec<String>,
    /// Exactly this reference.
    pub reference: Option<String>,
    pub ids: Option<Vec<CaseId>>,
    pub date_of_birth: Option<NaiveDate>,
    /// Changed at or after this time, also by a change of one of their records.
    pub updated_from: Option<DateTime<Utc>>,
}

/// Sort orders for lists of cases; the id breaks ties.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum CaseSort {
    #[default]
    Created,
    Reference,
    FamilyName,
    Updated,
}

/// Position of the last case of a page, as far as its sort order needs it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CaseCursor {
    Created(CaseId),
    Reference(String, CaseId),
    /// In order of folded family name.
    FamilyName(String, CaseId),
    Updated(DateTime<Utc>, CaseId),
}

impl CaseCursor {
    #[must_use]
    pub fn at(case: &Case, sort: CaseSort) -> Self {
        match sort {
            CaseSort::Created => Self::Created(case.id),
            CaseSort::Reference => Self::Reference(case.reference.clone(), case.id),
            CaseSort::FamilyName => Self::FamilyName(folded(case.family_name.as_deref()), case.id),
            CaseSort::Updated => Self::Updated(case.updated_at, case.id),
        }
    }
}

#[derive(Debug, Clone, Copy)]
pub struct CasePage<'a> {
    /// Sort order; a cursor of another order is ignored.
    pub sort: CaseSort,
    pub descending: bool,
    /// Position of the last case of the previous page.
    pub after: Option<&'a CaseCursor>,
    pub limit: i64,
}

/// The member of a duplicate's details with the id of the case into which it was merged.
pub const MERGED_INTO: &str = "mergedInto";

#[must_use]
pub fn merged_into(case: &Case) -> Option<CaseId> {
    CaseId::deserialize(case.details.get(MERGED_INTO)?).ok()
}

/// A name in the form used for sorting.
pub fn folded(name: Option<&str>) -> String {
    name.map(|name| name.trim().to_lowercase()).unwrap_or_default()
}

/// The external ids of a record after a request that addressed it by `key`. The `sent` ids replace the stored ids of
/// the same systems, and the other stored ids stay.
#[must_use]
pub fn with_others(
    mut stored: Vec<ExternalRef>,
    sent: Vec<ExternalRef>,
    key: ExternalRef,
) -> Vec<ExternalRef> {
    let (sent, key) = (read_refs(&sent, &stored), key.read(&stored));
    // A merged case has several ids in one system, so the repeated key replaces none.
    let is_replaced =
        |one: &ExternalRef| sent.iter().any(|other| other.system == one.system && *other != key);
    stored.retain(|one| *one == key || sent.contains(one) || !is_replaced(one));
    stored.extend(sent);
    with_ref(stored, key)
}
