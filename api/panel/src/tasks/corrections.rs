//! Creates tasks to correct the effects that withdrawing a decision cannot undo: sent letters, completed actions and
//! approved minutes.

use chrono::{Days, NaiveDate};
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::code::{MINUTES, OTHER_ACTION, PANEL_ADMINISTRATOR, task};
use permanence_core::contract::record::RecordKind;
use permanence_core::panel::Carer;
use permanence_service::fact_sheet::local_day;
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::DecisionId;

use super::engine::{add_in_txn, apply_in_txn};
use super::filing::{files_decision, of_changed_decision};
use super::judgement::is_approved;
use super::record::{FollowUpKind, Task, TaskState, Verdict};
use super::service::{Draft, Origin};
use super::store::{task_list_of_booking, task_list_of_decision, task_list_of_sittings};
use crate::decisions::record::{Decision, DecisionKind};
use crate::minutes::record::{Minutes, MinutesItem};
use crate::minutes::store::minutes_list_of_sitting;

/// The day by which a mistake is to be put right.
pub(crate) fn due_after(today: NaiveDate) -> NaiveDate {
    today.checked_add_days(Days::new(7)).unwrap_or(today)
}

/// Copies the progress of an earlier action to the action of a corrected decision that continues it.
/// An open action for another post starts afresh.
pub(crate) async fn hand_over_in_txn(
    unit: &mut Unit<'_>,
    old: Task,
    new: Task,
) -> Result<Task, ServiceError> {
    if old.status == TaskState::Open && old.responsible_role != new.responsible_role {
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

/// Creates the tasks that put right a withdrawn decision, whose own tasks are given.
/// The new tasks are not linked to the decision, because a withdrawn decision requires nothing.
pub(crate) async fn put_right_in_txn(
    unit: &mut Unit<'_>,
    decision: &Decision,
    tasks: &[Task],
) -> Result<(), ServiceError> {
    let today = local_day(unit.now);
    let due_on = due_after(today);
    let own = |code: &str| {
        let mut draft = Draft::own(code, PANEL_ADMINISTRATOR, due_on)?;
        draft.details.withdrawn_decision_id = Some(decision.id);
        Some(draft)
    };
    let by_user = |task: &&Task| task.completed_on.is_some() && !task.is_completed_by_record();
    let done = || tasks.iter().filter(by_user);
    let is_sent =
        |task: &&Task| matches!(task.kind, FollowUpKind::Letter | FollowUpKind::Distribution);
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
    // Filing tasks need no review: they get a new task to file the withdrawal, below.
    let is_filing = |task: &Task| files_decision(&task.details) || task.details.revision.is_some();
    let is_step = |task: &Task| {
        matches!(task.kind, FollowUpKind::Action | FollowUpKind::Record) && !is_filing(task)
    };
    if done()
        .any(|one| is_step(one) && ![MINUTES, task::CHECK_SENT_LETTER].contains(&one.code.as_str()))
    {
        drafts.extend(own(task::REVIEW_ACTIONS));
    }
    let notes = of_changed_decision(&done().cloned().collect_vec(), today).into_iter();
    drafts.extend(notes.map(|it| it.with(|it| it.withdrawn_decision_id = Some(decision.id))));
    add_in_txn(unit, Origin { decision_id: None, ..Origin::from(decision) }, drafts).await?;
    correct_minutes_in_txn(unit, decision, tasks, Some(decision.id)).await
}

/// Creates a task if a decision was filed for carers whom its correction no longer names, because no later document reaches them.
/// `codes` are those of the policy's tasks to file for carers.
pub(crate) async fn unfile_for_carers_in_txn(
    unit: &mut Unit<'_>,
    old: &Decision,
    carers: &[Carer],
    codes: &[String],
) -> Result<(), ServiceError> {
    let is_kept = |former: &Carer| carers.iter().any(|it| it.is_same_as(former));
    if codes.is_empty() || old.details.carers.iter().all(is_kept) {
        return Ok(());
    }
    let mut filed = task_list_of_decision(unit.tx, unit.council, old.id).await?;
    filed.retain(|it| it.completed_on.is_some() && codes.iter().any(|code| it.code == **code));
    let references = filed.iter().filter_map(|it| it.details.reference.as_deref()).join(", ");
    let known =
        if references.is_empty() { references } else { format!(" (filed as {references})") };
    let text = format!(
        "Take the panel's record{known} off the file of each carer whom the corrected decision no longer names."
    );
    let draft = Draft::own(OTHER_ACTION, PANEL_ADMINISTRATOR, due_after(local_day(unit.now)));
    let draft = draft.filter(|_| !filed.is_empty()).map(|it| it.saying(text));
    let origin = Origin { case_id: Some(old.case_id), ..Origin::default() };
    add_in_txn(unit, origin, draft).await.map(drop)
}

/// Creates the task to correct the minutes if a decision is in approved minutes, unless that task is open already.
pub(crate) async fn correct_minutes_in_txn(
    unit: &mut Unit<'_>,
    decision: &Decision,
    tasks: &[Task],
    withdrawn: Option<DecisionId>,
) -> Result<(), ServiceError> {
    let (Some(sitting_id), Some(booking_id)) = (decision.sitting_id, decision.booking_id) else {
        return Ok(());
    };
    let revisions = minutes_list_of_sitting(unit.tx, unit.council, sitting_id).await?;
    let draft =
        Draft::own(task::CORRECT_MINUTES, PANEL_ADMINISTRATOR, due_after(local_day(unit.now)));
    let draft = match is_in_approved_minutes(decision, &revisions) {
        true => draft.map(|it| it.done_by("draftMinutes")),
        // An approval without a revision on this server means that the minutes are kept in another system.
        false => draft.filter(|_| tasks.iter().any(is_approved)),
    };
    let Some(mut draft) = draft else { return Ok(()) };
    draft.details.withdrawn_decision_id = withdrawn;
    let others = task_list_of_booking(unit.tx, unit.council, booking_id).await?;
    let is_asked = others.iter().any(|it| it.is_open() && it.code == draft.code);
    let origin = Origin { decision_id: None, ..Origin::from(decision) };
    add_in_txn(unit, origin, (!is_asked).then_some(draft)).await.map(drop)
}

/// Whether an approved revision has a decision, or an earlier version of it. A decision maker decides after the minutes of the
/// recommendation, so those do not have their decision.
pub(crate) fn is_in_approved_minutes(decision: &Decision, revisions: &[Minutes]) -> bool {
    let has_it = |item: &MinutesItem| {
        Some(item.booking_id) == decision.booking_id
            && item.decision.as_ref().is_some_and(|it| {
                it.kind != DecisionKind::Recommendation
                    || decision.details.recommendation_id.is_none()
            })
    };
    revisions.iter().any(|it| it.approved_on.is_some() && it.content.items.iter().any(has_it))
}

/// Completes the question whether to send a corrected letter, when the letter is opened again.
pub(super) async fn sends_again_in_txn(
    unit: &mut Unit<'_>,
    letter: &Task,
) -> Result<(), ServiceError> {
    let Some(id) = letter.decision_id.filter(|_| letter.kind == FollowUpKind::Letter) else {
        return Ok(());
    };
    let mut asked = task_list_of_decision(unit.tx, unit.council, id).await?;
    asked.retain(|it| it.details.letter_id == Some(letter.id));
    let answer = Verdict::Complete { on: local_day(unit.now), by: unit.caller.actor.id.clone() };
    apply_in_txn(unit, asked, answer, None).await
}

/// Completes the tasks to correct the minutes of a sitting, when the chair has approved a new revision.
pub(crate) async fn corrected_in_txn(
    unit: &mut Unit<'_>,
    minutes: &Minutes,
) -> Result<(), ServiceError> {
    let Some(on) = minutes.approved_on else { return Ok(()) };
    let (sittings, code) = ([minutes.sitting_id], task::CORRECT_MINUTES);
    let mut open = task_list_of_sittings(unit.tx, unit.council, &sittings, &[code]).await?;
    open.retain(|it| it.status == TaskState::Open);
    apply_in_txn(unit, open, Verdict::DoneBy(RecordKind::MinutesApproval, on), None).await
}
