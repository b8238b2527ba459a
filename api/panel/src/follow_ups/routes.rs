//! Lists of follow-ups: actions, letters, records and distribution. Permission: `panel.read`, within the caller's
//! scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::filters::Filters;
use permanence_http::{Listing, Page, Path, Query, Reply, Routes, Tagged};
use permanence_service::CouncilContext;
use permanence_store::ids::FollowUpId;
use uuid::Uuid;

use super::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding};
use super::routes_completion::shown;
use super::routes_notices::FollowUpPath;
use super::service;
use super::views::FollowUpView;
use crate::offers::tasks::TaskOffers;
use crate::people::names::Names;

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_actions)
        .add(list_letters)
        .add(list_records)
        .add(list_distribution)
        .add(get_follow_up);
}

/// Filters of a list of follow-ups.
#[dto(query, paged)]
pub struct ListFollowUps {
    /// Only tasks of this case.
    pub case_id: Option<Uuid>,
    /// Only tasks of this booking.
    pub booking_id: Option<Uuid>,
    /// Only tasks of this sitting.
    pub sitting_id: Option<Uuid>,
    /// Only tasks of this decision.
    pub decision_id: Option<Uuid>,
    /// Only tasks with this status. Repeat the parameter for several.
    #[rule(items(0, 6))]
    pub status: Vec<FollowUpStanding>,
    /// Only tasks assigned to this person.
    pub assignee_id: Option<Uuid>,
    /// Only tasks for which this role is responsible. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["social_worker"]))]
    pub role: Vec<String>,
    /// Only tasks with this code. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["visit_child"]))]
    pub code: Vec<String>,
    /// Only overdue tasks.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub overdue: bool,
}

pub(super) async fn page(
    who: Authz<scope::PanelRead>,
    query: Query<ListFollowUps>,
    listing: Listing,
    kind: FollowUpKind,
) -> Reply<Page<FollowUpView>> {
    let after = listing.after::<(NaiveDate, FollowUpId)>(&query.0)?;
    let today = who.services().today();
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let filter = FollowUpFilter {
        case_id: query.case_id.map(Into::into),
        booking_id: query.booking_id.map(Into::into),
        sitting_id: query.sitting_id.map(Into::into),
        decision_id: query.decision_id.map(Into::into),
        status: query.status.clone(),
        today,
        assignee: query.assignee_id.map(Into::into),
        whose: None,
        role: named.responsible("role", &query.role),
        code: named.any_codes("code", &query.code),
        overdue_on: query.overdue.then_some(today),
    };
    named.check()?;
    let (found, next) = service::list(&context, kind, filter, after, query.limit).await?;
    let names = names(&context, &found).await?;
    let offers = TaskOffers::of_list(&context, &found, |id| names.case(id)).await?;
    let view = |one: &FollowUp| FollowUpView::listed(one, today, &names, &offers);
    listing.complete(who.sees_all()).page(found.iter().map(view), next)
}

pub async fn names(context: &CouncilContext, found: &[FollowUp]) -> Reply<Names> {
    let cases = found.iter().filter_map(|one| one.case_id);
    let people = found.iter().filter_map(|one| one.assignee_id);
    Ok(Names::load(context, cases, people, []).await?)
}

/// List actions
///
/// Returns actions, earliest due date first; actions without a due date come last. Each has the responsible role and
/// the clauses that require it.
#[op(get "/v1/councils/{council}/actions", tag = "Panel", deprecated = "2026-12-30 for listTasks")]
async fn list_actions(
    who: Authz<scope::PanelRead>,
    query: Query<ListFollowUps>,
    listing: Listing,
) -> Reply<Page<FollowUpView>> {
    page(who, query, listing, FollowUpKind::Action).await
}

/// List letters
///
/// Returns the letters required by decisions, earliest due date first, with their recipients and missing content.
#[op(get "/v1/councils/{council}/letters", tag = "Panel", deprecated = "2026-12-30 for listTasks")]
async fn list_letters(
    who: Authz<scope::PanelRead>,
    query: Query<ListFollowUps>,
    listing: Listing,
) -> Reply<Page<FollowUpView>> {
    page(who, query, listing, FollowUpKind::Letter).await
}

/// List records
///
/// Returns the records to create in the case management system after a decision, such as minutes or a summary, earliest
/// due date first.
#[op(get "/v1/councils/{council}/records", tag = "Panel", deprecated = "2026-12-30 for listTasks")]
async fn list_records(
    who: Authz<scope::PanelRead>,
    query: Query<ListFollowUps>,
    listing: Listing,
) -> Reply<Page<FollowUpView>> {
    page(who, query, listing, FollowUpKind::Record).await
}

/// List distribution
///
/// Returns the documents to distribute after a decision, with recipients and due dates, earliest due date first.
#[op(get "/v1/councils/{council}/distribution", tag = "Panel", deprecated = "2026-12-30 for listTasks")]
async fn list_distribution(
    who: Authz<scope::PanelRead>,
    query: Query<ListFollowUps>,
    listing: Listing,
) -> Reply<Page<FollowUpView>> {
    page(who, query, listing, FollowUpKind::Distribution).await
}

/// Get a task's own record
///
/// Returns a task of any kind (an action, a letter, a record, a distribution or a notice), with its version as `ETag`. `getTask`
/// wraps this record with the child and the operation that completes it. An action has a due date only if the panel, a user or
/// the rulebook gives one. `openDays` says how long it has waited.
///
/// A task is cancelled when the time in care, plan or placement to which it belongs ends. It opens again if you correct the
/// record that ended it. Letters, minutes, the tasks to file them, and tasks from `createAction` are not cancelled in this way.
/// When a child moves, a task from a panel's decision is cancelled only if it is to book the child again, or its scope is
/// `placement`.
///
/// Only callers with access to all cases see a repeating task of the council, such as a monthly report. An overdue repeating task
/// sends no reminder, because the next period's task serves as one. If a form completed a repeating task, the task opens again
/// when the form gets another date.
///
/// Some of the server's own tasks have further rules:
///
/// - `book_case_again`: if the policy has its own task to bring back a postponed request, this one appears only once the request
///   has missed its sitting.
/// - `review_decision` is completed by the next hearing of the request. It is not listed for a person who also has
///   `book_case_again` for that request.
/// - `sign_exception_report` is created only for a report from the last three months.
#[op(get "/v1/councils/{council}/follow-ups/{followUpId}", tag = "Panel")]
async fn get_follow_up(
    who: Authz<scope::PanelRead>,
    path: Path<FollowUpPath>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    shown(&context, &service::get(&context, path.follow_up_id.into()).await?).await
}
