//! The facts that a child's records give on a day.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use chrono::{DateTime, Utc};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::facts::child::Child;
use permanence_cases::facts::record::CaseFact;
use permanence_cases::record::{Case, CaseStatus};
use permanence_core::facts::Dictionary;
use permanence_core::facts::{FactDefinition, FactType};
use permanence_core::vocabulary::Vocabulary;
use permanence_core::{FactName, Facts};
use permanence_store::ids::{CareEventId, CaseId};
use serde_json::Value;
use serde_json::json;

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

fn case() -> Case {
    Case {
        id: CaseId::generate(),
        reference: "CH-1".to_owned(),
        given_name: None,
        family_name: None,
        date_of_birth: Some(day("2017-05-04")),
        sex: None,
        social_worker: None,
        team: None,
        service: None,
        status: CaseStatus::Open,
        closed_on: None,
        closed_reason: None,
        source: "api".to_owned(),
        details: json!({}),
        version: 1,
        created_at: DateTime::<Utc>::default(),
        updated_at: DateTime::<Utc>::default(),
        restricted: false,
        restrictions: Vec::new(),
        kind: None,
    }
}

fn episode(case: &Case, started_on: &str) -> CareEvent {
    CareEvent {
        id: CareEventId::generate(),
        case_id: case.id,
        kind: "episode".to_owned(),
        started_on: Some(day(started_on)),
        ended_on: None,
        details: json!({ "start": "S", "legalStatus": "C2", "placement": "U6" }),
        source: "api".to_owned(),
        source_key: None,
        withdrawn_on: None,
        version: 1,
        created_at: DateTime::<Utc>::default(),
        updated_at: DateTime::<Utc>::default(),
    }
}

fn said(case: &Case, name: &str, value: Value, dated_on: Option<&str>) -> CaseFact {
    CaseFact {
        case_id: case.id,
        name: FactName::new(name).unwrap(),
        value,
        dated_on: dated_on.map(day),
        source: "api".to_owned(),
        note: None,
        recorded_at: "2025-02-01T12:00:00Z".parse().unwrap(),
        version: 1,
        withdrawn_on: None,
    }
}

fn dictionary() -> Dictionary {
    let fact = |planned| FactDefinition {
        kind: FactType::Date,
        means: String::new(),
        planned,
        aliases: Vec::new(),
    };
    let own = [("hearing_on", true), ("letter_on", false)]
        .map(|(name, planned)| (FactName::new(name).unwrap(), fact(planned)));
    Dictionary::new(Vocabulary::shared(), &BTreeMap::from(own))
}

fn facts(case: &Case, events: &[CareEvent], said: &[CaseFact], as_of: &str) -> Facts {
    let child = Child { events: events.to_vec(), said: said.to_vec(), ..Child::new(case.clone()) };
    child.facts(&dictionary(), day(as_of)).unwrap()
}

#[test]
fn facts_set_by_name_override_the_care_history() {
    let case = case();
    let events = [episode(&case, "2025-01-10")];
    let found = facts(&case, &events, &[], "2026-01-01");
    assert_eq!(found.date("became_looked_after_on"), Some(day("2025-01-10")));
    let corrected = [said(&case, "became_looked_after_on", json!("2024-12-01"), None)];
    let found = facts(&case, &events, &corrected, "2026-01-01");
    assert_eq!(found.date("became_looked_after_on"), Some(day("2024-12-01")));
}

#[test]
fn dates_after_the_day_are_left_out_unless_planned() {
    let case = case();
    let events = [episode(&case, "2025-01-10")];
    assert!(facts(&case, &events, &[], "2025-01-09").is_absent("became_looked_after_on"));
    let facts_said = [
        said(&case, "letter_on", json!("2025-03-01"), None),
        said(&case, "hearing_on", json!("2025-06-01"), Some("2025-02-01")),
    ];
    let on = |as_of| facts(&case, &events, &facts_said, as_of);
    assert!(on("2025-02-28").is_absent("letter_on"));
    assert_eq!(on("2025-03-01").date("letter_on"), Some(day("2025-03-01")));
    assert!(on("2025-01-31").is_absent("hearing_on"), "not recorded yet");
    assert_eq!(on("2025-02-01").date("hearing_on"), Some(day("2025-06-01")));
}

#[test]
fn a_withdrawn_event_gives_no_facts() {
    let case = case();
    let withdrawn =
        CareEvent { withdrawn_on: Some(day("2025-02-01")), ..episode(&case, "2025-01-10") };
    assert!(facts(&case, &[withdrawn], &[], "2026-01-01").is_absent("became_looked_after_on"));
}
