//! Checking a decision against the council's policy before it is stored: quorum, outcome and decision maker.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::contract::code::{PANEL, is_favourable};
use permanence_core::contract::tasks::effective_outcome;
use permanence_core::contract::{Quorum, fact};
use permanence_core::facts::FactValue;
use permanence_core::life_cycle::BookingMove;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Capability, Effect, FactName, Facts};
use permanence_service::ask::fault;
use permanence_service::codes::{known_code, postpones};
use permanence_service::fact_sheet::{FactSheet, read_sent, record};
use permanence_service::{CouncilContext, Fault, ServiceError};
use serde_json::json;
use sha2::{Digest as _, Sha256};

use super::decision_maker::{decides_later, is_member};
use super::hearing::Hearing;
use super::maker::after_recommendation;
use super::outcomes::refuse_unknown;
use super::preparation::prepare;
use super::ratification::{RatificationState, note_ratified};
use super::record::Decision;
use super::recorder::deciding_post;
use super::service::NewDecision;
use crate::bookings::item::Item;
use crate::bookings::moves::{full_days, later_sittings};
use crate::duties::findings::clauses_reading;
use crate::refusal::{AFTER_DISSENT, Member, refuse};
use crate::tasks::service::Draft;

/// The facts that the fields of a request set, so that a refusal can point at the right field.
pub(crate) const MEMBERS: [Member; 6] = [
    (fact::FACTS, "/facts"),
    (fact::OUTCOME, "/outcome"),
    (fact::DECIDED_BY, "/decidedBy"),
    (fact::RATIONALE, "/rationale"),
    (fact::ACTION_PLAN_TIMESCALE, "/timescale"),
    (fact::CHAIR_DECISION, "/chairDecision"),
];

/// A decision that the policy has accepted, ready to be stored.
#[derive(Clone)]
pub(crate) struct PlannedDecision {
    /// The item as the policy assessed it.
    pub(super) item: Item,
    pub(super) decision: Decision,
    pub(super) drafts: Vec<Draft>,
    /// What the decision makes of the urgent decision that it ratifies, if there is one.
    pub(super) state: RatificationState,
}

/// The policy's answer on a decision, with the question.
pub(crate) struct AnswerWithFacts {
    pub(crate) answer: Answer,
    pub(crate) hash: String,
    pub(crate) facts: Facts,
}

/// Checks a decision on an item against the council's policy, and prepares the records to store.
pub(crate) async fn judge_item(
    context: &CouncilContext,
    item: Item,
    new: &NewDecision,
) -> Result<PlannedDecision, ServiceError> {
    let (today, mut new) = (context.services.today(), new.clone());
    new.decided_by = after_recommendation(context, &item, &new).await?.or(new.decided_by);
    let new = &new;
    let usual = if decides_later(context, &item, new)? { today } else { item.sitting.held_on };
    let decided_on = new.decided_on.unwrap_or(usual);
    not_before_sitting(decided_on, item.sitting.held_on, today)?;
    check(context, new, decided_on)?;
    refuse_early_actions(new, item.sitting.held_on)?;
    item.booking.after(BookingMove::Decide)?;
    let policy = context.policy(decided_on)?;
    let file = Hearing::file_of(context, &item, false).await?;
    let hearing = Hearing::of(&item, &file);
    let quorum = hearing.quorum(context, decided_on).await?.answer;
    hearing.may_decide(context, &quorum, decided_on, postpones(policy, &new.outcome))?;
    let (mut judged, mut new) =
        (judge(context, policy, &item, new, decided_on).await?, new.clone());
    // A policy that asks who decided gets the caller's post.
    if judged.answer.findings.iter().any(|it| it.effect == Effect::Block)
        && let Some(post) = deciding_post(context, &item, &new, decided_on).await?
    {
        new.decided_by = Some(post);
        judged = judge(context, policy, &item, &new, decided_on).await?;
    }
    let new = &new;
    let lacks_views = new.chair_decision.is_some() && new.member_views.is_empty();
    let mut members: Vec<Member> = MEMBERS.to_vec();
    members.push((AFTER_DISSENT, if lacks_views { "/memberViews" } else { "/chairDecision" }));
    refuse(policy, &[&judged.answer], &members, "/outcome")?;
    if new.chair_decision.as_ref().is_some_and(|it| *it != new.outcome) {
        let message = "The outcome must be the chair's decision.";
        return Err(ServiceError::invalid("/outcome", "chair_decision_differs", message));
    }
    refuse_unknown(context, decided_on, &judged.facts, &new.outcome)?;
    let (mut decision, drafts) =
        prepare(context, policy, &item, new, decided_on, judged, quorum).await?;
    let sent = read_sent("/facts", &new.facts, policy.dictionary())?;
    let outcome = effective_outcome(policy, &new.outcome, &sent);
    let state = note_ratified(context, &item, &mut decision, outcome).await?;
    Ok(PlannedDecision { item, decision, drafts, state })
}

pub(super) fn check(
    context: &CouncilContext,
    new: &NewDecision,
    decided_on: NaiveDate,
) -> Result<(), ServiceError> {
    not_ahead(decided_on, context.services.today())?;
    let policy = context.policy(decided_on)?;
    if new.rationale.trim().is_empty() {
        return Err(without_reasons(policy));
    }
    if new.review_on.is_some_and(|day| day < decided_on) {
        let message = "The date of the review must not be before the date of the decision.";
        return Err(ServiceError::invalid("/reviewOn", "out_of_order", message));
    }
    known_code(policy, "outcomes", "/outcome", &new.outcome)?;
    // `panel` is not a role: policies use it for a decision of the panel as a whole.
    if let Some(role) = new.decided_by.as_ref().filter(|role| **role != *PANEL) {
        known_code(policy, "roles", "/decidedBy", role)?;
    }
    for (index, action) in new.actions.iter().enumerate() {
        for (member, role) in
            [("responsibleRole", &action.responsible_role), ("assignedTo", &action.assigned_to)]
        {
            if let Some(role) = role {
                known_code(policy, "roles", &format!("/actions/{index}/{member}"), role)?;
            }
        }
    }
    for (index, view) in new.member_views.iter().enumerate() {
        known_code(policy, "roles", &format!("/memberViews/{index}/role"), &view.role)?;
    }
    read_sent("/facts", &new.facts, policy.dictionary()).map(drop)
}

/// An action can be due before a later decision on the panel's recommendation, but not before the panel has sat.
pub(super) fn refuse_early_actions(
    new: &NewDecision,
    held_on: NaiveDate,
) -> Result<(), ServiceError> {
    let early = new.actions.iter().position(|it| it.due_on.is_some_and(|day| day < held_on));
    let Some(index) = early else { return Ok(()) };
    let message =
        "The action cannot be due before the sitting that set it. Check the day and the year.";
    Err(ServiceError::invalid(format!("/actions/{index}/dueOn"), "out_of_order", message))
}

/// Every decision needs reasons. The error cites the clauses that say so too.
fn without_reasons(policy: &Policy) -> ServiceError {
    let facts: BTreeSet<FactName> = FactName::new(fact::RATIONALE).into_iter().collect();
    let clauses = clauses_reading(policy, Capability::Decision, &facts);
    let message = "The reasons for the decision are required.";
    let fault = Fault::new("/rationale", "rationale_missing", message);
    ServiceError::Invalid(vec![fault.citing(clauses)])
}

/// Rejects a decision on a sitting that is still ahead, or dated before it.
pub(crate) fn not_before_sitting(
    decided_on: NaiveDate,
    held_on: NaiveDate,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    let (code, message) = if held_on > today {
        ("in_the_future", "The sitting has not taken place yet, so it cannot have decided.")
    } else if decided_on < held_on {
        ("out_of_order", "The date of the decision must not be before the date of the sitting.")
    } else {
        return Ok(());
    };
    Err(ServiceError::invalid("/decidedOn", code, message))
}

/// Rejects a decision date in the future.
pub(crate) fn not_ahead(decided_on: NaiveDate, today: NaiveDate) -> Result<(), ServiceError> {
    if decided_on <= today {
        return Ok(());
    }
    let message = "The date of the decision must not be in the future.";
    Err(ServiceError::invalid("/decidedOn", "in_the_future", message))
}

/// Rejects the decision unless the panel is quorate, or the policy has no quorum.
pub(crate) fn refuse_without_quorum(policy: &Policy, answer: &Answer) -> Result<(), ServiceError> {
    if Quorum::of(answer).allows_decisions() {
        return Ok(());
    }
    let mut faults: Vec<Fault> = Quorum::reasons(answer).map(|it| fault(policy, it, "")).collect();
    if faults.is_empty() {
        faults.push(
            Fault::new("", "not_quorate", "The panel is not quorate.")
                .citing(Quorum::clauses(answer)),
        );
    }
    Err(ServiceError::Refused(faults))
}

/// Adds the facts of the decision to those of its item.
pub(crate) fn add_decision(
    sheet: &mut FactSheet,
    new: &NewDecision,
    decided_on: NaiveDate,
    policy: &Policy,
) {
    let views = new.member_views.iter().map(|view| {
        record([
            (fact::ROLE, Some(FactValue::Code(view.role.clone()))),
            (fact::VIEW, view.view.clone().map(FactValue::Text)),
            (fact::DISSENTS, Some(FactValue::Boolean(view.dissents))),
        ])
    });
    let conditions = new.conditions.iter().cloned().map(FactValue::Text).collect();
    let dissent = new.member_views.iter().any(|view| view.dissents);
    sheet
        .read(&new.facts, policy.dictionary())
        .code(fact::OUTCOME, Some(&new.outcome))
        .day(fact::DECIDED_ON, Some(decided_on))
        .text(fact::RATIONALE, Some(&new.rationale))
        .set(fact::ACTION_PLAN_TIMESCALE, new.timescale.as_deref().and_then(timescale))
        .answer(fact::CONSENSUS, if dissent { Some(false) } else { new.consensus })
        .code(fact::CHAIR_DECISION, new.chair_decision.as_ref())
        .code(fact::DECIDED_BY, new.decided_by.as_ref())
        .set(fact::CONDITIONS, Some(FactValue::List(conditions)));
    if !new.member_views.is_empty() {
        sheet
            .set(fact::MEMBER_VIEWS, Some(FactValue::List(views.collect())))
            .answer(fact::VIEWS_RECORDED, Some(true));
    }
}

/// A timescale is a date or a text.
fn timescale(text: &str) -> Option<FactValue> {
    let text = text.trim();
    let day = text.parse().map(FactValue::Date);
    (!text.is_empty()).then(|| day.unwrap_or_else(|_| FactValue::Text(text.to_owned())))
}

/// Asks the policy about a decision on an item.
pub(super) async fn judge(
    context: &CouncilContext,
    policy: &Policy,
    item: &Item,
    new: &NewDecision,
    decided_on: NaiveDate,
) -> Result<AnswerWithFacts, ServiceError> {
    let mut sheet = item.with_all_papers(context, decided_on).await?.facts(policy, decided_on)?;
    sheet.code(fact::FORUM, Some(&item.sitting.panel));
    // A request that is not granted may have to come back, and a full sitting cannot hear it.
    if !is_favourable(policy.dictionary(), &new.outcome) {
        sheet.set(fact::FULL_SITTINGS, full_days(&later_sittings(context, item).await?));
    }
    add_decision(&mut sheet, new, decided_on, policy);
    sheet.answer(fact::DECIDED_BY_MEMBER, is_member(context, item, new, decided_on).await?);
    // A fact that was sent cannot choose the rules of another panel.
    sheet.code(fact::PANEL, Some(&item.sitting.panel));
    ask(context, Capability::Decision, decided_on, sheet.into_facts()).await
}

/// Asks the policy, and keeps the facts and a hash of the question as evidence.
pub(crate) async fn ask(
    context: &CouncilContext,
    capability: Capability,
    as_of: NaiveDate,
    facts: Facts,
) -> Result<AnswerWithFacts, ServiceError> {
    let question = json!({ "capability": capability, "asOf": as_of, "facts": facts.to_json() });
    let hash = hex::encode(Sha256::digest(question.to_string()));
    let answer = context.ask(capability, as_of, facts.clone()).await?;
    Ok(AnswerWithFacts { answer, hash, facts })
}
