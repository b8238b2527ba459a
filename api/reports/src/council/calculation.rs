//! Calculates a council's report for a past period: a built-in one, or one that its policy defines.
//! The result has exact numbers; `views` hides what a caller may not see.

use std::collections::{HashMap, HashSet};

use chrono::{Datelike as _, NaiveDate};
use permanence_cases::facts::sheet::Sheet;
use permanence_core::calendar::Period;
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_core::rulebook::{Policy, Report};
use permanence_panel::due_work::{About, Extent, catch_up};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::activity::{ACTIVITY, TITLE, groups as activity};
use super::figures::{CalculatedReport, StartOfCare};
use super::measures::{self, MEASURES};
use super::records::load;
use super::service::{ReportSource, definitions};
use super::{by_policy, reasons, written};
use crate::audience::Audience;

/// Calculates a report by the policy in force on the last day of the period.
pub async fn calculate(
    context: &CouncilContext,
    audience: &Audience,
    code: &str,
    period: Period,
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
        catch_up(context, About::Council, Extent::All).await?;
    }
    let records = load(context, audience, period).await?;
    let forms = written::forms(context, policy, code, &clauses, period).await?;
    let (mut groups, findings) = if code == ACTIVITY {
        (Vec::new(), Vec::new())
    } else if code == MEASURES && defined.is_none() {
        (measures::groups(policy, audience, &records.children, period)?, Vec::new())
    } else {
        let days: Vec<NaiveDate> = forms.iter().map(|(on, _)| *on).collect();
        by_policy::groups(context, policy, report, &clauses, &records, &days, period).await?
    };
    let mut remarks = Vec::from_iter(audience.omission());
    if clauses
        .iter()
        .any(|id| policy.facts_of(id).into_iter().any(|it| it.as_str() == fact::CHILDREN))
    {
        remarks.push(reasons::DEFINITION.to_owned());
    }
    if with_activity {
        groups.extend(activity(policy, &records, period));
        if audience.team.is_some() {
            remarks.push("The sittings are those of the whole council.".to_owned());
        }
    }
    let mut notes = Vec::new();
    if let Some(report) = report {
        let (figures, feedback) =
            written::feedback(context, policy, report, &records, period).await?;
        groups.extend(figures);
        notes = written::of_forms(report, &forms, period);
        notes.extend(feedback);
    }
    let figures = groups.iter().flat_map(|group| &group.figures);
    let behind: HashSet<CaseId> =
        figures.flat_map(|figure| figure.children.iter().flatten()).copied().collect();
    let mut looked_after_since = HashMap::new();
    let mut reasons = reasons::are_asked_for(policy, &clauses).then(HashMap::new);
    for child in records.children.iter().filter(|it| behind.contains(&it.case.id)) {
        // The figures of the panels do not depend on a child's facts, so a damaged record must not stop them.
        let Ok(sheet) = child.sheet(policy.dictionary(), period.to) else { continue };
        looked_after_since.extend(start_of_care(&sheet).map(|it| (child.case.id, it)));
        if let Some(all) = &mut reasons {
            all.extend(reasons::reason(&records, &sheet).map(|it| (child.case.id, it)));
        }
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

/// When the child's latest time in care began. An imported list can give an earlier day than the first episode on record.
fn start_of_care(sheet: &Sheet<'_>) -> Option<StartOfCare> {
    let time = sheet.timeline.times_in_care().last()?;
    let given = sheet.value(fact::BECAME_LOOKED_AFTER_ON).and_then(day);
    let on = given.filter(|on| *on <= sheet.as_of).unwrap_or(time.started_on);
    let settled = sheet.settled.get(fact::BECAME_LOOKED_AFTER_ON).map(|it| &it.told);
    let may_be_earlier = match settled.filter(|it| day(&it.value) == Some(on)) {
        Some(told) => told.may_be_earlier,
        None => time.may_be_earlier && on == time.started_on,
    };
    Some(StartOfCare { on, may_be_earlier })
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
