//! Joins the letters and tasks about carers of siblings who are heard as one item.
//!
//! Each child has their own task, so that it follows that child's decision.
//! While the siblings have the same carers and outcome, these tasks are "twins": lists show one of them, and completing one completes all.

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::store::case_get;
use permanence_core::Code;
use permanence_core::contract::code::is_about_carers;
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::Policy;
use permanence_service::{Caller, ServiceError, Unit};
use permanence_store::ids::DecisionId;
use permanence_store::{Conn, StoreError};

use super::engine::end_notices_in_txn;
use super::household::{Household, household};
use super::record::{Task, TaskState};
use super::service::Draft;
use super::store::task_list_of_booking;
use crate::bookings::store::{booking_get, booking_list_of_sitting};
use crate::decisions::record::Decision;
use crate::decisions::store::decision_get;

/// Marks the drafts that are about carers, so that siblings can share them.
pub(super) fn marked(policy: &Policy, mut drafts: Vec<Draft>) -> Vec<Draft> {
    for draft in &mut drafts {
        if is_about_carers(policy.dictionary().vocabulary(), draft.code.as_str()) {
            draft.details.marks.about_carers = Some(true);
        }
    }
    drafts
}

pub(crate) fn was_done_with_sibling(task: &Task) -> bool {
    task.is_completed_by_record() && task.details.completed_with_sibling.is_some()
}

/// The decision of a task. For a sent letter or a filed note it is the version from which that was written.
pub(crate) fn written_from(task: &Task) -> Option<DecisionId> {
    let marks = &task.details.marks;
    let sent_for =
        marks.issued_for.or(marks.corrected_from).filter(|_| task.status == TaskState::Completed);
    sent_for.or(task.decision_id)
}

/// The same task for a sibling.
#[derive(Clone)]
pub(crate) struct SiblingTask {
    pub(crate) task: Task,
    pub(crate) case: Case,
    pub(crate) decision: Option<Decision>,
}

/// The twins of a task: the same task of each sibling in the caller's scope who has the same carers and the same outcome.
/// A restricted case has no twins.
pub(crate) async fn twins(
    conn: &mut Conn,
    caller: &Caller,
    task: &Task,
) -> Result<Vec<SiblingTask>, StoreError> {
    let Some(id) = task.booking_id.filter(|_| task.details.marks.about_carers.is_some()) else {
        return Ok(Vec::new());
    };
    let council = &caller.council;
    let booking = booking_get(conn, council, id).await?.filter(|it| it.item_id.is_some());
    let Some(booking) = booking else { return Ok(Vec::new()) };
    let Some(own) = twin(conn, caller, task.clone()).await? else { return Ok(Vec::new()) };
    let outcome = |it: &SiblingTask| it.decision.as_ref().map(|it| it.outcome.clone());
    let is_alike = |it: &Task| {
        (it.kind, &it.code, it.assignee_id) == (task.kind, &task.code, task.assignee_id)
            && it.status != TaskState::Cancelled
    };
    let bookings = booking_list_of_sitting(conn, council, booking.sitting_id).await?;
    let mut found = Vec::new();
    for sibling in bookings.iter().filter(|it| it.id != booking.id && it.is_heard_with(&booking)) {
        for other in
            task_list_of_booking(conn, council, sibling.id).await?.into_iter().filter(is_alike)
        {
            let Some(other) = twin(conn, caller, other).await? else { continue };
            // A letter that was issued for both stays one letter.
            let digest = task
                .details
                .marks
                .joint_sha256
                .as_ref()
                .filter(|_| task.status == TaskState::Completed);
            let was_joint = digest.is_some()
                && other.task.status == TaskState::Completed
                && digest == other.task.details.marks.joint_sha256.as_ref();
            let both = [(&own.case, &booking), (&other.case, sibling)];
            if outcome(&other) == outcome(&own)
                && (was_joint || household(conn, council, both).await? == Household::Same)
            {
                found.push((other, sibling, was_joint));
            }
        }
    }
    // A child can seem to share carers with each of two siblings who live apart. Nothing is shared then.
    for (at, (first, booking, was_joint)) in found.iter().enumerate() {
        for (second, sibling, _) in found.iter().take(at).filter(|_| !was_joint) {
            let both = [(&first.case, *booking), (&second.case, *sibling)];
            if household(conn, council, both).await? == Household::Different {
                return Ok(Vec::new());
            }
        }
    }
    Ok(found.into_iter().map(|(twin, ..)| twin).collect())
}

async fn twin(
    conn: &mut Conn,
    caller: &Caller,
    task: Task,
) -> Result<Option<SiblingTask>, StoreError> {
    let (mut case, mut decision) = (None, None);
    if let Some(id) = task.case_id {
        case = case_get(conn, &caller.council, &caller.scope, id).await?;
    }
    if let Some(id) = task.decision_id {
        decision = decision_get(conn, &caller.council, id).await?;
    }
    let is_withdrawn = decision.as_ref().is_some_and(|it| it.withdrawn_on.is_some());
    if let Some(id) = written_from(&task).filter(|id| Some(*id) != task.decision_id) {
        decision = decision_get(conn, &caller.council, id).await?;
    }
    let case = case.filter(|case| !case.restricted && !is_withdrawn);
    Ok(case.map(|case| SiblingTask { task, case, decision }))
}

/// Leaves out each task whose twin is listed in its place.
pub(crate) async fn without_twins(
    conn: &mut Conn,
    caller: &Caller,
    all: Vec<Task>,
) -> Result<Vec<Task>, StoreError> {
    let mut kept = Vec::with_capacity(all.len());
    for one in all {
        let stands_for = |it: &SiblingTask| {
            let it = &it.task;
            it.status == one.status && (it.due_key, it.id) < (one.due_key, one.id)
        };
        if !twins(conn, caller, &one).await?.iter().any(stands_for) {
            kept.push(one);
        }
    }
    Ok(kept)
}

/// Completes the open twins of a task that was completed.
pub(crate) async fn complete_twins_in_txn(
    unit: &mut Unit<'_>,
    done: &Task,
) -> Result<(), ServiceError> {
    let Some(on) = done.completed_on else { return Ok(()) };
    for SiblingTask { task, .. } in twins(unit.tx, unit.caller, done).await? {
        if task.status == TaskState::Open {
            complete_twin_in_txn(unit, task, on, done.details.sent_to.clone()).await?;
        }
    }
    Ok(())
}

/// Completes a sibling's task along with its twin.
/// The note and the evidence are not copied, because they were typed for the other child.
pub(crate) async fn complete_twin_in_txn(
    unit: &mut Unit<'_>,
    mut twin: Task,
    on: NaiveDate,
    sent_to: Option<Vec<Code>>,
) -> Result<(), ServiceError> {
    twin.complete_by_record(RecordKind::FollowUp, on);
    twin.completed_by = Some(unit.caller.actor.id.clone());
    twin.note = Some("Completed together with the same task for a brother or sister.".to_owned());
    twin.details.sent_to = sent_to.or(twin.details.sent_to);
    twin.details.completed_with_sibling = Some(true);
    let twin = unit.update(twin, None).await?;
    end_notices_in_txn(unit, &twin).await
}
