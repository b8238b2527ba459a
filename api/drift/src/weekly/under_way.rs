//! The next step of a row follows the work that is under way: write the report, sign it, book it, wait for the sitting, act on
//! the decision.

use chrono::{Months, NaiveDate};
use permanence_cases::child::Child;
use permanence_cases::facts::reports::CurrentReport;
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, TEAM_MANAGER, postpones};
use permanence_core::contract::record::{Record, RecordKind, day};
use permanence_core::rulebook::Policy;
use permanence_core::vocabulary::CodeEntry;
use permanence_core::weekly::{Progress, Reason, Stage, long_date};

use super::tracked::Tracked;

/// The type of request with which an exception report goes to a panel.
const REPORT: &str = "exception_report";
const MATCH: &str = "permanent_fostering_match";
const DISCHARGE: &str = "care_order_discharge";

/// Replaces the step that a rule names, if it has been taken. The reasons themselves stay.
pub(super) fn follow(reasons: &mut [Reason], child: &Child, policy: &Policy, as_of: NaiveDate) {
    let reports = child.current_reports(as_of);
    for reason in reasons {
        let report = reports.iter().find(|it| reason.code == *it.code);
        let requests = policy.requests_to_book(&reason.clauses, Some(&reason.matter));
        if let Some(report) = report.filter(|it| it.awaits.is_some()) {
            reason.next_step =
                format!("Sign the exception report of {}.", long_date(report.written_on));
            reason.owner.clone_from(&report.awaits);
        } else if (report.is_some() || requests.iter().all(|it| *it != *REPORT))
            && let Some(step) = at_panel(child, |it| is_among(it, requests), as_of)
        {
            step.replace(reason);
        } else if let Some(report) = report.filter(|it| it.is_signed_off)
            && requests.iter().any(|it| *it == *REPORT)
        {
            after_signing(report, child, policy, as_of).replace(reason);
        } else if let Some(step) = after_refusal(child, requests, policy, as_of) {
            step.replace(reason);
        }
    }
}

/// The same for a warning of drift whose step needs the panel's agreement under this policy.
pub(super) fn follow_warnings(
    warnings: &mut [Reason],
    (child, option): (&Child, Option<&Code>),
    policy: &Policy,
    as_of: NaiveDate,
) {
    let is_for_fostering = option.is_some_and(|it| *it == *"permanent_fostering");
    for reason in warnings {
        let Some((requests, step)) = booking_for(reason, is_for_fostering, policy) else {
            continue;
        };
        let is_agreed = last_decision(child, requests, policy, as_of)
            .is_some_and(|(_, it)| *it == *"favourable");
        let first = (!is_agreed).then(|| Step(step.to_owned(), None));
        let under_way = at_panel(child, |it| is_among(it, requests), as_of);
        if let Some(step) =
            under_way.or_else(|| after_refusal(child, requests, policy, as_of)).or(first)
        {
            step.replace(reason);
        }
    }
}

/// The type of request that such a warning asks to book, and its step.
fn booking_for<'a>(
    warning: &Reason,
    is_for_fostering: bool,
    policy: &'a Policy,
) -> Option<(&'a [Code], &'static str)> {
    let (request, step) = match warning.code.as_str() {
        "long_with_same_carer" => {
            (MATCH, "Book the match with these carers on the panel, or find a permanent home.")
        }
        "long_wait_for_family" if is_for_fostering => (
            MATCH,
            "Find permanent carers, or ask the present ones. Then book the match on the panel.",
        ),
        "long_at_home_under_care_order" => (
            DISCHARGE,
            "Book the discharge of the care order on the panel, or accept the delay while the order is needed.",
        ),
        _ => return None,
    };
    let mut heard = policy.rulebook.panels.iter().flat_map(|it| &it.request_types);
    Some((std::slice::from_ref(heard.find(|it| **it == *request)?), step))
}

/// The types of request to choose from, if the step of a reason is a booking.
pub(super) fn requests_to_book<'a>(reason: &Reason, policy: &'a Policy) -> &'a [Code] {
    match booking_for(reason, true, policy) {
        Some((requests, step)) if reason.next_step.starts_with(step) => requests,
        _ => policy.requests_to_book(&reason.clauses, Some(&reason.matter)),
    }
}

/// Replaces the step of the stage of a child whose plan is unknown to the council, or whose match is before the panel.
pub(super) fn follow_stage(
    tracked: &mut Tracked,
    child: &Child,
    policy: &Policy,
    as_of: NaiveDate,
) {
    let is_looking =
        |it: &&Progress| it.stage == Stage::LookingForFamily && it.unreviewed_loss_on.is_none();
    let Some(progress) = tracked.progress.as_ref().filter(is_looking) else { return };
    let is_unknown =
        progress.option.as_ref().is_some_and(|it| entry(policy, "options", it).is_none());
    let is_match = |it: &Record| it.text("requestType").is_some_and(|it| it.ends_with("_match"));
    let searches = ["long_wait_for_family", "long_without_permanent_home"];
    for reason in tracked
        .stage
        .iter_mut()
        .chain(tracked.waiting.iter_mut().filter(|it| searches.contains(&it.code.as_str())))
    {
        if is_unknown {
            "Correct the option of the plan: its code is not in the list `options`."
                .clone_into(&mut reason.next_step);
        } else if let Some(step) = at_panel(child, is_match, as_of) {
            step.replace(reason);
        }
    }
}

/// An accepted delay asks for nothing until its review date.
pub(super) fn follow_accepted<'a>(reasons: impl Iterator<Item = &'a mut Reason>) {
    for reason in reasons {
        if let Some(day) = reason.accepted_until {
            reason.next_step = format!("Look at this delay again on {}.", long_date(day));
        }
    }
}

/// A step, with its owner if that is not the row's.
struct Step(String, Option<&'static str>);

impl Step {
    fn replace(self, reason: &mut Reason) {
        reason.next_step = self.0;
        reason.owner = self.1.and_then(|it| Code::new(it).ok()).or(reason.owner.take());
    }
}

fn entry<'a>(policy: &'a Policy, list: &str, code: &Code) -> Option<&'a CodeEntry> {
    policy.dictionary().vocabulary().list(&Code::new(list).ok()?)?.codes.get(code)
}

fn is_among(record: &Record, requests: &[Code]) -> bool {
    requests.iter().any(|it| is_request(record, it.as_str()))
}

fn is_request(record: &Record, request: &str) -> bool {
    record.text("requestType") == Some(request)
}

/// The step while a booking is on the list of a sitting. One that is still to come counts before one that had no decision.
fn at_panel(child: &Child, is_wanted: impl Fn(&Record) -> bool, as_of: NaiveDate) -> Option<Step> {
    let is_listed =
        |it: &Record| it.date <= as_of && it.text("status") == Some("listed") && is_wanted(it);
    let listed = child.records_of(RecordKind::Booking).filter(|it| is_listed(&it.record));
    let days =
        listed.filter_map(|it| Some((day(it.record.members.get("panelDate")?)?, it.booking_id)));
    let (on, booking) = days.min_by_key(|(on, _)| (*on < as_of, (*on - as_of).abs()))?;
    let (is_recommended, date) = (
        child.records_of(RecordKind::Recommendation).any(|it| it.booking_id == booking),
        long_date(on),
    );
    Some(match on >= as_of {
        _ if is_recommended => {
            Step(format!("Wait for the decision on the panel's recommendation of {date}."), None)
        }
        true => Step(format!("Wait for the panel on {date}: the child is booked."), None),
        false => Step(
            format!(
                "Record the decision of the panel on {date}, or move the item to another sitting."
            ),
            Some(PANEL_ADMINISTRATOR),
        ),
    })
}

/// The day of the last decision on one of these requests and the group of its outcome, if it was in the last six months.
fn last_decision<'a>(
    child: &Child,
    requests: &[Code],
    policy: &'a Policy,
    as_of: NaiveDate,
) -> Option<(NaiveDate, &'a Code)> {
    let decisions = child.records_of(RecordKind::Decision).map(|it| &it.record);
    let last = decisions
        .filter(|it| it.date <= as_of && is_among(it, requests))
        .max_by_key(|it| it.date)?;
    let outcome = entry(policy, "outcomes", &Code::new(last.text("outcome")?).ok()?)?;
    let is_recent = last.date.checked_add_months(Months::new(6)) > Some(as_of);
    is_recent.then_some(last.date).zip(outcome.group.as_ref())
}

fn after_refusal(
    child: &Child,
    requests: &[Code],
    policy: &Policy,
    as_of: NaiveDate,
) -> Option<Step> {
    let (on, group) = last_decision(child, requests, policy, as_of)?;
    let step = format!(
        "The panel did not agree on {}. Record the new plan or placement, or book the child again once its reasons are met.",
        long_date(on)
    );
    (*group == *"unfavourable").then_some(Step(step, None))
}

fn after_signing(report: &CurrentReport, child: &Child, policy: &Policy, as_of: NaiveDate) -> Step {
    let settles = |it: &&Record| {
        let outcome = it.text("outcome").and_then(|code| Code::new(code).ok());
        is_request(it, REPORT)
            && (report.written_on..=as_of).contains(&it.date)
            && outcome.is_some_and(|it| !postpones(policy.dictionary(), &it))
    };
    let decisions = child.records_of(RecordKind::Decision).map(|it| &it.record);
    match decisions.filter(settles).map(|it| it.date).max() {
        Some(on) => at_panel(child, |it| it.date >= on, as_of).unwrap_or_else(|| {
            let step = format!("The panel heard the exception report on {}. See that its plan is followed, and accept the delay until the next report.", long_date(on));
            Step(step, Some(TEAM_MANAGER))
        }),
        None => Step(format!("Book the exception report of {} on the panel.", long_date(report.written_on)), None),
    }
}
