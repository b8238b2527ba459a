//! Updates the records that depend on a sitting when its date or time changes: the due dates of open tasks, the notices, and the slots of its bookings.

use chrono::NaiveDate;
use permanence_core::panel::Hours;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::CaseScope;
use permanence_store::ids::TaskId;

use super::record::Sitting;
use crate::bookings::item::item_load;
use crate::bookings::store::booking_list_of_sitting;
use crate::bookings::terms::{edition, keep_deadline};
use crate::tasks::creation::asked_for;
use crate::tasks::engine::{add_in_txn, apply_in_txn, leave_sitting_in_txn};
use crate::tasks::record::{FollowUpKind, Task, TaskState, Verdict};
use crate::tasks::service::Origin;
use crate::tasks::store::{task_get, task_list_of_booking};

/// A task with its new due date.
pub(crate) type DueDay = (TaskId, Option<NaiveDate>);

/// Asks the policy for the due dates of the open tasks that the bookings of a sitting created, on its new date.
pub(crate) async fn due_days(
    context: &CouncilContext,
    moved: &Sitting,
) -> Result<Vec<DueDay>, ServiceError> {
    let id = moved.id;
    // The date of a sitting concerns all its cases, also those that the caller may not see.
    let scope = CaseScope::all();
    let waiting = context
        .work()
        .list(async move |conn, caller| {
            let council = &caller.council;
            let mut waiting = Vec::new();
            for booking in booking_list_of_sitting(conn, council, id).await? {
                let mut open = task_list_of_booking(conn, council, booking.id).await?;
                open.retain(is_open_since_booking);
                if !booking.is_active() || open.is_empty() {
                    continue;
                }
                if let Some(item) = item_load(conn, council, &scope, booking.id).await? {
                    waiting.push((item, open));
                }
            }
            Ok::<_, ServiceError>(waiting)
        })
        .await?;
    let mut due = Vec::new();
    for (mut item, open) in waiting {
        let today = context.services.today();
        item.sitting = moved.clone();
        let judgement = item.judge(context, today).await?;
        let asked = asked_for(item.edition(context)?, &judgement.booking);
        for task in open {
            let again = asked.iter().find(|one| one.kind == task.kind && one.code == task.code);
            // A due date that was given does not move into the past.
            let kept = task.due_on.map(|day| day.min(moved.held_on));
            let new = again.map(|it| {
                if it.due_on.is_some_and(|day| day < today) {
                    it.due_on.max(kept)
                } else {
                    it.due_on
                }
            });
            due.extend(new.filter(|day| *day != task.due_on).map(|day| (task.id, day)));
        }
    }
    Ok(due)
}

/// Stores new due dates of tasks that are still open.
pub(crate) async fn keep_due_days_in_txn(
    unit: &mut Unit<'_>,
    due: Vec<DueDay>,
    why: Option<String>,
) -> Result<(), ServiceError> {
    for (id, due_on) in due {
        let found = task_get(unit.tx, unit.council, id).await?.filter(is_open_since_booking);
        let moves = |it: &Task| due_on.is_some() || it.details.due_set_by.is_none();
        apply_in_txn(unit, found.filter(moves), Verdict::DueOn(due_on), why.clone()).await?;
    }
    Ok(())
}

/// Cancels the open notices about the bookings of a sitting that moved, and keeps the deadlines for their papers out of the past.
/// The due work creates the notices of its new date.
pub(crate) async fn follow_date_in_txn(
    unit: &mut Unit<'_>,
    context: &CouncilContext,
    before: &Sitting,
    after: &Sitting,
) -> Result<(), ServiceError> {
    for seen in booking_list_of_sitting(unit.tx, unit.council, after.id).await? {
        if !seen.is_active() {
            continue;
        }
        leave_sitting_in_txn(unit, &seen, "sitting_moved").await?;
        let (mut booking, policy) = (seen.clone(), edition(context, &seen, after)?);
        let notice = keep_deadline(policy, &mut booking, before, after, context.services.today());
        add_in_txn(unit, Origin::from(&booking), notice).await?;
        if booking != seen {
            unit.update(booking, None).await?;
        }
    }
    Ok(())
}

/// Moves the slots of a sitting's bookings with the start of the sitting or session.
///
/// # Errors
/// [`ServiceError::Invalid`] if a slot would then be outside the sitting.
pub(crate) async fn shift_slots_in_txn(
    unit: &mut Unit<'_>,
    before: &Sitting,
    after: &Sitting,
    why: Option<String>,
) -> Result<(), ServiceError> {
    let mut shifted = Vec::new();
    let mut outside = 0;
    for mut booking in booking_list_of_sitting(unit.tx, unit.council, after.id).await? {
        let Some(start) = booking.slot_starts_at.filter(|_| booking.is_active()) else {
            continue;
        };
        let hours =
            |sitting: &Sitting| Hours::of(sitting, sitting.session(booking.session.as_ref()));
        let (old, new) = (hours(before), hours(after));
        let later = old.first.zip(new.first).map(|(old, new)| new - old).unwrap_or_default();
        let (start, days) = start.overflowing_add_signed(later);
        let end = booking.slot_ends_at.map(|end| end.overflowing_add_signed(later).0);
        let fits = days == 0 && end.is_none_or(|end| end > start);
        if old != new && !(fits && new.check(start, end, false).is_ok()) {
            outside += 1;
        } else if !later.is_zero() {
            (booking.slot_starts_at, booking.slot_ends_at) = (Some(start), end);
            shifted.push((booking, later));
        }
    }
    if outside > 0 {
        let member = if before.starts_at == after.starts_at { "/endTime" } else { "/startTime" };
        let message = format!(
            "{outside} booked slots would be outside the sitting or session. Move these bookings first."
        );
        return Err(ServiceError::invalid(member, "slots_outside", message));
    }
    // The slots are moved in an order in which each new time is already free, because a unique index forbids two with the same start.
    shifted.sort_by_key(|(booking, later)| {
        let from_noon = booking.slot_starts_at.map(|start| start - chrono::NaiveTime::MIN);
        from_noon.map(|since| if *later > chrono::TimeDelta::zero() { -since } else { since })
    });
    for (booking, _) in shifted {
        unit.update(booking, why.clone()).await?;
    }
    Ok(())
}

/// Whether an open task follows from a booking, so that its due date moves with the sitting.
/// A decision's tasks depend on the decision's date instead.
fn is_open_since_booking(task: &Task) -> bool {
    task.status == TaskState::Open
        && task.decision_id.is_none()
        && task.kind != FollowUpKind::Notice
}
