//! What Bradford, Derby and Somerset file, and on whose file.

use serde_json::json;

use super::{Heard, MATCH, NONE, TRACKING, approved_carers, listed, path_of, timescale};
use crate::on_both_databases;
use crate::panel::what_happened::{Office, omits, page, says};
use crate::support::id;

#[tokio::test]
async fn in_bradford_the_approval_asks_for_the_filing_and_does_not_count_as_it() {
    let Heard { office, wren, .. } = Heard::at("bradford").await;
    assert_eq!(listed(&office.unfiled().await), ["Ash summary", "Wren summary"]);
    office.file_all().await;
    office.on("03-26");
    office.approve_minutes().await;

    let expected = ["Ash add_minutes_to_child_file", "Wren add_minutes_to_child_file"];
    assert_eq!(listed(&office.unfiled().await), expected);
    let task = office.to_file(&wren, "minutes").await["followUp"].take();
    assert_eq!([&task["kind"], &task["dueOn"]], ["record", "2026-03-30"]);
    says(&task["clauses"].to_string(), "BRA-MINUTES-01");
    assert!(office.clerk().all("/tasks?mine=true").await.iter().any(|it| it["id"] == task["id"]));
}

#[tokio::test]
async fn derby_files_what_its_policy_says_for_each_request() {
    let office = Office::open("derby").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    let ash = office.known("Ash", "special_guardianship_support", json!({})).await;
    let fern = office.booked("Fern", MATCH, json!({})).await;
    office.sit().await;
    for (child, outcome) in [(&wren, "approved"), (&ash, "rejected"), (&fern, "rejected")] {
        office.decide(child, outcome, json!({})).await;
    }
    assert_eq!(listed(&office.unfiled().await), ["Ash chair_case_note", "Wren update_child_file"]);
    let note = office.to_file(&ash, "decision").await["followUp"].take();
    assert_eq!([&note["kind"], &note["responsibleRole"]], ["record", "panel_chair"]);

    office.file_all().await;
    office.approve_minutes().await;
    assert_eq!(listed(&office.unfiled().await), ["Ash add_minutes_to_child_file"]);
}

#[tokio::test]
async fn a_program_that_sends_evidence_still_completes_derbys_filing() {
    let Heard { office, .. } = Heard::at("derby").await;
    office.approve_minutes().await;
    let evidence = json!([{ "title": "Case note", "reference": "CN-4711" }]);
    for code in ["chair_case_note", "add_minutes_to_child_file"] {
        for task in office.system().all(&format!("/tasks?code={code}")).await {
            let done = office.system().complete(&task, json!({ "evidence": evidence })).ok().await;
            assert_eq!(done["details"]["evidence"], evidence);
        }
    }
    assert_eq!(office.clerk().tasks("filing=true&status=completed").await.len(), 4);
    assert_eq!(listed(&office.unfiled().await), NONE);
}

on_both_databases!(
    async fn somerset_files_a_match_on_the_carers_file_too(database: &TestDatabase) {
        let Heard { office, wren, ash } = Heard::on(database, "somerset").await;
        assert_eq!(listed(&office.unfiled().await), NONE);
        office.revise(&wren, "The father has a conviction.").await;

        let of_carers = format!("/tasks?code=add_minutes_to_carer_file&caseId={}", wren.case);
        let task = office.system().all(&of_carers).await.remove(0);
        let owner = json!({ "name": "Kit Fenwick", "reference": "C77",
            "externalRefs": [{ "system": "lcs", "id": "L-C77" }] });
        assert_eq!(task["filing"]["on"], "carers");
        assert_eq!(task["filing"]["owners"], json!([owner]));
        assert_eq!(path_of(&task), path_of(&office.to_file(&wren, "minutes").await));
        office.to_file(&ash, "minutes").await;

        office.file_all().await;
        office.on("04-02");
        office.revise(&wren, "The father has no conviction.").await;
        let again = office.unfiled().await;
        let expected = ["Wren add_minutes_to_carer_file", "Wren add_minutes_to_child_file"];
        assert_eq!(listed(&again), expected);
        for task in &again {
            let minute = page(&office.system(), &path_of(task)).await;
            says(&minute, "no conviction");
            omits(&minute, "Sam Moor");
        }
    }
);

#[tokio::test]
async fn a_minute_on_the_file_of_the_wrong_carer_is_to_be_taken_off() {
    let Heard { office, wren, ash } = Heard::at("somerset").await;
    office.approve_minutes().await;
    let of_carers = format!("/tasks?code=add_minutes_to_carer_file&caseId={}", wren.case);
    let filed = office.clerk().all(&of_carers).await.remove(0);
    office.clerk().complete(&filed, json!({ "reference": "LCS-5" })).ok().await;
    for (child, count) in [(&wren, 1), (&ash, 0)] {
        office.correct(child, |it| it["carers"] = json!(["Jo Marsh"])).await;
        let own = format!("/tasks?mine=true&code=other_action&caseId={}", child.case);
        let tasks = office.clerk().all(&own).await;
        assert_eq!(tasks.len(), count, "{tasks:?}");
        for task in tasks {
            says(&task["title"].to_string(), "(filed as LCS-5) off the file of each carer");
        }
    }
}

#[tokio::test]
async fn somerset_files_every_child_on_the_agenda_and_each_siblings_minute_for_the_carers() {
    let office = Office::open("somerset").await;
    let (wren, ash) = office.siblings(MATCH).await;
    office.booked("Fern", TRACKING, json!({})).await;
    office.sit().await;
    for child in [&wren, &ash] {
        office.decide(child, "ratified", approved_carers()).await;
    }
    office.approve_minutes().await;

    let of_carers = format!("/tasks?code=add_minutes_to_carer_file&caseId={}", wren.case);
    let task = office.clerk().all(&of_carers).await.remove(0);
    let owner = json!({ "name": "Robin Heath", "reference": null, "externalRefs": [] });
    assert_eq!(task["filing"]["owners"], json!([owner]));
    office.clerk().complete(&task, json!({})).ok().await;
    let expected = [
        "Ash add_minutes_to_carer_file",
        "Ash add_minutes_to_child_file",
        "Fern add_minutes_to_child_file",
        "Wren add_minutes_to_child_file",
    ];
    assert_eq!(listed(&office.unfiled().await), expected);
}

#[tokio::test]
async fn minutes_that_are_kept_in_another_system_are_filed_without_a_download() {
    for council in ["bradford", "somerset"] {
        let Heard { office, wren, .. } = Heard::at(council).await;
        office.file_all().await;
        let filters = format!("caseId={}&kind=record&code=minutes", wren.case);
        let record = id(&office.clerk().tasks(&filters).await[0]);
        office.chair().post(&format!("/records/{record}/approval"), json!({})).ok().await;

        let task = office.to_file(&wren, "minutes").await;
        assert!(task["filing"]["path"].is_null(), "{task}");
        assert!(office.unfiled().await.iter().all(|it| it["givenName"] == "Wren"), "{council}");
        office.file_all().await;
        assert_eq!(listed(&office.unfiled().await), NONE);
    }
}

#[tokio::test]
async fn a_council_without_filing_has_no_such_task() {
    let office = Office::open("east-riding").await;
    let wren = office.booked("Wren", "special_guardianship_support", json!({})).await;
    office.sit().await;
    office.decide(&wren, "advice_given", timescale()).await;
    office.approve_minutes().await;
    office.clerk().post("/actions", json!({ "description": "Book a room." })).created().await;
    assert_eq!(listed(&office.unfiled().await), NONE);
    let others = office.clerk().all("/tasks").await;
    assert!(!others.is_empty() && others.iter().all(|it| it["filing"].is_null()), "{others:?}");
}
