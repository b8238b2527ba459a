//! Writes the text of a step for staff: what to do, where to record it, and with whom. Facts, forms and posts are
//! named by their labels.

use itertools::Itertools as _;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{AssessmentPart, Basis, Reason, long_date};
use permanence_core::{Code, FactName};
use permanence_service::codes::{in_sentence, label};
use permanence_service::rights::Role;

use super::owner::Owner;
use super::place::RecordingPlace;
use super::remedy::Supply;
use super::{Action, WhyBook};

pub(super) fn of(action: &Action, reason: &Reason, owner: &Owner, policy: &Policy) -> String {
    let mut text = of_action(action, reason, policy);
    if let Some(post) = &owner.with {
        let post = in_sentence(&label(policy, post));
        text = match owner.only_asks {
            true => format!("{text} Ask the {post} to do this."),
            false => format!("{text} Work with the {post} on this."),
        };
        if owner.may_be_hidden && owner.with.as_deref() != Some(Role::HeadOfService.as_str()) {
            text +=
                " If they cannot open this restricted case, ask the head of service for access.";
        }
    }
    text
}

fn of_action(action: &Action, reason: &Reason, policy: &Policy) -> String {
    let stated = reason.next_step.as_deref();
    let own = match (reason.part, action) {
        // The rule's own sentence assumes that the duty is not done, which is unknown here.
        (AssessmentPart::Unknown, Action::AsTheRuleSays) if reason.basis != Basis::Records => {
            "Check whether it applies, and supply the missing data."
        }
        _ => stated.unwrap_or("Do what the clause requires, and record it."),
    };
    let at = |sentence: Option<&str>, verb: &str, place: &RecordingPlace| match (
        sentence,
        of_place(verb, place, policy),
        place,
    ) {
        (None, _, RecordingPlace::Tasks(_)) => "Do the child's open task for this.".to_owned(),
        (Some(sentence), Some(place), _) => format!("{sentence} {place}"),
        (None, Some(place), _) => place,
        (_, None, _) => sentence.unwrap_or(own).to_owned(),
    };
    match action {
        Action::AsTheRuleSays
        | Action::ReopenCase
        | Action::CloseCase
        | Action::WriteReport
        | Action::AcceptDelay(None) => own.to_owned(),
        Action::Record(place) => at(stated, "Record it", place),
        Action::Correct(place) => at(stated, "Do this", place),
        Action::Supply(supply) => of_supply(supply, policy),
        Action::CorrectOption(place) => at(
            Some("Correct the option of the plan: it is not one that the council has."),
            "Do this",
            place,
        ),
        Action::ReopenTask { task, is_late } => format!(
            "The task for this was dropped on {}. {}",
            long_date(task.on),
            match is_late {
                true =>
                    "Accept the delay if the step does not fit this child. Otherwise reopen the task.",
                false => "Reopen it if the step is still needed.",
            }
        ),
        Action::Confirm => format!("{own} If the records are right, confirm them."),
        Action::SignReport(report, _) => {
            format!("Sign the exception report of {}.", long_date(report.on))
        }
        Action::Book(_, why) => of_booking(why, own),
        Action::WaitForPanel(booked) => {
            format!("Wait for the panel on {}: the child is booked.", long_date(booked.held_on))
        }
        Action::CheckBooking(booked, left_on) => format!(
            "The child moved on {}, after they were booked for the panel on {}. Withdraw the booking, or confirm it by completing its task.",
            long_date(*left_on),
            long_date(booked.held_on)
        ),
        Action::WaitForDecision(booked) => format!(
            "Wait for the decision on the panel's recommendation of {}.",
            long_date(booked.held_on)
        ),
        Action::ObtainDecision(booked) => format!(
            "Obtain the decision on the panel's recommendation of {}, and record it on the booking.",
            long_date(booked.held_on)
        ),
        Action::RecordDecision(booked) => format!(
            "Record the decision of the panel on {}, or move the item to another sitting.",
            long_date(booked.held_on)
        ),
        Action::RecordRecommendation(booked) => format!(
            "Record the panel's recommendation of {}, or move the item to another sitting.",
            long_date(booked.held_on)
        ),
        Action::AcceptDelay(Some(heard)) => format!(
            "The panel heard the exception report on {}. See that its plan is followed, and accept the delay until the next report.",
            long_date(heard.on)
        ),
        Action::WaitToReport(from) => {
            format!("{own} The report can be written from {}.", long_date(*from))
        }
        Action::WaitToReview(from) => format!("{own} The first day is {}.", long_date(*from)),
        Action::LookAgain(on) => format!("Look at this delay again on {}.", long_date(*on)),
    }
}

/// The sentence that says where to record the step; `None` if the step's own sentence names the place.
fn of_place(verb: &str, place: &RecordingPlace, policy: &Policy) -> Option<String> {
    let tracker = |code: &Code| quoted(&tracker_title(code, policy));
    Some(match place {
        RecordingPlace::Forms(codes) => {
            let titles = codes.iter().map(|it| quoted(&form_title(it, policy))).join(" or ");
            format!("Use the form {titles}.")
        }
        RecordingPlace::Tasks(_) => "This is one of the child's open tasks.".to_owned(),
        RecordingPlace::Tracker(code) => format!("Use the tracker {}.", tracker(code)),
        RecordingPlace::TrackerEntry(code) => {
            format!("{verb} in the child's entry on {}.", tracker(code))
        }
        RecordingPlace::CareEvent(_) => format!("{verb} in the child's care history."),
        RecordingPlace::CaseSystem(_) => format!("{verb} in the case system."),
        RecordingPlace::Decision(_) => format!("{verb} as a decision outside panel."),
        RecordingPlace::Case => format!("{verb} on the case."),
        RecordingPlace::Facts(names) => {
            format!("{verb} on the case, under {}.", labels(names, " and ", policy))
        }
        RecordingPlace::Feed => return None,
    })
}

fn of_supply(supply: &Supply, policy: &Policy) -> String {
    let names = labels(&supply.facts, " or ", policy);
    let verb = if supply.sentences.is_empty() { "Record" } else { "If the row stays, record" };
    let by_name = (!names.is_empty())
        .then(|| format!("{verb} {names} on the case, or record that there is none."));
    supply.sentences.iter().copied().chain(by_name.as_deref()).join(" ")
}

fn of_booking(why: &WhyBook, own: &str) -> String {
    match why {
        WhyBook::Rule => own.to_owned(),
        WhyBook::SameCarers => {
            "Book the match with these carers on the panel, or find a permanent home.".to_owned()
        }
        WhyBook::NoCarersYet => {
            "Find permanent carers, or ask the present ones. Then book the match on the panel.".to_owned()
        }
        WhyBook::AtHome => {
            "Book the discharge of the care order on the panel, or accept the delay while the order is needed.".to_owned()
        }
        WhyBook::Report(report) => {
            format!("Book the exception report of {} on the panel.", long_date(report.on))
        }
        WhyBook::Refused(_, words) => format!(
            "{words} Book the child again once its reasons are met, unless the plan or the placement changes."
        ),
    }
}

fn labels(names: &[FactName], between: &str, policy: &Policy) -> String {
    names.iter().map(|it| quoted(&policy.dictionary().label(it))).join(between)
}

fn quoted(text: &str) -> String {
    format!("\"{text}\"")
}

pub(super) fn form_title(code: &Code, policy: &Policy) -> String {
    let form = policy.rulebook.forms.iter().find(|it| it.code == *code);
    form.map_or_else(|| code.label(), |it| it.title.clone())
}

fn tracker_title(code: &Code, policy: &Policy) -> String {
    let tracker = policy.rulebook.trackers.iter().find(|it| it.code == *code);
    tracker.map_or_else(|| code.label(), |it| it.title.clone())
}
