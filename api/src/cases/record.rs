//! The case record, and the filters, sort orders and scope of its queries.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use serde::{Deserialize, Serialize};

use super::store::folded;
use crate::external::record::{ExternalRef, refs_in};
use crate::store::ids::CaseId;

/// Status of a case.
#[dto(code)]
pub enum CaseStatus {
    /// The case is active.
    Open,
    /// The case is closed; no more work is done on it.
    Closed,
}

/// A child's case. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Case {
    /// Unique id.
    pub id: CaseId,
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

impl Case {
    /// Its ids in other systems.
    #[must_use]
    pub fn external_refs(&self) -> Vec<ExternalRef> {
        refs_in(&self.details)
    }

    /// The child's names, or a note that they are not recorded.
    #[must_use]
    pub fn full_name(&self) -> String {
        let names = [&self.given_name, &self.family_name];
        let names: Vec<&str> = names.into_iter().flatten().map(String::as_str).collect();
        if names.is_empty() { "(name not recorded)".to_owned() } else { names.join(" ") }
    }
}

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
