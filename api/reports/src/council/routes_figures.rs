//! The figures of reports for past periods. Permission: `reports.read`. The children behind them are only for callers who also
//! have `cases.read`, within their scope; small numbers are hidden from others.

use std::collections::{BTreeSet, HashMap, HashSet};

use chrono::{Datelike as _, Months, NaiveDate};
use permanence_api_macros::{dto, op};
use permanence_cases::protections::causes::{RestrictionCause, hidden_only_by};
use permanence_cases::service::visible;
use permanence_core::calendar::Period;
use permanence_core::rejection::with_choices;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::problem::ProblemCode;
use permanence_http::{About, Heading, Path, Printed, Query, Reply, Routes, Spreadsheet, Tagged};
use permanence_service::access::chairs::Chairing;
use permanence_store::ids::CaseId;

use super::calculation::{calculate, codes, usual_start};
use super::figures::Calculated;
use super::page;
use super::views::{Reader, ReportFigures};

pub fn configure(routes: &mut Routes) {
    routes.add(get_report).add(get_report_page).add(get_report_table);
}

/// Path of a report.
#[dto(path)]
pub struct ReportPath {
    /// Code of the report: `panel_activity`, or one that `listReports` returns.
    #[rule(len(1, 80))]
    #[schema(example = "panel_activity")]
    pub report: String,
}

/// Period of a report.
#[dto(query)]
pub struct GetReport {
    /// First day. By default the period is as long as the report's `every`, or else one year.
    #[schema(example = "2025-01-01")]
    pub period_from: Option<NaiveDate>,
    /// Last day, not in the future and at most 40 years (14,610 days) after `periodFrom`. Default: today.
    #[schema(example = "2025-12-31")]
    pub period_to: Option<NaiveDate>,
    /// Whether to list the children behind each figure.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub children: bool,
}

/// Period of a report to print.
#[dto(query)]
pub struct GetReportPage {
    /// First day. By default the period is as long as the report's `every`, or else one year.
    #[schema(example = "2025-01-01")]
    pub period_from: Option<NaiveDate>,
    /// Last day, not in the future and at most 40 years (14,610 days) after `periodFrom`. Default: today.
    #[schema(example = "2025-12-31")]
    pub period_to: Option<NaiveDate>,
    /// Whether to name the children whom the caller may see. Default: only in a report that is a list of children.
    #[schema(example = false)]
    pub children: Option<bool>,
}

/// Period of a report as a table.
#[dto(query)]
pub struct GetReportTable {
    /// First day. By default the period is as long as the report's `every`, or else one year.
    #[schema(example = "2025-01-01")]
    pub period_from: Option<NaiveDate>,
    /// Last day, not in the future and at most 40 years (14,610 days) after `periodFrom`. Default: today.
    #[schema(example = "2025-12-31")]
    pub period_to: Option<NaiveDate>,
}

fn period(from: Option<NaiveDate>, to: NaiveDate, today: NaiveDate) -> Reply<Period> {
    let year_before = || to.succ_opt()?.checked_sub_months(Months::new(12));
    let from = from.or_else(year_before).unwrap_or(to);
    let (code, message) = if to > today {
        ("in_the_future", "The last day must not be in the future.")
    } else if from > to {
        ("out_of_order", "The last day is before the first day.")
    } else if let Some(period) = Period::new(from, to) {
        return Ok(period);
    } else {
        ("too_long", "The period must not be longer than 40 years.")
    };
    Err(Problem::bad_query("/periodTo", code, message))
}

/// A period of whole quarters, so that two periods cannot single out a day. By default it ends with the last whole quarter.
fn quarters(
    (from, to): (Option<NaiveDate>, Option<NaiveDate>),
    usual_start: impl Fn(NaiveDate) -> Option<NaiveDate>,
    today: NaiveDate,
) -> Reply<Period> {
    let begins = |day: NaiveDate| day.day() == 1 && day.month0().is_multiple_of(3);
    let ends = |day: &NaiveDate| day.succ_opt().is_some_and(begins);
    let back_from = |day: NaiveDate| std::iter::successors(Some(day), NaiveDate::pred_opt);
    let to = to.or_else(|| back_from(today).find(ends)).unwrap_or(today);
    let from = from.or_else(|| back_from(usual_start(to)?).find(|day| begins(*day)));
    let period = period(from, to, today)?;
    let pointer = match (begins(period.from), ends(&period.to)) {
        (true, true) => return Ok(period),
        (_, false) => "/periodTo",
        (false, _) => "/periodFrom",
    };
    let message =
        "Without access to all cases, the period must consist of whole quarters of a year.";
    Err(Problem::bad_query(pointer, "not_whole_quarters", message))
}

/// Calculates a report, and what the caller may see of it.
async fn calculated(
    who: &Authz<scope::ReportsRead>,
    report: &str,
    (from, to): (Option<NaiveDate>, Option<NaiveDate>),
    listed: Option<bool>,
) -> Reply<(Calculated, Reader)> {
    let context = who.context()?;
    let rounded = who.needs_rounding().await?;
    let today = context.services.today();
    let start = |last: NaiveDate| usual_start(context.policy(last).ok()?, report, last);
    let period = if rounded {
        quarters((from, to), start, today)?
    } else {
        let to = to.unwrap_or(today);
        period(from.or_else(|| start(to)), to, today)?
    };
    let known = codes(context.policy(period.to)?);
    if !known.iter().any(|code| code == report) {
        let detail = with_choices("The council has no report with this code.", known);
        return Err(Problem::new(ProblemCode::NotFound, detail));
    }
    let report = calculate(&context, report, period).await?;
    let listed = listed.unwrap_or(report.names_children);
    let forms = who
        .if_permitted::<scope::FormsRead>()
        .await?
        .is_some_and(|it| it.chairing().map_or(it.reach().council, Chairing::is_in_office));
    let Some(reading) = who.if_permitted::<scope::CasesRead>().await? else {
        return Ok((report, Reader { rounded, forms, ..Reader::default() }));
    };
    let figures = report.groups.iter().flat_map(|group| &group.figures);
    let behind: BTreeSet<CaseId> =
        figures.flat_map(|figure| figure.children.iter().flatten()).copied().collect();
    let caller = reading.caller();
    let (now, mut sealed) = (who.services().now(), HashSet::new());
    if caller.scope.all {
        let read = who.services().work(&caller).list(async move |conn, caller| {
            hidden_only_by(conn, caller, &[RestrictionCause::Adoption], now).await
        });
        sealed.extend(read.await?);
    }
    // Every council has sealed cases. They take nothing from a report that does not count them.
    let is_no_loss = |id: &CaseId| sealed.contains(id) && !behind.contains(id);
    let all = caller.scope.all && caller.scope.hidden.iter().all(is_no_loss);
    let found = visible(who.services(), &caller, behind.into_iter().collect()).await?;
    let cases: HashMap<_, _> = found.into_iter().map(|case| (case.id, case)).collect();
    let mut texts: HashSet<CaseId> = HashSet::new();
    if (report.reasons.is_some() || !report.notes.is_empty())
        && let Some(reading) = who.if_permitted::<scope::ExceptionsRead>().await?
    {
        let (caller, ids) = (reading.caller(), cases.keys().copied().collect());
        texts.extend(visible(who.services(), &caller, ids).await?.iter().map(|case| case.id));
    }
    Ok((report, Reader { cases, sealed, all, listed, rounded, texts, forms }))
}

/// Calculate a report
///
/// Calculates a periodic report from the records, for any past period: one of the council's policy, or `panel_activity` and
/// `national_measures`, which every council has. The children behind the figures are listed for callers who may see them. For
/// others, numbers from 1 to 4 are null; a seal alone hides no number from a role that covers every case. Callers who read only some cases or none get whole quarters and rounded
/// numbers.
///
/// If a total would give away a hidden count, a second count is null too. A mean or share is null if a count in its group is
/// hidden or rounded.
///
/// Reasons for delays, and feedback on trackers under `notes`, need `exceptions.read`. The texts of the report's form need
/// `forms.read` for the whole council.
///
/// In `panel_activity`, a child with two bookings counts twice, but a child who moved twice counts once. Cancelled tasks and
/// routine ones, such as submitting papers, are left out.
///
/// `national_measures` says how many children it could not count; the measures S1 and S2 are then a range. If the data ends
/// within the period, these two are for the last day of the data. In the measure A2, a match before the order counts as 0 days.
#[op(get "/v1/councils/{council}/reports/{report}", tag = "Panel", also(503))]
async fn get_report(
    who: Authz<scope::ReportsRead>,
    path: Path<ReportPath>,
    query: Query<GetReport>,
) -> Reply<Tagged<ReportFigures>> {
    let period = (query.period_from, query.period_to);
    let (report, reader) = calculated(&who, &path.report, period, Some(query.children)).await?;
    Ok(Tagged::computed(ReportFigures::new(&report, &reader), 1))
}

/// Calculate a report as a page
///
/// Returns the same figures as `getReport` as a page to print and to send, with charts. A report that is a list
/// of children, such as that of new admissions, names those whom the caller may see, unless `children=false` is sent.
#[op(get "/v1/councils/{council}/reports/{report}/page", tag = "Panel", also(503))]
async fn get_report_page(
    who: Authz<scope::ReportsRead>,
    path: Path<ReportPath>,
    query: Query<GetReportPage>,
) -> Reply<About<Printed>> {
    let period = (query.period_from, query.period_to);
    let (report, mut reader) = calculated(&who, &path.report, period, query.children).await?;
    if !reader.listed {
        reader.texts.clear();
    }
    let behind = reader.cases.keys().copied().filter(|_| reader.listed);
    let named = behind.filter(|id| {
        report.notes.is_empty() || reader.notes(&report).any(|note| note.case_id == Some(*id))
    });
    let name = format!("{}-{}", report.code, report.period.to);
    Ok(About::cases(named, Printed::new(name, page::page(&who.context()?, &report, &reader))))
}

struct Figures;

impl Heading for Figures {
    const COLUMNS: &'static [&'static str] = &page::COLUMNS;
}

/// Calculate a report as a table
///
/// Returns the figures of `getReport` as CSV. It names no child. In place of a count that is hidden from the caller, the cell has
/// the text "fewer than 5, or hidden to protect such a number".
#[op(get "/v1/councils/{council}/reports/{report}/table", tag = "Panel", also(503))]
async fn get_report_table(
    who: Authz<scope::ReportsRead>,
    path: Path<ReportPath>,
    query: Query<GetReportTable>,
) -> Reply<About<Spreadsheet<Figures>>> {
    let period = (query.period_from, query.period_to);
    let (report, reader) = calculated(&who, &path.report, period, Some(false)).await?;
    let name = format!("{}-{}", report.code, report.period.to);
    Ok(About::no_case(Spreadsheet::of(name, page::rows(&report, &reader))))
}
