//! Tasks as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::record::Case;
use permanence_cases::views::ChildName;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::life_cycle::TaskMove;
use permanence_http::{ETag, NotOffered, Operations, UnofferedOperation};
use permanence_service::rights::Right;
use serde_json::Value;
use uuid::Uuid;

use super::approval::approvable;
use super::completion::status_after;
use super::for_post::right_to_change;
use super::management::{cancellable, escalatable};
use super::minutes_steps::MinutesStep;
use super::record::{FollowUpKind, Task, TaskState};
use super::reopening::reopenable;
use crate::offers::tasks::{COMPLETE, TaskOffers};
use crate::people::names::Names;
use crate::posts::views::OnBehalfView;
pub use permanence_core::panel::FollowUpStatus;

/// A task: one that follows a decision, one from `createAction`, or a notice.
#[dto(from(task: &Task, today: NaiveDate))]
pub struct FollowUpView {
    /// Unique id.
    pub id: Uuid,
    /// Kind of task.
    pub kind: FollowUpKind,
    /// What is required, a code.
    #[rule(len(1, 80))]
    #[schema(example = "send_decision_letter")]
    pub code: String,
    /// Id of the case.
    pub case_id: Option<Uuid>,
    /// Id of the booking.
    pub booking_id: Option<Uuid>,
    /// Id of the sitting.
    pub sitting_id: Option<Uuid>,
    /// Id of the decision that required the task.
    pub decision_id: Option<Uuid>,
    /// Role responsible for it, or recipient of the notice.
    #[rule(len(1, 80))]
    #[schema(example = "panel_chair")]
    pub responsible_role: Option<String>,
    /// Due date; completion on this date is on time.
    #[schema(example = "2026-04-01")]
    pub due_on: Option<NaiveDate>,
    /// Status today.
    #[value(task.status_on(today))]
    pub status: FollowUpStatus,
    /// Date of completion.
    pub completed_on: Option<NaiveDate>,
    /// User who completed it or recorded that it was sent, by the `sub` claim of their token.
    #[rule(len(1, 300))]
    #[schema(example = "sw-104")]
    pub completed_by: Option<String>,
    /// The responsible post, if a user who does not hold it completed the task.
    #[rule(items(0, 1))]
    #[schema(example = json!([]))]
    #[value(OnBehalfView::all(&task.details.on_behalf))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Clauses that require it.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-ACTION-01"]))]
    pub clauses: Vec<String>,
    /// Id of the person who does it; null if it is unassigned.
    pub assignee_id: Option<Uuid>,
    /// Name of that person; null if the task is part of a booking or decision.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    #[value(None)]
    pub assignee_name: Option<String>,
    /// Date on which that person or the responsible role is reminded.
    #[schema(example = "2026-03-27")]
    pub remind_on: Option<NaiveDate>,
    /// The child; null if the task is about a sitting.
    #[value(None)]
    pub child: Option<ChildName>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["completeTask"]))]
    #[value(operations(task))]
    pub operations: Operations,
    /// Further details from the policy, such as recipients or a form.
    #[schema(value_type = Object, example = json!({"recipients": ["social_worker"]}))]
    #[value(task.details.shown().into())]
    pub details: Value,
    /// Note added at completion.
    #[rule(len(1, 2000))]
    #[schema(example = "Told the child at home.")]
    pub note: Option<String>,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the task.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(task.version).as_str().to_owned())]
    pub etag: String,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Operations that the caller cannot call now, each with the reason. Only when this one record is read or changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 50))]
    #[schema(value_type = Option<Vec<UnofferedOperation>>)]
    #[value(None)]
    pub not_offered: Option<NotOffered>,
    /// Warnings about the assignee, the due date or the words that the request gave the task. Only in the response to that request, and only if there are any.
    /// In `getTask`, also those about apologies that the caller can agree.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 5))]
    #[value(None)]
    pub warnings: Option<Vec<RecordWarning>>,
    /// What is to be done, as in `listTasks`. Only in `getCaseOverview`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(len(0, 4000))]
    #[schema(example = "Write the minutes of 25 February")]
    #[value(None)]
    pub title: Option<String>,
}

impl FollowUpView {
    /// Adds the name of the child.
    #[must_use]
    pub(crate) fn about(mut self, case: &Case) -> Self {
        self.child = Some(ChildName::from(case));
        self.operations = self.operations.on(Some(case));
        self
    }

    /// Adds the names of the child and of the person who does it.
    #[must_use]
    pub fn naming(mut self, task: &Task, names: &Names) -> Self {
        let case = task.case_id.and_then(|id| names.case(id));
        self.child = case.map(ChildName::from);
        self.operations = self.operations.on(case);
        self.assignee_name = task.assignee_id.and_then(|id| names.person(id)).map(str::to_owned);
        self
    }

    /// Keeps the operations whose checks of the caller and the policy pass.
    #[must_use]
    pub fn checked(mut self, task: &Task, case: Option<&Case>, offers: &TaskOffers) -> Self {
        if offers.is_own(task)
            && task.status == TaskState::Open
            && MinutesStep::of(task) != Some(MinutesStep::Approve)
        {
            self.operations.add(COMPLETE, Right::PanelRead);
        }
        if offers.is_officers_request(task) {
            // This uses `forms.write`, a reviewing officer's only permission to write, so that read-only emergency access is not offered the operation.
            self.operations.add("cancelFollowUp", Right::FormsWrite);
        }
        self.operations.require(offers.checks(task, case));
        self
    }

    /// A task in a list, with its names and the caller's operations.
    #[must_use]
    pub fn listed(task: &Task, today: NaiveDate, names: &Names, offers: &TaskOffers) -> Self {
        let case = task.case_id.and_then(|id| names.case(id));
        Self::new(task, today).naming(task, names).checked(task, case, offers)
    }
}

fn operations(task: &Task) -> Operations {
    let can = |wanted| status_after(task, wanted).map(drop);
    let (write, is_approval) =
        (right_to_change(task), MinutesStep::of(task) == Some(MinutesStep::Approve));
    // A task that a record has completed accepts a second completion, but does not offer it.
    let is_done = task.is_completed_by_record();
    Operations::checked([
        (COMPLETE, if is_approval { Right::PanelDecide } else { write }, can(TaskMove::Complete)),
        ("draftLetter", Right::ActionsWrite, can(TaskMove::Edit)),
        ("approveMinutes", Right::ActionsWrite, approvable(task)),
        ("updateFollowUp", write, can(TaskMove::Edit)),
        ("escalateFollowUp", Right::ActionsWrite, can(TaskMove::Edit).and(escalatable(task))),
        ("cancelFollowUp", write, can(TaskMove::Cancel).and(cancellable(task))),
        ("reopenFollowUp", write, can(TaskMove::Reopen).and(reopenable(task))),
    ])
    .of_case(task.case_id)
    .without_if(task.kind != FollowUpKind::Letter || is_done, "draftLetter")
    .without_if(task.kind != FollowUpKind::Record, "approveMinutes")
    .without_if(is_done, COMPLETE)
    .without_if(is_done, "updateFollowUp")
    .without_if(is_done, "escalateFollowUp")
}
