//! Checks a submitted form against the council's policy: lists what is missing, with the clause that requires it.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_cases::facts::stated::{PanelOrFormRecord, RulebookRecord};
use permanence_core::contract::fact;
use permanence_core::contract::record::{FIRST_SAVED_ON, Record, RecordKind};
use permanence_core::rulebook::{Form, Policy};
use permanence_core::{Answer, Capability, ClauseId, Code, Effect, FactName, Finding};
use permanence_service::fact_sheet::{FactSheet, local_day};
use permanence_service::{CouncilContext, Fault, ServiceError};
use serde_json::{Map, Value};

use super::record::FormSubmission;
use crate::bookings::record::Booking;
use crate::duties::findings::{clauses_reading, on_form};

#[derive(Debug, Clone, PartialEq)]
pub struct FormCheck {
    /// Date of the evaluation.
    pub as_of: NaiveDate,
    /// The edition that was evaluated.
    pub edition: String,
    /// Results of the rules.
    pub results: Map<String, Value>,
    /// The clauses behind each result.
    pub because: BTreeMap<String, Vec<ClauseId>>,
    /// What is missing or wrong, with the clauses that require it.
    pub findings: Vec<Finding>,
}

/// Evaluates the policy on a form as of a date.
///
/// The facts of the case complete those of the form. A field left empty on the form counts as unknown, even if the case has a
/// value for it.
///
/// # Errors
///
/// If the plugin returns no answer; no default is substituted.
pub(crate) async fn check(
    context: &CouncilContext,
    submission: &FormSubmission,
    child: Option<&Child>,
    booking: Option<&Booking>,
    as_of: NaiveDate,
) -> Result<FormCheck, ServiceError> {
    let policy = context.policy(as_of)?;
    let mut check = FormCheck {
        as_of,
        edition: policy.rulebook.edition.id.clone(),
        results: Map::new(),
        because: BTreeMap::new(),
        findings: Vec::new(),
    };
    let forms = &policy.rulebook.forms;
    let Some(form) = forms.iter().find(|form| form.code == submission.form) else {
        return Ok(check);
    };
    let fields = fields(form, policy);
    let mut sheet = FactSheet::default();
    if let Some(child) = child {
        let known = with_form(child, submission).facts(policy.dictionary(), as_of)?;
        for (name, value) in known.iter().filter(|(name, _)| !fields.contains(*name)) {
            sheet.set(name.as_str(), Some(value.clone()));
        }
    }
    if let Some(booking) = booking.filter(|_| !fields.contains(fact::REQUEST_TYPE)) {
        sheet.code(fact::REQUEST_TYPE, Some(&booking.request_type));
    }
    sheet.read(&submission.content, policy.dictionary());
    match context.ask(Capability::PlanCheck, as_of, sheet.into_facts()).await {
        Ok(Answer { as_of, edition, results, because, findings, .. }) => {
            check = FormCheck { as_of, edition, results, because, findings };
        }
        Err(ServiceError::Refused(faults)) => {
            check.findings =
                faults.into_iter().map(refusal_as_finding).collect::<Result<_, _>>()?;
        }
        Err(other) => return Err(other),
    }
    let mut clauses = clauses_reading(policy, Capability::PlanCheck, &fields);
    clauses.extend(form.clauses.iter().cloned());
    limit_to_clauses(&mut check, &clauses);
    if submission.case_id.is_none() {
        check.findings.extend(on_form(context, submission).await?);
    }
    Ok(check)
}

/// Adds an unsaved form to a copy of the child's records, so that the facts derived from the form count in the check.
fn with_form(child: &Child, submission: &FormSubmission) -> Child {
    let mut child = without_form(child.clone(), submission);
    let named =
        RulebookRecord { booking_id: None, record: record(submission), at: submission.updated_at };
    child.stated.push(PanelOrFormRecord::Record(named));
    child
}

/// The child without this version of a form among its records.
pub(super) fn without_form(mut child: Child, submission: &FormSubmission) -> Child {
    let own = record(submission);
    child.stated.retain(
        |stated| !matches!(stated, PanelOrFormRecord::Record(named) if named.record == own),
    );
    child
}

fn record(submission: &FormSubmission) -> Record {
    Record::new(RecordKind::Form, local_day(submission.updated_at))
        .with("form", &submission.form)
        .with(FIRST_SAVED_ON, local_day(submission.created_at))
        .with_content(submission.content.clone())
}

/// The fields of a form that are facts.
fn fields(form: &Form, policy: &Policy) -> BTreeSet<FactName> {
    let dictionary = policy.dictionary();
    form.fields()
        .filter_map(|(name, _)| dictionary.by_wire_name(name))
        .map(|(name, _)| name.clone())
        .collect()
}

/// Returns a refusal by a rule as a finding, because a submitted form is a record and must be accepted.
fn refusal_as_finding(fault: Fault) -> Result<Finding, ServiceError> {
    let code = Code::new(fault.code).map_err(|_| {
        ServiceError::PluginFailed("the plugin returned a refusal without a code".to_owned())
    })?;
    let mut finding = Finding::new(code, Effect::Block, fault.message);
    finding.clauses = fault.clauses;
    Ok(finding)
}

/// Keeps only the results and findings of these clauses.
fn limit_to_clauses(check: &mut FormCheck, clauses: &BTreeSet<ClauseId>) {
    let FormCheck { results, because, findings, .. } = check;
    let ours = |cited: &[ClauseId]| cited.iter().any(|id| clauses.contains(id));
    because.retain(|_, cited| ours(cited));
    if let Some(Value::Object(by_clause)) = results.get_mut("byClause") {
        by_clause.retain(|id, _| clauses.iter().any(|clause| clause == id.as_str()));
    }
    let nothing = |value: &Value| value.as_object().is_some_and(Map::is_empty);
    results.retain(|name, value| match name.as_str() {
        "byClause" => !nothing(value),
        _ => because.contains_key(name),
    });
    findings.retain(|finding| ours(&finding.clauses));
}
