//! Calculating a report for a past period.

use chrono::NaiveDate;
use permanence_core::calendar::Period;
use permanence_core::rulebook::Policy;
use permanence_core::{ClauseId, Code};
use permanence_panel::forms::record::{FormFilter, FormSubmission, FormsAbout};
use permanence_panel::forms::store::form_submission_list;
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError};

use super::activity::{ACTIVITY, TITLE, groups as activity};
use super::by_policy;
use super::figures::Calculated;
use super::records::load;
use super::service::{Defined, definitions};

/// Maximum number of submitted forms that a report reads.
const MAX_FORMS: i64 = 1_000;

/// Calculates a report by the policy in force on the last day of the period.
pub async fn calculate(
    context: &CouncilContext,
    code: &str,
    period: Period,
) -> Result<Calculated, ServiceError> {
    let policy = context.policy(period.to)?;
    let edition = policy.rulebook.edition.id.clone();
    if code == ACTIVITY {
        let records = load(context, period).await?;
        return Ok(Calculated {
            code: ACTIVITY.to_owned(),
            title: TITLE.to_owned(),
            period,
            edition,
            clauses: Vec::new(),
            groups: activity(policy, &records, period),
            findings: Vec::new(),
        });
    }
    let all = definitions(&policy.rulebook);
    let defined = all.into_iter().find(|defined| code_of(defined) == code);
    let defined = defined.ok_or(ServiceError::NotFound)?;
    let (title, clauses, report) = match defined {
        Defined::Report(report) => (report.title.clone(), report.clauses.clone(), Some(report)),
        Defined::Clause(clause) => (clause.says.clone(), vec![clause.id.clone()], None),
    };
    let records = load(context, period).await?;
    let forms = reported_on(context, policy, code, &clauses, period).await?;
    let (groups, findings) =
        by_policy::groups(context, policy, report, &clauses, &records, &forms, period).await?;
    Ok(Calculated { code: code.to_owned(), title, period, edition, clauses, groups, findings })
}

/// The code of a report, as `listReports` returns it.
#[must_use]
pub fn code_of(defined: &Defined<'_>) -> String {
    match defined {
        Defined::Report(report) => report.code.to_string(),
        Defined::Clause(clause) => clause.id.as_str().to_lowercase().replace('-', "_"),
    }
}

/// The days on which the council submitted the form of a report.
async fn reported_on(
    context: &CouncilContext,
    policy: &Policy,
    code: &str,
    clauses: &[ClauseId],
    period: Period,
) -> Result<Vec<NaiveDate>, ServiceError> {
    let is_its = |form: &&permanence_core::rulebook::Form| {
        form.code == *code || form.clauses.iter().any(|clause| clauses.contains(clause))
    };
    let forms: Vec<Code> =
        policy.rulebook.forms.iter().filter(is_its).map(|form| form.code.clone()).collect();
    if forms.is_empty() {
        return Ok(Vec::new());
    }
    let (about, filter) = (FormsAbout::Council(None), FormFilter { forms, booking_id: None });
    let work = context.work();
    let found = work
        .list(async move |conn, caller| {
            form_submission_list(conn, &caller.council, &about, &filter, None, MAX_FORMS).await
        })
        .await?;
    // A form has the day of the report as its first date; otherwise the day of its submission counts.
    let day = |form: &FormSubmission| {
        let dates = form.content.values().filter_map(|value| value.as_str()?.parse().ok());
        dates.min().unwrap_or_else(|| local_day(form.created_at))
    };
    Ok(found.iter().map(day).filter(|day| *day <= period.to).collect())
}
