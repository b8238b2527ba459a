//! Drift: overdue children, and the due dates of a case. Permission: `exceptions.read`, within the caller's scope; the
//! summary, which identifies no child, requires only `exceptions.count`.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use chrono::{Datelike as _, NaiveDate};
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_core::evaluation::Severity;
use permanence_core::identifier::spellings;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Certainty, Finding};
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::filters::Filters;
use permanence_http::problem::Problem;
use permanence_http::values::{number, texts};
use permanence_http::{Json, Listing, Operations, Page, Path, Query, Reply, Routes};
use permanence_service::CouncilContext;
use permanence_service::small_numbers::coarse;
use uuid::Uuid;

use super::listing::{self, Found};
use super::service;
use super::service::{ExceptionCounts, ExceptionFilter, ExceptionQuestion, ExceptionSort};
use super::set_aside::set_aside;
use super::views_set_aside::SetAsideClause;
use crate::steps::views::{NextStep, sight_of};
use crate::weekly::caseload::entry::can_be_reported;
use crate::weekly::service::{WeeklyQuestion, has_open, weekly};
use crate::weekly::views_summary::OverdueSummary;

pub fn configure(routes: &mut Routes) {
    routes.add(list_exceptions).add(get_exception_summary).add(list_checkpoints);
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

/// The day of the summary, and the period of the rules that are set aside.
#[dto(query)]
pub struct GetExceptionSummary {
    /// Date as of which the result is computed. Default: today.
    pub as_of: Option<NaiveDate>,
    /// With a period, `setAside` counts what was accepted or dropped in it. This is its first day. Default: no limit.
    /// For a caller who may only count, it must be the first day of a quarter.
    pub period_from: Option<NaiveDate>,
    /// The last day of that period. Default: `asOf`.
    pub period_to: Option<NaiveDate>,
}

impl GetExceptionSummary {
    fn period(
        &self,
        as_of: NaiveDate,
        only_counts: bool,
    ) -> Reply<Option<RangeInclusive<NaiveDate>>> {
        let (from, to) =
            (self.period_from.unwrap_or(NaiveDate::MIN), self.period_to.unwrap_or(as_of));
        if from > to {
            let message = "The period must not begin after its last day.";
            return Err(Problem::bad_query("/periodFrom", "out_of_range", message));
        }
        // Rounding would hide nothing in a period of one day.
        if only_counts && !(from.day() == 1 && from.month0().is_multiple_of(3)) {
            let message =
                "For your role, the period must begin on 1 January, April, July or October.";
            return Err(Problem::bad_query("/periodFrom", "out_of_range", message));
        }
        Ok(self.period_from.or(self.period_to).map(|_| from..=to))
    }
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

/// Number of findings for each clause; identifies no child.
#[dto]
pub struct ExceptionSummary {
    /// Date as of which the findings were counted.
    pub as_of: NaiveDate,
    /// Number of open cases that were checked.
    #[schema(example = 545)]
    pub cases: u32,
    /// Number of cases with at least one finding that is certain or a lower bound.
    #[schema(example = 31)]
    pub cases_with_findings: u32,
    /// Counts for each clause and code.
    #[rule(items(0, 1000))]
    pub by_clause: Vec<ClauseCount>,
    /// The counts of `listOverdueChildren`, with the last day of the data.
    pub children: OverdueSummary,
    /// True for callers who count cases that they do not read, or who lack `exceptions.read`: all numbers are rounded up to a
    /// multiple of 5.
    pub rounded: bool,
    /// The clauses under which staff have accepted a delay or dropped a task, the most often set aside first.
    #[rule(items(0, 1000))]
    pub set_aside: Vec<SetAsideClause>,
    /// False if the numbers leave out a case that is hidden from the caller.
    pub complete: bool,
}

/// Number of findings for one clause and code.
#[dto]
pub struct ClauseCount {
    /// Clause.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-EXCEPTION-01")]
    pub clause: String,
    /// Code of the finding.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_plan_missing")]
    pub code: String,
    /// Number of certain findings.
    #[schema(example = 12)]
    pub certain: u32,
    /// Number of findings whose time limit may have started earlier.
    #[schema(example = 3)]
    pub at_least: u32,
    /// Number of findings that cannot be determined from the records.
    #[schema(example = 4)]
    pub cannot_be_known: u32,
}

impl ExceptionSummary {
    fn round(&mut self) {
        let (by_clause, set_aside) = (self.by_clause.iter_mut(), self.set_aside.iter_mut());
        let counts = by_clause
            .flat_map(|one| [&mut one.certain, &mut one.at_least, &mut one.cannot_be_known])
            .chain(set_aside.flat_map(SetAsideClause::counts_mut))
            .chain([&mut self.cases, &mut self.cases_with_findings])
            .chain(self.children.counts_mut());
        for count in counts {
            *count = u32::try_from(coarse(u64::from(*count))).unwrap_or(u32::MAX);
        }
        self.children.stages.clear();
        self.rounded = true;
    }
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
    let question = ExceptionQuestion {
        as_of,
        filter: filter(&query, Filters::as_of(&context.council, as_of))?,
        sort: match query.sort.as_deref() {
            Some("ranOutOn") => ExceptionSort::LongestOverdue,
            Some("-ranOutOn") => ExceptionSort::LatestOverdue,
            _ => ExceptionSort::Created,
        },
        after: listing.after(&query.0)?,
        limit: usize::from(query.limit),
    };
    let (found, next) =
        listing::page_with_steps(&context, &question, &sight_of(&who).await?).await?;
    let policy = context.policy(as_of)?;
    listing.complete(who.sees_all()).page(found.into_iter().map(|it| view(it, as_of, policy)), next)
}

/// Count overdue children
///
/// Returns the number of findings of `listExceptions` by clause and certainty, and the counts of
/// `listOverdueChildren`, without identifying a child. Exact numbers count only the children whom the caller may see.
///
/// `setAside` shows which rules may not fit: for each clause, the delays that managers have accepted and the tasks that people
/// have dropped. It has what is in force on the day, for open cases. With `periodFrom` or `periodTo` it has what was accepted or
/// dropped in that period, also if the acceptance has ended or the case is closed.
///
/// Callers who may only count get the numbers of the whole council, rounded up.
#[op(get "/v1/councils/{council}/exceptions/summary", tag = "Drift", also(422, 503))]
async fn get_exception_summary(
    who: Authz<scope::ExceptionsCount>,
    query: Query<GetExceptionSummary>,
) -> Reply<Json<ExceptionSummary>> {
    let reader = who.if_permitted::<scope::ExceptionsRead>().await?;
    let is_rounded = reader.is_none() || (who.reach().council && who.needs_rounding().await?);
    // An exact number less the caller's own list would give the findings of a hidden child.
    let reader = reader.filter(|_| !is_rounded);
    let context = reader.as_ref().map_or_else(|| who.context(), Authz::context)?;
    let CouncilContext { services, caller, council } = &context;
    let as_of = query.as_of.unwrap_or_else(|| services.today());
    let period = query.period(as_of, reader.is_none())?;
    let has_period = period.is_some();
    let counts = service::count_exceptions(services, council, caller, as_of).await?;
    let set_aside = Box::pin(set_aside(&context, as_of, period)).await?;
    let set_aside = SetAsideClause::all(set_aside, &context, as_of)?;
    let lists = weekly(&context, WeeklyQuestion::on(as_of)).await?;
    let mut summary = summary(counts, set_aside, OverdueSummary::from(&lists), as_of);
    // A closed case, such as a sealed one, adds only to the numbers of a period.
    let omitted = reader.map(|it| it.limits().omitted.clone()).unwrap_or_default();
    summary.complete = match has_period {
        true => omitted.is_empty(),
        false => !has_open(&context, omitted).await?,
    };
    if is_rounded {
        summary.round();
    }
    SetAsideClause::sort(&mut summary.set_aside);
    Ok(Json(summary))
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

fn filter(query: &ListExceptions, mut named: Filters<'_>) -> Reply<ExceptionFilter> {
    let filter = ExceptionFilter {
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
    Found { mut exception, step }: Found,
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

fn summary(
    counts: ExceptionCounts,
    set_aside: Vec<SetAsideClause>,
    children: OverdueSummary,
    as_of: NaiveDate,
) -> ExceptionSummary {
    let of = |counted: &BTreeMap<Certainty, usize>, certainty| {
        number(counted.get(&certainty).copied().unwrap_or_default())
    };
    ExceptionSummary {
        as_of,
        children,
        rounded: false,
        complete: true,
        set_aside,
        cases: number(counts.cases),
        cases_with_findings: number(counts.cases_with_findings),
        by_clause: counts
            .counts
            .iter()
            .map(|((clause, code), counted)| ClauseCount {
                clause: clause.to_string(),
                code: code.to_string(),
                certain: of(counted, Certainty::Certain),
                at_least: of(counted, Certainty::AtLeast),
                cannot_be_known: of(counted, Certainty::CannotBeKnown),
            })
            .collect(),
    }
}
