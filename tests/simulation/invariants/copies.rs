//! Invariants 3 and 4: findings depend neither on the route nor on the past.
//!
//! A second server gets two copies of each child in care by sync: one with the whole life, and one with another past.
//! Nobody works on them. So every rule of a council is checked, although the truth knows none of them.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_tests::databases::TestDatabase;
use serde_json::{Value, json};

use super::children::is_in_truth;
use super::{Findings, summary};
use crate::councils::Council;
use crate::driver::Driver;
use crate::driver::routes::{Facts, sync, synced};
use crate::driver::server::{Server, day, items, new_clock, text};
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::life::Life;
use crate::model::staff::Person::Clerk;
use crate::model::step::{Child, Route};

/// The clauses that name an earlier time in care, plan or placement.
const ABOUT_THE_PAST: &[&str] = &[
    // The 13 weeks in care can be in several periods.
    "ENG-PATHWAY-01",
];

/// The clauses that name the end of a long-term foster placement: a disruption meeting, and a new clock for the next match.
const AFTER_A_MATCH: &[&str] = &["BRA-CHECKPOINT-07", "DER-BOOKING-01"];

/// The findings that depend on sittings, of which the second server has none: one is due at the next sitting, and one follows
/// the breakdown of a match that the panel has approved.
const BY_THE_SITTINGS: &[&str] = &["permanent_fostering_not_booked", "disruption_meeting_required"];

pub struct Copies {
    server: Server,
    facts: Facts,
}

impl Copies {
    pub async fn start(council: &'static Council) -> Outcome<Self> {
        let server = Server::start(council, TestDatabase::sqlite(), new_clock(), &[]).await;
        Ok(Self { facts: Facts::of(&server).await?, server })
    }

    pub async fn compare(&mut self, driver: &Driver, findings: &Findings) -> Outcome<Vec<Fault>> {
        let world = &driver.world;
        self.server.move_to(world.today);
        let mut ids = BTreeMap::new();
        for (child, case) in
            world.separate_cases().filter(|(child, _)| world.truth(*child).is_some())
        {
            ids.insert(child, self.send(&case.life).await?);
        }
        let (copied, mut faults) = (Findings::read(&self.server).await?, Vec::new());
        let actions = driver.server.tasks(Clerk, "kind=action&status=completed").await?;
        for (child, [whole, other_past]) in ids {
            let events = world.stored.cases[&child].life.events();
            let had_match = events
                .iter()
                .any(|it| it["details"]["placement"] == "U4" && !it["endedOn"].is_null());
            let naming = [ABOUT_THE_PAST, if had_match { AFTER_A_MATCH } else { &[] }].concat();
            let is_present =
                |it: &Value| items(&it["clauses"]).iter().all(|it| !naming.contains(&text(it)));
            faults.extend(differences(
                Symptom::PastCounts,
                child,
                [copied.of(&whole), copied.of(&other_past)],
                is_present,
            ));
            if world.complete_to(child) == world.today {
                let id = &driver.records.cases[&child];
                let both = [findings.of(id), copied.of(&whole)];
                faults.extend(differences(Symptom::RoutesDiffer, child, both.clone(), is_in_truth));
                let completed = actions
                    .iter()
                    .filter(|it| it["caseId"] == *id)
                    .filter_map(|it| day(&it["completedOn"]));
                if let Some(symptom) = meaning_of_a_difference(driver, child, completed.max()) {
                    let has_sittings = !driver.records.sitting.is_empty();
                    let may_differ =
                        |it: &Value| has_sittings && BY_THE_SITTINGS.contains(&text(&it["code"]));
                    faults.extend(differences(symptom, child, both, |it| {
                        !is_in_truth(it) && !may_differ(it)
                    }));
                }
            }
        }
        self.server.responses.take();
        Ok(faults)
    }

    /// Returns the ids of both copies.
    async fn send(&mut self, life: &Life) -> Outcome<[String; 2]> {
        let copy = |name: &str, events: Vec<Value>| {
            let (id, mut case) = (format!("{name}-{:?}", life.child), life.case());
            case["reference"] = json!(id);
            synced(&id, case, events)
        };
        let results = sync(
            &self.server,
            vec![copy("whole", life.events()), copy("other", with_other_past(life))],
        )
        .await?;
        let ids = [0, 1].map(|place| text(&results[place]["caseId"]).to_owned());
        for (id, facts) in ids.iter().zip([life.facts(), life.current_facts()]) {
            self.facts.set(&self.server, Clerk, &format!("/cases/{id}"), &facts).await?;
        }
        Ok(ids)
    }
}

/// What it shows if a council's own rules treat a child and their whole copy differently; nothing if their current records differ.
fn meaning_of_a_difference(
    driver: &Driver,
    child: Child,
    last_action: Option<NaiveDate>,
) -> Option<Symptom> {
    let (case, care) = (&driver.world.stored.cases[&child], driver.world.truth(child)?);
    let mut requests = driver.records.ledger.requests.iter().filter(|it| it.child == child);
    let is_match = driver.server.council.panel.as_ref().is_some_and(|it| it.is_match())
        && !requests.any(|it| it.is_about_next_carers);
    let hearings_count_from = if is_match { care.with_carers_since } else { care.since };
    match (case.work.booked_for, last_action) {
        // Files have no dates of plans. A sync has them, whatever files had the child before or have them beside it.
        _ if case.sources.contains(&Route::Files) && !driver.world.delivers(child, Route::Sync) => {
            None
        }
        (None, None) => Some(Symptom::RoutesDiffer),
        (sitting, action) => (sitting < Some(hearings_count_from) && action < Some(care.since))
            .then_some(Symptom::PastCounts),
    }
}

/// The events without earlier times in care, and with residential care in place of each earlier plan and placement.
/// An earlier adoptive placement stays, because the law names it.
fn with_other_past(life: &Life) -> Vec<Value> {
    let care = life.in_care().expect("in care");
    let mut events = life.events();
    events.retain(|event| day(&event["startedOn"]).is_none_or(|day| day >= care.since));
    for event in &mut events {
        let is_earlier = day(&event["startedOn"]) < Some(care.with_carers_since);
        if event["kind"] == "episode" && is_earlier && event["details"]["placement"] != "A6" {
            event["details"]["placement"] = json!("K2");
            event["details"]["provider"] = json!("PR1");
        } else if event["kind"] == "permanence_plan" && !event["endedOn"].is_null() {
            event["details"]["option"] = json!("residential");
        }
    }
    events
}

/// One fault for each matter on which the findings of a child and of a copy differ.
fn differences(
    symptom: Symptom,
    child: Child,
    both: [Vec<&Value>; 2],
    counts: impl Fn(&Value) -> bool,
) -> Vec<Fault> {
    let mut matters: BTreeMap<&str, [BTreeSet<String>; 2]> = BTreeMap::new();
    for (side, findings) in both.iter().enumerate() {
        for finding in findings.iter().filter(|it| counts(it)) {
            let matter = finding["matter"].as_str().unwrap_or(text(&finding["code"]));
            matters.entry(matter).or_default()[side].insert(summary(finding));
        }
    }
    matters
        .into_iter()
        .filter(|(_, [own, copy])| own != copy)
        .map(|(matter, [own, copy])| {
            symptom.of(
                child,
                matter,
                format!("only the child has {:?}, only the copy {:?}", &own - &copy, &copy - &own),
            )
        })
        .collect()
}
