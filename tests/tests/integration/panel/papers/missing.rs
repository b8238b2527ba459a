//! Who owes a missing paper, and by when.

use permanence_api::auth::Role::{PanelAdministrator, SocialWorker};
use serde_json::json;

use crate::databases::TestDatabase;
use crate::support::{Callers as _, Day, NOW, id};

#[tokio::test]
async fn a_social_worker_is_not_chased_for_the_papers_of_another_post() {
    let day = Day::at(&TestDatabase::sqlite(), "dudley", NOW).await;
    let (clerk, worker) = (day.by(PanelAdministrator), day.by(SocialWorker));
    let sitting = json!({ "panel": "fostering_panel", "heldOn": "2026-03-24" });
    let sitting = id(&clerk.post("/sittings", sitting).created().await["made"][0]);
    let case = worker.case("CH-1").set("socialWorker", "test-social_worker").id().await;
    let booking = worker.booking(&case, &sitting, "permanent_fostering_match").id().await;
    let own = "/tasks?mine=true&code=submit_missing_papers&code=provide_papers";
    let tasks = worker.get(own).items().await;
    let report = "fostering_permanency_assessment_report";
    assert_eq!(tasks.len(), 1);
    assert_eq!(tasks[0]["followUp"]["details"]["missingDocuments"], json!([report]));

    let paper = json!({ "document": report });
    worker.post(&format!("/bookings/{booking}/papers"), paper).created().await;
    assert!(worker.get(own).items().await.is_empty());
    // The case names no permanency worker, so the administrator has the task.
    let other = clerk.get(own).items().await.remove(0)["followUp"].take();
    assert_eq!(other["responsibleRole"], "fostering_permanency_worker");
    assert_eq!(other["details"]["missingDocuments"].as_array().map(Vec::len), Some(8));
}

#[tokio::test]
async fn the_agenda_has_the_deadline_that_a_child_keeps_when_the_sitting_is_brought_forward() {
    let day = Day::at(&TestDatabase::sqlite(), "derby", "2026-03-19T09:00:00Z").await;
    let clerk = day.by(PanelAdministrator).any_version();
    let sitting =
        id(&clerk.post("/sittings", json!({ "heldOn": "2026-04-29" })).created().await["made"][0]);
    clerk
        .booking(&clerk.case("CH-1").id().await, &sitting, "permanent_fostering_match")
        .create()
        .await;
    let path = format!("/sittings/{sitting}");
    clerk
        .patch(&path, json!({ "heldOn": "2026-03-24", "reason": "The chair is away." }))
        .ok()
        .await;
    let agenda = clerk.get(&format!("{path}/agenda")).ok().await;
    assert_eq!(agenda["entries"][0]["papersDueOn"], "2026-03-24");
}
