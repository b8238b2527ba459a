//! A task as the to-do list has it: with its child, its form and its next step.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::record::CaseStatus;
use permanence_core::contract::code::RATIFY;
use permanence_core::contract::code::task::GIVE_ADVICE;
use permanence_core::contract::tasks::{is_done_by_booking, request_to_book};
use permanence_core::rulebook::Policy;
use permanence_http::auth::Right;
use permanence_http::{Operations, Reply};
use permanence_service::CouncilContext;
use permanence_service::fact_sheet::local_day;
use permanence_store::ids::TaskId;
use serde_json::Value;
use uuid::Uuid;

use super::service::ListedTask;
use super::titles::Titles;
use super::views_filing::FilingView;
use super::views_schema::schema;
use crate::bookings::ratifying::sitting_for_task;
use crate::decisions::ratification::steps_to_ratify;
use crate::decisions::views_urgent::OfferedSitting;
use crate::mail::CASE_HIDDEN;
use crate::offers::tasks::{COMPLETE, TaskOffers};
use crate::people::names::Names;
use crate::tasks::for_post::right_for_work;
use crate::tasks::owner::Owner;
use crate::tasks::record::{ACCESS_CHECKS, Task, TaskState};
use crate::tasks::stand_ins::without_minutes;
use crate::tasks::views::FollowUpView;

/// A task with its child.
#[dto]
pub struct TaskView {
    /// Id of the task.
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// The record of the task.
    pub follow_up: FollowUpView,
    /// The same as `nextOperation`.
    #[rule(len(1, 80))]
    #[schema(example = "completeTask")]
    pub operation: String,
    /// The council's reference for the child's case; null if the task is about a sitting.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: Option<String>,
    /// Given names of the child.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Option<String>,
    /// Family name of the child.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Option<String>,
    /// JSON Schema (2020-12) of the body of `completeTask` for this task, with the recipients and content that the policy asks for.
    #[schema(value_type = Object, example = json!({"type": "object", "required": []}))]
    pub schema: Value,
    /// Number of days since the task was created; null unless it is open. It shows the delay of a task without a due date.
    #[schema(example = 12)]
    pub open_days: Option<u32>,
    /// Operation that does the task: `completeTask`, or the step that it waits for, such as `moveBooking`.
    #[rule(len(1, 80))]
    #[schema(example = "completeTask")]
    pub next_operation: String,
    /// What is to be done: the words of the person who set the task, or else an instruction with the request, sitting or recipient
    /// that it is about. It is for people to read, so let a program use `followUp.code`.
    #[rule(len(0, 4000))]
    #[schema(example = "Write the minutes of 25 February")]
    pub title: String,
    /// For a decision outside panel that is still to be booked for ratification: the next sitting that can take it.
    #[schema(example = json!(null))]
    pub offered_sitting: Option<OfferedSitting>,
    /// For a task to file minutes or a decision in the case system: what to file, and on whose file.
    #[schema(example = json!(null))]
    pub filing: Option<FilingView>,
}

impl TaskView {
    /// Builds the view of each task, with the next operation for this caller.
    /// Also returns the ratifications that wait for their sitting.
    pub(super) async fn all(
        context: &CouncilContext,
        found: &[ListedTask],
        owner: Option<&Owner<'_>>,
        grants_access: bool,
    ) -> Reply<(Vec<Self>, Vec<TaskId>)> {
        let today = context.services.today();
        let completes_all = context.caller.rights.has(Right::ActionsWrite);
        let tasks: Vec<Task> = found.iter().map(|task| task.follow_up.clone()).collect();
        let cases = tasks.iter().filter_map(|it| it.case_id);
        let names =
            Names::load(context, cases, tasks.iter().filter_map(|it| it.assignee_id), []).await?;
        let policy = context.policy(today)?;
        let offers = TaskOffers::with_owner(context, &tasks, |id| names.case(id), owner).await?;
        let (to_book, waiting) = steps_to_ratify(context, &tasks).await?;
        let to_draft = without_minutes(context, &tasks).await?;
        let titles = Box::pin(Titles::load(context, &tasks)).await?;
        let mut filing = Box::pin(FilingView::all(context, &tasks, &names)).await?;
        let mut offered = HashMap::new();
        for task in tasks.iter().filter(|it| to_book.contains(&it.id)) {
            offered.insert(task.id, Box::pin(sitting_for_task(context, task)).await?);
        }
        let view = |task: &ListedTask| {
            let mut view = Self::new(policy, task, today, &names, &offers, &titles);
            view.filing = filing.remove(&task.follow_up.id);
            if to_book.contains(&task.follow_up.id) {
                // A ratification is still needed after a case is closed, but the case must be reopened before it can be booked.
                let is_closed =
                    task.case.as_ref().is_some_and(|it| it.status == CaseStatus::Closed);
                let step = if is_closed { "reopenCase" } else { "createBooking" };
                step.clone_into(&mut view.next_operation);
                let sitting = offered.get(&task.follow_up.id).and_then(Option::as_ref);
                view.offered_sitting = sitting.map(OfferedSitting::from);
            } else if to_draft.contains(&task.follow_up.id) {
                "draftMinutes".clone_into(&mut view.next_operation);
            }
            let lacks_right =
                right_for_work(&task.follow_up).is_some_and(|it| !context.caller.rights.has(it));
            let only_completes = (!completes_all || lacks_right)
                && task.follow_up.status == TaskState::Open
                && offers.is_own(&task.follow_up)
                && !(task.follow_up.code == *GIVE_ADVICE
                    && context.caller.rights.has(Right::LegalAdvice));
            // A caller who cannot give access only completes the task, after arranging for someone else to act.
            if only_completes || (task.follow_up.code == *CASE_HIDDEN && !grants_access) {
                COMPLETE.clone_into(&mut view.next_operation);
            }
            view.operation.clone_from(&view.next_operation);
            // Those who manage access learn only the reference of a hidden child.
            if task.case.as_ref().is_some_and(|it| context.caller.scope.hidden.contains(&it.id)) {
                (view.given_name, view.family_name) = (None, None);
                view.follow_up = FollowUpView::new(&task.follow_up, today);
                (view.follow_up.note, view.follow_up.operations) = (
                    None,
                    Operations::of([(
                        COMPLETE,
                        Right::AccessManage,
                        ACCESS_CHECKS.contains(&task.follow_up.code.as_str()),
                    )]),
                );
            }
            view
        };
        Ok((found.iter().map(view).collect(), waiting.into_iter().collect()))
    }

    fn new(
        policy: &Policy,
        ListedTask { follow_up: task, case }: &ListedTask,
        today: NaiveDate,
        names: &Names,
        offers: &TaskOffers,
        titles: &Titles<'_>,
    ) -> Self {
        let case = case.as_ref();
        let ratifies = || (task.code == *RATIFY).then(|| "recordDecision".to_owned());
        let step = task.details.operation.clone().or_else(ratifies);
        let books = is_done_by_booking(policy, &task.code).then(|| "createBooking".to_owned());
        let mut view = FollowUpView::listed(task, today, names, offers);
        if let Some((details, request)) =
            view.details.as_object_mut().zip(request_to_book(policy, &task.code))
        {
            details.entry("requestType").or_insert(request.into());
        }
        Self {
            id: view.id,
            etag: view.etag.clone(),
            title: titles.of(task),
            follow_up: view,
            operation: String::new(),
            offered_sitting: None,
            filing: None,
            next_operation: step.or(books).unwrap_or_else(|| COMPLETE.to_owned()),
            reference: case.map(|case| case.reference.clone()),
            given_name: case.and_then(|case| case.given_name.clone()),
            family_name: case.and_then(|case| case.family_name.clone()),
            schema: schema(policy, task),
            open_days: u32::try_from((today - local_day(task.created_at)).num_days())
                .ok()
                .filter(|_| task.status == TaskState::Open),
        }
    }
}
