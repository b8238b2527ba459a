//! Chooses the action of the next step for one reason on the weekly list.
//!
//! Work that is already under way comes first, in this order: write the exception report, sign it, book it on the
//! panel, wait for the sitting, act on the decision. Otherwise `of_rule.rs` or `of_server.rs` supplies the action.

use chrono::Days;
use permanence_cases::care_events::kinds::CareEventKind;
use permanence_core::Code;
use permanence_core::contract::code::REQUEST_OVERDUE;
use permanence_core::contract::record::Record;
use permanence_core::tasks::A_WEEK;
use permanence_core::weekly::{AssessmentPart, Basis, Progress, Reason, Stage};

use super::place::RecordingPlace;
use super::remedy::PLAN_DAY_UNKNOWN;
use super::work::{ListedBooking, REPORT, ReportRef, VisibleWork, is_among};
use super::{Action, StepInputs, UNLISTED_PLACEMENT, WhyBook, of_rule, of_server};

const MATCH: &str = "permanent_fostering_match";
const REVIEW_AFTER_RETURN: &str = "statutory_review_after_return_overdue";
const DISCHARGE: &str = "care_order_discharge";

/// The warnings that end when a family is found.
const SEARCHES: [&str; 2] = ["long_wait_for_family", "long_without_permanent_home"];

/// Chooses the action for a reason. The choice depends on codes and records, never on the wording of the reason.
pub(super) fn choose(reason: &Reason, work: VisibleWork<'_>) -> Action {
    let (inputs, part) = (work.inputs, reason.part);
    let by_rule = || of_rule::action(reason, inputs);
    let action = match part {
        _ if reason.accepted_until.is_some() => reason.accepted_until.map(Action::LookAgain),
        AssessmentPart::Duty => under_way(reason, work).or_else(by_rule),
        AssessmentPart::DueSoon => match under_way(reason, work).or_else(by_rule) {
            // A report cannot be written before the duty is overdue, because it needs a finding.
            Some(Action::WriteReport | Action::AcceptDelay(_)) => before_finding(reason, inputs),
            action => before_review(reason, inputs).or(action),
        },
        AssessmentPart::Unknown if reason.code == PLAN_DAY_UNKNOWN => {
            inputs.remedies.of_reason(reason).map(Action::Supply)
        }
        AssessmentPart::Unknown if reason.basis == Basis::Records => {
            Some(of_server::of_gap(reason, inputs))
        }
        AssessmentPart::Unknown if reason.code == UNLISTED_PLACEMENT => by_rule(),
        AssessmentPart::Unknown => inputs.remedies.of_reason(reason).map(Action::Supply),
        AssessmentPart::Warning => {
            let search = SEARCHES.contains(&reason.code.as_str()).then(|| of_search(work));
            let at_panel = search.flatten().or_else(|| for_panel(reason, work));
            at_panel.or_else(|| of_server::of_warning(reason, inputs))
        }
        AssessmentPart::Stage => of_search(work).or_else(|| of_server::of_stage(inputs)),
    };
    if let Some(Action::Record(RecordingPlace::Tasks(codes))) = &action
        && let Some(task) = work.dropped(codes)
    {
        return Action::ReopenTask { task, is_late: part == AssessmentPart::Duty };
    }
    action.unwrap_or(Action::AsTheRuleSays)
}

fn under_way(reason: &Reason, work: VisibleWork<'_>) -> Option<Action> {
    let report = work.report_on(&reason.code);
    let written = report.as_ref().and_then(ReportRef::of);
    if let Some((written, post)) = written.zip(report.as_ref().and_then(|it| it.awaits.clone())) {
        return Some(Action::SignReport(written, post));
    }
    if let Some(action) = of_postponed(reason, work) {
        return Some(action);
    }
    let of_rule = match of_rule::action(reason, work.inputs) {
        Some(Action::Book(requests, _)) => requests,
        _ => Vec::new(),
    };
    let requests = match work.inputs.policy.requests_to_book(&reason.clauses, Some(&reason.matter))
    {
        [] => &of_rule[..],
        stated => stated,
    };
    let needs_report = requests.iter().any(|it| *it == *REPORT);
    let booked = work.booked(|it| is_among(it, requests));
    if let Some(booked) = booked.filter(|_| report.is_some() || !needs_report) {
        return Some(at_panel(booked, work));
    }
    let is_signed = report.is_some_and(|it| it.is_signed_off);
    let Some(written) = written.filter(|_| is_signed && needs_report) else {
        // If the rule does not name a request to book, another booking would not resolve the reason.
        return after_refusal(&work.inputs.rule_of(reason)?.book_as, work)
            .filter(|_| !needs_report);
    };
    Some(match work.hearing_of(written) {
        Some(heard) => {
            let next = work.booked(|it| it.date >= heard.on);
            next.map_or(Action::AcceptDelay(Some(heard)), |it| at_panel(it, work))
        }
        None => Action::Book(requests.to_vec(), WhyBook::Report(written)),
    })
}

/// The action for a request that its sitting left undecided. `None` if its booking has left the agenda: a task then
/// asks to move it.
fn of_postponed(reason: &Reason, work: VisibleWork<'_>) -> Option<Action> {
    let held_on = reason.since.filter(|_| reason.code == REQUEST_OVERDUE)?;
    let (booked, record) = work.left_open_on(held_on)?;
    Some(match record.text("status")? {
        "listed" => at_panel(booked, work),
        _ => Action::Book(vec![Code::new(record.text("requestType")?).ok()?], WhyBook::Rule),
    })
}

fn before_finding(reason: &Reason, inputs: &StepInputs<'_>) -> Option<Action> {
    match reason.due_on?.succ_opt()? {
        from if from > inputs.as_of => Some(Action::WaitToReport(from)),
        _ => inputs.remedies.of_reason(reason).map(Action::Supply),
    }
}

/// Asks to wait if it is too early for the review after a return from adopters. That review counts only in the last
/// two weeks before its due date.
fn before_review(reason: &Reason, inputs: &StepInputs<'_>) -> Option<Action> {
    let from = reason.due_on?.checked_sub_days(Days::new(14))?;
    (reason.code == REVIEW_AFTER_RETURN && from > inputs.as_of)
        .then_some(Action::WaitToReview(from))
}

fn at_panel(booked: ListedBooking, work: VisibleWork<'_>) -> Action {
    let is_late = booked.held_on.checked_add_days(A_WEEK) < Some(work.inputs.as_of);
    match booked.held_on >= work.inputs.as_of {
        _ if work.is_recommended(booked) && is_late => Action::ObtainDecision(booked),
        _ if work.is_recommended(booked) => Action::WaitForDecision(booked),
        true => match work.carers_left_on(booked) {
            Some(on) => Action::CheckBooking(booked, on),
            None => Action::WaitForPanel(booked),
        },
        false if work.needs_recommendation(booked) => Action::RecordRecommendation(booked),
        false => Action::RecordDecision(booked),
    }
}

fn after_refusal(requests: &[Code], work: VisibleWork<'_>) -> Option<Action> {
    let refusal = work.last_decided(requests, "unfavourable")?;
    Some(Action::Book(requests.to_vec(), WhyBook::Refused(refusal, work.in_words(refusal)?)))
}

/// The action for a warning of drift whose remedy needs the panel's agreement under this policy.
fn for_panel(warning: &Reason, work: VisibleWork<'_>) -> Option<Action> {
    let (request, why) = match warning.code.as_str() {
        "long_with_same_carer" => (MATCH, WhyBook::SameCarers),
        "long_wait_for_family" if work.inputs.progress?.may_plan_fostering() => {
            (MATCH, WhyBook::NoCarersYet)
        }
        "long_at_home_under_care_order" => (DISCHARGE, WhyBook::AtHome),
        _ => return None,
    };
    let mut heard = work.inputs.policy.rulebook.panels.iter().flat_map(|it| &it.request_types);
    let requests = std::slice::from_ref(heard.find(|it| **it == *request)?);
    let is_agreed = work.last_decided(requests, "favourable").is_some();
    let booked = work.booked(|it| is_among(it, requests));
    booked
        .map(|it| at_panel(it, work))
        .or_else(|| after_refusal(requests, work))
        .or_else(|| (!is_agreed).then(|| Action::Book(requests.to_vec(), why)))
}

/// The action for a child who waits for a family, if the plan has an option that the council does not have, or a match
/// is booked on the panel.
fn of_search(work: VisibleWork<'_>) -> Option<Action> {
    let inputs = work.inputs;
    let is_looking =
        |it: &&Progress| it.stage == Stage::LookingForFamily && it.unreviewed_loss_on.is_none();
    let option = inputs.progress.filter(is_looking)?.option.as_ref();
    if option.is_some_and(|it| inputs.code_entry("options", it).is_none()) {
        let place = inputs.remedies.place_of(CareEventKind::PermanencePlan);
        return Some(Action::CorrectOption(place));
    }
    let is_match = |it: &Record| it.text("requestType").is_some_and(|it| it.ends_with("_match"));
    work.booked(is_match).map(|it| at_panel(it, work))
}
