//! Who does a follow-up, reminders, escalation and cancellation. Permission: `actions.write`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::problem::{FieldError, Problem};
use permanence_http::values::{Reason, optional_code};
use permanence_http::{IfMatch, Json, MergePatch, Patch, Path, Reply, Routes, Tagged};
use uuid::Uuid;

use super::management;
use super::management::FollowUpChanges;
use super::routes_completion::shown;
use super::routes_notices::FollowUpPath;
use super::views::FollowUpView;
use crate::people::service::Named;

pub fn configure(routes: &mut Routes) {
    routes.add(update_follow_up).add(cancel_follow_up).add(escalate_follow_up);
}

/// Changes to an open follow-up.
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
    /// Date on which a notice reminds the person or the responsible role.
    #[schema(example = "2026-03-27")]
    pub remind_on: Patch<NaiveDate>,
    /// Due date. One that the council's policy gives cannot be changed.
    #[schema(example = "2026-04-10")]
    pub due_on: Patch<NaiveDate>,
}

/// Escalation of a follow-up.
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

/// Change who does a follow-up
///
/// Applies a JSON merge patch to an open action, letter, record, distribution or notice: the person who does it, the date on
/// which they are reminded, and a due date where the policy gives none. The person finds it with `listTasks`. What is assigned
/// to the child's social worker passes to the next one.
#[op(patch "/v1/councils/{council}/follow-ups/{followUpId}", tag = "Panel", also(409))]
async fn update_follow_up(
    who: Authz<scope::ActionsWrite>,
    path: Path<FollowUpPath>,
    version: IfMatch,
    body: MergePatch<FollowUpUpdate>,
) -> Reply<Tagged<FollowUpView>> {
    let body = body.0;
    let by_id = body.assignee_id.into_change().map(|id| id.map(|id| Named::Id(id.into())));
    let by_reference = body.assignee_ref.into_change().map(|text| text.map(Named::Reference));
    if by_id.is_some() && by_reference.is_some() {
        let message = "Send either assigneeId or assigneeRef.";
        let fault = FieldError::body("/assigneeRef", "contradiction", message);
        return Err(Problem::invalid(vec![fault]));
    }
    let changes = FollowUpChanges {
        assignee: by_id.or(by_reference),
        remind_on: body.remind_on.into_change(),
        due_on: body.due_on.into_change(),
    };
    let (context, id) = (who.context()?, path.follow_up_id.into());
    shown(&context, &management::update(&context, id, admits(version), changes).await?).await
}

/// Cancel an action or a notice
///
/// For an action or a notice that is no longer needed. What a decision requires by the council's policy, such as its letter,
/// returns 409: it is cancelled only if the decision is withdrawn.
#[op(post "/v1/councils/{council}/follow-ups/{followUpId}/cancellation", tag = "Panel", also(409))]
async fn cancel_follow_up(
    who: Authz<scope::ActionsWrite>,
    path: Path<FollowUpPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<FollowUpView>> {
    let (context, id) = (who.context()?, path.follow_up_id.into());
    shown(&context, &management::cancel(&context, id, admits(version), body.0.reason).await?).await
}

/// Escalate a follow-up
///
/// Creates a notice that asks a role to see to an open action, letter, record or distribution. `details.escalations` lists all
/// escalations with their reasons.
#[op(post "/v1/councils/{council}/follow-ups/{followUpId}/escalation", tag = "Panel", also(409))]
async fn escalate_follow_up(
    who: Authz<scope::ActionsWrite>,
    path: Path<FollowUpPath>,
    version: IfMatch,
    body: Json<Escalation>,
) -> Reply<Tagged<FollowUpView>> {
    let to = optional_code("/to", body.to.as_ref())?;
    let (context, id) = (who.context()?, path.follow_up_id.into());
    let one = management::escalate(&context, id, admits(version), to, body.0.reason).await?;
    shown(&context, &one).await
}
