//! A rulebook with one key files each child's minute.

use permanence_api::auth::Role;
use permanence_api::clock::Clock;
use serde_json::json;

use super::{FILING, Heard, NONE, PANEL, TRACKING, anytown, listed, path_of};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::panel::what_happened::{Office, mend_word, omits, page, says};
use crate::support::{TestApp, id, text};

const BOTH: [&str; 2] = ["Ash file_minutes", "Wren file_minutes"];

on_both_databases!(
    async fn the_task_begins_with_the_approval_and_keeps_the_reference(database: &TestDatabase) {
        let Heard { office, wren, ash } = Heard::on(database, "anytown").await;
        let minutes = office.begin_minutes().await;
        office.write(&minutes, &wren, "Wren came to the panel.").await;
        office.write(&minutes, &ash, "Ash has a new school.").await;
        assert_eq!(listed(&office.unfiled().await), NONE);
        office.on("03-26");
        office.approve(&minutes).await;

        assert_eq!(listed(&office.unfiled().await), BOTH);
        let task = office.to_file(&wren, "minutes").await;
        let expected = json!({
            "document": "minutes", "documentId": task["id"], "revision": 1, "on": "child", "reference": null,
            "path": format!("/v1/councils/anytown{minutes}/page?caseId={}", wren.case),
            "owners": [{ "name": "Wren Example", "reference": "CH-Wren", "externalRefs": [{ "system": "lcs", "id": "L-Wren" }] }],
        });
        assert_eq!(task["filing"], expected);
        omits(&text(&task["title"]), "corrected");
        let minute = page(&office.system(), &path_of(&task)).await;
        says(&minute, "Wren came to the panel.");
        omits(&minute, "Ash Example");
        omits(&minute, "new school");

        office.system().complete(&task, json!({ "reference": "DOC-4711" })).ok().await;
        let done = office.read(&format!("/tasks/{}", id(&task))).await;
        assert_eq!(done["filing"]["reference"], "DOC-4711");
        let filters = format!("filing=true&status=completed&sittingId={}", office.sitting);
        assert_eq!(listed(&office.worker().all(&format!("/tasks?{filters}")).await), [BOTH[1]]);
        assert_eq!(listed(&office.unfiled().await), [BOTH[0]]);
        office.verify().await;
    }

    async fn only_a_child_whose_part_has_changed_is_filed_again(database: &TestDatabase) {
        let Heard { office, wren, ash } = Heard::on(database, "anytown").await;
        office.approve_minutes().await;
        let first = office.to_file(&wren, "minutes").await;
        office.file_all().await;

        office.on("04-02");
        let minutes = office.begin_minutes().await;
        office.clerk().patch(&minutes, json!({ "opening": "The chair was late." })).ok().await;
        office.approve(&minutes).await;
        assert_eq!(listed(&office.unfiled().await), NONE);

        office.revise(&wren, "Wren came to the panel.").await;
        assert_eq!(listed(&office.unfiled().await), [BOTH[1]]);
        let again = office.to_file(&wren, "minutes").await;
        says(&text(&again["title"]), "corrected");
        assert_ne!(again["filing"]["documentId"], first["filing"]["documentId"]);
        let name = office.download_name(&path_of(&again)).await;
        assert_eq!(name, "minutes-2026-03-25-item-1-CH-Wren-revision-3.pdf");
        office.file_all().await;

        // A corrected decision reaches the file with the next revision.
        office.correct(&ash, mend_word).await;
        assert_eq!(listed(&office.unfiled().await), NONE);
        office.approve(&office.begin_minutes().await).await;
        assert_eq!(listed(&office.unfiled().await), [BOTH[0]]);
    }
);

#[tokio::test]
async fn an_open_task_for_an_earlier_text_gives_way_and_another_childs_stays() {
    let Heard { office, wren, ash } = Heard::at("anytown").await;
    office.approve_minutes().await;
    let (old, other) =
        (office.to_file(&wren, "minutes").await, office.to_file(&ash, "minutes").await);

    office.revise(&wren, "Wren came to the panel.").await;
    assert_eq!(listed(&office.unfiled().await), BOTH);
    office.system().complete(&old, json!({ "reference": "DOC-1" })).await.expect(412);
    let old = office.read(&format!("/tasks/{}", id(&old))).await["followUp"].take();
    assert_eq!(old["status"], "cancelled");
    says(&old.to_string(), "minutes_corrected");
    let kept = office.to_file(&ash, "minutes").await;
    assert_eq!(kept["filing"]["documentId"], other["filing"]["documentId"]);
    omits(&text(&kept["title"]), "corrected");
    // A job that listed the tasks before the correction still fetches the earlier revision.
    let fetched = page(&office.system(), &path_of(&other)).await;
    says(&fetched, "Approved by");
    says(&fetched, "have a later revision");
}

#[tokio::test]
async fn a_child_who_was_put_off_is_filed_and_one_who_was_withdrawn_is_not() {
    let office =
        Office::start(&TestDatabase::sqlite(), anytown(FILING), &[], "anytown", PANEL).await;
    let wren = office.booked("Wren", TRACKING, json!({})).await;
    let ash = office.booked("Ash", TRACKING, json!({})).await;
    let fern = office.booked("Fern", TRACKING, json!({})).await;
    let why = json!({ "reason": "The social worker is ill." });
    office.clerk().post(&format!("{}/withdrawal", fern.path), &why).success().await;
    office.sit().await;
    office.decide(&wren, "deferred", json!({})).await;
    office.clerk().post(&format!("{}/adjournment", ash.path), &why).success().await;

    office.approve_minutes().await;
    assert_eq!(listed(&office.unfiled().await), BOTH);
    says(&page(&office.clerk(), &path_of(&office.to_file(&ash, "minutes").await)).await, "CH-Ash");
}

#[tokio::test]
async fn the_minute_of_a_withdrawn_decision_is_filed_with_the_next_revision() {
    let Heard { office, wren, ash } = Heard::at("anytown").await;
    office.approve_minutes().await;
    let filed = office.to_file(&wren, "minutes").await;
    office.clerk().complete(&filed, json!({})).ok().await;

    office.on("03-27");
    for child in [&wren, &ash] {
        office.withdraw(child).await;
    }
    office.approve(&office.begin_minutes().await).await;
    assert_eq!(listed(&office.unfiled().await), BOTH);
    for task in office.unfiled().await {
        omits(&page(&office.clerk(), &path_of(&task)).await, "setled");
    }
}

#[tokio::test]
async fn a_restricted_childs_task_and_documents_are_only_for_those_who_may_read_them() {
    let Heard { office, wren, .. } = Heard::at("bradford").await;
    office.restrict(&wren.case).await;
    office.approve_minutes().await;

    let own = office.head().all(&format!("/tasks?filing=true&caseId={}", wren.case)).await;
    assert_eq!(listed(&own), ["Wren add_minutes_to_child_file", "Wren summary"]);
    let member = office.user("member", Role::PanelMember);
    for task in &own {
        says(&page(&office.head(), &path_of(task)).await, "The child is setled.");
        for other in [&office.clerk(), &office.system(), &member] {
            other.get(&path_of(task)).await.expect(404);
            other.get(&format!("/tasks/{}", id(task))).await.expect(404);
        }
        office.system().complete(task, json!({ "reference": "DOC-1" })).await.expect(404);
    }
    for other in [office.clerk(), office.system()] {
        let seen = other.all("/tasks?filing=true").await;
        assert_eq!(listed(&seen), ["Ash add_minutes_to_child_file", "Ash summary"]);
    }
}

#[tokio::test]
async fn minutes_from_before_the_rulebook_had_filing_raise_no_task() {
    let database = TestDatabase::sqlite();
    let earlier = Office::start(&database, anytown(""), &[], "anytown", PANEL).await;
    let Heard { mut office, wren, .. } = Heard::by(earlier).await;
    office.approve_minutes().await;

    office.on("04-02");
    office.app =
        TestApp::with_clock(database, anytown(FILING), Clock::Moved(office.time), &[]).await;
    office.app.run_jobs().await.expect("the daily work");
    assert_eq!(listed(&office.unfiled().await), NONE);
    office.revise(&wren, "Wren came to the panel.").await;
    assert_eq!(listed(&office.unfiled().await), [BOTH[1]]);
}

#[tokio::test]
async fn the_name_of_a_download_is_safe_with_any_reference() {
    let Heard { office, wren, .. } = Heard::at("bradford").await;
    let awkward = json!({ "reference": "CH/20 \"417\"; é.." });
    office.head().patch(&format!("/cases/{}", wren.case), awkward).ok().await;
    office.approve_minutes().await;

    for (document, start) in
        [("minutes", "minutes-2026-03-25-item-1"), ("decision", "decision-2026-03-25")]
    {
        let name = office.download_name(&path_of(&office.to_file(&wren, document).await)).await;
        assert_eq!(name, format!("{start}-CH_20__417______.pdf"));
    }
}
