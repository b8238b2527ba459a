//! The next step on a reason of the weekly list. [`choose`](choose::choose) gives its [`Action`]; the sentence and the owner follow from that.

mod choose;
mod owner;
mod places;
pub(crate) mod remedy;
mod sentence;
mod work;

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_core::Code;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Progress, Reason};

use places::Place;
use remedy::{Remedies, Supply};
use work::{Booked, Written};

/// What to do next, and who does it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    pub(crate) action: Action,
    pub text: String,
    /// The role that takes the step.
    pub owner: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Action {
    /// The reason's own sentence is all that is known.
    AsTheRuleSays,
    /// Do what that sentence says, and record it in this place.
    Record(Place),
    /// Supply the data that is missing.
    Supply(Supply),
    /// Give the plan an option that the council has.
    CorrectOption,
    SignReport(Written, Option<Code>),
    Book(Vec<Code>, WhyBook),
    WaitForPanel(Booked),
    /// The panel has made a recommendation, on which another person decides.
    WaitForDecision(Booked),
    /// The sitting is past, and the item has no decision.
    RecordDecision(Booked),
    /// The panel heard the exception report on this day.
    AcceptDelay(NaiveDate),
    /// The delay is accepted until this day.
    LookAgain(NaiveDate),
}

/// Why a child is to be booked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum WhyBook {
    /// The child has lived with the same carers for years.
    SameCarers,
    /// The child waits for permanent foster carers.
    NoCarersYet,
    /// The child has long been at home under a care order.
    AtHome,
    /// An exception report is signed.
    Report(Written),
    /// The panel did not agree on this day.
    Refused(NaiveDate),
}

/// The part of a child's assessment that a reason is in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Part {
    /// A duty that is overdue, due soon or accepted.
    Duty,
    /// Missing data, or a question about the records.
    Unknown,
    /// A warning of drift.
    Warning,
    Stage,
}

/// All that the steps of a child depend on.
pub(crate) struct Given<'a> {
    pub child: &'a Child,
    pub policy: &'a Policy,
    pub as_of: NaiveDate,
    pub progress: Option<&'a Progress>,
    pub remedies: Remedies,
}

impl Step {
    pub(crate) fn of(reason: &Reason, part: Part, given: &Given<'_>) -> Self {
        let action = choose::choose(reason, part, given);
        let owner = owner::of(&action, reason, part, given);
        let text = sentence::of(&action, reason, &owner, given.policy);
        Self { action, text, owner: owner.role }
    }

    /// The types of request to choose from, if the step is a booking.
    pub(crate) fn requests(&self) -> Option<&[Code]> {
        match &self.action {
            Action::Book(requests, _) => Some(requests),
            _ => None,
        }
    }

    /// The step of a child's stage: that of their most pressing matter, unless their search for a family has a step of its own.
    pub(crate) fn of_stage(stage: &Reason, pressing: Option<&Self>, given: &Given<'_>) -> Self {
        let own = Self::of(stage, Part::Stage, given);
        pressing.filter(|_| own.action == Action::AsTheRuleSays).cloned().unwrap_or(own)
    }
}
