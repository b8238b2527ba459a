//! The rows of the weekly list as the API returns them.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::record::CaseStatus;
use permanence_cases::views::ChildName;
use permanence_core::care::Doubt;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Progress, Reason, Stage};
use permanence_core::{Certainty, Code};
use permanence_http::Operations;
use permanence_http::values::texts;
use permanence_panel::people::names::Names;
use permanence_panel::tasks::record::{Task, TaskState};
use permanence_service::rights::Right;
use uuid::Uuid;

use super::agreed::{AgreedTasks, note};
use super::caseload::entry::Entry;
use super::gravity::{breach, delay};
use super::lists::{ListKind, Row, Weekly};
use super::meeting::RowChoice;
use super::notes::Note;
use super::words::{Basis, plan};
use crate::steps::sight::StepVisibility;
use crate::steps::views::NextStep;
use crate::steps::{ChosenStep, UNLISTED_PLACEMENT};

/// Maximum number of agreed tasks in a row.
const MAX_AGREED: usize = 200;

/// A child on the weekly list.
#[dto]
pub struct OverdueChild {
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Given names of the child.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Option<String>,
    /// Family name of the child.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Option<String>,
    /// Age in completed years.
    #[schema(example = 3)]
    pub age: Option<u32>,
    /// Legal status, a code of the list `legal_statuses`.
    #[rule(len(1, 80))]
    #[schema(example = "care_order")]
    pub legal_status: Option<String>,
    /// Type of placement, a code of the list `placement_types`.
    #[rule(len(1, 80))]
    #[schema(example = "foster_placement")]
    pub placement_type: Option<String>,
    /// Team of the child.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// Social worker of the child.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Option<String>,
    /// Name of the social worker; null unless a person has that reference.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub social_worker_name: Option<String>,
    /// The main reason, which determines the child's place on the list.
    pub reason: OverdueReason,
    /// The other reasons, one for each matter.
    #[rule(items(0, 200))]
    pub further_reasons: Vec<OverdueReason>,
    /// Whether a matter is overdue that was neither overdue nor accepted on the day `since`; null without that day.
    pub is_new: Option<bool>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["createExceptionReport"]))]
    pub operations: Operations,
    /// The child's stage; null for a child who is not in care.
    pub stage: Option<Stage>,
    /// The first day of that stage on record; null if it counts from a plan whose day is not known.
    pub stage_since: Option<NaiveDate>,
    /// The first day of this time in care.
    pub in_care_since: Option<NaiveDate>,
    /// Whether there is a plan for permanence; null if the records do not show it.
    pub has_plan: Option<bool>,
    /// The option of the plan, a code of the list `options`.
    #[rule(len(1, 80))]
    #[schema(example = "adoption")]
    pub plan: Option<String>,
    /// The day of the latest statutory review.
    pub last_review_on: Option<NaiveDate>,
    /// The child's whole wait for a permanent home, in words; null unless the child waits for one.
    #[rule(len(1, 80))]
    #[schema(example = "2 years 3 months")]
    pub waiting_for: Option<String>,
    /// On the list `to_do`, whether the row's steps are for the caller. Waiting for a panel is no one's step. Null on other lists.
    pub is_my_step: Option<bool>,
    /// The open action that a person typed for the child and that is due first. Null if there is none that the caller may read.
    pub agreed: Option<AgreedAction>,
    /// The other such actions.
    #[rule(items(0, 200))]
    pub further_agreed: Vec<AgreedAction>,
    /// Those that were done in the last five weeks.
    #[rule(items(0, 200))]
    pub agreed_and_done: Vec<AgreedAction>,
    /// The plan as the weekly page words it, such as "Adoption", "None" or "Not known"; null for a child who is not in care.
    #[rule(len(1, 200))]
    #[schema(example = "Adoption")]
    pub plan_label: Option<String>,
    /// The child's siblings among the children whom the filters admit. Only in the order of gravity, and otherwise null.
    #[rule(items(0, 200))]
    pub siblings: Option<Vec<Sibling>>,
    /// The typed actions that were dropped in the last five weeks, unless the person who asked for one took it back.
    #[rule(items(0, 200))]
    pub agreed_and_dropped: Vec<AgreedAction>,
}

/// A brother or sister.
#[dto]
pub struct Sibling {
    /// Id of the case.
    pub case_id: Uuid,
    /// The child.
    pub child: ChildName,
}

/// An action from `createAction`, or one that a panel set.
#[dto]
pub struct AgreedAction {
    /// Id of the task, for `getTask`.
    pub follow_up_id: Uuid,
    /// What is to be done.
    #[rule(len(0, 2000))]
    #[schema(example = "Ask the aunt to see a solicitor.")]
    pub text: String,
    /// The name of the person who does it, or else the label of the responsible role.
    #[rule(len(0, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub who: String,
    /// Due date.
    pub due_on: Option<NaiveDate>,
    /// Whether it is open, and that date is before the day of the list.
    pub is_late: bool,
    /// Date of completion.
    pub completed_on: Option<NaiveDate>,
    /// Note added at completion.
    #[rule(len(1, 2000))]
    #[schema(example = json!(null))]
    pub note: Option<String>,
    /// The due date that was agreed, if another person has put it off.
    pub put_off_from: Option<NaiveDate>,
    /// The day on which it was dropped.
    pub dropped_on: Option<NaiveDate>,
    /// Why it was dropped or put off.
    #[rule(len(1, 2000))]
    #[schema(example = json!(null))]
    pub reason: Option<String>,
}

/// A reason for which a child is on a list: the findings of law and policy on one matter.
#[dto(from(reason: &Reason, step: Option<&ChosenStep>, list: ListKind, (child, own): (&Entry, ListKind), as_of: NaiveDate, policy: &Policy))]
pub struct OverdueReason {
    /// The reason in one sentence. On the list `resolved` it is that of the day `since`.
    #[rule(len(1, 4000))]
    #[schema(example = "There is no permanence plan, which was due by the second review.")]
    pub message: String,
    /// The clauses of all findings, those of the main finding first.
    #[rule(items(0, 200))]
    #[schema(example = json!(["ENG-PLAN-01", "ANY-EXCEPTION-01"]))]
    pub clauses: Vec<String>,
    /// Where the main finding comes from.
    #[value(Basis::of(reason))]
    pub basis: Basis,
    /// What the findings are about.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_plan")]
    pub matter: String,
    /// Code of the main finding, for `createExceptionReport`.
    #[rule(len(1, 80))]
    #[schema(example = "statutory_permanence_plan_overdue")]
    pub code: String,
    /// The last day in time.
    pub due_on: Option<NaiveDate>,
    /// Days from `dueOn` to the day of the list; null unless the matter is known to be overdue.
    #[schema(example = 42)]
    #[value(reason.days_overdue(as_of).filter(|_| shows_delay(list)))]
    pub days_overdue: Option<u32>,
    /// How sure the delay is; null on the list `due_soon`.
    #[value((list != ListKind::DueSoon).then_some(reason.certainty))]
    pub certainty: Option<Certainty>,
    /// The last day of the imported data behind it. What happened later is not known.
    pub known_to: Option<NaiveDate>,
    /// The same as `step.text`.
    #[rule(len(1, 4000))]
    #[schema(example = "Agree a permanence plan. Record it in the case system.")]
    #[value(step.map(|it| it.text.clone()))]
    pub next_step: Option<String>,
    /// The same as `step.responsibleRole`; on the list `resolved`, the role that the rule names.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    #[value(step.map(|it| &*it.owner).or(reason.owner.as_ref().map(Code::as_str)).unwrap_or(SOCIAL_WORKER).to_owned())]
    pub responsible_role: String,
    /// If the case is to come to a panel and is not booked yet: the types of request to choose from. An exception report may have
    /// to be written and signed first, so use `step` to offer `createBooking`.
    #[rule(items(0, 50))]
    #[schema(example = json!(["exception_report"]))]
    #[value(step.map(|it| texts(&it.to_book)).unwrap_or_default())]
    pub request_types: Vec<String>,
    /// The facts that would settle it.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub missing: Vec<String>,
    /// The review date of an accepted delay.
    pub accepted_until: Option<NaiveDate>,
    /// What to do, who does it, and with which operation; null on the list `resolved`.
    #[value(step.map(|it| NextStep::new(it, policy)))]
    pub step: Option<NextStep>,
    /// The list that says what kind of reason it is, such as `overdue` or `due_soon`. It is `questions` for an overdue duty that
    /// is probably a gap in the record, and `tracker` for a stage.
    #[value(own)]
    pub list: ListKind,
    /// What it is about, in a few words.
    #[rule(len(1, 200))]
    #[schema(example = "No plan for permanence")]
    #[value(title(reason, own))]
    pub title: String,
    /// The time since `dueOn` in words, with "at least" for a lower bound; null unless it is late.
    #[rule(len(1, 80))]
    #[schema(example = "6 weeks")]
    #[value(delay(reason, as_of).filter(|_| shows_delay(own) && reason.days_overdue(as_of).is_some()))]
    pub overdue_for: Option<String>,
    /// Id of the exception report that accepts the delay. It says why, and who wrote it.
    #[value(child.report_that_accepts(reason).map(Uuid::from))]
    pub accepted_in: Option<Uuid>,
    /// If the delay is back on its list: the id of the exception report that accepted it before.
    #[value(child.report_that_accepted(reason, as_of).filter(|_| shows_delay(own)).map(Uuid::from))]
    pub accepted_earlier_in: Option<Uuid>,
}

impl OverdueReason {
    /// The reasons of a child that `listExceptions` does not have, as their lists show them.
    #[must_use]
    pub fn without_finding(
        child: &Entry,
        sight: &StepVisibility,
        as_of: NaiveDate,
        policy: &Policy,
    ) -> Vec<Self> {
        let view = |(reason, list)| {
            Self::new(
                reason,
                child.step(reason, sight),
                list,
                (child, child.list_of(reason)),
                as_of,
                policy,
            )
        };
        child.reasons().without_finding().map(view).collect()
    }

    /// A reason as its own list shows it.
    pub(super) fn of(
        child: &Entry,
        reason: &Reason,
        sight: &StepVisibility,
        as_of: NaiveDate,
        policy: &Policy,
    ) -> Self {
        let own = child.list_of(reason);
        Self::new(reason, child.step(reason, sight), own, (child, own), as_of, policy)
    }
}

impl OverdueChild {
    pub(super) fn new(
        row: &Row<'_>,
        lists: &Weekly,
        choice: &RowChoice<'_>,
        names: &Names,
        agreed: &AgreedTasks,
    ) -> Self {
        let (case, child, as_of) = (&row.child.case, &row.child.situation, lists.window.as_of);
        let RowChoice { list, policy, .. } = *choice;
        let shown_as = |it: &Reason| if list.is_combined() { row.child.list_of(it) } else { list };
        let is_late = row.reasons().any(|it| shows_delay(shown_as(it)));
        let report = ("createExceptionReport", Right::ExceptionsWrite, is_late);
        let is_confirmable = row.reasons().any(|it| Doubt::confirmable(it.code.as_str()).is_some());
        let confirm = (
            "confirmRecords",
            Right::ExceptionsAccept,
            is_confirmable && list != ListKind::Resolved,
        );
        let agree = ("createAction", Right::ActionsWrite, case.status == CaseStatus::Open);
        let worker_name = case.social_worker.as_deref().and_then(|it| names.by_reference(it));
        let progress = row.child.tracked.progress.as_ref();
        let view = |reason: &Reason| {
            let (step, own) = match list {
                ListKind::Resolved => (None, list),
                _ => (lists.step(row.child, reason), row.child.list_of(reason)),
            };
            OverdueReason::new(reason, step, shown_as(reason), (row.child, own), as_of, policy)
        };
        let actions = |status: TaskState| {
            let own = agreed.of(case.id).iter().filter(move |it| it.status == status);
            own.map(|it| AgreedAction::new(it, as_of, names, policy)).take(MAX_AGREED)
        };
        let mut open = actions(TaskState::Open);
        let sibling =
            |it: &Entry| Sibling { case_id: it.case.id.into(), child: ChildName::from(&it.case) };
        Self {
            case_id: case.id.into(),
            reference: case.reference.clone(),
            given_name: case.given_name.clone(),
            family_name: case.family_name.clone(),
            age: child.age(as_of),
            legal_status: child.legal_status.as_ref().map(ToString::to_string),
            placement_type: child.placement.as_ref().map(ToString::to_string),
            team: case.team.clone(),
            social_worker: case.social_worker.clone(),
            social_worker_name: worker_name.map(str::to_owned),
            reason: view(row.main),
            further_reasons: row.further.iter().copied().map(view).collect(),
            is_new: lists.since.map(|_| row.is_new),
            operations: Operations::of([report, confirm, agree]).on(Some(case)),
            stage: progress.map(|it| it.stage),
            stage_since: progress.and_then(Progress::known_since),
            in_care_since: progress.and_then(|it| it.in_care_since),
            has_plan: progress.and_then(|it| it.has_plan),
            plan: progress.and_then(|it| Some(it.option.as_ref()?.to_string())),
            last_review_on: progress.and_then(|it| it.last_review_on),
            waiting_for: row.child.tracked.waiting_for(),
            is_my_step: lists.is_own_step(row.child, row.main, choice),
            agreed: open.next(),
            further_agreed: open.collect(),
            agreed_and_done: actions(TaskState::Completed).collect(),
            agreed_and_dropped: actions(TaskState::Cancelled).collect(),
            plan_label: progress.map(|it| plan(it, policy.dictionary().vocabulary())),
            siblings: choice
                .is_by_gravity
                .then(|| lists.siblings(row.child).map(sibling).take(200).collect()),
        }
    }
}

impl AgreedAction {
    fn new(action: &Task, as_of: NaiveDate, names: &Names, policy: &Policy) -> Self {
        let Note { text, who, by } = note(action, names, policy);
        let (details, is_dropped) = (&action.details, action.status == TaskState::Cancelled);
        Self {
            follow_up_id: action.id.into(),
            text,
            who,
            due_on: by,
            is_late: action.status == TaskState::Open && by.is_some_and(|day| day < as_of),
            completed_on: action.completed_on,
            note: action.note.clone(),
            put_off_from: details.put_off_from,
            dropped_on: is_dropped.then(|| action.changed_on()),
            reason: details.cancelled_because.clone().or_else(|| details.put_off_because.clone()),
        }
    }
}

/// The title of a reason: the plain name of a breach of the law, or else the label of its matter.
pub(super) fn title(reason: &Reason, own: ListKind) -> String {
    let is_late = matches!(own, ListKind::Overdue | ListKind::Accepted | ListKind::Resolved);
    match Basis::of(reason) == Basis::Law && (is_late || reason.code == UNLISTED_PLACEMENT) {
        true => breach(reason),
        false => reason.matter.label(),
    }
}

fn shows_delay(list: ListKind) -> bool {
    matches!(
        list,
        ListKind::Overdue | ListKind::New | ListKind::Accepted | ListKind::WaitingLongest
    )
}
