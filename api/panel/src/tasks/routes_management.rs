//! Creating a standalone task, and assigning, escalating or cancelling any task.
//! Permission: `actions.write`, within the caller's scope.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::if_unusual::IfUnusual;
use permanence_cases::service::visible;
use permanence_cases::views_warnings::RecordWarning;
use permanence_http::auth::{Authz, scope};
use permanence_http::clearing::Members;
use permanence_http::outcome::{admits, once};
use permanence_http::problem::{FieldError, Problem};
use permanence_http::values::{Reason, optional_code};
use permanence_http::{
    Changes, Clearable, Created, Idempotency, IfMatch, Json, Patch, Path, Reply, Routes, Tagged,
};
use permanence_service::external::record::ExternalRef;
use permanence_service::rights::{Right, Role, Scope};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use uuid::Uuid;

use super::assignees::warnings;
use super::management;
use super::management::TaskChanges;
use super::own::{self, CreatedAction, StandaloneTask};
use super::plausibility::{of_due_date, of_repeat};
use super::routes::TaskPath;
use super::routes::names;
use super::routes::shown;
use super::views::FollowUpView;
use crate::offers::tasks::TaskOffers;
use crate::people::service::PersonKey;

pub fn configure(routes: &mut Routes) {
    routes.add(create_action).add(update_follow_up).add(cancel_follow_up).add(escalate_follow_up);
    super::routes_staff::configure(routes);
}

/// A task that no decision requires.
#[dto(input)]
pub struct ActionCreation {
    /// Id of the case. Without it the task is the council's, and only callers with access to all cases see it.
    pub case_id: Option<Uuid>,
    /// Id of a booking of that case, if you ask for something about it. `details.aboutBookingId` returns it. The weekly list
    /// does not show such a task as agreed for a delay.
    #[schema(example = json!(null))]
    pub about_booking_id: Option<Uuid>,
    /// What is to be done. `details.description` returns it. Name no child in a task without a case.
    #[rule(len(1, 2000))]
    #[schema(example = "Ask the carers whether they would consider special guardianship.")]
    pub description: String,
    /// Role responsible for it. Default: `social_worker` for a case, otherwise `panel_administrator`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "social_worker")]
    pub responsible_role: Option<String>,
    /// Id of the person who does it. They must not have left. It gives them no access to the case.
    #[schema(example = json!(null))]
    pub assignee_id: Option<Uuid>,
    /// The same person by their id in the council's own systems, instead of `assigneeId`.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub assignee_ref: Option<String>,
    /// Due date.
    #[schema(example = "2026-04-10")]
    pub due_on: Option<NaiveDate>,
    /// Ids of the task in other systems. `details.externalRefs` returns them.
    #[serde(default)]
    #[rule(items(0, 20), nested)]
    #[schema(example = json!([]))]
    pub external_refs: Vec<ExternalRef>,
    /// Whether to refuse the request if it would have a warning, so that you can ask the user first. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// Changes to an open task.
#[dto(input)]
#[schema(example = json!({"assigneeRef": "sw-104", "remindOn": "2026-03-27"}))]
pub struct FollowUpUpdate {
    /// Id of the person who does it.
    #[schema(example = json!(null))]
    pub assignee_id: Patch<Uuid>,
    /// The same person by their id in the council's own systems, instead of `assigneeId`.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub assignee_ref: Patch<String>,
    /// Date on which a notice reminds the person or the responsible role, not in the past.
    #[schema(example = "2026-03-27")]
    pub remind_on: Patch<NaiveDate>,
    /// Due date. One that the council's policy gives cannot be changed.
    #[schema(example = "2026-04-10")]
    pub due_on: Patch<NaiveDate>,
    /// What is to be done, for a task from `createAction` or an import.
    #[rule(len(1, 2000))]
    #[schema(example = "Ask the carers again after the review.")]
    pub description: Option<String>,
    /// Role responsible for a task from `createAction` or an import.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "team_manager")]
    pub responsible_role: Option<String>,
    /// Names of the fields to clear, such as `assigneeId`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// Why, for the history. If you put off a task, the person who asked for it reads this as `details.putOffBecause`.
    #[rule(len(1, 2000))]
    #[schema(example = json!(null))]
    pub reason: Option<String>,
    /// Whether to refuse an unusual due date, so that you can ask the user first. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl Clearable for FollowUpUpdate {
    const MEMBERS: Members = Members {
        clearable: &["/assigneeId", "/assigneeRef", "/remindOn", "/dueOn"],
        ..Members::NONE
    };
}

/// Escalation of a task.
#[dto(input)]
pub struct Escalation {
    /// Role that is to see to it. Default: the role to which the council's policy reports it.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "head_of_service")]
    pub to: Option<String>,
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "Two weeks late, and the team has no one for it.")]
    pub reason: String,
}

/// Returns whichever of `assigneeId` and `assigneeRef` a request has, and refuses a request with both.
fn either<T>(by_id: Option<T>, by_reference: Option<T>) -> Reply<Option<T>> {
    if by_id.is_some() && by_reference.is_some() {
        let message = "Send either assigneeId or assigneeRef.";
        let fault = FieldError::body("/assigneeRef", "contradiction", message);
        return Err(Problem::invalid(vec![fault]));
    }
    Ok(by_id.or(by_reference))
}

/// The permission for actions, which a reviewing officer does not need to ask about their own children, or to take that back.
struct Asks;

impl Scope for Asks {
    const RIGHT: Right = Right::ActionsWrite;
    const OR_ROLE: Option<Role> = Some(Role::IndependentReviewingOfficer);
}

/// Create a task
///
/// For work that was agreed outside a panel's decision, on a case or for the whole council. The task has the kind `action` and
/// the code `other_action`, and is on the to-do list until a user completes or cancels it. An id in `externalRefs` that another
/// action has returns 409, so a repeated job creates no second task.
///
/// Use it to ask a colleague for anything. `details.askedBy` is the caller, who finds the answer with `asked` of `listTasks`. An
/// independent reviewing officer can ask without the permission, about a child whose case names them in that post.
///
/// `listCaseStaff` returns the people to whom it can be given. If the assignee cannot see the child, the task is created with
/// the warning `assignee_cannot_see_case`, which says who has it instead. A due date in the past or over two years ahead gets
/// `unusual_due_date`, and the same words as in an open action of the child get `task_repeated`.
#[op(post "/v1/councils/{council}/actions", tag = "Panel", also(409))]
async fn create_action(
    who: Authz<Asks>,
    key: Idempotency,
    body: Json<ActionCreation>,
) -> Reply<Created<FollowUpView>> {
    let (context, body) = (who.context()?, body.0);
    let by_id = body.assignee_id.map(|id| PersonKey::Id(id.into()));
    let assignee = match either(by_id, body.assignee_ref.map(PersonKey::Reference))? {
        Some(named) => {
            let (person, pointer) = management::assignee(&context, named).await?;
            own::at_work(&person, context.services.today(), pointer)?;
            Some(person)
        }
        None => None,
    };
    let name = assignee.as_ref().map(|person| person.name.clone());
    let new = StandaloneTask {
        description: body.description,
        responsible_role: optional_code("/responsibleRole", body.responsible_role.as_ref())?,
        assignee,
        due_on: body.due_on,
        about_booking: body.about_booking_id.map(Into::into),
    };
    let case_id = body.case_id.map(Into::into);
    let found = Box::pin(warnings_on_new(&context, case_id, &new)).await?;
    let confirmed = IfUnusual::sent(body.refuse_if_unusual).check(&found);
    let (council, today) = (context.caller.council.clone(), context.services.today());
    let offers = Arc::new(TaskOffers::unread(&context));
    let answer = move |CreatedAction { action, case }: &CreatedAction| {
        let mut view = FollowUpView::new(action, today).checked(action, case.as_ref(), &offers);
        view.assignee_name.clone_from(&name);
        view.warnings = (!found.is_empty()).then(|| found.clone());
        if let Some(case) = case {
            view = view.about(case);
        }
        let location = format!("/v1/councils/{council}/follow-ups/{}", action.id);
        Ok(Created::new(view, location, action.version))
    };
    let (once, created) = once(&key, &context.caller, answer);
    created(own::create(&context, case_id, new, body.external_refs, confirmed, once).await?)
}

async fn warnings_on_new(
    context: &CouncilContext,
    case_id: Option<CaseId>,
    new: &StandaloneTask,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let (services, mut found) = (&context.services, Vec::new());
    if let Some(id) = case_id
        && let Some(case) = visible(services, &context.caller, vec![id]).await?.pop()
    {
        if new.assignee.is_some() {
            let draft = new.clone().into_task(Some(&case), services.now())?;
            found = warnings(context, &draft, Some(&case)).await?;
        }
        found.extend(of_repeat(context, &case, &new.description).await?);
    }
    found.extend(of_due_date(new.due_on, services.today()));
    Ok(found)
}

/// Assign or update a task
///
/// Applies a JSON merge patch to an open task of any kind: the person who does it, the date on which they are reminded, and a due
/// date where the policy gives none. The person finds it with `listTasks`. A task that is assigned to the child's social worker
/// passes to the next social worker. A task from `createAction` or an import can also get another text or role. A new assignee who
/// cannot see the child gets the warning `assignee_cannot_see_case`, which says who has the task instead. A due date in
/// the past or over two years ahead gets `unusual_due_date`.
#[op(patch "/v1/councils/{council}/follow-ups/{followUpId}", tag = "Panel", also(409))]
async fn update_follow_up(
    who: Authz<scope::ActionsWrite>,
    path: Path<TaskPath>,
    version: IfMatch,
    body: Changes<FollowUpUpdate>,
) -> Reply<Tagged<FollowUpView>> {
    let (context, id) = (who.context()?, path.follow_up_id.into());
    let body = body.0;
    let by_id = body.assignee_id.into_change().map(|id| id.map(|id| PersonKey::Id(id.into())));
    let by_reference = body.assignee_ref.into_change().map(|text| text.map(PersonKey::Reference));
    // Clearing both is no contradiction.
    let by_reference = by_reference.filter(|named| named.is_some() || by_id != Some(None));
    let changes = TaskChanges {
        assignee: either(by_id, by_reference)?,
        remind_on: body.remind_on.into_change(),
        due_on: body.due_on.into_change(),
        description: body.description,
        responsible_role: optional_code("/responsibleRole", body.responsible_role.as_ref())?,
        reason: body.reason,
    };
    let assigns = matches!(changes.assignee, Some(Some(_)));
    let mut found = Vec::new();
    let of_date = of_due_date(changes.due_on.flatten(), context.services.today());
    IfUnusual::sent(body.refuse_if_unusual).check(&of_date)?;
    let task = management::update(&context, id, admits(version), changes).await?;
    let mut answer = shown(&context, &task).await?;
    if assigns {
        let names = names(&context, std::slice::from_ref(&task)).await?;
        let case = task.case_id.and_then(|id| names.case(id));
        found = Box::pin(warnings(&context, &task, case)).await?;
    }
    found.extend(of_date);
    answer.body.warnings = (!found.is_empty()).then_some(found);
    Ok(answer)
}

/// Cancel a task
///
/// Drops an action or a notice that does not fit the child. Only the head of service can drop a letter, a record or a distribution;
/// others get 409. The minutes and a ratification cannot be dropped. Dropping records no fact and ends no breach, but the next task
/// of a chain no longer waits. `reopenFollowUp` undoes it. An independent reviewing officer can take back their own request without
/// the permission.
///
/// To give up a postponed or deferred request, cancel its task. If the booking is still on an agenda, call `withdrawBooking`
/// instead. Cancel the task `withdraw_decided_item` if the panel should still hear a request that was decided outside panel.
#[op(post "/v1/councils/{council}/follow-ups/{followUpId}/cancellation", tag = "Panel", also(409))]
async fn cancel_follow_up(
    who: Authz<Asks>,
    path: Path<TaskPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<FollowUpView>> {
    let (context, id) = (who.context()?, path.follow_up_id.into());
    shown(&context, &management::cancel(&context, id, admits(version), body.0.reason).await?).await
}

/// Escalate a task
///
/// Creates a notice that asks a role to see to an open task. A notice cannot be escalated. `details.escalations` lists all
/// escalations with their reasons.
#[op(post "/v1/councils/{council}/follow-ups/{followUpId}/escalation", tag = "Panel", also(409))]
async fn escalate_follow_up(
    who: Authz<scope::ActionsWrite>,
    path: Path<TaskPath>,
    version: IfMatch,
    body: Json<Escalation>,
) -> Reply<Tagged<FollowUpView>> {
    let to = optional_code("/to", body.to.as_ref())?;
    let (context, id) = (who.context()?, path.follow_up_id.into());
    let one = management::escalate(&context, id, admits(version), to, body.0.reason).await?;
    shown(&context, &one).await
}
