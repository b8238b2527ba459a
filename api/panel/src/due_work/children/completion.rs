//! Completes a task automatically when the child gets a record that shows it as done, and reopens the task if that record is removed.
//! A rulebook links records to tasks with `completes`.

use std::cell::LazyCell;

use chrono::{Days, NaiveDate};
use permanence_cases::facts::child::Child;
use permanence_core::FactName;
use permanence_core::code::camel;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::fact::{DECIDED_ON, REQUEST_TYPE};
use permanence_core::contract::record::{Record, RecordKind, THIS_BOOKING, day};
use permanence_core::rulebook::Recorded;
use permanence_core::tasks::Closer;
use permanence_service::fact_sheet::local_day;
use permanence_store::ids::BookingId;

use super::file::ChildFile;
use crate::bookings::record::BookingStatus;
use crate::decisions::record::REVIEW;
use crate::due_work::postponed::is_postponed;
use crate::tasks::record::{FollowUpKind, Plan, Task, Verdict};
use crate::tasks::siblings::was_done_with_sibling;

/// A hearing counts as the review of a decision if it is at most this long before the review is due.
const EARLY_REVIEW: Days = Days::new(42);

/// The records of a child, each with its booking.
type Records = [(Option<BookingId>, Record)];

/// The records are built only for a child with a task that one of them could complete.
type LazyRecords<'a> = LazyCell<
    Vec<(Option<BookingId>, Record)>,
    Box<dyn FnOnce() -> Vec<(Option<BookingId>, Record)> + 'a>,
>;

/// Adds to the plan each task that a record completes, or that has lost its completing record.
pub(super) fn follow(file: &ChildFile<'_>, plan: &mut Plan) {
    let records: LazyRecords<'_> =
        LazyCell::new(Box::new(|| file.child().map(Child::records).unwrap_or_default()));
    plan.judge(|task, _| verdict(file, &records, task));
}

fn verdict(file: &ChildFile<'_>, records: &LazyRecords<'_>, task: &Task) -> Option<Verdict> {
    let done_by = match task.closer() {
        None => None,
        Some(Closer::Record(kind)) if !was_done_with_sibling(task) => Some(kind),
        Some(_) => return None,
    };
    let entries = file.policy.rulebook.recorded.iter();
    let entries = entries.filter(|entry| entry.completes.contains(&task.code));
    // A child's tracker entry is reused for their next decision, so clearing a date in it must not reopen an earlier task.
    let is_named = task.code == *REVIEW
        || entries.clone().any(|it| it.from != RecordKind::TrackerEntry || it.dated_by.is_none());
    match done_by {
        // These minutes were completed when the sitting's minutes went to the chair, and keep that day.
        Some(RecordKind::FollowUp) if task.code == *MINUTES => return None,
        Some(RecordKind::TrackerEntry) if !is_named => return None,
        _ => {}
    }
    let is_minutes = task.kind == FollowUpKind::Record && task.code == *MINUTES;
    let approved = task.details.approved_by_chair_on.filter(|_| is_minutes);
    let mut found = Vec::from_iter(approved.map(|on| (on, RecordKind::MinutesApproval)));
    found.extend(reviewed_on(task, file).map(|on| (on, RecordKind::Decision)));
    let of_sibling = file.answers.done_by_sibling.iter().filter(|(code, _)| *code == task.code);
    found.extend(of_sibling.filter(|_| task.is_open()).map(|(_, on)| (*on, RecordKind::Form)));
    found.extend(entries.flat_map(|entry| selected(file, records, task, entry)));
    let first = found.into_iter().filter(|(on, _)| Some(*on) > task.details.reopened_on).min();
    match first {
        Some((on, kind)) => {
            (task.completed_on.zip(done_by) != first).then_some(Verdict::DoneBy(kind, on))
        }
        // A task is not reopened if its decision was withdrawn or its case is closed.
        None => (is_named && file.is_open() && file.is_in_force(task)).then_some(Verdict::Reopen),
    }
}

/// The day and the kind of each record that completes a task under one entry of the rulebook.
fn selected(
    file: &ChildFile<'_>,
    records: &Records,
    task: &Task,
    entry: &Recorded,
) -> Vec<(NaiveDate, RecordKind)> {
    let (from, today, dictionary) = (required_on(task, file), file.today, file.policy.dictionary());
    let mut found = Vec::new();
    for (booking, record) in records.iter().filter(|(_, it)| it.kind == entry.from) {
        let is_own = booking.is_some() && *booking == task.booking_id;
        let record = record.clone().with(THIS_BOOKING, is_own);
        let on = match entry.dated_by.as_ref().filter(|_| entry.fact.is_none()) {
            Some(member) => record.get(member.as_str(), dictionary, today).as_ref().and_then(day),
            None => Some(record.date),
        };
        if let Some(on) = on.filter(|on| (from..=today).contains(on))
            && (entry.dated_by.is_none() || !names_other_decision(&record, from, records))
            && entry.selects(&record, dictionary, today)
            && (is_about(task, *booking, &record, file) || (is_own && reads_facts(entry)))
            && !is_other_request(task, entry, *booking, file)
        {
            found.push((on, record.kind));
        }
    }
    found
}

/// For a task to review a decision, the day on which the panel decided the same request again.
/// A much earlier hearing does not count, unless the request was postponed.
fn reviewed_on(task: &Task, file: &ChildFile<'_>) -> Option<NaiveDate> {
    let booking = file.booking(task.booking_id).filter(|_| task.code == *REVIEW)?;
    let own = file.panel.held_on(booking.sitting_id)?;
    let from = task
        .due_on
        .filter(|_| !is_postponed(file.policy, booking))
        .and_then(|on| on.checked_sub_days(EARLY_REVIEW));
    let decided = file.bookings.iter().filter(|it| {
        it.request_type == booking.request_type && it.status == BookingStatus::Decided
    });
    let days = decided.filter_map(|it| file.panel.held_on(it.sitting_id));
    days.filter(|on| *on > own && Some(*on) >= from).min()
}

/// Whether a record names another of the child's decisions than the one made on `decided_on`.
fn names_other_decision(record: &Record, decided_on: NaiveDate, all: &Records) -> bool {
    let named = record.members.get(&camel(DECIDED_ON)).and_then(day).filter(|on| *on != decided_on);
    all.iter().any(|(_, it)| it.kind == RecordKind::Decision && Some(it.date) == named)
}

/// Whether an entry selects decisions by a fact that is sent with them. The decision that requires a task can then complete it.
fn reads_facts(entry: &Recorded) -> bool {
    let is_fact = |name: &FactName| !entry.from.members().contains(&name.as_str());
    entry.from == RecordKind::Decision && entry.only.keys().chain(entry.unless.keys()).any(is_fact)
}

/// The date of the decision, the booking or the occasion that required a task.
fn required_on(task: &Task, file: &ChildFile<'_>) -> NaiveDate {
    let decided_on = file.decided_on(task);
    let booked_on = file.booking(task.booking_id).map(|booking| booking.booked_on);
    let created_on = local_day(task.created_at);
    let on = decided_on.or(task.details.occasion_on).or(booked_on);
    on.map_or(created_on, |on| on.min(created_on))
}

/// Whether a booking or its decision is for another type of request than the one that required a task, and the rulebook names no type.
fn is_other_request(
    task: &Task,
    entry: &Recorded,
    booking: Option<BookingId>,
    file: &ChildFile<'_>,
) -> bool {
    let both = file.booking(task.booking_id).zip(file.booking(booking));
    matches!(entry.from, RecordKind::Booking | RecordKind::Decision)
        && !entry.only.keys().any(|member| *member == REQUEST_TYPE)
        && both.is_some_and(|(own, other)| own.request_type != other.request_type)
}

/// Whether a record is about the same booking or decision as a task, so that it can complete the task.
fn is_about(
    task: &Task,
    booking: Option<BookingId>,
    record: &Record,
    file: &ChildFile<'_>,
) -> bool {
    let is_decided = task.decision_id.is_some();
    let is_own = booking.is_none() || task.booking_id.is_none() || booking == task.booking_id;
    let of_same_decision = |other: &&Task| {
        other.id != task.id
            && other.booking_id == booking
            && (!is_decided || other.decision_id.is_none() || other.decision_id == task.decision_id)
    };
    let mut others = file.stored.iter().filter(of_same_decision);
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
            let is_it = |other: &Task| {
                other.completed_on == Some(record.date) && Some(other.code.as_str()) == code
            };
            is_own && others.any(is_it)
        }
        RecordKind::MinutesApproval => {
            is_own && others.any(|other| other.details.approved_by_chair_on == Some(record.date))
        }
        _ => true,
    }
}
