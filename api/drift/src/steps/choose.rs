//! Chooses the action of a step. Work that is under way comes first: write the report, sign it, book it, wait for the sitting,
//! act on the decision.

use permanence_core::Code;
use permanence_core::contract::record::Record;
use permanence_core::weekly::{Basis, Progress, Reason, Stage};

use super::work::{Booked, REPORT, is_among};
use super::{Action, Given, Part, WhyBook, places};

const MATCH: &str = "permanent_fostering_match";
const DISCHARGE: &str = "care_order_discharge";

/// The warnings that end when a family is found.
const SEARCHES: [&str; 2] = ["long_wait_for_family", "long_without_permanent_home"];

/// It reads only its arguments, and no sentence.
pub(super) fn choose(reason: &Reason, part: Part, given: &Given<'_>) -> Action {
    let action = match part {
        _ if reason.accepted_until.is_some() => reason.accepted_until.map(Action::LookAgain),
        Part::Duty => under_way(reason, given)
            .or_else(|| places::of(reason, given.policy, given.as_of).map(Action::Record)),
        Part::Unknown if reason.basis == Basis::Records => None,
        Part::Unknown => given.remedies.of_reason(reason).map(Action::Supply),
        Part::Warning if SEARCHES.contains(&reason.code.as_str()) => {
            of_search(given).or_else(|| for_panel(reason, given))
        }
        Part::Warning => for_panel(reason, given),
        Part::Stage => of_search(given),
    };
    action.unwrap_or(Action::AsTheRuleSays)
}

fn under_way(reason: &Reason, given: &Given<'_>) -> Option<Action> {
    let reports = given.child.current_reports(given.as_of);
    let report = reports.iter().find(|it| reason.code == *it.code);
    if let Some(report) = report.filter(|it| it.awaits.is_some()) {
        return Some(Action::SignReport(report.into(), report.awaits.clone()));
    }
    let requests = given.policy.requests_to_book(&reason.clauses, Some(&reason.matter));
    let needs_report = requests.iter().any(|it| *it == *REPORT);
    let booked = given.booked(|it| is_among(it, requests));
    if let Some(booked) = booked.filter(|_| report.is_some() || !needs_report) {
        return Some(at_panel(booked, given));
    }
    let Some(report) = report.filter(|it| it.is_signed_off && needs_report) else {
        return after_refusal(requests, given);
    };
    Some(match given.heard_on(report) {
        Some(on) => {
            let next = given.booked(|it| it.date >= on);
            next.map_or(Action::AcceptDelay(on), |it| at_panel(it, given))
        }
        None => Action::Book(requests.to_vec(), WhyBook::Report(report.into())),
    })
}

fn at_panel(booked: Booked, given: &Given<'_>) -> Action {
    match booked.held_on >= given.as_of {
        _ if given.is_recommended(booked) => Action::WaitForDecision(booked),
        true => Action::WaitForPanel(booked),
        false => Action::RecordDecision(booked),
    }
}

fn after_refusal(requests: &[Code], given: &Given<'_>) -> Option<Action> {
    let on = given.last_decided(requests, "unfavourable")?;
    Some(Action::Book(requests.to_vec(), WhyBook::Refused(on)))
}

/// For a warning of drift whose step needs the panel's agreement under this policy.
fn for_panel(warning: &Reason, given: &Given<'_>) -> Option<Action> {
    let option = given.progress.and_then(|it| it.option.as_ref());
    let (request, why) = match warning.code.as_str() {
        "long_with_same_carer" => (MATCH, WhyBook::SameCarers),
        "long_wait_for_family" if *option? == *"permanent_fostering" => {
            (MATCH, WhyBook::NoCarersYet)
        }
        "long_at_home_under_care_order" => (DISCHARGE, WhyBook::AtHome),
        _ => return None,
    };
    let mut heard = given.policy.rulebook.panels.iter().flat_map(|it| &it.request_types);
    let requests = std::slice::from_ref(heard.find(|it| **it == *request)?);
    let is_agreed = given.last_decided(requests, "favourable").is_some();
    let booked = given.booked(|it| is_among(it, requests));
    booked
        .map(|it| at_panel(it, given))
        .or_else(|| after_refusal(requests, given))
        .or_else(|| (!is_agreed).then(|| Action::Book(requests.to_vec(), why)))
}

/// For a child who waits for a family, if their plan is unknown to the council or their match is before the panel.
fn of_search(given: &Given<'_>) -> Option<Action> {
    let is_looking =
        |it: &&Progress| it.stage == Stage::LookingForFamily && it.unreviewed_loss_on.is_none();
    let option = given.progress.filter(is_looking)?.option.as_ref();
    if option.is_some_and(|it| given.code_entry("options", it).is_none()) {
        return Some(Action::CorrectOption);
    }
    let is_match = |it: &Record| it.text("requestType").is_some_and(|it| it.ends_with("_match"));
    given.booked(is_match).map(|it| at_panel(it, given))
}
