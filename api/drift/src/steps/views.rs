//! A step as the API returns it.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::contract::code::task::CHECK_BOOKING;
use permanence_core::rulebook::Policy;
use permanence_core::{Code, FactName};
use permanence_http::Reply;
use permanence_http::auth::{Authz, scope};
use permanence_http::values::texts;
use uuid::Uuid;

use super::place::RecordingPlace;
use super::sentence::form_title;
use super::sight::StepVisibility;
use super::{Action, ChosenStep, WhyBook};

/// What kind of step comes next. Treat an unknown kind like `as_the_rule_says`.
#[dto(code)]
pub enum StepKind {
    /// Set `facts` on the case.
    RecordFact,
    /// Submit one of `forms`.
    SubmitForm,
    /// Add or correct a care event of one of `eventKinds`.
    RecordEvent,
    /// Change a field of the case, such as the date of birth.
    UpdateCase,
    /// Reopen the case.
    ReopenCase,
    /// Close the case.
    CloseCase,
    /// Find the child's open task with one of `taskCodes`, and call its `nextOperation`.
    CompleteTask,
    /// Add the child to `tracker`.
    RecordTrackerEntry,
    /// Change the child's entry on `tracker`.
    UpdateTrackerEntry,
    /// Write an exception report on the finding.
    WriteReport,
    /// Sign the exception report `exceptionReportId`.
    SignReport,
    /// Write an exception report that has `acceptedUntil`.
    AcceptDelay,
    /// Confirm that unusual records are right, unless they need a correction.
    ConfirmRecords,
    /// Book the child with one of `requestTypes`.
    Book,
    /// Record the decision on the booking `bookingId`, whose sitting is past.
    RecordDecision,
    /// The same, where the panel recommends and another person decides.
    RecordRecommendation,
    /// Record a decision outside panel on one of `requestTypes`.
    RecordUrgentDecision,
    /// On a restricted case, ask the holder of `colleagueRole` to call `operation`. They may first need a grant of access.
    AskColleague,
    /// Nothing, until the booking `bookingId` is heard and decided.
    WaitForPanel,
    /// Nothing, until the day `on`: the review date of an accepted delay, or the first day for an exception report or a review.
    LookAgain,
    /// Record or correct something in the case system. The row goes with the next sync or import.
    CorrectCaseSystem,
    /// Have the case system's data sent, by a sync or in files.
    SendData,
    /// Do what the sentence says. No operation ends the row.
    AsTheRuleSays,
    /// A person has dropped the task `followUpId`, which would end the row. Reopen it, or accept the delay.
    ReopenTask,
}

/// What to do next about a finding, who does it, and with which operation.
#[dto]
pub struct NextStep {
    /// The kind of step. It says which of the fields below are used.
    pub kind: StepKind,
    /// The step in plain English, for staff.
    #[rule(len(1, 4000))]
    #[schema(example = "Book the match on the Permanence Panel.")]
    pub text: String,
    /// The role that takes the step: the one that the rule names, if it may read the row and call the operation. On a restricted
    /// case it is the social worker.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub responsible_role: String,
    /// With `ask_colleague`, the role that can call the operation.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    pub colleague_role: Option<String>,
    /// Id of the operation that takes the step; null if there is nothing to do yet, or the step is outside the server.
    #[rule(len(1, 80))]
    #[schema(example = "createBooking")]
    pub operation: Option<String>,
    /// Whether the step is taken outside the server, such as in the case system or in court.
    pub is_outside: bool,
    /// The `code` for `createExceptionReport` and `confirmRecords`. The step of a stage is that of the child's main finding.
    #[rule(len(1, 80))]
    #[schema(example = "match_not_approved")]
    pub finding_code: String,
    /// The facts for `putCaseFact`. With another kind than `record_fact`, setting one is a second way to end the row.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub facts: Vec<StepFact>,
    /// The forms to choose from, for `getForm` and `submitForm`.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub forms: Vec<StepForm>,
    /// The kinds of care event to record, here or in the case system.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub event_kinds: Vec<String>,
    /// The types of request to choose from.
    #[rule(items(0, 50))]
    #[schema(example = json!(["permanent_fostering_match"]))]
    pub request_types: Vec<String>,
    /// The codes of the tasks that end the row. If `complete_task` has none, it is an overdue action that the panel set.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub task_codes: Vec<String>,
    /// Code of the tracker.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    pub tracker: Option<String>,
    /// Id of the booking that the step is about.
    pub booking_id: Option<Uuid>,
    /// Id of the exception report that is to be signed or booked.
    pub exception_report_id: Option<Uuid>,
    /// The day of that booking's sitting, or the day on which to look again.
    pub on: Option<NaiveDate>,
    /// Whether a manager can end the row instead, with an exception report that has `acceptedUntil`.
    pub can_accept_delay: bool,
    /// With `reopen_task`, the id of the dropped task. Its `details` say who dropped it, and why.
    pub follow_up_id: Option<Uuid>,
}

/// A fact that a step asks for.
#[dto]
pub struct StepFact {
    /// Name of the fact, as in `listFacts`.
    #[rule(len(1, 80))]
    #[schema(example = "proceedingsExtendedTo")]
    pub name: String,
    /// Its label, as in the step's sentence.
    #[rule(len(1, 200))]
    #[schema(example = "Proceedings extended to")]
    pub label: String,
}

/// A form that a step asks for.
#[dto]
pub struct StepForm {
    /// Code of the form.
    #[rule(len(1, 80))]
    #[schema(example = "care_plan")]
    pub code: String,
    /// Its title, as in the step's sentence.
    #[rule(len(1, 200))]
    #[schema(example = "Care Plan")]
    pub title: String,
}

/// Which bookings, decisions, tasks and reports the steps may show to the caller of a request.
///
/// # Errors
/// Any error of the store.
pub(crate) async fn sight_of(who: &Authz<scope::ExceptionsRead>) -> Reply<StepVisibility> {
    let of_panels = who.if_permitted::<scope::PanelRead>().await?;
    Ok(StepVisibility::of(&who.caller(), of_panels.map(|it| it.caller()).as_ref()))
}

impl NextStep {
    #[must_use]
    pub fn new(step: &ChosenStep, policy: &Policy) -> Self {
        let kind = StepKind::of(&step.action);
        let fact = |name: &FactName| StepFact {
            name: name.camel(),
            label: policy.dictionary().label(name),
        };
        let mut view = Self {
            kind: if step.colleague.is_some() { StepKind::AskColleague } else { kind },
            colleague_role: step.colleague.clone(),
            text: step.text.clone(),
            responsible_role: step.owner.clone(),
            operation: kind.operation().map(str::to_owned),
            is_outside: kind.is_outside(),
            finding_code: step.code.to_string(),
            facts: Vec::new(),
            forms: Vec::new(),
            event_kinds: Vec::new(),
            request_types: Vec::new(),
            task_codes: Vec::new(),
            tracker: None,
            booking_id: None,
            exception_report_id: None,
            on: None,
            can_accept_delay: step.can_be_accepted,
            follow_up_id: None,
        };
        view.add_records(&step.action);
        if let Some(place) = step.action.place() {
            view.add_place(place, policy);
        }
        let by_name = match &step.action {
            Action::Supply(supply) => supply.facts.as_slice(),
            Action::Record(RecordingPlace::Facts(names))
            | Action::Correct(RecordingPlace::Facts(names)) => names,
            _ => step.or_fact.as_slice(),
        };
        view.facts = by_name.iter().map(fact).collect();
        view
    }

    fn add_records(&mut self, action: &Action) {
        match action {
            Action::SignReport(report, _) => self.exception_report_id = Some(report.id.into()),
            Action::ReopenTask { task, .. } => self.follow_up_id = Some(task.id.into()),
            Action::Book(requests, why) => {
                self.request_types = texts(requests);
                if let WhyBook::Report(report) = why {
                    self.exception_report_id = Some(report.id.into());
                }
            }
            Action::WaitForPanel(booked)
            | Action::WaitForDecision(booked)
            | Action::ObtainDecision(booked)
            | Action::RecordDecision(booked)
            | Action::RecordRecommendation(booked) => {
                self.booking_id = Some(booked.id.into());
                self.on = Some(booked.held_on);
            }
            Action::CheckBooking(booked, _) => {
                self.task_codes = vec![CHECK_BOOKING.to_owned()];
                self.booking_id = Some(booked.id.into());
                self.on = Some(booked.held_on);
            }
            Action::WaitToReport(on) | Action::WaitToReview(on) | Action::LookAgain(on) => {
                self.on = Some(*on)
            }
            _ => {}
        }
    }

    fn add_place(&mut self, place: &RecordingPlace, policy: &Policy) {
        let form =
            |code: &Code| StepForm { code: code.to_string(), title: form_title(code, policy) };
        match place {
            RecordingPlace::Forms(codes) => self.forms = codes.iter().map(form).collect(),
            RecordingPlace::Tasks(codes) => self.task_codes = texts(codes),
            RecordingPlace::Tracker(code) | RecordingPlace::TrackerEntry(code) => {
                self.tracker = Some(code.to_string());
            }
            RecordingPlace::CareEvent(kind) | RecordingPlace::CaseSystem(Some(kind)) => {
                self.event_kinds = vec![kind.as_str().to_owned()];
            }
            RecordingPlace::Decision(request) => self.request_types = vec![request.to_string()],
            RecordingPlace::CaseSystem(None)
            | RecordingPlace::Feed
            | RecordingPlace::Case
            | RecordingPlace::Facts(_) => {}
        }
    }
}

impl StepKind {
    fn of(action: &Action) -> Self {
        match action {
            Action::AsTheRuleSays => Self::AsTheRuleSays,
            Action::Record(place) | Action::Correct(place) | Action::CorrectOption(place) => {
                Self::of_place(place)
            }
            Action::Supply(supply) => Self::of_place(&supply.place),
            Action::Confirm => Self::ConfirmRecords,
            Action::CheckBooking(..) => Self::CompleteTask,
            Action::ReopenCase => Self::ReopenCase,
            Action::ReopenTask { .. } => Self::ReopenTask,
            Action::CloseCase => Self::CloseCase,
            Action::WriteReport => Self::WriteReport,
            Action::SignReport(..) => Self::SignReport,
            Action::Book(..) => Self::Book,
            Action::WaitForPanel(_) | Action::WaitForDecision(_) => Self::WaitForPanel,
            Action::RecordDecision(_) | Action::ObtainDecision(_) => Self::RecordDecision,
            Action::RecordRecommendation(_) => Self::RecordRecommendation,
            Action::AcceptDelay(_) => Self::AcceptDelay,
            Action::WaitToReport(_) | Action::WaitToReview(_) | Action::LookAgain(_) => {
                Self::LookAgain
            }
        }
    }

    const fn of_place(place: &RecordingPlace) -> Self {
        match place {
            RecordingPlace::Forms(_) => Self::SubmitForm,
            RecordingPlace::Tasks(_) => Self::CompleteTask,
            RecordingPlace::Tracker(_) => Self::RecordTrackerEntry,
            RecordingPlace::TrackerEntry(_) => Self::UpdateTrackerEntry,
            RecordingPlace::CareEvent(_) => Self::RecordEvent,
            RecordingPlace::CaseSystem(_) => Self::CorrectCaseSystem,
            RecordingPlace::Feed => Self::SendData,
            RecordingPlace::Decision(_) => Self::RecordUrgentDecision,
            RecordingPlace::Case => Self::UpdateCase,
            RecordingPlace::Facts(_) => Self::RecordFact,
        }
    }

    const fn is_outside(self) -> bool {
        matches!(self, Self::CorrectCaseSystem | Self::SendData | Self::AsTheRuleSays)
    }

    const fn operation(self) -> Option<&'static str> {
        Some(match self {
            Self::RecordFact => "putCaseFact",
            Self::SubmitForm => "submitForm",
            Self::RecordEvent => "createCareEvent",
            Self::UpdateCase => "updateCase",
            Self::ReopenCase => "reopenCase",
            Self::ReopenTask => "reopenFollowUp",
            Self::CloseCase => "closeCase",
            Self::CompleteTask => "listTasks",
            Self::RecordTrackerEntry => "recordTrackerEntry",
            Self::UpdateTrackerEntry => "updateTrackerEntry",
            Self::WriteReport | Self::AcceptDelay => "createExceptionReport",
            Self::SignReport => "signOffExceptionReport",
            Self::ConfirmRecords => "confirmRecords",
            Self::Book => "createBooking",
            Self::RecordDecision => "recordDecision",
            Self::RecordRecommendation => "recordRecommendation",
            Self::RecordUrgentDecision => "recordUrgentDecision",
            Self::AskColleague
            | Self::WaitForPanel
            | Self::LookAgain
            | Self::CorrectCaseSystem
            | Self::SendData
            | Self::AsTheRuleSays => return None,
        })
    }
}
