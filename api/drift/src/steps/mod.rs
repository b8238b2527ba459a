//! Works out the next step for each reason that puts a child on the weekly list: what to do, who does it, and where it
//! is recorded.
//!
//! `choose.rs` picks an `Action`. `owner.rs` and `sentence.rs` derive the responsible role and the text from it.
//! `sight.rs` hides what a reader may not see, and `views.rs` has the API's types.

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

use place::RecordingPlace;
pub use place::is_done_by_review;
use remedy::{Remedies, Supply};
use store_dropped::DroppedTask;
use work::{DecisionRef, DroppedTaskRef, ListedBooking, ReportRef, Visibility};

pub(crate) use work::REPORT;

/// The code of the finding about a placement that may be unlawful. No file can settle it, and it is too serious to be
/// listed as ordinary missing data.
pub(crate) const UNLISTED_PLACEMENT: &str = "unlisted_placement_under_16";

/// What to do next, and who does it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChosenStep {
    action: Action,
    pub text: String,
    /// The role that takes the step.
    pub owner: String,
    /// The post that the owner must ask to take the step, if a restriction hides the child from that post.
    colleague: Option<String>,
    /// On a restricted case, the post that would normally own the step. A holder of that post who can see the child
    /// still gets the step on their own list.
    pub(crate) usual_owner: Option<String>,
    /// The code of the finding that the step is for. A stage that reuses another reason's step keeps this code.
    pub code: Code,
    /// Whether a manager can accept the delay.
    can_be_accepted: bool,
    /// A fact that staff can set instead of taking the action.
    or_fact: Option<FactName>,
    /// The types of request with which the policy wants the child before the panel, unless the child is already booked.
    pub(crate) to_book: Vec<Code>,
    /// The step for a reader who may not see the records behind this action, with the visibility that those records
    /// need.
    otherwise: Option<(Visibility, Box<Self>)>,
}

/// What a step asks its owner to do.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Action {
    /// Follow the reason's own sentence. Nothing that can be recorded on this server resolves the reason.
    AsTheRuleSays,
    /// Do what the reason's sentence says, and record it in this place.
    Record(RecordingPlace),
    /// Make the correction that the sentence names, in this place.
    Correct(RecordingPlace),
    /// Supply the data that is missing.
    Supply(Supply),
    /// Give the plan an option that the council has.
    CorrectOption(RecordingPlace),
    /// Reopen the task that would resolve the reason, which a person has dropped.
    ReopenTask {
        task: DroppedTaskRef,
        is_late: bool,
    },
    /// Correct unusual records, or confirm that they are right.
    Confirm,
    ReopenCase,
    CloseCase,
    WriteReport,
    /// Sign the exception report. The code is the post that signs next.
    SignReport(ReportRef, Code),
    Book(Vec<Code>, WhyBook),
    WaitForPanel(ListedBooking),
    /// Withdraw or confirm a booking, because the child left its carers on this day.
    CheckBooking(ListedBooking, NaiveDate),
    /// The panel has made a recommendation, on which another person decides.
    WaitForDecision(ListedBooking),
    /// A recommendation still has no decision over a week after the sitting.
    ObtainDecision(ListedBooking),
    /// The sitting is past, and the item has no decision.
    RecordDecision(ListedBooking),
    /// The sitting is past, and the recommendation that the policy requires before the decision is not recorded.
    RecordRecommendation(ListedBooking),
    /// Accept the delay. It has the panel's decision on an exception report, if the step follows from that.
    AcceptDelay(Option<DecisionRef>),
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
    Report(ReportRef),
    /// The panel refused the request last time. The text describes that decision.
    Refused(DecisionRef, String),
}

/// The inputs from which all steps of one child are chosen.
pub(crate) struct StepInputs<'a> {
    pub child: &'a Child,
    pub policy: &'a Policy,
    pub as_of: NaiveDate,
    pub timeline: &'a Timeline,
    pub progress: Option<&'a Progress>,
    pub wait: Option<&'a Wait>,
    pub remedies: Remedies,
    pub dropped: &'a [DroppedTask],
}

impl ChosenStep {
    /// Whether the owner has nothing to do until the panel sits, or its decision maker decides.
    pub(crate) const fn waits_for_panel(&self) -> bool {
        matches!(self.action, Action::WaitForPanel(_) | Action::WaitForDecision(_))
    }
}

impl StepInputs<'_> {
    /// The rule behind a reason; `None` if the server raised the reason without a rule.
    fn rule_of(&self, reason: &Reason) -> Option<&Rule> {
        reason.rule?.rule(self.policy)
    }
}

impl ChosenStep {
    pub(crate) fn of(reason: &Reason, inputs: &StepInputs<'_>) -> Self {
        let choose = |visibility| choose::choose(reason, inputs.work(visibility));
        let new = |action| Self::new(action, reason, inputs);
        let mut step = new(choose(Visibility::Care));
        for visibility in
            [Visibility::Reports, Visibility::Panels].into_iter().filter(|it| inputs.has(*it))
        {
            let action = choose(visibility);
            if action != step.action {
                step = Self { otherwise: Some((visibility, Box::new(step))), ..new(action) };
            }
        }
        step
    }

    /// The step for a child's stage. It is the step of the most pressing reason, unless the search for a family has
    /// its own step.
    pub(crate) fn of_stage(
        stage: &Reason,
        pressing: Option<&Self>,
        inputs: &StepInputs<'_>,
    ) -> Self {
        let own = Self::of(stage, inputs);
        match (pressing.cloned(), &own.otherwise) {
            (Some(pressing), Some((visibility, _))) => {
                Self { otherwise: Some((*visibility, Box::new(pressing))), ..own }
            }
            (Some(pressing), None) if !matches!(own.action, Action::CorrectOption(_)) => pressing,
            _ => own,
        }
    }

    /// Whether the step asks for a statutory review, directly or through a task that a review completes.
    pub(crate) fn asks_for_review(&self, policy: &Policy) -> bool {
        match &self.action {
            Action::WaitToReview(_) => true,
            Action::Record(
                RecordingPlace::CareEvent(kind) | RecordingPlace::CaseSystem(Some(kind)),
            ) => *kind == CareEventKind::Review,
            Action::Record(RecordingPlace::Tasks(codes)) => {
                codes.iter().any(|it| place::is_done_by_review(it.as_str(), policy))
            }
            _ => false,
        }
    }

    fn new(action: Action, reason: &Reason, inputs: &StepInputs<'_>) -> Self {
        let owner = owner::of(&action, reason, inputs);
        let text = sentence::of(&action, reason, &owner, inputs.policy);
        let to_book: &[Code] = match &action {
            Action::Book(requests, _) => requests,
            Action::WaitForPanel(_)
            | Action::CheckBooking(..)
            | Action::WaitForDecision(_)
            | Action::ObtainDecision(_)
            | Action::RecordDecision(_)
            | Action::RecordRecommendation(_)
            | Action::AcceptDelay(Some(_)) => &[],
            _ => inputs.policy.requests_to_book(&reason.clauses, Some(&reason.matter)),
        };
        let or_fact = match action {
            Action::WriteReport | Action::Book(_, WhyBook::Rule) => {
                inputs.rule_of(reason).and_then(of_rule::stated_fact)
            }
            _ => of_server::second_way(reason, inputs),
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
