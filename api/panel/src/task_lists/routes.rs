//! The to-do list. Permission: `panel.read`, within the caller's scope.

use std::slice::from_ref;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::Code;
use permanence_core::contract::code::OTHER_ACTION;
use permanence_core::contract::code::task::AGREE_APOLOGIES;
use permanence_core::identifier::spellings;
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::filters::Filters;
use permanence_http::problem::Problem;
use permanence_http::{Listing, Page, Path, Query, Reply, Routes, Tagged};
use permanence_service::ServiceError;
use uuid::Uuid;

use super::service;
use super::service::{ListedTask, Narrowing};
use super::views::TaskView;
use crate::attendance::apologies;
use crate::minutes::changes::task_with_text;
use crate::tasks::of_council::PostHolder;
use crate::tasks::owner::Owner;
use crate::tasks::record::{FollowUpKind, FollowUpStanding, TaskFilter};
use crate::tasks::routes::TaskPath;
use crate::tasks::routes::names;
use crate::tasks::routes::shown;

pub fn configure(routes: &mut Routes) {
    routes.add(list_tasks).add(get_task);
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
    /// token. The panel administrator also has the notices to send, and the tasks that no other user has. A task from
    /// `createAction` or an import stays with its role when it is assigned, and one without a case with the panel administrator.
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
    /// Whether to leave out the notices that a task is overdue. Send it for a screen, which shows the late task itself.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub without_overdue_notices: bool,
    /// Only tasks about the children of this social worker. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub social_worker: Vec<String>,
    /// Only tasks about the children of this team. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub team: Vec<String>,
    /// Leaves out the tasks that were completed before this date.
    pub completed_from: Option<NaiveDate>,
    /// Only the tasks to file minutes or a decision in the case system, and those of `code`.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub filing: bool,
    /// Only the tasks that the caller asked for with `createAction` or `sendApologies`. Send `status` too, for those that were done or dropped.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub asked: bool,
    /// Only the tasks that a person has dropped, and not those that the server cancelled. It replaces `status`.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub dropped: bool,
}

/// List tasks
///
/// Returns the open tasks within the caller's scope, earliest due date first: actions, letters, records, distributions and
/// notices. Each names its child and the operation that completes it. The server adds a task for each record that waits for a
/// next step, such as a booking that the panel did not reach, and clears it when that step is taken. Callers with `access.manage`
/// also get the tasks about access to a case that is hidden from them, with only the case's reference. The holder of a post
/// also gets its tasks that are about no child and no sitting, such as a monthly report.
///
/// For completed or cancelled tasks, send `status`. So that no work is listed twice, two kinds of task are left out unless you
/// filter by `kind`, `code` or `status`: an open action that a listed letter completes, and the tasks on each child's minutes
/// while their sitting has a task on its minutes.
///
/// With `mine`, a chair's task also goes to the post that chairs that sitting. The panel administrator also gets tasks without
/// a responsible post, and tasks whose owner has left, is not staff, cannot open the case or cannot sign in. The server assumes
/// that a person can sign in once they have opened a case, or if their record has a role such as `social_worker`.
///
/// The head of service also gets the administrator's tasks about a child from whom an administrator is excluded.
///
/// Some posts, such as the supervising social worker, are not roles in a token. If the case names no one in such a post, the
/// panel administrator gets that post's tasks, until a recorded holder of the post can sign in and see the case.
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
    let mut code = named.any_codes("code", &query.code);
    named.check()?;
    if query.filing {
        let entries = context.policy(today)?.rulebook.filing.iter();
        code.extend(entries.filter_map(|it| Code::new(it.code()).ok()));
        if code.is_empty() {
            return listing.complete(who.sees_all()).page([], None::<()>);
        }
    }
    if query.asked && code.is_empty() {
        code.extend(
            [OTHER_ACTION, AGREE_APOLOGIES].into_iter().filter_map(|it| Code::new(it).ok()),
        );
    }
    let completes_all = context.caller.rights.has(Right::ActionsWrite);
    let mut owner = match query.mine || !completes_all {
        true => Some(Owner::for_list(&context).await?),
        false => None,
    };
    let due_before = query.due_to.and_then(|day| day.succ_opt());
    let filter = TaskFilter {
        case_id: query.case_id.map(Into::into),
        booking_id: query.booking_id.map(Into::into),
        sitting_id: query.sitting_id.map(Into::into),
        decision_id: query.decision_id.map(Into::into),
        status: if query.dropped {
            vec![FollowUpStanding::Cancelled]
        } else {
            query.status.clone()
        },
        role,
        code,
        today,
        assignee: query.assignee_id.map(Into::into),
        overdue_on: due_before.into_iter().chain(query.overdue.then_some(today)).min(),
        ..TaskFilter::default()
    };
    let manager = who.if_permitted::<scope::AccessManage>().await?;
    let grants_access = manager.is_some();
    let holder = match &owner {
        _ if context.caller.scope.all || filter.is_of_one_child() => None,
        Some(owner) => Some(owner.as_holder(&context)?),
        None => Some(PostHolder::load(&context).await?),
    };
    let narrowing = Narrowing {
        without_overdue_notices: query.without_overdue_notices,
        social_worker: spellings(&query.social_worker),
        team: spellings(&query.team),
        completed_from: query.completed_from,
        dropped: query.dropped,
        asked_by: query.asked.then(|| context.caller.actor.id.clone()),
    };
    let options = service::ListOptions {
        owner: owner.as_mut().filter(|_| query.mine),
        holder,
        managed: manager.map(|it| it.scope_of(Right::AccessManage)),
        kinds: &query.kind,
        narrowing,
    };
    let (found, next) = service::list_of(&context, options, filter, after, query.limit).await?;
    if let Some(owner) = &mut owner {
        owner.load_batch(&context, &Vec::from_iter(found.iter().map(|it| &it.follow_up))).await?;
    }
    let (views, waiting) = TaskView::all(&context, &found, owner.as_ref(), grants_access).await?;
    // A ratification that only waits for its sitting is left off personal lists, because no one can act on it today.
    let shown = views.into_iter().filter(|it| !query.mine || !waiting.contains(&it.id.into()));
    listing.complete(who.sees_all()).page(shown, next)
}

/// Get a task with its child
///
/// Returns one task as `listTasks` has it, also a completed or cancelled one. `followUp.notOffered` says why an operation is not possible.
#[op(get "/v1/councils/{council}/tasks/{followUpId}", tag = "Panel")]
async fn get_task(who: Authz<scope::PanelRead>, path: Path<TaskPath>) -> Reply<Tagged<TaskView>> {
    let (context, id) = (who.context()?, path.follow_up_id.into());
    let manager = who.if_permitted::<scope::AccessManage>().await?;
    let (task, checked) = match (task_with_text(&context, id).await, &manager) {
        (Err(ServiceError::NotFound), Some(manager)) => {
            let managed = manager.scope_of(Right::AccessManage);
            (service::about_access(&context, managed, id).await?, None)
        }
        (follow_up, _) => {
            let follow_up = follow_up?;
            let checked = shown(&context, &follow_up).await?.body;
            let names = names(&context, from_ref(&follow_up)).await?;
            let case = follow_up.case_id.and_then(|id| names.case(id)).cloned();
            (ListedTask { follow_up, case }, Some(checked))
        }
    };
    let owner = Owner::for_tasks(&context, &[&task.follow_up]).await?;
    let (mut views, _) =
        TaskView::all(&context, from_ref(&task), Some(&owner), manager.is_some()).await?;
    let mut view = views.pop().ok_or_else(Problem::not_found)?;
    if let Some(checked) = checked {
        (view.follow_up.operations, view.follow_up.not_offered) =
            (checked.operations, checked.not_offered);
    }
    view.follow_up.warnings = Box::pin(apologies::warnings(&context, &task.follow_up)).await?;
    Ok(Tagged::computed(view, task.follow_up.version))
}
