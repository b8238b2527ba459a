//! *Claims*: the reasons for which a person may open a case because of their work on it. (They are unrelated to the claims of a
//! token.)
//!
//! A claim comes from a post on the case, or from a *seat*: membership of a sitting that hears the case. Claims are not stored,
//! but derived from the people of cases, attendance lists and appointments, so they follow corrections of these. A restriction or
//! an exclusion can still hide the case: see [`super::readers`].

use chrono::{Days, NaiveDate};
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_store::ids::{CaseId, SittingId};
use serde_json::Value;

use crate::case_people::{self, CasePerson};
use crate::records::Case;
use crate::signs::moves::Moves;
use crate::{Caller, ServiceError};

/// How long after a sitting its members can open the cases that it heard: time enough for the minutes, the letters and a
/// correction.
pub const SEAT_LASTS: Days = Days::new(42);

/// One reason for which a person may open a case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    pub person: String,
    pub case_id: CaseId,
    pub post: String,
    /// The sitting at which the person hears the case; `None` if the claim comes from a post on the case.
    pub sitting_id: Option<SittingId>,
    /// Whether the person attends the sitting only for another child.
    pub is_for_other_child: bool,
    /// Whether the person has the post only as cover for its absent holder.
    pub is_cover: bool,
    pub from: Option<NaiveDate>,
    /// The last day; `None` while no end is known.
    pub to: Option<NaiveDate>,
}

impl Claim {
    #[must_use]
    pub fn holds_on(&self, day: NaiveDate) -> bool {
        self.from.is_none_or(|from| from <= day) && self.to.is_none_or(|to| day <= to)
    }

    pub(super) fn end_by(&mut self, last_day: Option<NaiveDate>) {
        self.to = self.to.into_iter().chain(last_day).min();
    }
}

/// The claims of the staff whom a case names. The social worker's claim ends only when the case is allocated to someone else.
pub(super) fn of_named(
    case_id: CaseId,
    worker: Option<&String>,
    details: &Value,
    moves: &Moves,
) -> Vec<Claim> {
    let claim = |person: &String, post: &str| Claim {
        person: person.clone(),
        case_id,
        post: post.to_owned(),
        sitting_id: None,
        is_for_other_child: false,
        is_cover: false,
        from: None,
        to: None,
    };
    let people = case_people::stored(details);
    let of_post = |one: &CasePerson| {
        let successors = people.iter().filter(|it| it.role == one.role && it.from > one.from);
        let over_on = successors.filter_map(|it| it.from).chain(moves.end_of(one)).min();
        let to = over_on.and_then(|day| day.pred_opt());
        Some(Claim { from: one.from, to, ..claim(one.staff()?, one.role.as_str()) })
    };
    let others = people.iter().filter(|it| it.role != *SOCIAL_WORKER).filter_map(of_post);
    worker.map(|it| claim(it, SOCIAL_WORKER)).into_iter().chain(others).collect()
}

/// Whether a caller can open a case although they are neither its worker nor its manager: only through a sitting, a loan or
/// another post on the case.
#[must_use]
pub fn is_only_named(caller: &Caller, case: &Case, today: NaiveDate) -> bool {
    !allocates(caller, case, today) && !caller.access.covering.has(case.id, SOCIAL_WORKER)
}

/// Whether a caller may allocate a case: their role covers it, or they are its manager or cover for its manager.
fn allocates(caller: &Caller, case: &Case, today: NaiveDate) -> bool {
    allocates_in_own_right(caller, case, today) || caller.access.covering.has(case.id, TEAM_MANAGER)
}

fn allocates_in_own_right(caller: &Caller, case: &Case, today: NaiveDate) -> bool {
    let scope = &caller.scope;
    scope.all
        || (scope.worker.is_some() && scope.worker == case.social_worker)
        || case.team.as_ref().is_some_and(|team| scope.teams.contains(team))
        || case_people::staff_in_role(case, TEAM_MANAGER, today).contains(&caller.actor.id)
}

/// Limits a colleague who covers for someone on leave: they may not name themselves to keep the case after the cover ends, and
/// only a manager's cover may allocate it to someone else.
pub fn refuse_handover(
    caller: &Caller,
    before: &Case,
    after: &Case,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    let names_caller =
        |case: &Case| case_people::of(case).iter().any(|it| it.staff() == Some(&caller.actor.id));
    let passes_on = before.social_worker != after.social_worker || before.team != after.team;
    let keeps = (names_caller(after) && !names_caller(before))
        || allocates_in_own_right(caller, after, today);
    if allocates_in_own_right(caller, before, today) {
        return Ok(());
    }
    let message = match allocates(caller, before, today) {
        true if keeps => {
            "You cover this case only for a time, so you cannot allocate it to yourself or your team. Ask the head of service."
        }
        false if keeps || passes_on => {
            "You cover this case only for a time, so you cannot reallocate it. Ask the manager of its team."
        }
        _ => return Ok(()),
    };
    Err(ServiceError::invalid("", "post_not_held", message))
}

/// Returns an error if [`is_only_named`] holds. Call it before a change to whether the child is in care, or to who works with
/// them.
pub fn refuse_only_named(
    caller: &Caller,
    case: &Case,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    if !is_only_named(caller, case, today) {
        return Ok(());
    }
    let message = "Your post on this case does not allow this change. Ask the child's social worker or their manager.";
    Err(ServiceError::invalid("", "post_not_held", message))
}
