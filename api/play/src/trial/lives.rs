//! Random care histories for the trial of a clause. Their facts are derived from their records, in the same way as those of stored cases.

use crate::invented::{InventedChild, Plan, Turn};
use chrono::{NaiveDate, TimeDelta};
use fastrand::Rng;
use permanence_cases::care_events::history::drafts;
use permanence_cases::facts::child::Child;
use permanence_core::Facts;
use permanence_core::care::{CareHistory, CodedValue as _, Placement, Provider};
use permanence_core::contract::fact;
use permanence_core::contract::record::Record;
use permanence_core::rulebook::Policy;
use serde_json::json;

use super::items::allowed;
use super::records::{self, add_event, add_hearing, without_records};
use super::steps::StaffEntry;
use super::values::RandomValues;
use crate::Failure;

const DAYS_OF_CHILDHOOD: i64 = 18 * 365;
const MAX_DAYS_IN_CARE: i64 = 3 * 365;
/// Duties to a care leaver end at 25.
const MAX_AGE: i64 = 25;

/// The facts of one child on a day. A seed always gives the same life.
pub(super) fn usual(policy: &Policy, as_of: NaiveDate, seed: u64) -> Result<Facts, Failure> {
    let mut random = Rng::with_seed(seed);
    let born = as_of - TimeDelta::days(random.i64(1..DAYS_OF_CHILDHOOD));
    let first = born.max(as_of - TimeDelta::days(random.i64(1..MAX_DAYS_IN_CARE)));
    let (child, history) = live(policy, [born, first, as_of], seed, &mut random)?;
    facts(policy, child, &history, as_of)
}

/// A life whose records often have the age, status, placement, plan and hearings that a clause names. Often nothing has happened in
/// it for a long time.
pub(super) fn rare(values: &mut RandomValues<'_>) -> Result<Facts, Failure> {
    let (policy, as_of) = (values.policy, values.as_of);
    let named = values.number().filter(|it| (0..MAX_AGE).contains(it) && values.random.bool());
    let age = named.unwrap_or_else(|| values.random.i64(0..MAX_AGE));
    let born = values.days_ago(365) - TimeDelta::days(age * 365);
    let last = values.day().max(born);
    let first = (last
        - TimeDelta::days(values.random.i64(0..MAX_DAYS_IN_CARE) >> values.random.u8(..4)))
    .clamp(born, born + TimeDelta::days(DAYS_OF_CHILDHOOD));
    let (mut child, mut history) =
        live(policy, [born, first, last], values.random.u64(..), &mut values.random)?;
    let (statuses, mut placements) = (values.statuses(), values.placements());
    placements.extend(values.random.choice(Placement::ALL).filter(|_| placements.is_empty()));
    if let Some(episode) = history.episodes.last_mut().filter(|_| values.random.u8(..4) > 0) {
        episode.legal_status = values.random.choice(statuses).or(episode.legal_status);
        episode.placement = values.random.choice(placements);
        episode.provider = values.random.choice(Provider::ALL).copied();
    }
    if values.random.bool() {
        let [option, reserve] = [(); 2].map(|()| values.code(Some("options")));
        let reserve = Vec::from_iter(reserve.filter(|_| values.random.bool()));
        add_event(
            &mut child,
            "permanence_plan",
            Some(last),
            None,
            json!({ "option": option, "contingency": reserve }),
        );
    }
    for name in
        policy.rulebook.facts.keys().filter(|it| values.names(it.as_str())).collect::<Vec<_>>()
    {
        if let Some(step @ StaffEntry::Hearing(..)) =
            StaffEntry::for_fact(policy, name).filter(|_| values.random.bool())
        {
            step.take(&mut child, last);
        }
    }
    facts(policy, child, &history, as_of)
}

fn facts(
    policy: &Policy,
    mut child: Child,
    history: &CareHistory,
    as_of: NaiveDate,
) -> Result<Facts, Failure> {
    for event in drafts(history, "") {
        add_event(&mut child, event.kind, event.started_on, event.ended_on, event.details);
    }
    Ok(child.open_work(policy.dictionary(), as_of)?.facts())
}

/// Lets a child take random turns from a first day to a last.
fn live(
    policy: &Policy,
    [born, mut day, last]: [NaiveDate; 3],
    seed: u64,
    random: &mut Rng,
) -> Result<(Child, CareHistory), Failure> {
    let (mut life, mut child) =
        (InventedChild::new(String::new(), born, seed), without_records(born)?);
    while day <= last {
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
            add_event(&mut child, "permanence_plan", Some(day), None, details);
        }
        day += TimeDelta::days(random.i64(5..40));
        if day <= last && life.can_take(Turn::Review, day) {
            for kind in ["review", "planning_meeting"].into_iter().filter(|_| random.bool()) {
                add_event(&mut child, kind, Some(day), None, json!({}));
            }
            if let Some(record) = decision(policy, day, random).filter(|_| random.bool()) {
                add_hearing(&mut child, record);
            }
        }
        day += TimeDelta::days(random.i64(5..80));
    }
    let (episodes, adoption_decisions) =
        (life.episodes().to_vec(), life.adoption_decisions().to_vec());
    Ok((child, CareHistory { episodes, adoption_decisions, ..CareHistory::default() }))
}

fn option(plan: Plan) -> &'static str {
    match plan {
        Plan::Home => "return_home",
        Plan::Guardianship => "special_guardianship",
        Plan::Adoption => "adoption",
        _ => "permanent_fostering",
    }
}

fn decision(policy: &Policy, day: NaiveDate, random: &mut Rng) -> Option<Record> {
    let panel = random.choice(&policy.rulebook.panels)?;
    let [request, outcome] =
        [fact::REQUEST_TYPE, fact::OUTCOME].map(|it| random.choice(allowed(policy, panel, it)));
    Some(records::decision(&panel.code, request?, outcome?, day))
}
