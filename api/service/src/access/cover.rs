//! Cover for leave: which posts a colleague takes over on which case. The holders of a post and a caller's scope both ask here.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_store::ids::CaseId;

use super::claims::Claim;
use crate::records::Case;

/// One person covers for another until a day.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cover {
    pub absent: String,
    pub by: String,
    pub until: NaiveDate,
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

impl Cover {
    /// Whether the colleague has a post on a case, which names these people in it. Cover gives no post on a restricted case, and
    /// no second post to the child's own worker.
    #[must_use]
    pub fn gives(&self, post: &str, named: &[String], case: Allocation<'_>, on: NaiveDate) -> bool {
        let manages =
            post == TEAM_MANAGER && case.team.is_some() && case.team == self.team.as_ref();
        (manages || named.contains(&self.absent))
            && on <= self.until
            && !case.is_restricted
            && case.worker != Some(&self.by)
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

    /// The same with the cover among these claims.
    pub(super) fn and(&self, claims: &[Claim]) -> Self {
        let own = claims.iter().filter(|it| it.is_cover).filter_map(|claim| {
            let post = [SOCIAL_WORKER, TEAM_MANAGER].into_iter().find(|it| *it == claim.post)?;
            Some((claim.case_id, post))
        });
        Self(self.0.iter().copied().chain(own).collect())
    }
}
