//! Each extract is an account of one day, and the newest counts.

use super::days::server;
use super::*;
use crate::{on_both_databases, on_both_servers};

pub(super) fn with_events(events: &[Value]) -> Value {
    let mut child = child(1);
    child["careEvents"] = json!(events);
    child
}

pub(super) fn left() -> Value {
    with_events(&[ended(episode("1", "2025-10-01"), "2025-12-01", "E4A")])
}

pub(super) fn back() -> Value {
    with_events(&[left()["careEvents"][0].take(), episode("2", "2026-01-05")])
}

pub(super) async fn extract(app: &TestApp, system_code: &str, child: Value, day: &str) -> Value {
    let body = json!({ "cases": [child], "extractedOn": day });
    system(app).post(&format!("/external/{system_code}/cases"), body).ok().await["results"][0]
        .take()
}

pub(super) async fn status(app: &TestApp, result: &Value) -> Value {
    head(app).get(&case_path(result)).ok().await["status"].take()
}

on_both_servers!(
    async fn an_older_extract_changes_nothing(app: &TestApp) {
        let made = extract(app, "lcs", back(), "2026-03-01").await;
        let old = extract(app, "lcs", left(), "2025-12-20").await;
        assert_eq!(old["status"], "refused");
        assert_eq!(issues(&old), ["extract_older extractedOn"]);
        assert_eq!(events(app, &made).await.len(), 2);
        assert_eq!(
            head(app).get("/overdue-children").ok().await["summary"]["knownTo"],
            "2026-03-01"
        );
        extract(app, "lcs", left(), "2026-03-02").await;
        assert_eq!(status(app, &made).await, "closed");
        let future = json!({ "cases": [back()], "extractedOn": "2026-03-03" });
        let refused = system(app).post("/external/lcs/cases", future).await;
        assert_eq!(refused.json()["errors"][0]["pointer"], "/extractedOn");
    }

    async fn without_a_day_the_loss_of_a_time_in_care_is_a_question(app: &TestApp) {
        let made = sync(app, &back()).await;
        for (child, confirm, wanted) in [(back(), false, "open"), (left(), true, "closed")] {
            assert_eq!(sync(app, &left()).await["status"], "held_back");
            assert_eq!(status(app, &made).await, "open");
            assert_eq!(listed(app, "questions").await, ["care_taken_back"]);
            send(app, json!({ "cases": [child], "confirm": confirm })).await;
            assert_eq!(status(app, &made).await, wanted);
            assert!(listed(app, "questions").await.is_empty());
        }
    }

    async fn values_are_read_as_the_cells_of_a_file(app: &TestApp) {
        let made = sync(app, &child(1)).await;
        for (pointer, value) in [
            ("/details/legalStatus", "c2 "),
            ("/endedOn", "9999-12-31T23:59:59"),
            ("/endedOn", "1753-01-01T00:00:00"),
            ("/endedOn", "1900-01-01"),
            ("/endedOn", "NULL"),
            ("/startedOn", "01-Oct-2025"),
        ] {
            let mut child = child(1);
            child["careEvents"][0]["endedOn"] = Value::Null;
            *child["careEvents"][0].pointer_mut(pointer).unwrap() = value.into();
            assert_eq!(sync(app, &child).await["status"], "unchanged", "{value}");
        }
        let mut child = child(1);
        child["careEvents"][0]["details"] = "@{start=S}".into();
        assert_eq!(sync(app, &child).await["eventsChanged"], 0);
        assert_eq!(overdue_reviews(app, &made["caseId"]).await.len(), 1);
    }

    async fn a_sync_restricts_a_case_and_only_a_person_lifts_that(app: &TestApp) {
        let send = async |restricted: bool| {
            let mut child = child(1);
            child["restricted"] = restricted.into();
            sync(app, &child).await
        };
        let case = case_path(&send(true).await);
        let worker = app.user("derby", "sw-1", Role::SocialWorker, &["north"]);
        let is_restricted = async || worker.get(&case).ok().await["restricted"] == true;
        app.client("derby", Role::PanelAdministrator).get(&case).await.expect(404);
        send(false).await;
        send(true).await;
        assert!(is_restricted().await);
        let lift = json!({ "restricted": false, "reason": "No longer needed." });
        head(app).put(&format!("{case}/restriction"), lift).if_match("*").ok().await;
        send(true).await;
        assert!(!is_restricted().await);
    }

    async fn a_child_with_a_new_id_and_reference_gets_a_warning(app: &TestApp) {
        assert!(!issues(&sync(app, &child(1)).await).contains(&"case_similar id".to_owned()));
        assert!(issues(&sync(app, &child(2)).await).contains(&"case_similar id".to_owned()));
    }
);

on_both_databases!(
    async fn a_successor_without_a_day_takes_back_no_time_in_care(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        sync(&app, &back()).await;
        set_day("2026-03-05");
        let answer =
            system(&app).post("/external/mosaic/cases", json!({ "cases": [left()] })).ok().await;
        assert_eq!(answer["results"][0]["status"], "held_back");
        assert_eq!(listed(&app, "questions").await, ["care_taken_back"]);
    }

    async fn a_system_that_has_stopped_gives_way_to_its_successor(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let made = extract(&app, "lcs", child(1), "2026-02-25").await;
        set_day("2026-04-15");
        let sent = with_events(&[episode("A", "2025-10-01")]);
        let body =
            json!({ "cases": [sent], "extractedOn": "2026-04-15", "completeKinds": ["review"] });
        system(&app).post("/external/mosaic/cases", body).ok().await;
        assert_eq!(
            overdue_reviews(&app, &made["caseId"]).await,
            ["statutory_first_review_overdue"]
        );
        let left = with_events(&[ended(episode("A", "2025-10-01"), "2026-04-14", "E4A")]);
        extract(&app, "mosaic", left, "2026-04-15").await;
        assert_eq!(extract(&app, "lcs", child(1), "2026-02-25").await["status"], "refused");
        assert_eq!(status(&app, &made).await, "closed");
        assert!(listed(&app, "questions").await.is_empty());
    }
);
