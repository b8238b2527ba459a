//! The figures of reports for past periods. Permission: `reports.read`. The children behind them are only for callers who also
//! have `cases.read`, within their scope; small numbers are hidden from others.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::service::visible;
use permanence_core::rejection::with_choices;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::problem::ProblemCode;
use permanence_http::{About, Heading, Path, Printed, Query, Reply, Routes, Spreadsheet, Tagged};
use permanence_service::access::chairs::Chairing;
use permanence_store::ids::CaseId;

use super::calculation::{calculate, codes, usual_start};
use super::figures::CalculatedReport;
use super::routes_period::{RequestedPeriod, is_rounded};
use super::views::{ReportAccess, ReportFigures};
use super::{page, table};
use crate::routes_audience::audience;

/// Number of cases read at a time. Other reads of the same thread wait meanwhile.
const CASES_AT_ONCE: usize = 500;

pub fn configure(routes: &mut Routes) {
    routes.add(get_report).add(get_report_page).add(get_report_table).add(get_report_children);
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
    /// Count only the children who are allocated to this team today, without sealed and restricted cases. Default: the whole
    /// council.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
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
    /// Count only the children who are allocated to this team today, without sealed and restricted cases. Default: the whole
    /// council.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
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
    /// Count only the children who are allocated to this team today, without sealed and restricted cases. Default: the whole
    /// council.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
}

/// Calculates a report, and what the caller may see of it.
async fn calculated(
    who: &Authz<scope::ReportsRead>,
    report: &str,
    asked: RequestedPeriod,
    team: Option<&str>,
    listed: Option<bool>,
) -> Reply<(CalculatedReport, ReportAccess)> {
    let context = who.context()?;
    let audience = audience(who, team).await?;
    let start = |last: NaiveDate| usual_start(context.policy(last).ok()?, report, last);
    let period = asked.allowed(audience.precision, start, context.services.today())?;
    let known = codes(context.policy(period.to)?);
    if !known.iter().any(|code| code == report) {
        let detail = with_choices("The council has no report with this code.", known);
        return Err(Problem::new(ProblemCode::NotFound, detail));
    }
    let may_list = listed != Some(false);
    let report = Box::pin(calculate(&context, &audience, report, period, may_list)).await?;
    let forms = who
        .if_permitted::<scope::FormsRead>()
        .await?
        .is_some_and(|it| it.chairing().map_or(it.reach().council, Chairing::is_in_office));
    let rounded = is_rounded(audience.precision, period);
    let Some(reading) = who.if_permitted::<scope::CasesRead>().await? else {
        return Ok((report, ReportAccess { rounded, forms, ..ReportAccess::default() }));
    };
    let figures = report.groups.iter().flat_map(|group| &group.figures);
    let behind: BTreeSet<CaseId> =
        figures.flat_map(|figure| figure.children.iter().flatten()).copied().collect();
    let all = audience.sees_all(|id| behind.contains(&id));
    let sealed = behind.iter().copied().filter(|id| audience.is_only_sealed(*id)).collect();
    let listed = listed.unwrap_or(report.names_children);
    let mut access =
        ReportAccess { sealed, all, listed, rounded, forms, ..ReportAccess::default() };
    let (reader, behind) = (reading.caller(), Vec::from_iter(behind));
    for ids in behind.chunks(CASES_AT_ONCE) {
        let found = visible(who.services(), &reader, ids.to_vec()).await?;
        access.visible.extend(found.iter().map(|case| case.id));
        if listed || !report.notes.is_empty() {
            access.cases.extend(found.into_iter().map(|case| (case.id, case)));
        }
    }
    if (report.reasons.is_some() || !report.notes.is_empty())
        && let Some(reading) = who.if_permitted::<scope::ExceptionsRead>().await?
    {
        let (reader, named) = (reading.caller(), Vec::from_iter(access.cases.keys().copied()));
        for ids in named.chunks(CASES_AT_ONCE) {
            let found = visible(who.services(), &reader, ids.to_vec()).await?;
            access.texts.extend(found.iter().map(|case| case.id));
        }
    }
    Ok((report, access))
}

/// The name of a report's file, without its ending.
fn file_name(report: &CalculatedReport) -> String {
    let team = report.team.iter().flat_map(|team| "-".chars().chain(team.chars()));
    let team: String = team.map(|it| if it.is_ascii_alphanumeric() { it } else { '-' }).collect();
    format!("{}{team}-{}-to-{}", report.code, report.period.from, report.period.to)
}

/// Calculate a report
///
/// Calculates a periodic report from the records, for any past period: one of the council's policy, or `panel_activity` and
/// `national_measures`, which every council has. The children behind the figures are listed for callers who may see them. For
/// others, numbers from 1 to 4 are null; a seal alone hides no number from a role that covers every case.
///
/// Callers who read only some cases or none get the council's figures for whole quarters, with rounded numbers. A caller with
/// `reports.monthly` who reads no case gets whole months, and the numbers of a single month are not rounded.
///
/// With `team`, the report counts only children whom the caller may see, so it is exact for any period. It omits sealed and
/// restricted cases, and its measures of adoption are not known. A caller who can read no case of the team gets 403.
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
    let period = RequestedPeriod { from: query.period_from, to: query.period_to };
    let (report, access) =
        calculated(&who, &path.report, period, query.team.as_deref(), Some(query.children)).await?;
    Ok(Tagged::computed(ReportFigures::new(&report, &access), 1))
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
    let period = RequestedPeriod { from: query.period_from, to: query.period_to };
    let (report, mut access) =
        calculated(&who, &path.report, period, query.team.as_deref(), query.children).await?;
    if !access.listed {
        access.texts.clear();
    }
    let behind = access.cases.keys().copied().filter(|_| access.listed);
    let named = behind.filter(|id| {
        report.notes.is_empty() || access.notes(&report).any(|note| note.case_id == Some(*id))
    });
    let name = file_name(&report);
    Ok(About::cases(named, Printed::new(name, page::page(&who.context()?, &report, &access))))
}

struct Figures;

impl Heading for Figures {
    const COLUMNS: &'static [&'static str] = &table::COLUMNS;
}

/// Calculate a report as a table
///
/// Returns the figures of `getReport` as CSV. It names no child. In place of a count that is hidden from the caller, the cell has
/// the text "fewer than 5, or hidden to protect such a number". The column `Note` says if a count is rounded, or omits cases.
#[op(get "/v1/councils/{council}/reports/{report}/table", tag = "Panel", also(503))]
async fn get_report_table(
    who: Authz<scope::ReportsRead>,
    path: Path<ReportPath>,
    query: Query<GetReportTable>,
) -> Reply<About<Spreadsheet<Figures>>> {
    let period = RequestedPeriod { from: query.period_from, to: query.period_to };
    let (report, access) =
        calculated(&who, &path.report, period, query.team.as_deref(), Some(false)).await?;
    let name = file_name(&report);
    Ok(About::no_case(Spreadsheet::of(name, table::rows(&report, &access))))
}

struct Children;

impl Heading for Children {
    const COLUMNS: &'static [&'static str] = &table::CHILD_COLUMNS;
}

/// List the children of a report as a table
///
/// Returns CSV with a row for each child behind each figure of `getReport`, as far as the caller may see them. In a report on
/// children without a permanence decision, each row has the reason.
#[op(get "/v1/councils/{council}/reports/{report}/children", tag = "Panel", also(503))]
async fn get_report_children(
    who: Authz<scope::ReportsRead>,
    path: Path<ReportPath>,
    query: Query<GetReportTable>,
) -> Reply<About<Spreadsheet<Children>>> {
    let period = RequestedPeriod { from: query.period_from, to: query.period_to };
    let (report, access) =
        calculated(&who, &path.report, period, query.team.as_deref(), Some(true)).await?;
    let name = format!("{}-children", file_name(&report));
    let table = Spreadsheet::of(name, table::child_rows(&report, &access));
    Ok(About::cases(access.cases.keys().copied(), table))
}
