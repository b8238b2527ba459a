//! The outcomes that the council's policy allows for a booking.

use chrono::NaiveDate;
use permanence_core::contract::code::PANEL;
use permanence_core::contract::code::task::OBTAIN_DECISION;
use permanence_core::contract::fact;
use permanence_core::evaluation::Question;
use permanence_core::life_cycle::BookingMove;
use permanence_core::mechanism::Context;
use permanence_core::outcomes::{AllowedOutcome, allowed};
use permanence_core::rulebook::{Policy, Rule};
use permanence_core::{Code, Facts};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::Value;

use super::awaited::as_recommended;
use crate::bookings::carers::{self, RequestSubject};
use crate::bookings::item::Item;
use crate::bookings::record::{Booking, BookingStatus, recommendation_of};
use crate::sittings::record::Sitting;

pub(super) const UNKNOWN_OUTCOME: &str = "unknown_outcome";

/// The outcomes of a decision on the day of the sitting, which is its default date; none if the booking cannot be decided.
pub(crate) fn outcomes_of(
    context: &CouncilContext,
    item: &Item,
) -> Result<Vec<AllowedOutcome>, ServiceError> {
    if item.awaited.is_some() && item.booking.status == BookingStatus::Decided {
        return outcomes_of(context, &as_recommended(item.clone())?);
    }
    if item.booking.status.after(BookingMove::Decide).is_none() {
        return Ok(Vec::new());
    }
    let (sitting, booking) = (&item.sitting, &item.booking);
    let sheet = item.facts(context.policy(sitting.held_on)?, sitting.held_on)?;
    let mut outcomes = with_facts(context, sitting, booking, sheet, item.awaited.is_some())?;
    let (policy, about) = (context.policy(sitting.held_on)?, booking.about());
    if RequestSubject::new(policy, &booking.request_type, about.as_ref()).is_about_carers()
        && context.caller.access.opens(&item.child.case)
    {
        let field = carers::field(&carers::names(&booking.details.carers));
        for fields in
            outcomes.iter_mut().filter_map(|it| it.schema.get_mut("properties")?.as_object_mut())
        {
            fields.insert("carers".to_owned(), field.clone());
        }
    }
    Ok(outcomes)
}

/// The outcomes that a booking's type of request can have, without looking at the child's records.
pub(crate) fn outcomes_of_request(
    context: &CouncilContext,
    sitting: &Sitting,
    booking: &Booking,
) -> Result<Vec<AllowedOutcome>, ServiceError> {
    let mut sheet = FactSheet::default();
    sheet
        .code(fact::PANEL, Some(&sitting.panel))
        .code(fact::REQUEST_TYPE, Some(&booking.request_type));
    let mut outcomes = with_facts(context, sitting, booking, sheet, false)?;
    // Without the child's facts, the policy does not know that a recommendation is recorded.
    let is_recommended = recommendation_of(booking).is_some();
    outcomes.iter_mut().for_each(|it| it.recommendation_first &= !is_recommended);
    Ok(outcomes)
}

fn with_facts(
    context: &CouncilContext,
    sitting: &Sitting,
    booking: &Booking,
    mut sheet: FactSheet,
    is_awaited: bool,
) -> Result<Vec<AllowedOutcome>, ServiceError> {
    let (decided_on, policy) = (sitting.held_on, context.policy(sitting.held_on)?);
    sheet.code(fact::FORUM, Some(&sitting.panel)).day(fact::DECIDED_ON, Some(decided_on));
    let question = context.council.ask(decided_on, sheet.into_facts()).question;
    let mut outcomes = allowed(policy, &question);
    if is_awaited {
        outcomes.retain(|outcome| !only_recommends(policy, &question, &outcome.code));
    }
    if recommendation_of(booking).is_some() {
        offer_to_ratifiers(&mut outcomes);
    }
    if !context.caller.rights.has(Right::PanelDecide) {
        for outcome in &mut outcomes {
            if let Some(Value::Array(required)) = outcome.schema.get_mut("required") {
                required.push("onBehalfOf".into());
            }
        }
    }
    Ok(outcomes)
}

/// Refuses an outcome that is not allowed. The error lists the allowed ones.
pub(super) fn require_among(
    allowed: &[AllowedOutcome],
    outcome: &Code,
) -> Result<(), ServiceError> {
    let codes: Vec<&str> = allowed.iter().map(|it| it.code.as_str()).collect();
    if codes.is_empty() || codes.contains(&outcome.as_str()) {
        return Ok(());
    }
    let message =
        format!("The policy does not have this outcome. Use one of: {}.", codes.join(", "));
    Err(ServiceError::invalid("/outcome", UNKNOWN_OUTCOME, message))
}

/// Refuses an outcome that the policy does not offer for these facts, even if no clause forbids it.
pub(super) fn refuse_unknown(
    context: &CouncilContext,
    on: NaiveDate,
    facts: &Facts,
    outcome: &Code,
) -> Result<(), ServiceError> {
    let question = context.council.ask(on, facts.clone()).question;
    require_among(&allowed(context.policy(on)?, &question), outcome)
}

/// Whether a decision with this outcome would ask for another decision.
fn only_recommends(policy: &Policy, question: &Question, outcome: &Code) -> bool {
    let mut sheet = FactSheet::from(question.facts.clone());
    sheet.code(fact::OUTCOME, Some(outcome));
    let facts = sheet.into_facts();
    let context = Context::new(policy, question.as_of, &facts);
    let asks = |rule: &&Rule| Code::new(OBTAIN_DECISION).is_ok_and(|code| rule.can_create(&code));
    let mut rules = policy.rulebook.rules.iter().filter(asks);
    rules.any(|rule| rule.concerns.iter().chain(&rule.when).all(|it| it.holds(&context)))
}

/// Lets the posts that alone may grant a recommended request also refuse or postpone it, unless the policy names others.
fn offer_to_ratifiers(outcomes: &mut [AllowedOutcome]) {
    let is_panel = |post: &Code| post.as_str() == PANEL;
    let granting = outcomes.iter().find(|it| it.favourable && !it.decided_by.iter().any(is_panel));
    let Some(granting) = granting else { return };
    let Some(field) = granting.schema.pointer("/properties/decidedBy").cloned() else { return };
    let posts: Vec<Code> = granting.decided_by.clone();
    for outcome in outcomes {
        if !outcome.favourable
            && outcome.decided_by.iter().all(is_panel)
            && let Some(Value::Object(members)) = outcome.schema.get_mut("properties")
        {
            members.insert("decidedBy".to_owned(), field.clone());
            outcome.decided_by.extend(posts.iter().cloned());
        }
    }
}
