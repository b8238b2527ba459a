//! The facts that plans, planning meetings and assessments among the care events state about a child.

use chrono::NaiveDate;
use permanence_core::care::{Account, Teller};
use permanence_core::contract::fact;
use serde_json::Value;

use super::stated::Collected;
use crate::care_events::kinds::CareEventKind;
use crate::care_events::record::CareEvent;

/// Whether care events of this kind state facts that are not part of the care history.
pub(crate) fn states_facts(event: &CareEvent) -> bool {
    use CareEventKind::{Assessment, PermanencePlan, PlanningMeeting};
    event.withdrawn_on.is_none()
        && [PermanencePlan, PlanningMeeting, Assessment]
            .iter()
            .any(|kind| kind.as_str() == event.kind)
}

/// The facts that plans, planning meetings and assessments among the care events state.
///
/// The first plan gives the date of the plan, the last one its content. A later decision to place for adoption replaces
/// the option of the plan.
pub(crate) fn of_events(
    events: &[CareEvent],
    since: Option<NaiveDate>,
    adoption_decided_on: Option<NaiveDate>,
    as_of: NaiveDate,
) -> Option<Account> {
    let mut facts = Collected::new(as_of);
    let mut dated: Vec<(NaiveDate, &CareEvent)> = events
        .iter()
        .filter(|event| states_facts(event))
        .filter_map(|event| Some((event.started_on.or(event.ended_on)?, event)))
        .filter(|(on, _)| *on <= as_of)
        .collect();
    dated.sort_by_key(|(on, event)| (*on, event.id));
    for (on, event) in dated {
        let over = event.ended_on.filter(|end| *end <= as_of);
        let of_this_period = since.is_none_or(|since| over.unwrap_or(as_of) >= since);
        let said = |name: &str| event.details.get(name).filter(|value| !value.is_null());
        match CareEventKind::parse(&event.kind) {
            Some(CareEventKind::PermanencePlan) if of_this_period => {
                if !facts.first(fact::PERMANENCE_PLAN_ON, on) {
                    facts.last(fact::PERMANENCE_PLAN_UPDATED_ON, on);
                }
                if over.is_some() {
                    continue;
                }
                let adoption_is_later = adoption_decided_on.is_some_and(|decided| decided > on);
                if let Some(option) = said("option").filter(|_| !adoption_is_later) {
                    facts.set(fact::OPTION, option.clone(), on);
                }
                if let Some(orders) = said("orders") {
                    facts.set(fact::LEGAL_ORDERS, orders.clone(), on);
                }
                if said("contingency").and_then(Value::as_array).is_some_and(|it| !it.is_empty()) {
                    facts.last(fact::CONTINGENCY_PLAN_ON, on);
                }
            }
            Some(CareEventKind::PlanningMeeting) if since.is_none_or(|since| on >= since) => {
                facts.first(fact::FIRST_PLANNING_MEETING_ON, on);
                facts.last(fact::LAST_PLANNING_MEETING_ON, on);
                facts.last(fact::PLANNING_MEETING_ON, on);
            }
            Some(CareEventKind::Assessment) => {
                let Some(kind) = said("assessment").and_then(Value::as_str) else { continue };
                let done = event.ended_on.unwrap_or(on);
                for name in fact::assessed_on(kind) {
                    facts.last(&name, done);
                }
                if let Some(outcome) = said("outcome") {
                    facts.set(&fact::outcome_of(kind), outcome.clone(), on);
                }
            }
            _ => {}
        }
    }
    facts.account(Teller::Api)
}
