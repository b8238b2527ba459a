//! Creates tasks to correct the effects that withdrawing a decision cannot undo: sent letters, completed actions and
//! approved minutes.

use chrono::{Days, NaiveDate};
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::code::{MINUTES, PANEL_ADMINISTRATOR, task};
use permanence_core::contract::record::RecordKind;
use permanence_service::fact_sheet::local_day;
use permanence_service::{ServiceError, Unit};
use serde_json::json;

use super::engine::{add_in_txn, apply_in_txn};
use super::judgement::is_approved;
use super::record::{FollowUpKind, FollowUpState, Task, Verdict};
use super::service::{Draft, Origin};
use super::store::follow_up_list_of_sittings;
use crate::decisions::record::Decision;
use crate::minutes::record::Minutes;
use crate::minutes::store::minutes_list_of_sitting;

/// The day by which a mistake is to be put right.
pub(crate) fn due_after(today: NaiveDate) -> NaiveDate {
    today.checked_add_days(Days::new(7)).unwrap_or(today)
}

/// Whether a user has closed an action, and the corrected decision asks for the same one.
pub(crate) fn is_closed_as(old: &Task, new: &Task) -> bool {
    let is_closed = (old.completed_on.is_some() && !old.is_completed_by_record())
        || old.details.cancelled_by.is_some();
    is_closed
        && old.status != FollowUpState::Open
        && [old.kind, new.kind] == [FollowUpKind::Action; 2]
        && (&old.code, &old.details.description) == (&new.code, &new.details.description)
}

/// Closes the new action in the same way.
pub(crate) async fn close_as_in_txn(
    unit: &mut Unit<'_>,
    old: &Task,
    new: Task,
) -> Result<Task, ServiceError> {
    let Task { status, completed_on, completed_by, note, details, .. } = old.clone();
    unit.update(Task { status, completed_on, completed_by, note, details, ..new }, None).await
}

/// Gives the action of a corrected decision all that was done on the one that it continues. An open action for another post begins again.
pub(crate) async fn hand_over_in_txn(
    unit: &mut Unit<'_>,
    old: Task,
    new: Task,
) -> Result<Task, ServiceError> {
    if old.status == FollowUpState::Open && old.responsible_role != new.responsible_role {
        return Ok(new);
    }
    let Task { status, completed_on, completed_by, note, details, assignee_id, remind_on, .. } =
        old;
    let mut next = Task {
        status,
        completed_on,
        completed_by,
        note,
        details,
        assignee_id,
        remind_on,
        ..new.clone()
    };
    next.details.description.clone_from(&new.details.description);
    next.details.assigned_to.clone_from(&new.details.assigned_to);
    if next == new { Ok(new) } else { unit.update(next, None).await }
}

/// Creates the tasks for a withdrawn decision with these follow-ups. They do not belong to the decision, which requires
/// nothing any more.
pub(crate) async fn put_right_in_txn(
    unit: &mut Unit<'_>,
    decision: &Decision,
    follow_ups: &[Task],
) -> Result<(), ServiceError> {
    let today = local_day(unit.now);
    let due_on = due_after(today);
    let own = |code: &str| {
        let mut draft = Draft::own(code, PANEL_ADMINISTRATOR, due_on)?;
        draft.details.other.insert("withdrawnDecisionId".to_owned(), json!(decision.id));
        Some(draft)
    };
    let by_user = |one: &&Task| one.completed_on.is_some() && !one.is_completed_by_record();
    let done = || follow_ups.iter().filter(by_user);
    let is_sent =
        |one: &&Task| matches!(one.kind, FollowUpKind::Letter | FollowUpKind::Distribution);
    let mut drafts = Vec::new();
    if done().any(|one| is_sent(&one)) {
        let told =
            done().filter(is_sent).flat_map(|one| one.details.sent_to.clone().unwrap_or_default());
        let told: Vec<Code> = told.sorted().dedup().collect();
        drafts.extend(own(task::TELL_OF_WITHDRAWAL).map(|mut draft| {
            draft.details.recipients = Some(told);
            draft
        }));
    }
    let is_step = |one: &Task| matches!(one.kind, FollowUpKind::Action | FollowUpKind::Record);
    if done().any(|one| is_step(one) && one.code != *MINUTES) {
        drafts.extend(own(task::REVIEW_ACTIONS));
    }
    let revisions = match decision.sitting_id {
        Some(id) => minutes_list_of_sitting(unit.tx, unit.council, id).await?,
        None => Vec::new(),
    };
    let has_it = |minutes: &Minutes| {
        let mut items = minutes.content.items.iter();
        items.any(|item| Some(item.booking_id) == decision.booking_id && item.decision.is_some())
    };
    if revisions.iter().any(|minutes| minutes.approved_on.is_some() && has_it(minutes)) {
        let draft = own(task::CORRECT_MINUTES);
        drafts.extend(draft.map(|it| it.done_by("draftMinutes")));
    } else if follow_ups.iter().any(is_approved) {
        // These minutes are kept in another system.
        drafts.extend(own(task::CORRECT_MINUTES));
    }
    let origin = Origin { decision_id: None, ..Origin::from(decision) };
    add_in_txn(unit, origin, drafts).await.map(drop)
}

/// Completes the tasks to correct the minutes of a sitting, when the chair has approved a new revision.
pub(crate) async fn corrected_in_txn(
    unit: &mut Unit<'_>,
    minutes: &Minutes,
) -> Result<(), ServiceError> {
    let Some(on) = minutes.approved_on else { return Ok(()) };
    let (sittings, code) = ([minutes.sitting_id], task::CORRECT_MINUTES);
    let mut open = follow_up_list_of_sittings(unit.tx, unit.council, &sittings, &[code]).await?;
    open.retain(|it| it.status == FollowUpState::Open);
    apply_in_txn(unit, open, Verdict::DoneBy(RecordKind::MinutesApproval, on), None).await
}
