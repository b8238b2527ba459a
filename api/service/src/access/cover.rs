//! Cover for leave: which posts a colleague takes over on which case. The holders of a post and a caller's scope both ask here.

use std::cell::RefCell;

use chrono::NaiveDate;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_store::ids::CaseId;

use super::claims::Claim;
use crate::records::Case;

tokio::task_local! {
    /// That of the caller of the running request. The released type of a scope does not say why it has a case.
    static OF_REQUEST: RefCell<Covering>;
}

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
pub struct Covering(Vec<(CaseId, &'static str)>);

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
    /// That of the running request. Outside a request it is not known, and gives nothing.
    pub(crate) fn of_request() -> Self {
        OF_REQUEST.try_with(|it| it.borrow().clone()).unwrap_or_default()
    }

    /// Whether the caller of the running request covers this post on a case.
    pub(super) fn request_has(case_id: CaseId, post: &str) -> bool {
        let has =
            |own: &RefCell<Self>| own.borrow().0.iter().any(|it| it.0 == case_id && it.1 == post);
        OF_REQUEST.try_with(has).unwrap_or_default()
    }

    /// Adds the caller's claims to that of the running request.
    pub(super) fn apply(claims: &[Claim]) {
        let own = claims.iter().filter(|it| it.is_cover).filter_map(|claim| {
            let post = [SOCIAL_WORKER, TEAM_MANAGER].into_iter().find(|it| *it == claim.post)?;
            Some((claim.case_id, post))
        });
        _ = OF_REQUEST.try_with(|it| it.borrow_mut().0.extend(own));
    }

    /// Runs work with this as the cover of its caller.
    pub(crate) fn over<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        OF_REQUEST.scope(RefCell::new(self), work)
    }
}
