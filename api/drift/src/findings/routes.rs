//! Drift: overdue children, and the due dates of a case. Permission: `exceptions.read`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_core::evaluation::Severity;
use permanence_core::identifier::spellings;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Certainty, Finding};
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::filters::Filters;
use permanence_http::values::texts;
use permanence_http::{Json, Listing, Operations, Page, Path, Query, Reply, Routes};
use permanence_service::CouncilContext;
use uuid::Uuid;

use super::listing::{self, FindingWithStep};
use super::service;
use super::service::{FindingFilter, FindingQuestion, FindingSort};
use crate::steps::views::{NextStep, sight_of};
use crate::weekly::caseload::entry::can_be_reported;

pub fn configure(routes: &mut Routes) {
    routes.add(list_exceptions);
    super::routes_summary::configure(routes);
    routes.add(list_checkpoints);
}

/// Filters of a list of findings.
#[dto(query, paged)]
pub struct ListExceptions {
    /// Date as of which the findings are computed. Default: today.
    pub as_of: Option<NaiveDate>,
    /// Only findings on this case.
    pub case_id: Option<Uuid>,
    /// Only findings with this code. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["permanence_plan_missing"]))]
    pub code: Vec<String>,
    /// Only findings of this clause, from the policy edition of that date or from the law. Repeat the parameter for
    /// several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ENG-REVIEW-01"]))]
    pub clause: Vec<String>,
    /// Only findings with this certainty. Repeat the parameter for several.
    #[rule(items(0, 3))]
    pub certainty: Vec<Certainty>,
    /// Only findings with this severity. Repeat the parameter for several.
    #[rule(items(0, 3))]
    pub severity: Vec<Severity>,
    /// Only findings whose rule names this role (`finding.responsibleRole`, not `step.responsibleRole`). Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["social_worker"]))]
    pub responsible_role: Vec<String>,
    /// Only children of this social worker. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["sw-104"]))]
    pub social_worker: Vec<String>,
    /// Only children of this team. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["north"]))]
    pub team: Vec<String>,
    /// Only findings that were reported since their time limit ran out, or only those that were not.
    pub reported: Option<bool>,
    /// Only findings whose time limit ran out on this date or later.
    pub ran_out_from: Option<NaiveDate>,
    /// Only findings whose time limit ran out on this date or earlier.
    pub ran_out_to: Option<NaiveDate>,
    /// Sort order; a leading minus reverses it. Default: `createdAt`, the creation of the case. `ranOutOn` returns the
    /// longest overdue first; findings without a date come last.
    #[rule(len(1, 20), pattern = "^(createdAt|-?ranOutOn)$")]
    #[schema(example = "ranOutOn")]
    pub sort: Option<String>,
}

/// Date for which the result is computed.
#[dto(query)]
pub struct OnDay {
    /// Date as of which the result is computed. Default: today.
    pub as_of: Option<NaiveDate>,
}

/// A finding of drift on a case.
#[dto]
pub struct ExceptionView {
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
    /// Social worker of the child.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Option<String>,
    /// Name of the social worker; null unless a person has that reference.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub social_worker_name: Option<String>,
    /// Team of the child.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// Id of the latest exception report on the finding; null if none was made since the time limit ran out, or its
    /// review date has come.
    pub exception_report_id: Option<Uuid>,
    /// Edition of the policy that was applied.
    #[rule(len(1, 40))]
    #[schema(example = "2025")]
    pub edition: String,
    /// Date as of which the finding was computed.
    pub as_of: NaiveDate,
    /// The finding: clauses, start and end of the time limit, responsible role and certainty.
    pub finding: Finding,
    /// If the case is to come to a panel and is not booked yet: the types of request to choose from. An exception report may have
    /// to be written and signed first, so use `step` to offer `createBooking`.
    #[rule(items(0, 50))]
    #[schema(example = json!(["exception_report"]))]
    pub request_types: Vec<String>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["createExceptionReport"]))]
    pub operations: Operations,
    /// What to do, who does it, and with which operation: the same step as in `listOverdueChildren`. Findings of one
    /// `matter` share it, and its `findingCode` names the one that comes first. Null if the finding only
    /// informs, or the case is closed.
    pub step: Option<NextStep>,
}

/// List findings
///
/// Returns the findings of the law and of the council's policy within the caller's scope, for open cases and for closed ones
/// whose child is still in care. Each has the child, the clauses, the start and end of the time limit, the responsible role, its
/// certainty, and the exception report on it if there is one. `listOverdueChildren` has one row for each child who needs action.
///
/// Findings are computed from the current records and the policy edition of the requested date; nothing is stored. With `caseId`
/// you get the findings of any closed case too. A page can be shorter than the limit, or empty, and still have a next page.
///
/// Warnings of a long wait, which rest on good practice and not on a deadline, are not returned here and create no task.
/// `listOverdueChildren` has them in the list `waiting_longest`.
#[op(get "/v1/councils/{council}/exceptions", tag = "Drift", also(422, 503))]
async fn list_exceptions(
    who: Authz<scope::ExceptionsRead>,
    query: Query<ListExceptions>,
    listing: Listing,
) -> Reply<Page<ExceptionView>> {
    let context = who.context()?;
    let as_of = query.as_of.unwrap_or_else(|| context.services.today());
    let question = FindingQuestion {
        as_of,
        filter: filter(&query, Filters::as_of(&context.council, as_of))?,
        sort: match query.sort.as_deref() {
            Some("ranOutOn") => FindingSort::LongestOverdue,
            Some("-ranOutOn") => FindingSort::LatestOverdue,
            _ => FindingSort::Created,
        },
        after: listing.after(&query.0)?,
        limit: usize::from(query.limit),
    };
    let (found, next) =
        listing::page_with_steps(&context, &question, &sight_of(&who).await?).await?;
    let policy = context.policy(as_of)?;
    listing.complete(who.sees_all()).page(found.into_iter().map(|it| view(it, as_of, policy)), next)
}

/// List the due dates of a case
///
/// Returns the child's due dates for reviews, plans, assessments and meetings as of a day. Those of the policy are under
/// `results.byClause` with their status, and each overdue one has a finding.
///
/// The law's results are under `statute`. A due date on a weekend or bank holiday has `dueOnNonWorkingDay: true`.
///
/// Imports do not show some legal duties, such as approving a placement with a parent. Such a duty has the status `not_known`
/// until you set one of its facts. Its result names the conditions that the law requires, and those that are missing. Missing
/// conditions are a finding on every decision about the child, and reach the weekly list once the placement has begun or care has
/// ended.
///
/// After a late approval, the finding leaves the weekly list, but this operation still shows that the approval was late. A
/// carer's temporary approval counts for a placement that began up to four weeks after it.
#[op(get "/v1/councils/{council}/cases/{caseId}/checkpoints", tag = "Drift", also(422, 503))]
async fn list_checkpoints(
    who: Authz<scope::ExceptionsRead>,
    path: Path<CasePath>,
    query: Query<OnDay>,
) -> Reply<Json<Answer>> {
    let CouncilContext { services, caller, council } = &who.context()?;
    let as_of = query.as_of.unwrap_or_else(|| services.today());
    Ok(Json(service::checkpoints(services, council, caller, path.case_id.into(), as_of).await?))
}

fn filter(query: &ListExceptions, mut named: Filters<'_>) -> Reply<FindingFilter> {
    let filter = FindingFilter {
        case_id: query.case_id.map(Into::into),
        social_worker: spellings(&query.social_worker),
        team: spellings(&query.team),
        reported: query.reported,
        ran_out: (query.ran_out_from, query.ran_out_to),
        codes: named.any_codes("code", &query.code),
        clauses: named.clauses("clause", &query.clause),
        certainty: query.certainty.clone(),
        severity: query.severity.clone(),
        responsible: named.responsible("responsibleRole", &query.responsible_role),
    };
    named.check()?;
    Ok(filter)
}

pub fn view(
    FindingWithStep { mut exception, step }: FindingWithStep,
    as_of: NaiveDate,
    policy: &Policy,
) -> ExceptionView {
    if let Some(step) = &step {
        // A matter has one step at a time. Another finding of that matter keeps the sentence of its own rule.
        if step.code == exception.finding.code || exception.finding.next_step.is_none() {
            exception.finding.next_step = Some(step.text.clone());
        }
        exception.request_types.clone_from(&step.to_book);
    }
    let case = exception.case;
    let operations = Operations::of([(
        "createExceptionReport",
        Right::ExceptionsWrite,
        can_be_reported(&exception.finding),
    )])
    .on(Some(&case));
    ExceptionView {
        case_id: case.id.into(),
        reference: case.reference,
        given_name: case.given_name,
        family_name: case.family_name,
        social_worker: case.social_worker,
        social_worker_name: exception.worker_name,
        team: case.team,
        exception_report_id: exception.report_id.map(Uuid::from),
        edition: exception.edition.to_string(),
        as_of,
        operations,
        finding: exception.finding,
        request_types: texts(&exception.request_types),
        step: step.map(|it| NextStep::new(&it, policy)),
    }
}
