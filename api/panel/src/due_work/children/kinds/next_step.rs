//! Built-in tasks that put each item on a to-do list until its next step is recorded. They apply under every policy.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, TEAM_MANAGER, task};
use permanence_core::panel::SITTING_OVER;
use permanence_core::rulebook::Policy;
use permanence_service::fact_sheet::local_day;
use permanence_store::ids::FollowUpId;
use serde_json::json;

use super::caused::{A_WEEK, Returns, Wanted, cancel};
use super::file::{File, Shared};
use crate::bookings::record::{Booking, BookingStatus, is_deferred_by_closure, recommendation_of};
use crate::decisions::record::DECISION_WITHDRAWN;
use crate::due_work::postponed::{brings_back, is_postponed};
use crate::follow_ups::own::is_own;
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState, OVERDUE, is_for_worker};
use crate::follow_ups::service::{Draft, Origin, notice};
use crate::follow_ups::upgraded::is_upgraded;
use crate::sittings::record::SittingStatus;

pub(super) fn wanted(
    tasks: &[FollowUp],
    file: &File,
    shared: &Shared,
    policy: &Policy,
) -> Vec<Wanted> {
    let mut wanted: Vec<Wanted> =
        tasks.iter().filter_map(|sent| recall(sent, file, shared)).collect();
    if file.is_open() {
        let of_booking = |booking: &Booking| next_step(booking, tasks, file, shared, policy);
        wanted.extend(file.bookings.iter().filter_map(of_booking));
    } else {
        wanted.extend(file.bookings.iter().filter_map(|booking| left_behind(booking, shared)));
    }
    wanted
}

/// An item of a closed case stays on a sitting that took place, because its decision may still have to be recorded.
fn left_behind(booking: &Booking, shared: &Shared) -> Option<Wanted> {
    let (held_on, _) = *shared.sittings.get(&booking.sitting_id)?;
    if booking.status != BookingStatus::Listed || held_on >= shared.today {
        return None;
    }
    let since = listed_since(booking, held_on);
    let draft = own(task::NOT_REACHED, PANEL_ADMINISTRATOR, "withdrawBooking", since)?;
    Some(Wanted { draft, origin: Origin::from(booking), on: held_on, returns: Returns::AfterAWeek })
}

/// The day since which a listed item lacks its decision.
fn listed_since(booking: &Booking, held_on: NaiveDate) -> NaiveDate {
    match booking.status_reason.as_deref() {
        Some(DECISION_WITHDRAWN) => local_day(booking.updated_at).max(held_on),
        _ => held_on,
    }
}

/// The step without which a booking would never lead to a decision.
fn next_step(
    booking: &Booking,
    tasks: &[FollowUp],
    file: &File,
    shared: &Shared,
    policy: &Policy,
) -> Option<Wanted> {
    let (held_on, _) = *shared.sittings.get(&booking.sitting_id)?;
    let (is_over, changed_on) = (held_on < shared.today, local_day(booking.updated_at));
    let request = file.request(booking, tasks, shared, policy);
    let (code, operation, since) = match booking.status {
        BookingStatus::Listed if recommendation_of(booking).is_some() => {
            if let Some(step) = for_decision_maker(booking, held_on, shared, policy) {
                return Some(step);
            }
            (task::OBTAIN_DECISION, "recordDecision", listed_since(booking, held_on))
        }
        BookingStatus::Listed if is_over => {
            (task::NOT_REACHED, "moveBooking", listed_since(booking, held_on))
        }
        BookingStatus::Decided if awaits_decision(booking, tasks, shared) => {
            (task::OBTAIN_DECISION, "recordDecision", shared.today)
        }
        // A later booking has taken over the request.
        _ if request.successors().next().is_some() => return None,
        _ if !booking.is_active() && request.ended_on().is_some() => return None,
        BookingStatus::RemovedFromList if is_over => (task::FIND_SITTING, "moveBooking", held_on),
        BookingStatus::Deferred if is_deferred_by_closure(booking) => {
            (task::FIND_SITTING, "moveBooking", local_day(file.case.updated_at))
        }
        BookingStatus::Deferred if is_over || !booking.is_waiting() => {
            let since = if booking.is_waiting() { held_on } else { changed_on };
            (task::FIND_SITTING, "moveBooking", since)
        }
        BookingStatus::Decided if is_postponed(policy, booking) => {
            let asks = |it: &&FollowUp| it.decision_id.is_some() && brings_back(policy, it);
            let since = match request.own_tasks().find(asks).map(|it| it.status) {
                // The policy's own task comes first. The administrator steps in once that has missed its sitting.
                Some(FollowUpState::Open) => request.due_on().filter(|on| *on < shared.today)?,
                Some(_) => {
                    request.due_on().and_then(|on| on.checked_sub_days(A_WEEK)).unwrap_or(held_on)
                }
                None => request
                    .review_on()
                    .and_then(|on| on.checked_sub_days(A_WEEK))
                    .unwrap_or(held_on),
            };
            (task::BOOK_AGAIN, "createBooking", since.max(held_on))
        }
        _ => return None,
    };
    let withdrawn = later(booking, file).filter(|it| it.status == BookingStatus::Withdrawn);
    let since = withdrawn.map(|it| local_day(it.updated_at)).fold(since, NaiveDate::max);
    let draft = own(code, responsible(policy, code), operation, since)?;
    let can_end = booking.is_active() || code == task::OBTAIN_DECISION;
    let returns = if can_end { Returns::AfterAWeek } else { Returns::UnlessCancelled };
    Some(Wanted { draft, origin: Origin::from(booking), on: held_on, returns })
}

/// If the panel has a decision maker: the task to send them the recommendation, and from then on theirs to decide.
fn for_decision_maker(
    booking: &Booking,
    held_on: NaiveDate,
    shared: &Shared,
    policy: &Policy,
) -> Option<Wanted> {
    let made = shared.recommendations.get(&recommendation_of(booking)?)?;
    let recommends = policy.panel(Some(&made.panel))?.recommends.as_ref()?;
    let draft = match made.received_on {
        Some(on) => {
            let role = recommends.to.first()?.as_str();
            let mut draft = own(task::OBTAIN_DECISION, role, "recordDecision", on)?;
            draft.due_on = recommends.within.and_then(|within| within.from(on)).or(draft.due_on);
            draft.clauses.clone_from(&recommends.clauses);
            draft
        }
        None => own(task::SEND_RECOMMENDATION, PANEL_ADMINISTRATOR, "distributeMinutes", held_on)?,
    };
    Some(Wanted { draft, origin: Origin::from(booking), on: held_on, returns: Returns::AfterAWeek })
}

/// The later bookings for the same request.
fn later<'a>(booking: &'a Booking, file: &'a File) -> impl Iterator<Item = &'a Booking> {
    let all = file.bookings.iter();
    all.filter(move |it| it.id > booking.id && it.request_type == booking.request_type)
}

/// A policy that creates the same task says whose it is.
fn responsible<'a>(policy: &'a Policy, code: &str) -> &'a str {
    let Ok(code) = Code::new(code) else { return PANEL_ADMINISTRATOR };
    let mut rules = policy.rulebook.rules.iter().filter(|rule| rule.can_create(&code));
    rules.find_map(|rule| rule.responsible.as_ref()).map_or(PANEL_ADMINISTRATOR, Code::as_str)
}

/// Whether the decision only recommends, and a user closed the policy's task to obtain the next one a week ago.
fn awaits_decision(booking: &Booking, tasks: &[FollowUp], shared: &Shared) -> bool {
    tasks.iter().any(|one| {
        one.code == *task::OBTAIN_DECISION
            && one.booking_id == Some(booking.id)
            && one.status != FollowUpState::Open
            && one.decision_id.is_some_and(|id| shared.decided_on.contains_key(&id))
            && one.decision_id != recommendation_of(booking)
            && local_day(one.updated_at).checked_add_days(A_WEEK) <= Some(shared.today)
    })
}

/// A child without a social worker needs one for their tasks. Until then the administrator has these.
pub(super) fn allocation(tasks: &[FollowUp], file: &File, shared: &Shared) -> Option<Wanted> {
    let case = &file.case;
    let has_left = shared.worker(case).is_some_and(|person| person.has_left(shared.today));
    let waits = |one: &FollowUp| {
        one.status == FollowUpState::Open
            && one.kind != FollowUpKind::Notice
            && (one.assignee_id.is_none() || is_own(one))
            && is_for_worker(one)
            && one.code != *task::SUBMIT_PAPERS
    };
    if !file.is_open() || (case.social_worker.is_some() && !has_left) || !tasks.iter().any(waits) {
        return None;
    }
    // A team manager sees only the cases of their teams.
    let role = if case.team.is_some() { TEAM_MANAGER } else { PANEL_ADMINISTRATOR };
    Some(Wanted {
        draft: own(task::ALLOCATE_WORKER, role, "updateCase", shared.today)?,
        origin: Origin { case_id: Some(case.id), ..Origin::default() },
        on: local_day(case.updated_at),
        returns: Returns::AfterAWeek,
    })
}

fn own(code: &str, role: &str, operation: &str, since: NaiveDate) -> Option<Draft> {
    let draft = Draft::own(code, role, since.checked_add_days(A_WEEK)?)?;
    Some(draft.with(|details| details.operation = Some(operation.to_owned())))
}

/// A role that had a notice about an item gets one that it will not be heard at that sitting.
fn recall(sent: &FollowUp, file: &File, shared: &Shared) -> Option<Wanted> {
    if sent.status != FollowUpState::Completed || !is_about_place(sent) || sent.is_about_removal() {
        return None;
    }
    let booking = file.booking(sent.booking_id)?;
    let (held_on, status) = *shared.sittings.get(&sent.sitting_id?)?;
    let has_left = Some(booking.sitting_id) != sent.sitting_id
        || matches!(booking.status, BookingStatus::Deferred | BookingStatus::Withdrawn);
    let code = match status {
        _ if !has_left || held_on < shared.today => return None,
        SittingStatus::Cancelled => task::SITTING_CANCELLED,
        SittingStatus::Scheduled => task::ITEM_TAKEN_OFF,
        SittingStatus::Held | SittingStatus::Skipped => return None,
    };
    let (to, due_on) = (sent.responsible_role.clone(), Some(local_day(booking.updated_at)));
    let draft = notice(Code::new(code).ok()?, to, due_on, Vec::new(), json!({ "heldOn": held_on }));
    Some(Wanted { draft, origin: Origin::from(sent), on: held_on, returns: Returns::Never })
}

/// Whether the policy requires this notice because a booking is on a sitting.
fn is_about_place(one: &FollowUp) -> bool {
    let details = one.details();
    one.kind == FollowUpKind::Notice
        && one.decision_id.is_none()
        && details.follow_up_id.is_none()
        && details.occasion_on.is_none()
}

/// Cancels the notices that come too late: about a sitting that is over, or about a follow-up that is no longer open or late.
pub(super) fn cancel_outdated_notices(tasks: &mut [FollowUp], file: &File, shared: &Shared) {
    let closed = tasks.iter().filter(|one| one.status != FollowUpState::Open);
    let closed: Vec<FollowUpId> = closed.map(|one| one.id).collect();
    let in_time: Vec<_> =
        tasks.iter().filter(|it| it.due_key >= shared.today).map(|it| (it.id, it.due_on)).collect();
    let is_open =
        |one: &FollowUp| one.kind == FollowUpKind::Notice && one.status == FollowUpState::Open;
    for one in tasks.iter_mut().filter(|one| is_open(one)) {
        let is_decided =
            file.booking(one.booking_id).is_some_and(|it| it.status == BookingStatus::Decided);
        let sitting = one.sitting_id.and_then(|id| shared.sittings.get(&id));
        let is_over = is_decided || sitting.is_some_and(|(held_on, _)| *held_on < shared.today);
        // A removal is news after the sitting too, and an upgraded notice may have been sent.
        let can_lapse = is_about_place(one) && !one.is_about_removal() && !is_upgraded(one);
        if one.details().follow_up_id.is_some_and(|id| closed.contains(&id)) {
            cancel(one, "follow_up_closed");
        } else if one.code == *OVERDUE
            && in_time.iter().any(|(id, due_on)| {
                one.details().follow_up_id == Some(*id) && one.details().due_on != Some(*due_on)
            })
        {
            cancel(one, "due_date_moved");
        } else if is_over && can_lapse {
            cancel(one, SITTING_OVER);
        }
    }
}
