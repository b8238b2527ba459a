//! Calculating a report for a past period.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_core::calendar::Period;
use permanence_core::contract::fact;
use permanence_core::rulebook::Policy;
use permanence_panel::due_work::{About, Extent, catch_up};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::activity::{ACTIVITY, TITLE, groups as activity};
use super::figures::Calculated;
use super::measures::{self, MEASURES};
use super::records::{Records, load, placements};
use super::service::{Defined, definitions};
use super::{by_policy, written};

/// Calculates a report by the policy in force on the last day of the period.
pub async fn calculate(
    context: &CouncilContext,
    code: &str,
    period: Period,
) -> Result<Calculated, ServiceError> {
    let policy = context.policy(period.to)?;
    let all = definitions(&policy.rulebook);
    let defined = all.into_iter().find(|defined| code_of(defined) == code);
    let (title, clauses, report) = match defined {
        _ if code == ACTIVITY => (TITLE.to_owned(), Vec::new(), None),
        Some(Defined::Report(report)) => {
            (report.title.clone(), report.clauses.clone(), Some(report))
        }
        Some(Defined::Clause(clause)) => (clause.says.clone(), vec![clause.id.clone()], None),
        None if code == MEASURES => (measures::TITLE.to_owned(), Vec::new(), None),
        None => return Err(ServiceError::NotFound),
    };
    if code == ACTIVITY {
        // Records complete actions in the due work.
        catch_up(context, About::Council, Extent::All).await?;
    }
    let records = load(context, period).await?;
    let forms = written::forms(context, policy, (code, clauses.as_slice()), period).await?;
    let (mut groups, findings) = if code == ACTIVITY {
        (activity(policy, &records, period), Vec::new())
    } else if code == MEASURES && defined.is_none() {
        (measures::groups(policy, &records.children, period)?, Vec::new())
    } else {
        let days: Vec<NaiveDate> = forms.iter().map(|(on, _)| *on).collect();
        by_policy::groups(context, policy, report, &clauses, &records, &days, period).await?
    };
    let mut notes = Vec::new();
    if let Some(report) = report {
        let (figures, feedback) = written::feedback(context, policy, report, period).await?;
        groups.extend(figures);
        notes = written::of_forms(report, &forms, period);
        notes.extend(feedback);
    }
    let mut results = clauses.iter().flat_map(|clause| policy.returns_of(clause));
    let with_reasons = results.any(|name| name == fact::CHILDREN);
    let recipients = report.iter().flat_map(|report| &report.recipients);
    Ok(Calculated {
        code: code.to_owned(),
        title,
        period,
        edition: policy.rulebook.edition.id.clone(),
        groups,
        findings,
        recipients: recipients.map(|role| label(policy, role.as_str())).collect(),
        names_children: report.is_some_and(|report| report.names_children),
        notes,
        looked_after_since: looked_after_since(&records, period.to),
        reasons: with_reasons.then(|| reasons(&records, period.to)),
        clauses,
    })
}

/// The first day of the report that ends on a day, if the policy says how often it is due.
pub(super) fn usual_start(policy: &Policy, code: &str, last: NaiveDate) -> Option<NaiveDate> {
    let mut every = policy.rulebook.reports.iter().find(|report| report.code == *code)?.every?;
    every.amount = -every.amount;
    every.from(last.succ_opt()?).filter(|first| *first <= last)
}

fn looked_after_since(records: &Records, until: NaiveDate) -> HashMap<CaseId, NaiveDate> {
    let first_days = records.children.iter().filter_map(|child| {
        let first = placements(child, until).into_iter().rfind(|one| one.is_first)?;
        Some((child.case.id, first.started_on))
    });
    first_days.collect()
}

fn reasons(records: &Records, until: NaiveDate) -> HashMap<CaseId, String> {
    let children = records.children.iter();
    children.filter_map(|child| Some((child.case.id, records.reason(child, until)?))).collect()
}

/// The code of a report, as `listReports` returns it.
#[must_use]
pub fn code_of(defined: &Defined<'_>) -> String {
    match defined {
        Defined::Report(report) => report.code.to_string(),
        Defined::Clause(clause) => clause.id.as_str().to_lowercase().replace('-', "_"),
    }
}

/// The code of every report that can be calculated.
pub(super) fn codes(policy: &Policy) -> Vec<String> {
    let defined = definitions(&policy.rulebook).into_iter().map(|it| code_of(&it).to_string());
    [ACTIVITY, MEASURES].map(str::to_owned).into_iter().chain(defined).collect()
}
