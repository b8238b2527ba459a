//! The case record, and the filters, sort orders and scope of its queries.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::case;
pub use permanence_core::case::CaseStatus;
use serde::{Deserialize, Serialize};

use super::store::folded;
use crate::store::ids::{CaseId, RecordIds};

/// A child's case.
pub type Case = case::Case<RecordIds>;

/// The cases that a caller may see; every list and look-up starts from it. The members add up, without the hidden cases.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CaseScope {
    /// All cases of the council.
    pub all: bool,
    /// Cases of this social worker.
    pub worker: Option<String>,
    /// Cases of any of these teams.
    pub teams: Vec<String>,
    /// Cases booked on sittings that this person attends.
    pub person: Option<String>,
    /// These cases.
    pub cases: Vec<CaseId>,
    /// Restricted cases to which the caller has no access, and cases from which they are excluded.
    pub hidden: Vec<CaseId>,
}

impl CaseScope {
    /// All cases of the council.
    #[must_use]
    pub fn all() -> Self {
        Self { all: true, ..Self::default() }
    }

    /// Whether no case of the council is outside it.
    #[must_use]
    pub fn is_whole_council(&self) -> bool {
        self.all && self.hidden.is_empty()
    }
}

/// Filter for a list of cases; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct CaseFilter {
    /// Matches any of these values.
    pub status: Vec<CaseStatus>,
    /// Matches any of these values.
    pub social_worker: Vec<String>,
    /// Matches any of these values.
    pub team: Vec<String>,
    /// Matches any of these values.
    pub service: Vec<String>,
    /// Exactly this reference.
    pub reference: Option<String>,
    /// Prefix of the family name, in any letter case.
    pub family_name: Option<String>,
    /// Prefix of the given names, in any letter case.
    pub given_name: Option<String>,
    /// Date of birth.
    pub date_of_birth: Option<NaiveDate>,
    /// Changed at or after this time, also by a change of one of their records.
    pub updated_from: Option<DateTime<Utc>>,
}

/// Sort orders for lists of cases; the id breaks ties.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum CaseSort {
    /// By creation.
    #[default]
    Created,
    /// By the council's reference.
    Reference,
    /// By family name.
    FamilyName,
    /// By last change.
    Updated,
}

/// Position of the last case of a page, as far as its sort order needs it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CaseCursor {
    /// In order of creation.
    Created(CaseId),
    /// In order of reference.
    Reference(String, CaseId),
    /// In order of folded family name.
    FamilyName(String, CaseId),
    /// In order of the last change.
    Updated(DateTime<Utc>, CaseId),
}

impl CaseCursor {
    /// Position of a case in a sort order.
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

/// Request for a page of cases.
#[derive(Debug, Clone, Copy)]
pub struct CasePage<'a> {
    /// Sort order; a cursor of another order is ignored.
    pub sort: CaseSort,
    /// Reverses the order.
    pub descending: bool,
    /// Position of the last case of the previous page.
    pub after: Option<&'a CaseCursor>,
    /// Maximum number of entries.
    pub limit: i64,
}
