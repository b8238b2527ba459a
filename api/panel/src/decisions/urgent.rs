//! Urgent decisions outside panel. The council's policy determines which requests qualify, who may decide and for which
//! reasons.

use chrono::NaiveDate;
use permanence_cases::child::child_load;
use permanence_cases::closure::refuse_after_closure;
use permanence_cases::record::Case;
use permanence_core::contract::fact;
use permanence_core::facts::FactValue;
use permanence_core::rulebook::Policy;
use permanence_core::{Capability, Code};
use permanence_service::codes::known_code;
use permanence_service::fact_sheet::{FactSheet, read_sent};
use permanence_service::{CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError, Tx};
use serde_json::{Value, json};

use super::judgement::{MEMBERS, add_decision, ask, decision, not_ahead};
use super::ratification::Ratification;
use super::record::{Decision, DecisionKind};
use super::recorder::recorder;
use super::service::{Decided, NewDecision, keep};
use super::store::decision_create_in_txn;
use crate::follow_ups::creation::arising;
use crate::follow_ups::service::{Draft, Origin};
use crate::refusal::refuse;
use crate::sittings::service::days_after;

/// A new decision outside panel.
#[derive(Debug, Clone, PartialEq)]
pub struct NewUrgentDecision {
    /// Id of the case.
    pub case_id: CaseId,
    /// Type of request.
    pub request_type: Code,
    /// Role that decided.
    pub decided_by: Code,
    /// Reason why the decision could not wait for the panel.
    pub reason: Option<String>,
    /// The decision; its `decided_by` is the role above.
    pub decision: NewDecision,
}

/// Records a decision made outside panel.
///
/// # Errors
/// [`ServiceError::Refused`] with the clauses, or [`ServiceError::Invalid`].
pub async fn record(
    context: &CouncilContext,
    new: NewUrgentDecision,
    once: Idempotent<Decided>,
) -> Result<Creation<Decided>, ServiceError> {
    let now = context.services.now();
    let case_id = new.case_id;
    let why = new.reason.clone();
    let planned = plan(context, new).await;
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| {
            let (decided, case, drafts) = planned?;
            decision_create_in_txn(tx, &caller.council, &decided).await?;
            caller.record(tx, now, &decided, why)?;
            let origin = Origin {
                case_id: Some(case_id),
                decision_id: Some(decided.id),
                ..Origin::default()
            };
            keep(tx, &caller, origin, (decided, case), drafts).await
        })
        .await
    };
    context.services.store.write(work).await
}

async fn plan(
    context: &CouncilContext,
    new: NewUrgentDecision,
) -> Result<(Decision, Case, Vec<Draft>), ServiceError> {
    let today = context.services.today();
    let (council, scope) = (&context.caller.council, &context.caller.scope);
    let case_id = new.case_id;
    let child = context
        .services
        .store
        .read(async |conn: &mut Conn| child_load(conn, council, scope, case_id).await)
        .await?
        .ok_or_else(|| {
            ServiceError::invalid(
                "/caseId",
                "not_found",
                "The case does not exist or is outside your scope.",
            )
        })?;
    let decided_on: NaiveDate = new.decision.decided_on.unwrap_or(today);
    not_ahead(decided_on, today)?;
    refuse_after_closure(&child.case, "/decidedOn", Some(decided_on))?;
    let policy = context.policy(decided_on)?;
    known_code(policy, "request_types", "/requestType", &new.request_type)?;
    known_code(policy, "roles", "/decidedBy", &new.decided_by)?;
    known_code(policy, "outcomes", "/outcome", &new.decision.outcome)?;
    read_sent("/facts", &new.decision.facts, policy.dictionary())?;
    let mut without = FactSheet::from(child.facts(policy.dictionary(), decided_on)?);
    without
        .code(fact::REQUEST_TYPE, Some(&new.request_type))
        .answer(fact::DECIDED_OUTSIDE_PANEL, Some(true))
        .set(fact::PANEL_DATES, sittings_after(context, policy, decided_on).await?)
        .text(fact::REASON, new.reason.as_deref().filter(|reason| !reason.trim().is_empty()));
    let mut with = without.clone();
    add_decision(&mut with, &new.decision, decided_on, policy);
    with.code(fact::DECIDED_BY, Some(&new.decided_by));
    let with = with.into_facts();
    let judged = ask(context, Capability::UrgentDecision, decided_on, with.clone()).await?;
    let outcomes = context.ask(Capability::Decision, decided_on, with.clone()).await?;
    let mut members = MEMBERS.to_vec();
    members.extend([(fact::REQUEST_TYPE, "/requestType"), (fact::REASON, "/reason")]);
    refuse(policy, &[&judged.answer, &outcomes], &members, "/outcome")?;
    let actions = &new.decision.actions;
    let ratification = Ratification::asked_for([&judged.answer, &outcomes]);
    let (ratification, action) = ratification.unzip();
    let mut drafts = arising(context, decided_on, without.into_facts(), with, actions).await?;
    drafts.extend(action);
    let by_role = new.decided_by.to_string();
    let mut decided = decision(
        context,
        case_id,
        DecisionKind::Urgent,
        &new.decision,
        decided_on,
        by_role,
        &judged,
    );
    decided.operation = Capability::UrgentDecision.as_str().to_owned();
    let findings: Vec<_> = judged.answer.findings.iter().chain(&outcomes.findings).collect();
    decided.findings = serde_json::to_value(findings).map_err(StoreError::from)?;
    decided.quorum = Value::Null;
    decided.details = json!({
        "requestType": new.request_type,
        "reason": new.reason,
        "results": judged.answer.results,
        "silent": judged.answer.silent,
        "recordedBy": recorder(context).await?,
    });
    if let Some(ratification) = ratification {
        ratification.note_on(&mut decided);
    }
    Ok((decided, child.case, drafts))
}

/// The dates of the scheduled sittings after a day. `None` if there are none; the policy then uses the panel's pattern.
async fn sittings_after(
    context: &CouncilContext,
    policy: &Policy,
    day: NaiveDate,
) -> Result<Option<FactValue>, ServiceError> {
    let Some(panel) = policy.panel(None) else {
        return Ok(None);
    };
    let days = days_after(context, &panel.code, day).await?;
    let list = days.into_iter().map(FactValue::Date).collect::<Vec<_>>();
    Ok((!list.is_empty()).then_some(FactValue::List(list)))
}
