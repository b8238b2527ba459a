//! Approved minutes say when what they copied has changed.

use serde_json::{Value, json};

use super::{Heard, NONE, listed, timescale};
use crate::on_both_databases;
use crate::panel::what_happened::{MATCH, Office, mend_word, outcome_with, says};
use crate::support::text;

impl Office {
    /// Whether the minutes say so. The administrator has a task exactly then.
    pub(super) async fn is_out_of_date(&self, minutes: &str) -> bool {
        let said = self.read(minutes).await["outOfDate"] == true;
        let tasks = self.clerk().all("/tasks?mine=true&code=correct_minutes").await;
        assert_eq!(tasks.len(), usize::from(said), "{tasks:?}");
        said
    }
}

fn members(roles: &[&str]) -> Value {
    let present = roles.iter().map(|role| json!({ "role": role, "capacity": "member" }));
    json!({ "present": present.collect::<Value>() })
}

on_both_databases!(
    async fn a_changed_attendance_list_asks_for_a_correction_until_it_is_undone(
        database: &TestDatabase,
    ) {
        let Heard { office, .. } = Heard::on(database, "bradford").await;
        let minutes = office.approve_minutes().await;
        office.file_all().await;
        let three = ["court_consultant", "head_of_service", "social_work_service_manager"];
        let four = [three[0], three[1], three[2], "iro_manager"];
        office.on("03-27");
        for (roles, differs) in
            [(&three[..], false), (&four[..], true), (&three[..], false), (&four[..], true)]
        {
            office.clerk().attend(&office.sitting, &members(roles)).await;
            assert_eq!(office.is_out_of_date(&minutes).await, differs, "{roles:?}");
        }
        assert_eq!(office.read(&minutes).await["present"].as_array().map(Vec::len), Some(3));
        assert_eq!(listed(&office.unfiled().await), NONE);

        // Each child's minute has those who were present.
        let corrected = office.begin_minutes().await;
        office.approve(&corrected).await;
        assert!(!office.is_out_of_date(&corrected).await);
        let expected = ["Ash add_minutes_to_child_file", "Wren add_minutes_to_child_file"];
        assert_eq!(listed(&office.unfiled().await), expected);
        office.verify().await;
    }
);

#[tokio::test]
async fn a_corrected_or_withdrawn_decision_asks_for_a_correction() {
    let Heard { office, wren, ash } = Heard::at("derby").await;
    let minutes = office.approve_minutes().await;
    assert!(!office.is_out_of_date(&minutes).await);
    office.on("03-27");
    office.correct(&wren, mend_word).await;
    assert!(office.is_out_of_date(&minutes).await);
    let entries = office.read(&minutes).await["entries"].take();
    assert_eq!(entries[0]["decision"]["correctedOn"], "2026-03-27");
    assert_eq!(entries[1]["decision"]["correctedOn"], Value::Null);

    let second = office.begin_minutes().await;
    assert!(office.is_out_of_date(&minutes).await, "a draft corrects nothing yet");
    office.approve(&second).await;
    assert!(!office.is_out_of_date(&second).await);

    office.on("03-30");
    office.withdraw(&ash).await;
    assert!(office.is_out_of_date(&second).await);
    assert_eq!(office.read(&second).await["entries"][1]["decision"]["withdrawnOn"], "2026-03-30");
}

#[tokio::test]
async fn sent_minutes_with_a_replaced_outcome_are_to_be_corrected_and_not_sent_again() {
    let Heard { office, wren, .. } = Heard::at("bradford").await;
    let minutes = office.approve_minutes().await;
    let task = office.steps().await.remove(0);
    office.clerk().complete(&task, json!({})).ok().await;
    assert_eq!(office.read(&minutes).await["minutes"]["status"], "distributed");

    office.on("03-27");
    office.correct(&wren, |it| it["outcome"] = json!("rejected")).await;
    assert!(office.is_out_of_date(&minutes).await);
    let read = office.read(&minutes).await;
    assert_eq!(read["entries"][0]["decision"]["withdrawnOn"], "2026-03-27");
    assert_eq!(read["missingRecipients"], json!([]));
    assert_eq!(read["minutes"]["operations"], json!(["draftMinutes"]));
    assert_eq!(office.steps().await, Vec::<Value>::new());

    let corrected = office.approve(&office.begin_minutes().await).await;
    assert_eq!(corrected["entries"][0]["decision"]["outcome"], "rejected");
    says(&corrected["minutes"]["operations"].to_string(), "distributeMinutes");
}

#[tokio::test]
async fn a_later_decision_on_a_recommendation_is_shown_and_asks_for_nothing() {
    let office = Office::open("dudley").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.sit().await;
    office.recommend(&wren, "ratified", json!({})).created().await;
    let minutes = office.approve_minutes().await;

    office.on("03-27");
    let path = format!("{}/decision", wren.path);
    office.head().post(&path, outcome_with("refused", json!({}))).created().await;
    assert!(!office.is_out_of_date(&minutes).await);
    says(&text(&office.read(&minutes).await["entries"][0]["laterDecision"]), "Refused");
}

#[tokio::test]
async fn a_ratification_at_a_later_sitting_asks_for_nothing() {
    let Heard { mut office, wren, .. } = Heard::at("somerset").await;
    let mut urgent = timescale();
    (urgent["caseId"], urgent["requestType"]) = (json!(wren.case), json!("placement_move"));
    urgent["reason"] = json!("The carer is in hospital.");
    office.head().post("/urgent-decisions", outcome_with("ratified", urgent)).created().await;
    let minutes = office.approve_minutes().await;
    office.file_all().await;

    office.sitting = office.call_sitting("04-23").await;
    let again = office.book(&wren.case, "placement_move", json!({})).await;
    office.on("04-23");
    office.decide(&again, "ratified", timescale()).await;
    assert!(!office.is_out_of_date(&minutes).await);
    assert_eq!(listed(&office.unfiled().await), NONE);
}
