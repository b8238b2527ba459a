//! The counts of findings, which identify no child. Permission: `exceptions.count`.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use chrono::{Datelike as _, NaiveDate};
use permanence_api_macros::{dto, op};
use permanence_core::Certainty;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::values::number;
use permanence_http::{Json, Query, Reply, Routes};
use permanence_service::CouncilContext;
use permanence_service::small_numbers::coarse;

use super::service::{self, FindingCounts};
use super::set_aside::set_aside;
use super::views_set_aside::SetAsideClause;
use crate::weekly::service::{WeeklyQuestion, has_open, weekly};
use crate::weekly::views_summary::OverdueSummary;

pub(super) fn configure(routes: &mut Routes) {
    routes.add(get_exception_summary);
}

/// The day of the summary, and the period of the rules that are set aside.
#[dto(query)]
pub struct GetExceptionSummary {
    /// Date as of which the result is computed. Default: today.
    pub as_of: Option<NaiveDate>,
    /// With a period, `setAside` counts what was accepted or dropped in it. This is its first day. Default: no limit.
    /// If the numbers are rounded, it must be the first day of a quarter.
    pub period_from: Option<NaiveDate>,
    /// The last day of that period. Default: `asOf`.
    pub period_to: Option<NaiveDate>,
}

impl GetExceptionSummary {
    fn period(
        &self,
        as_of: NaiveDate,
        is_rounded: bool,
    ) -> Reply<Option<RangeInclusive<NaiveDate>>> {
        let (from, to) =
            (self.period_from.unwrap_or(NaiveDate::MIN), self.period_to.unwrap_or(as_of));
        if from > to {
            let message = "The period must not begin after its last day.";
            return Err(Problem::bad_query("/periodFrom", "out_of_range", message));
        }
        // Rounding would hide nothing in a period of one day.
        if is_rounded && !(from.day() == 1 && from.month0().is_multiple_of(3)) {
            let message =
                "For your role, the period must begin on 1 January, April, July or October.";
            return Err(Problem::bad_query("/periodFrom", "out_of_range", message));
        }
        Ok(self.period_from.or(self.period_to).map(|_| from..=to))
    }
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
    // With exact counts, a caller could subtract their own list and learn the findings of a hidden child.
    let reader = reader.filter(|_| !is_rounded);
    let context = reader.as_ref().map_or_else(|| who.context(), Authz::context)?;
    let CouncilContext { services, caller, council } = &context;
    let as_of = query.as_of.unwrap_or_else(|| services.today());
    let period = query.period(as_of, is_rounded)?;
    let has_period = period.is_some();
    let counts = service::count_findings(services, council, caller, as_of).await?;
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

fn summary(
    counts: FindingCounts,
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
