//! A restricted child has oversight, and sealed records are in no format.

use permanence_api::auth::Role;
use serde_json::json;

use super::{Derby, MATCH, admission, episode, extract, tasks};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::reports::pack::pdf::pages;
use crate::support::id;

on_both_databases!(
    async fn the_head_of_service_learns_of_an_overdue_child_and_of_each_new_reader(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2025-12-02").await;
        let case = day.child("Wren", json!({})).await;
        day.restrict(&case).await;
        assert!(tasks(&day.head, "oversee_restricted_child").await.is_empty());
        assert!(tasks(&day.head, "check_case_access").await.is_empty());

        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.person("second", "Sam Birch").id().await;
        for (worker, name) in [("second", "Sam Birch"), ("third", "third")] {
            day.sync("Wren", json!({ "socialWorker": worker })).await;
            day.worker(worker).get(&format!("/cases/{case}")).ok().await;
            let task = &tasks(&day.head, "check_case_access").await[0];
            assert_eq!(task["details"]["readers"], json!([worker]));
            assert!(task["details"]["description"].as_str().unwrap().contains(name), "{task}");
            let done =
                day.head.post(&format!("/follow-ups/{}/completion", id(task)), json!({})).await;
            assert!(!done.expect(200).text.contains("Example"));
            assert!(tasks(&day.head, "check_case_access").await.is_empty());
        }
        let access = format!("/cases/{case}/access");
        day.head.person("aunt", "Hollis Invented").create().await;
        day.head
            .post(&access, json!({ "person": "aunt", "excluded": true, "reason": "Related." }))
            .created()
            .await;
        let sent = extract("Wren", &json!({ "reviewingOfficer": "friend" }));
        let result =
            day.user("aunt", Role::IntegrationClient).post("/external/lcs/cases", sent).ok().await;
        assert_eq!(result["results"][0]["status"], "refused");

        day.clerk
            .person("officer", "Lee Rush")
            .set("roles", ["independent_reviewing_officer"])
            .create()
            .await;
        day.sync("Wren", json!({ "socialWorker": "third", "reviewingOfficer": "officer" })).await;
        day.user("officer", Role::IndependentReviewingOfficer)
            .get(&format!("/cases/{case}"))
            .ok()
            .await;
        assert_eq!(tasks(&day.head, "oversee_restricted_child").await.len(), 1);
        day.head
            .post(&access, json!({ "person": "test-head_of_service", "reason": "Overdue." }))
            .created()
            .await;
        assert!(tasks(&day.head, "oversee_restricted_child").await.is_empty());
    }
);

#[tokio::test]
#[ignore = "needs PostgreSQL and pdftotext: run ./test --all"]
async fn a_sealed_past_is_not_in_the_pack_and_its_staff_do_not_find_the_child() {
    let database = &TestDatabase::postgres();
    let meeting = json!({ "id": "m", "kind": "planning_meeting", "startedOn": "2025-12-02", "details": { "outcome": "Keep the address SECRET." } });
    let with = |events| json!({ "supervisingSocialWorker": "ssw", "familyFinder": "finder", "carers": "Robin Heath", "careEvents": events });
    let case = Derby::on(database, "2025-12-02")
        .await
        .child("Wren", with(vec![admission(None), meeting.clone()]))
        .await;
    let day = Derby::on(database, "2026-03-02").await;
    let adopted = admission(Some(("2026-01-05", "E11")));
    day.sync("Wren", with(vec![adopted.clone(), meeting.clone()])).await;
    day.restrict(&case).await;
    let mut back = with(vec![adopted, meeting, episode("2026-03-01", "S", "U6", None)]);
    back["socialWorker"] = json!("new");
    day.sync("Wren", back).await;
    for former in ["ssw", "finder"] {
        assert!(day.worker(former).all("/cases").await.is_empty(), "{former}");
    }
    let (worker, sitting) = (day.worker("new"), day.clerk.sitting("2026-03-25").id().await);
    worker.booking(&case, &sitting, MATCH).create().await;
    let pack = async || worker.get(&format!("/sittings/{sitting}/pack")).download().await.1;
    assert!(!pages(&pack().await).concat().contains("SECRET"));
    let path = format!("/cases/{case}");
    assert!(!worker.patch(&path, json!({ "people": [] })).await.expect(200).text.contains("Robin"));
    day.head
        .post(&format!("/cases/{case}/access"), json!({ "person": "new", "reason": "Life story." }))
        .created()
        .await;
    assert!(pages(&pack().await).concat().contains("SECRET"));
    assert!(worker.get(&path).await.text.contains("Robin"));
}

#[tokio::test]
#[ignore = "needs PostgreSQL and pdftotext: run ./test --all"]
async fn the_pack_of_a_former_member_has_no_form_that_was_written_later() {
    let database = &TestDatabase::postgres();
    let day = Derby::on(database, "2026-03-02").await;
    let (case, sitting) =
        (day.child("Wren", json!({})).await, day.clerk.sitting("2026-03-25").id().await);
    let booking = day.book(&case, &sitting, json!({})).await;
    day.report_on_carers(&case, "Robin Heath").await;
    let day = Derby::on(database, "2026-03-25").await;
    day.attend(&sitting, &[]).await;
    day.approve(&booking, "She is settled.").await;

    let day = Derby::on(database, "2026-06-01").await;
    let member = day.user("member", Role::PanelMember);
    let pack = async || {
        pages(&member.get(&format!("/sittings/{sitting}/pack")).download().await.1).concat()
    };
    assert!(pack().await.contains("Robin Heath"));
    day.report_on_carers(&case, "Jo Marsh").await;
    assert!(!pack().await.contains("Jo Marsh"));
}
