//! The file gets a decision's note again when the decision changes.

use serde_json::json;

use super::{Heard, NONE, listed, path_of, timescale};
use crate::on_both_databases;
use crate::panel::what_happened::{MATCH, Office, mend_word, page, says};
use crate::support::{id, text};

on_both_databases!(
    async fn a_filed_note_follows_a_correction_and_a_withdrawal(database: &TestDatabase) {
        let Heard { office, wren, .. } = Heard::on(database, "bradford").await;
        let first = office.to_file(&wren, "decision").await;
        let note = page(&office.system(), &path_of(&first)).await;
        for words in ["Wren Example (CH-Wren)", "Approved", "The child is setled."] {
            says(&note, words);
        }
        office.file_all().await;

        office.on("03-27");
        let corrected = office.correct(&wren, mend_word).await;
        assert_eq!(listed(&office.unfiled().await), ["Wren summary"]);
        let second = office.to_file(&wren, "decision").await;
        assert_eq!(second["filing"]["documentId"], corrected["id"]);
        says(&page(&office.system(), &path_of(&second)).await, "The child is settled.");
        // The task that was done still says which text was filed.
        let done = office.read(&format!("/tasks/{}", id(&first))).await;
        assert_eq!(done["filing"]["documentId"], first["filing"]["documentId"]);
        let name = office.download_name(&path_of(&done)).await;
        assert_eq!(name, "decision-2026-03-25-CH-Wren-earlier-version.pdf");
        office.file_all().await;

        office.on("03-30");
        office.withdraw(&wren).await;
        assert_eq!(listed(&office.unfiled().await), ["Wren summary"]);
        let third = office.to_file(&wren, "decision").await;
        says(&text(&third["title"]), "withdrawn");
        assert_ne!(third["filing"]["documentId"], second["filing"]["documentId"]);
        says(&page(&office.system(), &path_of(&third)).await, "Withdrawn decision");
        let name = office.download_name(&path_of(&third)).await;
        assert_eq!(name, "decision-2026-03-25-CH-Wren-withdrawn.pdf");
        assert!(office.tasks(&wren.case, "review_completed_actions").await.is_empty());
        office.file_all().await;
        assert_eq!(listed(&office.unfiled().await), NONE);
        office.verify().await;
    }
);

#[tokio::test]
async fn a_note_that_was_not_filed_has_one_task_after_corrections_and_none_after_a_withdrawal() {
    let Heard { office, wren, ash } = Heard::at("bradford").await;
    office.correct(&wren, mend_word).await;
    let latest = office.correct(&wren, |it| it["rationale"] = json!("Wren is settled.")).await;
    assert_eq!(office.to_file(&wren, "decision").await["filing"]["documentId"], latest["id"]);

    office.withdraw(&ash).await;
    assert_eq!(listed(&office.unfiled().await), ["Wren summary"]);
}

#[tokio::test]
async fn the_note_of_another_outcome_replaces_the_filed_one() {
    let Heard { office, wren, .. } = Heard::at("bradford").await;
    office.file_all().await;
    office.on("03-27");
    let other = office.correct(&wren, |it| it["outcome"] = json!("rejected")).await;

    assert_eq!(listed(&office.unfiled().await), ["Wren summary"]);
    let task = office.to_file(&wren, "decision").await;
    assert_eq!(task["filing"]["documentId"], other["id"]);
    let note = page(&office.system(), &path_of(&task)).await;
    says(&note, "Rejected");
    says(&note, "It replaces a decision that was withdrawn.");
}

#[tokio::test]
async fn a_filed_approval_is_taken_back_although_the_new_outcome_is_not_filed() {
    let office = Office::open("derby").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.sit().await;
    office.decide(&wren, "approved", timescale()).await;
    office.file_all().await;
    office.on("03-27");
    office.correct(&wren, |it| it["outcome"] = json!("rejected")).await;

    assert_eq!(listed(&office.unfiled().await), ["Wren update_child_file"]);
    let path = path_of(&office.to_file(&wren, "decision").await);
    let note = page(&office.system(), &path).await;
    says(&note, "Withdrawn and replaced on 27 March 2026");
    says(&note, "The corrected outcome is: Rejected.");
}
