//! A sync carries a match with adopters, with the same effect as SSD tables.

use super::pilot::{ALL_KINDS, Pilot, stay, with};
use super::*;

/// The day of a decision for adoption, of its match and of its reversal.
type Decision<'a> = [&'a str; 3];

fn waiting(reference: &str, decisions: &[Decision<'_>]) -> Value {
    let event = |[on, matched_on, reversed_on]: &Decision<'_>| json!({ "id": on, "kind": "placed_for_adoption", "startedOn": on, "endedOn": reversed_on, "details": { "matchedOn": matched_on } });
    let events = decisions.iter().map(event).chain([stay("2025-01-06", "S E1 U6")]);
    with(reference, &events.collect::<Vec<_>>())
}

/// Delivers the same child by a sync and as SSD tables, and returns the match that both then have.
async fn deliver(
    [synced, imported]: &[Pilot; 2],
    day: &str,
    decisions: &[Decision<'_>],
) -> Option<Value> {
    synced.move_to(day);
    let answer = synced.sync(&[waiting("S1", decisions)]).await;
    assert_eq!(answer["notUsed"], 0, "{answer}");
    let rows: String =
        decisions.iter().map(|it| format!("{},S1,{},\n", it[0], it.join(","))).collect();
    let permanence = format!(
        "perm_table_id,perm_person_id,perm_adm_decision_date,perm_matched_date,perm_decision_reversed_date,perm_placement_order_date\n{rows}"
    );
    imported.move_to(day);
    imported
        .import(&[
            ("person.csv", "pers_person_id,pers_sex,pers_dob\nS1,F,2018-06-11\n"),
            ("episodes.csv", "clae_cla_episode_id,clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,clae_cla_episode_ceased_date\ne1,S1,c1,2025-01-06,S,\n"),
            ("statuses.csv", "lega_person_id,lega_legal_status,lega_legal_status_start_date,lega_legal_status_end_date\nS1,E1,2025-01-06,\n"),
            ("permanence.csv", &permanence),
        ])
        .await;
    let matched_on = synced.fact("S1", "matchedOn").await;
    // An empty cell says that there is no match, which a sync cannot say.
    let in_tables = imported.fact("S1", "matchedOn").await.filter(|it| !it.is_null());
    assert_eq!(matched_on, in_tables, "{day}");
    assert_eq!(synced.stage("S1").await == "matched", matched_on.is_some(), "{day}");
    assert_eq!(imported.stage("S1").await == "matched", matched_on.is_some(), "{day}");
    matched_on
}

#[tokio::test]
async fn a_match_is_sent_corrected_removed_and_reversed_as_in_ssd_tables() {
    let pilots = [Pilot::derby("2026-03-02").await, Pilot::derby("2026-03-02").await];
    let (first, reversed) = ("2025-02-03", ["2025-02-03", "2026-02-10", "2026-03-06"]);
    for (day, decisions, expected) in [
        ("2026-03-02", vec![[first, "", ""]], None),
        ("2026-03-03", vec![[first, "2026-02-09", ""]], Some("2026-02-09")),
        ("2026-03-04", vec![[first, "2026-02-10", ""]], Some("2026-02-10")),
        ("2026-03-05", vec![[first, "", ""]], None),
        ("2026-03-06", vec![[first, "2026-02-10", ""]], Some("2026-02-10")),
        ("2026-03-09", vec![reversed], None),
        ("2026-05-05", vec![reversed, ["2026-05-04", "", ""]], None),
        ("2026-06-02", vec![reversed, ["2026-05-04", "2026-06-01", ""]], Some("2026-06-01")),
    ] {
        assert_eq!(deliver(&pilots, day, &decisions).await, expected.map(Value::from), "{day}");
    }
}

#[tokio::test]
async fn a_match_ends_when_the_child_leaves_the_adopters() {
    let pilot = Pilot::derby("2026-03-02").await;
    let mut child = waiting("CH-1", &[["2025-02-03", "2026-02-09", ""]]);
    for (day, codes, expected) in
        [("2026-03-02", "P E1 A6", Some("2026-02-09")), ("2026-05-04", "P E1 U6", None)]
    {
        pilot.move_to(day);
        let events = child["careEvents"].as_array_mut().unwrap();
        let last = events.pop().unwrap();
        events.extend([ended(last, day, "X1"), stay(day, codes)]);
        pilot.sync(std::slice::from_ref(&child)).await;
        assert_eq!(pilot.fact("CH-1", "matchedOn").await, expected.map(Value::from), "{day}");
    }
    assert_eq!(pilot.stage("CH-1").await, "looking_for_family");
}

#[tokio::test]
async fn a_query_that_loses_every_match_is_held_back() {
    let pilot = Pilot::derby("2026-03-02").await;
    let all = |on| {
        (0..10)
            .map(|it| waiting(&format!("CH-{it}"), &[["2025-02-03", on, ""]]))
            .collect::<Vec<_>>()
    };
    pilot.sync(&all("2026-02-09")).await;
    pilot.move_to("2026-03-03");
    assert_eq!(pilot.sync(&all("NULL")).await["results"][0]["status"], "held_back");
    assert_eq!(pilot.stage("CH-0").await, "matched");
    pilot
        .post(json!({ "cases": all("9999-12-31"), "completeKinds": ALL_KINDS, "confirm": true }))
        .await;
    assert_eq!(pilot.stage("CH-0").await, "looking_for_family");
}

#[tokio::test]
async fn a_match_on_an_adoption_gets_a_warning_until_the_child_is_adopted() {
    let pilot = Pilot::derby("2026-03-02").await;
    let adoption = json!({ "id": "1", "kind": "adoption", "startedOn": "2025-02-03", "details": { "matchedOn": "2025-06-02" } });
    let episode = stay("2025-01-06", "S E1 A6");
    let warning = "value_without_effect adoption.matchedOn".to_owned();
    let answer = pilot.sync(&[with("CH-1", &[episode.clone(), adoption.clone()])]).await;
    assert!(issues(&answer["results"][0]).contains(&warning), "{answer}");
    assert_eq!(
        pilot.enter("CH-1", adoption.clone()).await["warnings"][0]["code"],
        "value_without_effect"
    );
    pilot.move_to("2026-03-09");
    let answer =
        pilot.sync(&[with("CH-1", &[ended(episode, "2026-03-06", "E11"), adoption])]).await;
    assert!(!issues(&answer["results"][0]).contains(&warning), "{answer}");
}
