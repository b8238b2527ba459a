//! The sentence of a step.

use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Reason, long_date};
use permanence_service::codes::label;

use super::owner::Owner;
use super::{Action, WhyBook};

pub(super) fn of(action: &Action, reason: &Reason, owner: &Owner, policy: &Policy) -> String {
    let mut text = of_action(action, reason);
    if let Some(post) = &owner.with {
        text = format!("{text} Do this with: {}.", label(policy, post));
        if owner.may_be_hidden {
            text +=
                " If they cannot open this restricted case, ask the head of service for access.";
        }
    }
    text
}

fn of_action(action: &Action, reason: &Reason) -> String {
    match action {
        Action::AsTheRuleSays => reason.next_step.clone(),
        Action::Record(place) => format!("{} {}", reason.next_step, place.sentence()),
        Action::Supply(supply) => supply.sentence(),
        Action::CorrectOption => {
            "Correct the option of the plan: its code is not in the list `options`.".to_owned()
        }
        Action::SignReport(report, _) => {
            format!("Sign the exception report of {}.", long_date(report.on))
        }
        Action::Book(_, why) => of_booking(why),
        Action::WaitForPanel(booked) => {
            format!("Wait for the panel on {}: the child is booked.", long_date(booked.held_on))
        }
        Action::WaitForDecision(booked) => format!(
            "Wait for the decision on the panel's recommendation of {}.",
            long_date(booked.held_on)
        ),
        Action::RecordDecision(booked) => format!(
            "Record the decision of the panel on {}, or move the item to another sitting.",
            long_date(booked.held_on)
        ),
        Action::AcceptDelay(on) => format!(
            "The panel heard the exception report on {}. See that its plan is followed, and accept the delay until the next report.",
            long_date(*on)
        ),
        Action::LookAgain(on) => format!("Look at this delay again on {}.", long_date(*on)),
    }
}

fn of_booking(why: &WhyBook) -> String {
    match why {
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
        WhyBook::Refused(on) => format!(
            "The panel did not agree on {}. Record the new plan or placement, or book the child again once its reasons are met.",
            long_date(*on)
        ),
    }
}
