//! The reports that a policy requires. Permission: `policy.read`.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::rulebook::{Clause, Policy, Report};
use permanence_http::auth::{Authz, scope};
use permanence_http::{Listing, Page, Query, Reply, Routes};
use permanence_policy::clauses::routes::{ClauseKind, policy_of, values_of};
use serde_json::{Map, Value};

use super::calculation::{code_of, usual_end};
use super::service::{ReportSource, definitions};
use super::{measures, reasons};

pub fn configure(routes: &mut Routes) {
    routes.add(list_reports);
}

/// Filters for reports.
#[dto(query, paged)]
pub struct ListReports {
    /// Edition id; defaults to the edition in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: Option<String>,
}

/// A report that a policy requires.
#[dto(from(report: &Report, policy: &Policy, today: NaiveDate))]
#[derive(Default)]
pub struct ReportDefinition {
    /// Code of the report; the clause id in lower case if the policy does not name the report.
    #[rule(len(1, 80))]
    #[schema(example = "annual_permanence_report")]
    pub code: String,
    /// Title of the report, or the text of the clause.
    #[rule(len(1, 8000))]
    #[schema(example = "Annual permanence report")]
    pub title: String,
    /// How often the report is due; null if the policy sets no period, or sets it only in the values of a clause.
    #[rule(len(1, 40))]
    #[schema(example = "12 calendar_months")]
    pub every: Option<String>,
    /// The `periodTo` to offer first: for a month's figures, the end of the last whole month. Null if the report is usually wanted
    /// up to today.
    #[schema(example = "2026-02-28")]
    #[value(usual_end(policy, report, today))]
    pub usual_period_to: Option<NaiveDate>,
    /// In a report that asks why children have no permanence decision: the fact for `putCaseFact` in which staff say so.
    #[rule(len(1, 80))]
    #[schema(example = "undecidedReason")]
    #[value(reasons::fact_of(policy, &report.clauses))]
    pub reason_fact: Option<String>,
    /// What the report counts.
    #[rule(items(0, 100))]
    #[value(report.indicators.iter().map(|(code, means)| indicator(code, means)).collect())]
    pub indicators: Vec<IndicatorView>,
    /// Roles that write the report.
    #[rule(items(0, 20))]
    #[schema(example = json!(["head_of_service"]))]
    pub written_by: Vec<String>,
    /// Roles and meetings that receive the report.
    #[rule(items(0, 50))]
    #[schema(example = json!(["service_manager"]))]
    pub recipients: Vec<String>,
    /// Clauses that require it; none for the national measures.
    #[rule(items(0, 50))]
    #[value(report.clauses.iter().filter_map(|id| policy.clause(id)).map(Into::into).collect())]
    pub clauses: Vec<ReportClause>,
}

/// An indicator of a report.
#[dto]
pub struct IndicatorView {
    /// Code.
    #[rule(len(1, 80))]
    #[schema(example = "children_without_decision")]
    pub code: String,
    /// What is counted.
    #[rule(len(1, 2000))]
    #[schema(
        example = "Children in long-term care for whom no decision on permanence has been made"
    )]
    pub means: String,
}

/// A clause that requires a report.
#[dto(from(clause: &Clause))]
pub struct ReportClause {
    /// Clause id. See `getClause` for details, and `evaluateClause` for clauses of the kind `rule`.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-REPORT-01")]
    pub id: String,
    /// How the server implements it.
    pub kind: ClauseKind,
    /// The rule, paraphrased.
    #[rule(len(1, 8000))]
    #[schema(example = "Once a year a report counts the plans that the panel agreed.")]
    pub says: String,
    /// Numbers, names and codes of the clause, with field names in camel case.
    #[schema(value_type = Object, example = json!({"frequency": "annual"}))]
    #[value(values_of(clause))]
    pub values: Map<String, Value>,
}

/// List reports
///
/// Returns every periodic report that the policy requires, with its period, authors, recipients, indicators and clauses. A clause
/// on reports without a definition in the rulebook is listed as a report of its own. Every council also has `national_measures`,
/// which is listed, and `panel_activity`, which is not. `getReport` calculates a report from the records, and `evaluateReports`
/// returns the reports that are due.
///
/// The reports of a policy use these definitions:
///
/// - A decision counts unless it was withdrawn. A recommendation does not count.
/// - Long-term care is twelve unbroken months in care (or a clause's `long_term_care_after`), or a long-term foster placement
///   (`U1`, `U4`).
/// - An arrangement is the child's foster home at the decision, or else the next one. It ends when the child leaves that home,
///   but not when care ends by an order or at 18.
/// - A permanence decision is a favourable decision whose arrangement continues, a placement order, or a placement for
///   adoption. So is a foster placement that was long-term before the council's first day (`steps_tracked_from`), unless a panel
///   has refused the match since.
/// - The reason for having no permanence decision is the fact `undecided_reason`, or else the reasons in the child's last
///   exception report of that time in care. If there is none by the end of the period, the first later one counts.
#[op(get "/v1/councils/{council}/reports", tag = "Councils")]
async fn list_reports(
    who: Authz<scope::PolicyRead>,
    query: Query<ListReports>,
    listing: Listing,
) -> Reply<Page<ReportDefinition>> {
    let after: Option<String> = listing.after(&query.0)?;
    let policy = policy_of(&who, query.edition.as_deref())?;
    let (all, today) = (definitions(&policy.rulebook), who.services().today());
    let mut reports: Vec<_> =
        all.into_iter().map(|it| ReportDefinition::of(policy, it, today)).collect();
    if reports.iter().all(|report| report.code != measures::MEASURES) {
        reports.push(ReportDefinition::national());
    }
    reports.sort_by(|one, other| one.code.cmp(&other.code));
    listing.sorted(reports.into_iter(), after, query.limit, |report| report.code.clone())
}

impl ReportDefinition {
    fn of(policy: &Policy, defined: ReportSource<'_>, today: NaiveDate) -> Self {
        match &defined {
            ReportSource::Report(report) => Self::new(report, policy, today),
            ReportSource::Clause(clause) => Self {
                code: code_of(&defined),
                title: clause.says.clone(),
                clauses: vec![(*clause).into()],
                ..Self::default()
            },
        }
    }

    fn national() -> Self {
        Self {
            code: measures::MEASURES.to_owned(),
            title: measures::TITLE.to_owned(),
            indicators: measures::INDICATORS.map(|(code, means)| indicator(code, means)).into(),
            ..Self::default()
        }
    }
}

fn indicator(code: impl ToString, means: impl ToString) -> IndicatorView {
    IndicatorView { code: code.to_string(), means: means.to_string() }
}
