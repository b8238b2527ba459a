//! The to-do list. Permission: `panel.read`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::record::CaseStatus;
use permanence_core::contract::code::RATIFY;
use permanence_core::contract::code::task::GIVE_ADVICE;
use permanence_core::contract::tasks::{is_done_by_booking, request_to_book};
use permanence_core::rulebook::Policy;
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::filters::Filters;
use permanence_http::{Listing, Operations, Page, Query, Reply, Routes};
use permanence_service::fact_sheet::local_day;
use serde_json::Value;
use uuid::Uuid;

use super::service;
use super::service::Task;
use super::views_schema::schema;
use crate::decisions::ratification::steps_to_ratify;
use crate::follow_ups::for_post::right_for_work;
use crate::follow_ups::owner::Owner;
use crate::follow_ups::record::{
    CHECK_ACCESS, FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding, FollowUpState,
};
use crate::follow_ups::routes::names;
use crate::follow_ups::stand_ins::without_minutes;
use crate::follow_ups::views::FollowUpView;
use crate::mail::CASE_HIDDEN;
use crate::offers::tasks::{COMPLETE, TaskOffers, completed_by};
use crate::people::names::Names;

pub fn configure(routes: &mut Routes) {
    routes.add(list_tasks);
    super::routes_completion::configure(routes);
}

/// Filters of the to-do list.
#[dto(query, paged)]
pub struct ListTasks {
    /// Only tasks for which this role is responsible. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["social_worker"]))]
    pub role: Vec<String>,
    /// Only tasks assigned to this person.
    pub assignee_id: Option<Uuid>,
    /// Only the caller's own tasks: those assigned to them, and the unassigned ones of a post in which the case names them. If it
    /// names no one, the task is for all who hold the post. The caller is the person whose `reference` is the `sub` claim of the
    /// token. The panel administrator also has the notices to send, and the tasks that no other user has. An action on its own stays
    /// with its role when it is assigned, and one without a case with the panel administrator.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub mine: bool,
    /// Only overdue tasks.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub overdue: bool,
    /// Only tasks that are due on this date or earlier.
    pub due_to: Option<NaiveDate>,
    /// Only tasks of this kind. Repeat the parameter for several.
    #[rule(items(0, 5))]
    pub kind: Vec<FollowUpKind>,
    /// Only tasks with this status. Repeat the parameter for several. Default: `open`.
    #[rule(items(0, 6))]
    pub status: Vec<FollowUpStanding>,
    /// Only tasks with this code. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["visit_child"]))]
    pub code: Vec<String>,
    /// Only tasks of this case.
    pub case_id: Option<Uuid>,
    /// Only tasks of this booking.
    pub booking_id: Option<Uuid>,
    /// Only tasks of this sitting.
    pub sitting_id: Option<Uuid>,
    /// Only tasks of this decision.
    pub decision_id: Option<Uuid>,
}

/// A task with its child.
#[dto]
pub struct TaskView {
    /// The follow-up to complete.
    pub follow_up: FollowUpView,
    /// Like `nextOperation`, but it can name a deprecated operation.
    #[rule(len(1, 80))]
    #[schema(example = "completeAction")]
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
}

/// List tasks
///
/// Returns the open actions, letters, records, distributions and notices within the caller's scope, earliest due date
/// first. Each names its child and the operation that completes it. The server adds a task for each record that waits for a next
/// step, such as an item that was not reached, and clears it when that step is taken. Callers with `access.manage` also get
/// the tasks about the access to a case that is hidden from them, with only its reference.
///
/// For completed or cancelled tasks, send `status`. An open action that a listed letter completes is left out, unless you filter
/// by `kind`, `code` or `status`. So are the tasks on each child's minutes while their sitting has one.
#[op(get "/v1/councils/{council}/tasks", tag = "Panel")]
async fn list_tasks(
    who: Authz<scope::PanelRead>,
    query: Query<ListTasks>,
    listing: Listing,
) -> Reply<Page<TaskView>> {
    let after = listing.after(&query.0)?;
    let today = who.services().today();
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let role = named.responsible("role", &query.role);
    let code = named.any_codes("code", &query.code);
    named.check()?;
    let completes_all = context.caller.rights.has(Right::ActionsWrite);
    let owner = match query.mine || !completes_all {
        true => Some(Owner::of(&context).await?),
        false => None,
    };
    let due_before = query.due_to.and_then(|day| day.succ_opt());
    let filter = FollowUpFilter {
        case_id: query.case_id.map(Into::into),
        booking_id: query.booking_id.map(Into::into),
        sitting_id: query.sitting_id.map(Into::into),
        decision_id: query.decision_id.map(Into::into),
        status: query.status.clone(),
        role,
        code,
        today,
        assignee: query.assignee_id.map(Into::into),
        overdue_on: due_before.into_iter().chain(query.overdue.then_some(today)).min(),
        whose: None,
    };
    let manager = who.if_permitted::<scope::AccessManage>().await?;
    let grants_access = manager.is_some();
    let (found, next) = service::list_of(
        &context,
        owner.as_ref().filter(|_| query.mine),
        manager.map(|it| it.scope_of(Right::AccessManage)),
        &query.kind,
        filter,
        after,
        query.limit,
    )
    .await?;
    let follow_ups: Vec<FollowUp> = found.iter().map(|task| task.follow_up.clone()).collect();
    let names = names(&context, &follow_ups).await?;
    let policy = context.policy(today)?;
    let offers =
        TaskOffers::with_owner(&context, &follow_ups, |id| names.case(id), owner.as_ref()).await?;
    let (to_book, waiting) = steps_to_ratify(&context, &follow_ups).await?;
    let to_draft = without_minutes(&context, &follow_ups).await?;
    let view = |task: &Task| {
        let mut view = TaskView::new(policy, task, today, &names, &offers);
        if to_book.contains(&task.follow_up.id) {
            // A ratification outlasts the time in care, and a closed case cannot be booked.
            let is_closed = task.case.as_ref().is_some_and(|it| it.status == CaseStatus::Closed);
            let step = if is_closed { "reopenCase" } else { "createBooking" };
            step.clone_into(&mut view.next_operation);
        } else if to_draft.contains(&task.follow_up.id) {
            "draftMinutes".clone_into(&mut view.next_operation);
        }
        let lacks_right =
            right_for_work(&task.follow_up).is_some_and(|it| !context.caller.rights.has(it));
        let only_completes = (!completes_all || lacks_right)
            && task.follow_up.status == FollowUpState::Open
            && offers.is_own(&task.follow_up)
            && !(task.follow_up.code == *GIVE_ADVICE
                && context.caller.rights.has(Right::LegalAdvice));
        // A person who cannot give access arranges for another one to act.
        if only_completes || (task.follow_up.code == *CASE_HIDDEN && !grants_access) {
            (view.operation, view.next_operation) = (COMPLETE.to_owned(), COMPLETE.to_owned());
        }
        // Those who manage access learn only the reference of a hidden child.
        if task.case.as_ref().is_some_and(|it| context.caller.scope.hidden.contains(&it.id)) {
            (view.given_name, view.family_name) = (None, None);
            view.follow_up = FollowUpView::new(&task.follow_up, today);
            (view.follow_up.note, view.follow_up.operations) = (
                None,
                Operations::of([(
                    COMPLETE,
                    Right::AccessManage,
                    task.follow_up.code == *CHECK_ACCESS,
                )]),
            );
        }
        view
    };
    // A ratification that waits for its sitting is no one's work today.
    let shown = found.iter().filter(|it| !query.mine || !waiting.contains(&it.follow_up.id));
    listing.complete(who.sees_all()).page(shown.map(view), next)
}

impl TaskView {
    fn new(
        policy: &Policy,
        Task { follow_up, case }: &Task,
        today: NaiveDate,
        names: &Names,
        offers: &TaskOffers,
    ) -> Self {
        let case = case.as_ref();
        let ratifies = || (follow_up.code == *RATIFY).then(|| "recordDecision".to_owned());
        let step = follow_up.details().operation.or_else(ratifies);
        let books = is_done_by_booking(policy, &follow_up.code).then(|| "createBooking".to_owned());
        let mut view = FollowUpView::listed(follow_up, today, names, offers);
        if let Some((details, request)) =
            view.details.as_object_mut().zip(request_to_book(policy, &follow_up.code))
        {
            details.entry("requestType").or_insert(request.into());
        }
        Self {
            follow_up: view,
            operation: step.clone().unwrap_or_else(|| completed_by(follow_up.kind).to_owned()),
            next_operation: step.or(books).unwrap_or_else(|| COMPLETE.to_owned()),
            reference: case.map(|case| case.reference.clone()),
            given_name: case.and_then(|case| case.given_name.clone()),
            family_name: case.and_then(|case| case.family_name.clone()),
            schema: schema(policy, follow_up),
            open_days: u32::try_from((today - local_day(follow_up.created_at)).num_days())
                .ok()
                .filter(|_| follow_up.status == FollowUpState::Open),
        }
    }
}
