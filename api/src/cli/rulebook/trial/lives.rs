//! Invented children, as if staff had entered their records. Their facts are derived in the same way as those of stored
//! cases.

use std::sync::Arc;

use chrono::{DateTime, NaiveDate, TimeDelta};
use fastrand::Rng;
use permanence_cases::care_events::history::drafts;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::child::Child;
use permanence_cases::facts::stated::{Named, Stated};
use permanence_core::Facts;
use permanence_core::care::CareHistory;
use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind};
use permanence_core::rulebook::Policy;
use permanence_returns::invented::{InventedChild, Plan, Turn};
use permanence_store::ids::{BookingId, CareEventId, CaseId};
use serde_json::{Value, json};

use super::items::allowed;
use crate::cli::Failure;

const DAYS_OF_CHILDHOOD: i64 = 18 * 365;
const MAX_DAYS_IN_CARE: i64 = 3 * 365;

/// The facts of one child on a day. A seed always gives the same life.
pub(super) fn child(policy: &Policy, as_of: NaiveDate, seed: u64) -> Result<Facts, Failure> {
    let mut random = Rng::with_seed(seed);
    let born = as_of - TimeDelta::days(random.i64(1..DAYS_OF_CHILDHOOD));
    let mut day = born.max(as_of - TimeDelta::days(random.i64(1..MAX_DAYS_IN_CARE)));
    let (mut life, mut child) =
        (InventedChild::new(String::new(), born, seed), without_records(born)?);
    while day <= as_of {
        let is_leaving = |turn: Turn| {
            matches!(turn, Turn::GoesHome | Turn::AdoptionOrder | Turn::GuardianshipOrder)
        };
        let mut turns = Turn::ALL.to_vec();
        turns.retain(|turn| life.can_take(*turn, day) && (!is_leaving(*turn) || random.bool()));
        // A plan is usually followed, and a quarter of the children are on the long way to adoption.
        let is_next = |turn: &Turn| match turn {
            Turn::Plan(Plan::Adoption) => seed.is_multiple_of(4),
            _ => {
                matches!(turn, Turn::PlacementOrder | Turn::PlacedForAdoption | Turn::LongTermMatch)
            }
        };
        let next = turns.iter().copied().find(is_next).filter(|_| random.bool());
        let turn = next.or(random.choice(turns)).filter(|turn| life.take(*turn, day));
        if let Some(Turn::Plan(plan)) = turn {
            let reserve = Vec::from_iter(random.bool().then_some("family_and_friends"));
            let details = json!({ "option": option(plan), "contingency": reserve });
            add(&mut child, "permanence_plan", (Some(day), None), details);
        }
        day += TimeDelta::days(random.i64(5..40));
        if day <= as_of && life.can_take(Turn::Review, day) {
            for kind in ["review", "planning_meeting"].into_iter().filter(|_| random.bool()) {
                add(&mut child, kind, (Some(day), None), json!({}));
            }
            child.stated.extend(decision(policy, day, &mut random).filter(|_| random.bool()));
        }
        day += TimeDelta::days(random.i64(5..80));
    }
    let (episodes, adoption_decisions) =
        (life.episodes().to_vec(), life.adoption_decisions().to_vec());
    for event in drafts(&CareHistory { episodes, adoption_decisions, ..CareHistory::default() }, "")
    {
        add(&mut child, event.kind, (event.started_on, event.ended_on), event.details);
    }
    Ok(child.open_work(policy.dictionary(), as_of)?.facts())
}

fn without_records(born: NaiveDate) -> Result<Child, Failure> {
    let case = serde_json::from_value(json!({
        "id": CaseId::generate(), "reference": "", "dateOfBirth": born, "status": "open", "source": "api", "details": {},
        "version": 1, "restricted": false, "createdAt": DateTime::UNIX_EPOCH, "updatedAt": DateTime::UNIX_EPOCH,
    }))?;
    let (events, withdrawn, said, listed, stated) = Default::default();
    Ok(Child { case, events, withdrawn, said, listed, stated, coverage: Arc::default() })
}

fn add(
    child: &mut Child,
    kind: &str,
    (started_on, ended_on): (Option<NaiveDate>, Option<NaiveDate>),
    details: Value,
) {
    child.events.push(CareEvent {
        id: CareEventId::generate(),
        case_id: child.case.id,
        kind: kind.to_owned(),
        started_on,
        ended_on,
        details,
        source: child.case.source.clone(),
        source_key: None,
        withdrawn_on: None,
        version: 1,
        created_at: DateTime::UNIX_EPOCH,
        updated_at: DateTime::UNIX_EPOCH,
    });
}

fn option(plan: Plan) -> &'static str {
    match plan {
        Plan::Home => "return_home",
        Plan::Guardianship => "special_guardianship",
        Plan::Adoption => "adoption",
        _ => "permanent_fostering",
    }
}

fn decision(policy: &Policy, day: NaiveDate, random: &mut Rng) -> Option<Stated> {
    let panel = random.choice(&policy.rulebook.panels)?;
    let record = Record::new(RecordKind::Decision, day)
        .with(fact::PANEL, &panel.code)
        .with(fact::PANEL_DATE, day)
        .with(fact::REQUEST_TYPE, random.choice(allowed(policy, panel, fact::REQUEST_TYPE)))
        .with(fact::OUTCOME, random.choice(allowed(policy, panel, fact::OUTCOME)));
    Some(Stated::Record(Named {
        booking_id: Some(BookingId::generate()),
        record,
        at: DateTime::UNIX_EPOCH,
    }))
}
