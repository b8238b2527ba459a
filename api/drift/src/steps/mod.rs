//! The next step on a reason of the weekly list. `choose` gives its `Action`; the sentence and the owner
//! follow from that.

mod choose;
mod of_rule;
mod of_server;
mod owner;
mod place;
pub(crate) mod remedy;
mod sentence;
pub mod sight;
pub(crate) mod store_dropped;
mod unchecked;
pub mod views;
mod work;

use chrono::NaiveDate;
use permanence_cases::care_events::kinds::CareEventKind;
use permanence_cases::facts::child::Child;
use permanence_core::care::Timeline;
use permanence_core::rulebook::{Policy, Rule};
use permanence_core::weekly::{AssessmentPart, Progress, Reason, Wait};
use permanence_core::{Code, FactName};

use place::Place;
pub use place::is_done_by_review;
use remedy::{Remedies, Supply};
use store_dropped::Dropped;
use work::{Booked, Decided, Seen, SetAside, Written};

pub(crate) use work::REPORT;

/// The finding on a placement that may be unlawful. No file can settle it, and it is too grave to count as usual missing data.
pub(crate) const UNLISTED_PLACEMENT: &str = "unlisted_placement_under_16";

/// What to do next, and who does it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    action: Action,
    pub text: String,
    /// The role that takes the step.
    pub owner: String,
    /// The post that the owner asks to take it, because a restriction keeps the row from that post.
    colleague: Option<String>,
    /// On a restricted case, the post whose step it would otherwise be. It is still that of a holder who can see the child.
    pub(crate) usual_owner: Option<String>,
    /// The code of the finding. A stage takes it over with the step.
    pub code: Code,
    /// Whether a manager can accept the delay.
    can_be_accepted: bool,
    /// A fact that ends the row too, without the action.
    or_fact: Option<FactName>,
    /// The types of request with which the policy wants the child before the panel, unless the child is already booked.
    pub(crate) to_book: Vec<Code>,
    /// The records that the action follows from, and the step for a reader who may not see them.
    otherwise: Option<(Seen, Box<Self>)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Action {
    /// The reason's own sentence is all that is known. No record here ends it.
    AsTheRuleSays,
    /// Do what that sentence says, and record it in this place.
    Record(Place),
    /// Make the correction that the sentence names, in this place.
    Correct(Place),
    /// Supply the data that is missing.
    Supply(Supply),
    /// Give the plan an option that the council has.
    CorrectOption(Place),
    /// A person has dropped the task that would end the row.
    ReopenTask {
        task: SetAside,
        is_late: bool,
    },
    /// Correct unusual records, or confirm that they are right.
    Confirm,
    ReopenCase,
    CloseCase,
    WriteReport,
    /// With the post that signs next.
    SignReport(Written, Code),
    Book(Vec<Code>, WhyBook),
    WaitForPanel(Booked),
    /// Withdraw or confirm a booking, because the child left its carers on this day.
    CheckBooking(Booked, NaiveDate),
    /// The panel has made a recommendation, on which another person decides.
    WaitForDecision(Booked),
    /// The same, over a week after the sitting.
    ObtainDecision(Booked),
    /// The sitting is past, and the item has no decision.
    RecordDecision(Booked),
    /// The same where the policy wants the panel's recommendation before the decision.
    RecordRecommendation(Booked),
    /// After the panel's hearing of an exception report, or else as the reason's own sentence says.
    AcceptDelay(Option<Decided>),
    /// An exception report will be needed, and can be written from this day.
    WaitToReport(NaiveDate),
    /// A review will be needed, and counts from this day.
    WaitToReview(NaiveDate),
    /// The delay is accepted until this day.
    LookAgain(NaiveDate),
}

/// Why a child is to be booked.
#[derive(Debug, Clone, PartialEq, Eq)]
enum WhyBook {
    /// The rule asks for it.
    Rule,
    /// The child has lived with the same carers for years.
    SameCarers,
    /// The child waits for permanent foster carers.
    NoCarersYet,
    /// The child has long been at home under a care order.
    AtHome,
    /// An exception report is signed.
    Report(Written),
    /// The request was refused last time, as these words say.
    Refused(Decided, String),
}

/// All that the steps of a child depend on.
pub(crate) struct Given<'a> {
    pub child: &'a Child,
    pub policy: &'a Policy,
    pub as_of: NaiveDate,
    pub timeline: &'a Timeline,
    pub progress: Option<&'a Progress>,
    pub wait: Option<&'a Wait>,
    pub remedies: Remedies,
    pub dropped: &'a [Dropped],
}

impl Step {
    /// Whether its owner has done their part, and the panel or its decision maker is next.
    pub(crate) const fn waits_for_panel(&self) -> bool {
        matches!(self.action, Action::WaitForPanel(_) | Action::WaitForDecision(_))
    }
}

impl Given<'_> {
    /// `None` for a reason of the server itself.
    fn rule_of(&self, reason: &Reason) -> Option<&Rule> {
        reason.rule?.rule(self.policy)
    }
}

impl Step {
    pub(crate) fn of(reason: &Reason, given: &Given<'_>) -> Self {
        let choose = |seen| choose::choose(reason, given.work(seen));
        let new = |action| Self::new(action, reason, given);
        let mut step = new(choose(Seen::Care));
        for seen in [Seen::Reports, Seen::Panels].into_iter().filter(|it| given.has(*it)) {
            let action = choose(seen);
            if action != step.action {
                step = Self { otherwise: Some((seen, Box::new(step))), ..new(action) };
            }
        }
        step
    }

    /// The step of a child's stage: that of their most pressing matter, unless their search for a family has a step of its own.
    pub(crate) fn of_stage(stage: &Reason, pressing: Option<&Self>, given: &Given<'_>) -> Self {
        let own = Self::of(stage, given);
        match (pressing.cloned(), &own.otherwise) {
            (Some(pressing), Some((seen, _))) => {
                Self { otherwise: Some((*seen, Box::new(pressing))), ..own }
            }
            (Some(pressing), None) if !matches!(own.action, Action::CorrectOption(_)) => pressing,
            _ => own,
        }
    }

    /// Whether a statutory review takes the step, also through a task that the rulebook has it complete.
    pub(crate) fn asks_for_review(&self, policy: &Policy) -> bool {
        match &self.action {
            Action::WaitToReview(_) => true,
            Action::Record(Place::CareEvent(kind) | Place::CaseSystem(Some(kind))) => {
                *kind == CareEventKind::Review
            }
            Action::Record(Place::Tasks(codes)) => {
                codes.iter().any(|it| place::is_done_by_review(it.as_str(), policy))
            }
            _ => false,
        }
    }

    fn new(action: Action, reason: &Reason, given: &Given<'_>) -> Self {
        let owner = owner::of(&action, reason, given);
        let text = sentence::of(&action, reason, &owner, given.policy);
        let to_book: &[Code] = match &action {
            Action::Book(requests, _) => requests,
            Action::WaitForPanel(_)
            | Action::CheckBooking(..)
            | Action::WaitForDecision(_)
            | Action::ObtainDecision(_)
            | Action::RecordDecision(_)
            | Action::RecordRecommendation(_)
            | Action::AcceptDelay(Some(_)) => &[],
            _ => given.policy.requests_to_book(&reason.clauses, Some(&reason.matter)),
        };
        let or_fact = match action {
            Action::WriteReport | Action::Book(_, WhyBook::Rule) => {
                given.rule_of(reason).and_then(of_rule::stated_fact)
            }
            _ => of_server::second_way(reason, given),
        };
        let is_late = matches!(reason.part, AssessmentPart::Duty | AssessmentPart::Warning);
        Self {
            to_book: to_book.to_vec(),
            action,
            text,
            owner: owner.role,
            usual_owner: owner.with.clone().filter(|_| owner.may_be_hidden),
            colleague: owner.with.filter(|_| owner.only_asks),
            code: reason.code.clone(),
            can_be_accepted: is_late && reason.accepted_until.is_none(),
            or_fact,
            otherwise: None,
        }
    }
}
