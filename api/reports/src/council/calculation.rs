//! Calculates a council's report for a past period: a built-in one, or one that its policy defines.
//! The result has exact numbers; `views` hides what a caller may not see.

use std::collections::{HashMap, HashSet};

use chrono::{Datelike as _, NaiveDate};
use permanence_core::calendar::Period;
use permanence_core::contract::fact;
use permanence_core::rulebook::{Policy, Report};
use permanence_panel::due_work::{DueWorkFor, Extent, catch_up};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::activity::{self, ACTIVITY, ChildrenInCare, TITLE};
use super::by_policy::PolicyResults;
use super::figures::CalculatedReport;
use super::measures::{self, Histories, MEASURES};
use super::service::{ReportSource, definitions};
use super::totals::Totals;
use super::{reasons, records, written};
use crate::audience::Audience;
use crate::children;

/// Calculates a report by the policy in force on the last day of the period.
/// `may_list_children` says whether the children behind the figures may be shown with their details.
pub async fn calculate(
    context: &CouncilContext,
    audience: &Audience,
    code: &str,
    period: Period,
    may_list_children: bool,
) -> Result<CalculatedReport, ServiceError> {
    let policy = context.policy(period.to)?;
    let all = definitions(&policy.rulebook);
    let defined = all.into_iter().find(|defined| code_of(defined) == code);
    let (title, clauses, report) = match defined {
        _ if code == ACTIVITY => (TITLE.to_owned(), Vec::new(), None),
        Some(ReportSource::Report(report)) => {
            (report.title.clone(), report.clauses.clone(), Some(report))
        }
        Some(ReportSource::Clause(clause)) => (clause.says.clone(), vec![clause.id.clone()], None),
        None if code == MEASURES => (measures::TITLE.to_owned(), Vec::new(), None),
        None => return Err(ServiceError::NotFound),
    };
    // A report that people write on a form has no figures of its own, so it gets those of the panels' activity.
    let with_activity = code == ACTIVITY || report.is_some_and(|it| written::has_form(policy, it));
    if with_activity || report.is_some_and(|it| written::has_feedback(policy, it)) {
        // Pending due work is done first, because it completes tasks and puts children on trackers.
        catch_up(context, DueWorkFor::Council, Extent::All).await?;
    }
    let is_measures = code == MEASURES && defined.is_none();
    let mut totals = Totals {
        measures: is_measures.then(Histories::default),
        activity: with_activity.then(ChildrenInCare::default),
        looked_after_since: may_list_children.then(HashMap::new),
        ..Totals::default()
    };
    if code != ACTIVITY && !is_measures {
        totals.by_policy = Some(PolicyResults::new(context, policy, &clauses).await?);
    }
    let add = move |context: &CouncilContext, totals: &mut Totals, batch| {
        totals.add(context, batch, period)
    };
    let totals = children::fold(context, audience, totals, add).await?;
    let forms = written::forms(context, policy, code, &clauses, period).await?;
    let (mut groups, mut findings, mut reasons) = (Vec::new(), Vec::new(), None);
    if let Some(histories) = totals.measures {
        let knows_adoptions = audience.knows_adoptions();
        let compute = context.off_the_async_threads(move |context| {
            measures::groups(
                &histories,
                context.policy(period.to)?.dictionary(),
                knows_adoptions,
                period,
            )
        });
        groups = compute.await?;
    }
    if let Some(mut results) = totals.by_policy {
        reasons = results.reasons.take();
        let days: Vec<NaiveDate> = forms.iter().map(|(on, _)| *on).collect();
        (groups, findings) = results.groups(context, report, days, period).await?;
    }
    let mut remarks = Vec::from_iter(audience.omission());
    if clauses
        .iter()
        .any(|id| policy.facts_of(id).into_iter().any(|it| it.as_str() == fact::CHILDREN))
    {
        remarks.push(reasons::DEFINITION.to_owned());
    }
    if let Some(in_care) = totals.activity {
        let records = records::load(context, audience, &totals.cases, period).await?;
        groups.extend(activity::groups(policy, &records, in_care));
        if audience.team.is_some() {
            remarks.push("The sittings are those of the whole council.".to_owned());
        }
    }
    let mut notes = Vec::new();
    if let Some(report) = report {
        let (figures, feedback) =
            written::feedback(context, policy, report, &totals.cases.children, period).await?;
        groups.extend(figures);
        notes = written::of_forms(report, &forms, period);
        notes.extend(feedback);
    }
    let figures = groups.iter().flat_map(|group| &group.figures);
    let behind: HashSet<CaseId> =
        figures.flat_map(|figure| figure.children.iter().flatten()).copied().collect();
    let mut looked_after_since = totals.looked_after_since.unwrap_or_default();
    looked_after_since.retain(|id, _| behind.contains(id));
    if let Some(reasons) = &mut reasons {
        reasons.retain(|id, _| behind.contains(id));
    }
    let recipients = report.iter().flat_map(|report| &report.recipients);
    Ok(CalculatedReport {
        code: code.to_owned(),
        title,
        period,
        team: audience.team.clone(),
        remarks,
        edition: policy.rulebook.edition.id.clone(),
        groups,
        findings,
        recipients: recipients.map(|role| label(policy, role.as_str())).collect(),
        names_children: report.is_some_and(|report| report.names_children),
        notes,
        looked_after_since,
        reasons,
        clauses,
    })
}

/// The default first day of a report that ends on `last`, if the policy says how often the report is due.
pub(super) fn usual_start(policy: &Policy, code: &str, last: NaiveDate) -> Option<NaiveDate> {
    let mut every = policy.rulebook.reports.iter().find(|report| report.code == *code)?.every?;
    every.amount = -every.amount;
    every.from(last.succ_opt()?).filter(|first| *first <= last)
}

/// The default last day of a monthly report of figures: the end of the last whole month.
/// Other reports get `None`, and run up to today.
pub(super) fn usual_end(policy: &Policy, report: &Report, today: NaiveDate) -> Option<NaiveDate> {
    let last = today.succ_opt()?.with_day(1)?.pred_opt()?;
    let is_monthly = usual_start(policy, report.code.as_str(), last) == last.with_day(1);
    let is_written = written::has_form(policy, report) || written::has_feedback(policy, report);
    (is_monthly && !is_written).then_some(last)
}

/// The code of a report, as `listReports` returns it.
#[must_use]
pub fn code_of(defined: &ReportSource<'_>) -> String {
    match defined {
        ReportSource::Report(report) => report.code.to_string(),
        ReportSource::Clause(clause) => clause.id.as_str().to_lowercase().replace('-', "_"),
    }
}

/// The code of every report that can be calculated.
pub(super) fn codes(policy: &Policy) -> Vec<String> {
    let defined = definitions(&policy.rulebook).into_iter().map(|it| code_of(&it).to_string());
    [ACTIVITY, MEASURES].map(str::to_owned).into_iter().chain(defined).collect()
}
