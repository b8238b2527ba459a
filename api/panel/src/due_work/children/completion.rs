//! Completes follow-ups by the records that a rulebook names under `completes`, and opens them again when the record is gone.

use chrono::{Days, NaiveDate};
use permanence_cases::child::Child;
use permanence_core::FactName;
use permanence_core::code::camel;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::fact::{DECIDED_ON, REQUEST_TYPE};
use permanence_core::contract::record::{Record, RecordKind, THIS_BOOKING, day};
use permanence_core::rulebook::{Policy, Recorded};
use permanence_service::fact_sheet::local_day;
use permanence_store::ids::BookingId;

use super::file::{File, Shared};
use crate::bookings::record::BookingStatus;
use crate::decisions::record::REVIEW;
use crate::due_work::postponed::is_postponed;
use crate::follow_ups::completion::complete_by_record;
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};
use crate::follow_ups::siblings::was_done_with_sibling;

/// How long before its day a review can be heard.
const EARLY_REVIEW: Days = Days::new(42);

pub(super) fn follow_records(
    tasks: &mut [FollowUp],
    file: &File,
    shared: &Shared,
    policy: &Policy,
) {
    let records = file.child.as_ref().map(Child::records).unwrap_or_default();
    for task in tasks {
        if task.status != FollowUpState::Open
            && (!task.is_completed_by_record() || was_done_with_sibling(task))
        {
            continue;
        }
        let details = task.details();
        // Minutes count from the day on which the chair got them.
        if task.code == *MINUTES && details.completed_by_record == Some(RecordKind::FollowUp) {
            continue;
        }
        let (from, mut found) = (required_on(task, file, shared), Vec::new());
        if task.kind == FollowUpKind::Record && task.code == *MINUTES {
            found.extend(details.approved_by_chair_on.map(|on| (on, RecordKind::MinutesApproval)));
        }
        let entries = policy.rulebook.recorded.iter();
        let entries = entries.filter(|entry| entry.completes.contains(&task.code));
        // The one entry of a tracker is used again for the next decision, so a day that is cleared there undoes nothing.
        let is_named = task.code == *REVIEW
            || entries
                .clone()
                .any(|it| it.from != RecordKind::TrackerEntry || it.dated_by.is_none());
        if task.status == FollowUpState::Completed
            && details.completed_by_record == Some(RecordKind::TrackerEntry)
            && !is_named
        {
            continue;
        }
        found.extend(reviewed_on(task, file, shared, policy).map(|on| (on, RecordKind::Decision)));
        for entry in entries {
            for (booking, record) in records.iter().filter(|(_, it)| it.kind == entry.from) {
                let is_own = booking.is_some() && *booking == task.booking_id;
                let record = record.clone().with(THIS_BOOKING, is_own);
                let on = match entry.dated_by.as_ref().filter(|_| entry.fact.is_none()) {
                    Some(member) => record
                        .get(member.as_str(), policy.dictionary(), shared.today)
                        .as_ref()
                        .and_then(day),
                    None => Some(record.date),
                };
                if let Some(on) = on.filter(|on| (from..=shared.today).contains(on))
                    && (entry.dated_by.is_none() || !names_other_decision(&record, from, &records))
                    && entry.selects(&record, policy.dictionary(), shared.today)
                    && (is_about(task, *booking, &record, file) || (is_own && reads_facts(entry)))
                    && !is_other_request(task, entry, *booking, file)
                {
                    found.push((on, record.kind));
                }
            }
        }
        let first = found.into_iter().filter(|(on, _)| Some(*on) > details.reopened_on).min();
        match first {
            Some((on, kind)) if task.completed_on.zip(details.completed_by_record) != first => {
                complete_by_record(task, kind, on);
            }
            // What followed from a withdrawn decision is not wanted again, and neither is the work on a closed case.
            None if task.status == FollowUpState::Completed
                && is_named
                && still_matters(task, file, shared) =>
            {
                task.forget_completion();
                task.status = FollowUpState::Open;
            }
            _ => {}
        }
    }
}

/// The day on which the panel heard the request of a review again. If it was not postponed, a much earlier hearing is no review.
fn reviewed_on(
    task: &FollowUp,
    file: &File,
    shared: &Shared,
    policy: &Policy,
) -> Option<NaiveDate> {
    let booking = file.booking(task.booking_id).filter(|_| task.code == *REVIEW)?;
    let (own, _) = shared.sittings.get(&booking.sitting_id)?;
    let from = task
        .due_on
        .filter(|_| !is_postponed(policy, booking))
        .and_then(|on| on.checked_sub_days(EARLY_REVIEW));
    let decided = file.bookings.iter().filter(|it| {
        it.request_type == booking.request_type && it.status == BookingStatus::Decided
    });
    let days = decided.filter_map(|it| Some(shared.sittings.get(&it.sitting_id)?.0));
    days.filter(|on| on > own && Some(*on) >= from).min()
}

/// Whether a record says that it is about another of the child's decisions than the one of this day.
fn names_other_decision(
    record: &Record,
    decided_on: NaiveDate,
    all: &[(Option<BookingId>, Record)],
) -> bool {
    let named = record.members.get(&camel(DECIDED_ON)).and_then(day).filter(|on| *on != decided_on);
    all.iter().any(|(_, it)| it.kind == RecordKind::Decision && Some(it.date) == named)
}

/// Whether an entry selects decisions by a fact that is sent with them. The decision that requires a task can then complete it.
fn reads_facts(entry: &Recorded) -> bool {
    let is_fact = |name: &FactName| !entry.from.members().contains(&name.as_str());
    entry.from == RecordKind::Decision && entry.only.keys().chain(entry.unless.keys()).any(is_fact)
}

/// The date of the decision, the booking or the occasion that required a follow-up.
fn required_on(task: &FollowUp, file: &File, shared: &Shared) -> NaiveDate {
    let decided_on = task.decision_id.and_then(|id| shared.decided_on.get(&id).copied());
    let booked_on = file.booking(task.booking_id).map(|booking| booking.booked_on);
    let created_on = local_day(task.created_at);
    let on = decided_on.or(task.details().occasion_on).or(booked_on);
    on.map_or(created_on, |on| on.min(created_on))
}

fn still_matters(task: &FollowUp, file: &File, shared: &Shared) -> bool {
    file.is_open() && task.decision_id.is_none_or(|id| shared.decided_on.contains_key(&id))
}

/// Whether a booking is for another type of request than the one that required a follow-up, and the rulebook names no type.
fn is_other_request(
    task: &FollowUp,
    entry: &Recorded,
    booking: Option<BookingId>,
    file: &File,
) -> bool {
    let both = file.booking(task.booking_id).zip(file.booking(booking));
    entry.from == RecordKind::Booking
        && !entry.only.keys().any(|member| *member == REQUEST_TYPE)
        && both.is_some_and(|(own, other)| own.request_type != other.request_type)
}

/// Whether a record of this booking can be the answer to a follow-up.
fn is_about(task: &FollowUp, booking: Option<BookingId>, record: &Record, file: &File) -> bool {
    let is_decided = task.decision_id.is_some();
    let is_own = booking.is_none() || task.booking_id.is_none() || booking == task.booking_id;
    let of_same_decision = |other: &&FollowUp| {
        other.id != task.id
            && other.booking_id == booking
            && (!is_decided || other.decision_id.is_none() || other.decision_id == task.decision_id)
    };
    let mut others = file.follow_ups.iter().filter(of_same_decision);
    match record.kind {
        // Ids grow with time, so this is a later booking.
        RecordKind::Booking => booking > task.booking_id,
        RecordKind::Decision | RecordKind::Recommendation if is_decided => {
            booking != task.booking_id
        }
        RecordKind::Paper | RecordKind::LegalAdvice => is_decided || is_own,
        // The letter about a withdrawn decision is not the letter about the one that corrects it.
        RecordKind::FollowUp => {
            let code = record.members.get("code").and_then(|code| code.as_str());
            let is_it = |other: &FollowUp| {
                other.completed_on == Some(record.date) && Some(other.code.as_str()) == code
            };
            is_own && others.any(is_it)
        }
        RecordKind::MinutesApproval => {
            is_own && others.any(|other| other.details().approved_by_chair_on == Some(record.date))
        }
        _ => true,
    }
}
