//! Builds the record of a decision that the policy allows, and its tasks.

use chrono::NaiveDate;
use permanence_cases::assessment::{add_new, is_problem};
use permanence_core::contract::Output;
use permanence_core::contract::code::{PANEL, PANEL_ADMINISTRATOR};
use permanence_core::evaluation::Severity;
use permanence_core::panel::Carer;
use permanence_core::panel::DecisionDetails;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Capability, Code, Facts, Finding};
use permanence_service::access::chairs::ChairPosts;
use permanence_service::codes::postpones;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, DecisionId};
use permanence_store::{Conn, StoreError};
use serde_json::{Value, json};

use super::judgement::AnswerWithFacts;
use super::record::{Decision, DecisionKind, REVIEW};
use super::recorder::{note_posts, recorder};
use super::service::NewDecision;
use super::store_list::decision_ids_of_bookings;
use crate::bookings::carers::{self, RequestSubject};
use crate::bookings::item::Item;
use crate::bookings::item_forms::to_fill_in;
use crate::bookings::record::{about_in, recommendation_of};
use crate::letters::people::without_known_names;
use crate::tasks::creation::{NewAction, arising};
use crate::tasks::service::Draft;

/// Returns the decision to store, and the drafts of its tasks.
pub(super) async fn prepare(
    context: &CouncilContext,
    policy: &Policy,
    item: &Item,
    new: &NewDecision,
    decided_on: NaiveDate,
    judged: AnswerWithFacts,
    quorum: Answer,
) -> Result<(Decision, Vec<Draft>), ServiceError> {
    let mut findings = judged.answer.findings.clone();
    add_new(&mut findings, &quorum.findings);
    // What was still wrong with the booking, such as missing legal advice, stays with the decision.
    // The facts that come with the decision can put it right, as when the panel confirms the carers' approval.
    let mut as_heard = item.clone();
    as_heard.booking.facts.extend(new.facts.clone());
    let of_booking = as_heard.judge(context, decided_on).await?.findings;
    let is_open = |it: &&Finding| is_problem(it) && it.severity != Severity::Information;
    add_new(&mut findings, of_booking.iter().filter(is_open));
    let findings = serde_json::to_value(findings).map_err(StoreError::from)?;
    let said = Output::DecidedBy.code(policy, &judged.answer).known().map(String::from);
    let by_chair = said.as_deref().is_some_and(|post| {
        ChairPosts::of(policy).has(item.sitting.panel.as_str(), post)
            || item.chair_role().is_some_and(|chair| *chair == *post)
    });
    let decided_by = new.decided_by.as_ref().map(Code::to_string).or(said);
    let decided_by = decided_by.unwrap_or_else(|| PANEL.to_owned());
    let kind = if by_chair { DecisionKind::Chair } else { DecisionKind::Panel };
    let mut decision =
        decision(context, item.booking.case_id, kind, new, decided_on, decided_by, &judged);
    decision.booking_id = Some(item.booking.id);
    decision.sitting_id = Some(item.sitting.id);
    decision.findings = findings;
    decision.quorum = serde_json::to_value(&quorum).map_err(StoreError::from)?;
    let details = &mut decision.details;
    (details.chair, details.results) = (item.chaired_by(), Some(judged.answer.results));
    details.recorded_by = Some(recorder(context).await?);
    (details.on_behalf_of, details.review_on) = (new.on_behalf_of.clone(), new.review_on);
    details.previous_decision_id = previous(context, item).await?;
    details.recommendation_id = recommendation_of(&item.booking);
    decision.details.carers = carers_of(context, item, new).await?;
    note_posts(context, &mut decision, &item.child.case, Some(item)).await?;
    let drafts = tasks_of(context, item, &decision, &new.actions, judged.facts).await?;
    Ok((decision, drafts))
}

/// The tasks that the policy requires with a decision on these facts, and the panel's actions in their order.
pub(super) async fn tasks_of(
    context: &CouncilContext,
    item: &Item,
    decision: &Decision,
    actions: &[NewAction],
    facts: Facts,
) -> Result<Vec<Draft>, ServiceError> {
    let on = decision.decided_on;
    let without = item.facts(context.policy(on)?, on)?.into_facts();
    let mut actions = actions.to_vec();
    actions.extend(decision.details.review_on.and_then(review));
    let mut drafts = arising(context, on, without, facts, &actions).await?;
    for draft in drafts.iter_mut().filter(|it| it.code == *REVIEW && it.responsible_role.is_none())
    {
        draft.responsible_role = Code::new(PANEL_ADMINISTRATOR).ok();
    }
    // The policy's own tasks follow from the decision on a recommendation.
    if decision.kind == DecisionKind::Recommendation {
        drafts.retain(|it| it.details.is_typed_at_panel());
    }
    // The panel fills in the required forms, so a later decision on its recommendation does not ask for them again.
    if decision.details.recommendation_id.is_none()
        && !postpones(context.policy(on)?, &decision.outcome)
    {
        drafts.extend(to_fill_in(context, &item.booking, item.sitting.held_on).await?);
    }
    without_known_names(context, decision, drafts).await
}

/// The carers that a request sends, or else those of the booking.
pub(super) async fn carers_of(
    context: &CouncilContext,
    item: &Item,
    new: &NewDecision,
) -> Result<Vec<Carer>, ServiceError> {
    let (booking, today) = (&item.booking, context.services.today());
    let Some(sent) = &new.carers else { return Ok(booking.details.carers.clone()) };
    let about = about_in(&new.facts, &booking.facts);
    let request =
        RequestSubject::new(item.edition(context)?, &booking.request_type, about.as_ref());
    let mut known = booking.details.carers.clone();
    known.extend(carers::present(context, &item.child, today).await?);
    request.read(context, sent, &known).await
}

/// The action to review a decision.
fn review(on: NaiveDate) -> Option<NewAction> {
    Some(NewAction {
        action: Code::new(REVIEW).ok()?,
        description: None,
        responsible_role: None,
        assigned_to: None,
        due_on: Some(on),
    })
}

/// The decision that postponed the item, if this booking continues an earlier one.
async fn previous(
    context: &CouncilContext,
    item: &Item,
) -> Result<Option<DecisionId>, ServiceError> {
    let Some(earlier) = item.booking.continues_id else { return Ok(None) };
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| decision_ids_of_bookings(conn, council, &[earlier]).await;
    Ok(context.services.store.read(read).await?.remove(&earlier))
}

/// Builds the decision record, including the edition and the plugin that assessed it.
pub(crate) fn decision(
    context: &CouncilContext,
    case_id: CaseId,
    kind: DecisionKind,
    new: &NewDecision,
    decided_on: NaiveDate,
    decided_by: String,
    judged: &AnswerWithFacts,
) -> Decision {
    Decision {
        facts: Value::Object(judged.facts.to_json()),
        edition: judged.answer.edition.clone(),
        operation: Capability::Decision.as_str().to_owned(),
        request_hash: judged.hash.clone(),
        ..unjudged(context, case_id, kind, new, decided_on, decided_by)
    }
}

/// Builds a decision record without the policy's assessment. Its edition is left empty.
pub(super) fn unjudged(
    context: &CouncilContext,
    case_id: CaseId,
    kind: DecisionKind,
    new: &NewDecision,
    decided_on: NaiveDate,
    decided_by: String,
) -> Decision {
    let now = context.services.now();
    let plugin = context.council.plugin();
    let dissent = new.member_views.iter().any(|view| view.dissents);
    Decision {
        id: DecisionId::generate(),
        case_id,
        booking_id: None,
        sitting_id: None,
        kind,
        outcome: new.outcome.clone(),
        rationale: new.rationale.clone(),
        conditions: new.conditions.clone(),
        timescale: new.timescale.clone(),
        dissent: new.member_views.clone(),
        consensus: if dissent { Some(false) } else { new.consensus },
        decided_by,
        decided_on,
        ratified_on: None,
        ratified_by: None,
        facts: json!({}),
        findings: Value::Array(Vec::new()),
        quorum: Value::Null,
        details: DecisionDetails { facts: Some(new.facts.clone()), ..DecisionDetails::default() },
        edition: String::new(),
        plugin_id: plugin.id.clone(),
        plugin_version: plugin.version.clone(),
        plugin_digest: plugin.digest.to_string(),
        operation: "none".to_owned(),
        request_hash: "0".repeat(64),
        version: 1,
        created_at: now,
        updated_at: now,
        withdrawn_on: None,
    }
}
