//! Cover for leave: decides which of an absent person's posts a colleague takes over on which case.
//!
//! Both the caller's scope and the look-up of who holds a post use this rule.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_store::ids::CaseId;
use serde::{Deserialize, Serialize};

use super::claims::Claim;
use crate::records::Case;

/// The days on which a colleague covers. A person's record stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CoverPeriod {
    /// The user id of the colleague.
    #[serde(rename = "coveredBy")]
    pub by: String,
    /// The first day; `None` if the cover began as soon as it was arranged.
    #[serde(rename = "coveredFrom")]
    pub from: Option<NaiveDate>,
    #[serde(rename = "coveredUntil")]
    pub until: NaiveDate,
}

/// One person covers for another.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cover {
    pub absent: String,
    pub period: CoverPeriod,
    /// The team that the absent person manages.
    pub team: Option<String>,
}

/// The fields of a case on which cover depends.
#[derive(Debug, Clone, Copy)]
pub struct Allocation<'a> {
    pub is_restricted: bool,
    pub worker: Option<&'a String>,
    pub team: Option<&'a String>,
}

/// The cases in which a caller covers for the social worker or the manager, each with that post.
#[derive(Debug, Clone, Default)]
pub(super) struct Covering(Arc<[(CaseId, &'static str)]>);

impl CoverPeriod {
    #[must_use]
    pub fn includes(&self, day: NaiveDate) -> bool {
        self.from <= Some(day) && day <= self.until
    }

    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        self.from <= Some(other.until) && other.from <= Some(self.until)
    }
}

impl Cover {
    /// Whether this cover gives the colleague a post on a case; `named` are the people whom the case names in that post. Cover
    /// gives no post on a restricted case, and no second post to the child's own worker.
    #[must_use]
    pub fn gives(&self, post: &str, named: &[String], case: Allocation<'_>, on: NaiveDate) -> bool {
        let manages =
            post == TEAM_MANAGER && case.team.is_some() && case.team == self.team.as_ref();
        (manages || named.contains(&self.absent))
            && self.period.includes(on)
            && !case.is_restricted
            && case.worker != Some(&self.period.by)
    }
}

impl<'a> From<&'a Case> for Allocation<'a> {
    fn from(case: &'a Case) -> Self {
        Self {
            is_restricted: case.restricted,
            worker: case.social_worker.as_ref(),
            team: case.team.as_ref(),
        }
    }
}

impl Covering {
    pub(super) fn has(&self, case_id: CaseId, post: &str) -> bool {
        self.0.iter().any(|it| it.0 == case_id && it.1 == post)
    }

    /// Adds the cases and posts that these claims give as cover.
    pub(super) fn and(&self, claims: &[Claim]) -> Self {
        let own = claims.iter().filter(|it| it.is_cover).filter_map(|claim| {
            let post = [SOCIAL_WORKER, TEAM_MANAGER].into_iter().find(|it| *it == claim.post)?;
            Some((claim.case_id, post))
        });
        Self(self.0.iter().copied().chain(own).collect())
    }
}
