//! A case is created once, changed only with its current version, and closed once.

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::json;

use super::{CASES, open};
use crate::on_both_servers;
use crate::support::id;

on_both_servers!(
    async fn a_case_is_created_and_read(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        let made = open(&caller, "CH-1", "Finch").await;
        let body = made.json();
        assert_eq!(made.header("location"), format!("{CASES}/{}", id(&body)));
        assert_eq!(made.etag(), "\"v1\"");
        assert_eq!(
            (&body["status"], &body["createdAt"]),
            (&json!("open"), &json!("2026-03-02T09:30:00Z"))
        );
        let read = caller.get(made.header("location")).await.expect(200);
        assert_eq!(read.json(), body);
        let held = caller.get(made.header("location")).header("if-none-match", read.etag()).await;
        assert_eq!((held.status, held.text.as_str()), (304, ""));
    }

    async fn a_reference_is_unique(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        let first = open(&caller, "CH-1", "Finch").await;
        let again = caller.post(CASES, json!({ "reference": "CH-1" })).await;
        assert_eq!(again.problem(409, "already_exists")["errors"][0]["pointer"], "/reference");
        assert_eq!(again.header("location"), first.header("location"));
        let stranger = app.user("derby", "sw-9", Role::SocialWorker, &[]);
        let blind = stranger.post(CASES, json!({ "reference": "CH-1" })).await;
        blind.problem(409, "already_exists");
        assert_eq!(blind.header("location"), "");
        let other = open(&caller, "CH-2", "Heron").await;
        let body = json!({ "reference": "CH-1" });
        caller
            .patch(other.header("location"), body)
            .if_match(other.etag())
            .await
            .problem(409, "already_exists");
        let elsewhere = app.client("bradford", Role::IntegrationClient);
        let path = "/v1/councils/bradford/cases";
        elsewhere.post(path, json!({ "reference": "CH-1" })).await.expect(201);
    }

    async fn a_retry_with_the_same_key_gets_the_first_response(app: &TestApp) {
        let client = app.client("derby", Role::IntegrationClient);
        let ask = |body| client.post(CASES, &body).key("k-1").send();
        let first = ask(json!({ "reference": "CH-1", "team": "north" })).await.expect(201);
        let again = ask(json!({ "reference": "CH-1", "team": "north" })).await.expect(201);
        assert_eq!((&first.text, first.etag()), (&again.text, again.etag()));
        assert_eq!(first.header("location"), again.header("location"));
        ask(json!({ "reference": "CH-2" })).await.problem(422, "key_reused");
        // Keys are separate for each caller.
        let other = app.user("derby", "somebody-else", Role::IntegrationClient, &[]);
        let body = json!({ "reference": "CH-2" });
        other.post(CASES, &body).key("k-1").await.expect(201);
    }

    async fn concurrent_retries_create_one_case(app: &TestApp) {
        let client = app.client("derby", Role::IntegrationClient);
        let ask = || client.post(CASES, json!({ "reference": "CH-1" })).key("k-1").send();
        let answers = futures_util::future::join_all((0..8).map(|_| ask())).await;
        let first = &answers[0].text;
        assert!(answers.iter().all(|answer| answer.status == 201 && answer.text == *first));
    }

    async fn a_change_requires_the_current_version(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        let made = open(&caller, "CH-1", "Finch").await;
        let place = made.header("location");
        let patch = || caller.request(Method::PATCH, place);
        let body = json!({ "team": "south", "sex": null, "why": "The family moved." });
        patch().merge_patch(&body).send().await.problem(428, "precondition_required");
        let changed = patch().if_match("\"v1\"").merge_patch(&body).send().await.expect(200);
        assert_eq!(changed.json()["team"], "south");
        assert_eq!(changed.json()["familyName"], "Finch");
        patch().if_match("\"v1\"").merge_patch(&body).send().await.problem(412, "version_conflict");
        let cleared = patch()
            .if_match("\"v2\"")
            .merge_patch(&json!({ "team": null }))
            .send()
            .await
            .expect(200);
        assert_eq!(cleared.json()["team"], json!(null));
        let same = patch()
            .if_match("\"v3\"")
            .merge_patch(&json!({ "team": null }))
            .send()
            .await
            .expect(200);
        assert_eq!(same.etag(), cleared.etag(), "nothing changed");
        let unknown =
            patch().if_match("\"v3\"").merge_patch(&json!({ "colour": "red" })).send().await;
        unknown.problem(422, "invalid");
        assert_eq!(unknown.faults()[0].0, "/colour");
    }

    async fn of_two_concurrent_changes_one_is_refused(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        let made = open(&caller, "CH-1", "Finch").await;
        let place = made.header("location");
        let change = |team: &'static str| {
            caller.patch(place, json!({ "team": team })).if_match("\"v1\"").send()
        };
        let (east, west) = tokio::join!(change("east"), change("west"));
        let mut statuses = [east.status, west.status];
        statuses.sort_unstable();
        assert_eq!(statuses, [200, 412]);
    }

    async fn a_case_is_closed_only_once(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        let made = open(&caller, "CH-1", "Finch").await;
        let closure = format!("{}/closure", made.header("location"));
        let close = |body| caller.put(&closure, &body).if_match("*").send();
        let early = close(json!({ "reason": "Adopted.", "closedOn": "2026-03-03" })).await;
        early.problem(422, "invalid");
        assert_eq!(early.faults(), [("/closedOn".to_owned(), "in_the_future".to_owned())]);
        let closed = close(json!({ "reason": "Adopted." })).await.expect(200);
        assert_eq!(
            (&closed.json()["status"], &closed.json()["closedOn"]),
            (&json!("closed"), &json!("2026-03-02"))
        );
        close(json!({ "reason": "Again." })).await.problem(409, "conflict");
        caller.put(&closure, json!({ "reason": "x" })).await.problem(428, "precondition_required");
    }
);
