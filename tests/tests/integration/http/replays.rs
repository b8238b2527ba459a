//! A request that creates something and is repeated with the same idempotency key creates it once and returns the first
//! response.

use permanence_api::auth::Role;
use permanence_api::plugins::Councils;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::host::workshop::{c_plugin_with, council, settings};
use crate::http::anytown::{anytown, at, open};
use crate::journeys::panel::run_jobs;
use crate::on_both_databases;
use crate::support::{Callers, Day, Spec, TestApp, id};

/// Sends each request three times with the same key and asserts that the responses are identical. A different request
/// with that key must be rejected.
struct Twice<'a> {
    day: &'a Day,
    seen: Vec<&'static str>,
}

impl Twice<'_> {
    async fn send(
        &mut self,
        operation: &'static str,
        role: Role,
        path: &str,
        version: Option<&str>,
        body: &Value,
        status: u16,
    ) -> Value {
        let send = async |body: &Value| {
            let asked = self.day.post(role, path, body).key(operation);
            match version {
                Some(etag) => asked.if_match(etag).send().await,
                None => asked.send().await,
            }
        };
        let first = send(body).await.expect(status);
        let reordered: Value =
            body.as_object().expect("a body").clone().into_iter().rev().collect();
        // An import is not read into memory, so it has to be the same bytes.
        for body in [body, if operation == "createImport" { body } else { &reordered }] {
            let again = send(body).await.expect(status);
            assert_eq!(again.text, first.text, "{operation}");
            assert_eq!(again.header("location"), first.header("location"), "{operation}");
            assert_eq!(again.etag(), first.etag(), "{operation}");
        }
        let mut other = body.clone();
        if let Some((_, member)) =
            other.as_object_mut().expect("a body").iter_mut().find(|(name, _)| {
                ["reference", "reason", "rationale", "location", "requestedBy"]
                    .contains(&name.as_str())
            })
        {
            // The reason for a redaction is one of a few codes.
            let is_code = operation == "createRedaction";
            *member = if is_code { "entered_in_error" } else { "something_else" }.into();
            send(&other).await.problem(422, "key_reused");
        }
        self.seen.push(operation);
        first.json()
    }
}

async fn etag(day: &Day, path: &str) -> String {
    day.by(Role::HeadOfService).version(path).await
}

/// Repeats the requests that create records required by a policy.
async fn records(database: &TestDatabase) -> Vec<&'static str> {
    let app = anytown(database).await;
    let case = open(&app, "CH-9").await;
    let day = Day { app, council: "anytown" };
    let mut twice = Twice { day: &day, seen: Vec::new() };
    let spec = Spec::of_this_build();
    let said = |operation: &str| {
        let operation = spec.operation(operation);
        operation.body_example().expect("an example")
    };
    let fact = at(&format!("/cases/{case}/facts/becameLookedAfterOn"));
    let fact = day.app.put(&fact).token(&day.token(Role::IntegrationClient));
    let since = json!({ "value": "2025-09-01" });
    fact.json(&since).send().await.expect(200);
    let of_case = |rest: &str| format!("/cases/{case}/{rest}");
    for (operation, role, path) in [
        ("appointMember", Role::PanelAdministrator, "/members".to_owned()),
        ("submitForm", Role::HeadOfService, of_case("form-submissions")),
        ("submitCouncilForm", Role::HeadOfService, "/form-submissions".to_owned()),
        ("recordTrackerEntry", Role::HeadOfService, of_case("tracker-entries")),
        ("createExceptionReport", Role::HeadOfService, of_case("exception-reports")),
    ] {
        twice.send(operation, role, &path, None, &said(operation), 201).await;
    }
    let body = json!({ "caseId": case, "description": "Visit the carers." });
    twice.send("createAction", Role::HeadOfService, "/actions", None, &body, 201).await;
    let clerk = day.by(Role::PanelAdministrator);
    let term =
        json!({ "role": "panel_chair", "name": "Kit Invented", "personRef": "test-panel_member" });
    clerk.post("/members", term).created().await;
    let path = format!("/sittings/{}/apologies", clerk.sitting("2026-06-24").id().await);
    let body = json!({ "reason": "In court." });
    twice.send("sendApologies", Role::PanelMember, &path, None, &body, 201).await;
    twice.seen
}

on_both_databases!(
    async fn a_repeated_creation_creates_one_record(database: &TestDatabase) {
        let mut rulebook: Value =
            serde_json::from_str(include_str!("../../../data/policies/brings-back.json"))
                .expect("JSON");
        rulebook["editions"][0]["panels"][0]["recommends"] = json!({ "to": ["head_of_service"] });
        let councils = tokio::task::spawn_blocking(move || {
            let library = c_plugin_with(&[], &rulebook.to_string());
            std::iter::once(council(&settings(&[&library]))).collect::<Councils>()
        });
        let councils = councils.await.expect("the plugin loads");
        let app = TestApp::with(database.clone(), councils, "2026-03-02T09:30:00Z", &[]).await;
        let day = Day { app, council: "anytown" };
        let mut twice = Twice { day: &day, seen: Vec::new() };

        let body = json!({ "reference": "CH-1" });
        let case =
            id(&twice.send("createCase", Role::HeadOfService, "/cases", None, &body, 201).await);
        let body = json!({ "kind": "review", "startedOn": "2026-02-02", "details": {} });
        let path = format!("/cases/{case}/care-events");
        twice.send("createCareEvent", Role::HeadOfService, &path, None, &body, 201).await;
        let file = json!({ "name": "reviews.csv", "content": "CHILD,DOB,REVIEW,REVIEW_CODE\r\nA1,04/05/2017,12/11/2024,PN1\r\n" });
        let body = json!({ "kind": "ssda903", "dryRun": true, "files": [file] });
        twice.send("createImport", Role::IntegrationClient, "/imports", None, &body, 202).await;
        let body = json!({ "heldOn": "2026-03-02", "location": "Room 2" });
        let made = twice
            .send("createSitting", Role::PanelAdministrator, "/sittings", None, &body, 201)
            .await;
        let (sitting, panel) = (id(&made["made"][0]), made["made"][0]["panel"].clone());
        let body = json!({ "caseId": case, "sittingId": sitting, "requestType": "staying_put", "requestedBy": "social_worker" });
        let made = twice
            .send("createBooking", Role::PanelAdministrator, "/bookings", None, &body, 201)
            .await;
        let item = format!("/bookings/{}", id(&made["booking"]));
        let body = json!({ "document": "care_plan", "reference": "doc-1" });
        twice
            .send(
                "submitPaperwork",
                Role::PanelAdministrator,
                &format!("{item}/papers"),
                None,
                &body,
                201,
            )
            .await;
        let body = json!({ "givenBy": "local_authority_lawyer", "advice": "None is needed." });
        twice
            .send(
                "recordLegalAdvice",
                Role::LegalAdviser,
                &format!("{item}/legal-advice"),
                None,
                &body,
                201,
            )
            .await;
        let person = json!({ "reference": "sw-9", "name": "Rowan Ashdown", "kind": "staff" });
        twice.send("createPerson", Role::PanelAdministrator, "/people", None, &person, 201).await;
        let body = json!({ "url": "https://systems.example.org/permanence" });
        twice.send("createWebhook", Role::IntegrationClient, "/webhooks", None, &body, 201).await;
        let body = json!({ "description": "For the shared calendar.", "panel": panel });
        twice
            .send(
                "createCalendarFeed",
                Role::PanelAdministrator,
                "/calendar-feeds",
                None,
                &body,
                201,
            )
            .await;
        let body = json!({ "outcome": "ratified", "rationale": "It is right for the child." });
        let version = etag(&day, &item).await;
        let path = format!("{item}/recommendation");
        twice
            .send("recordRecommendation", Role::PanelChair, &path, Some(&version), &body, 201)
            .await;
        let version = etag(&day, &item).await;
        let made = twice
            .send(
                "recordDecision",
                Role::PanelChair,
                &format!("{item}/decision"),
                Some(&version),
                &body,
                201,
            )
            .await;
        let decision = format!("/decisions/{}", id(&made));
        let version = etag(&day, &decision).await;
        let body = json!({ "reason": "The reasons were incomplete.", "decision": body });
        twice
            .send(
                "correctDecision",
                Role::PanelChair,
                &format!("{decision}/correction"),
                Some(&version),
                &body,
                201,
            )
            .await;
        let body = json!({
            "caseId": case, "requestType": "placement_move", "decidedBy": "head_of_service", "outcome": "ratified",
            "reason": "It could not wait.", "rationale": "It is right for the child."
        });
        let made = twice
            .send(
                "recordUrgentDecision",
                Role::HeadOfService,
                "/urgent-decisions",
                None,
                &body,
                201,
            )
            .await;
        let urgent = format!("/decisions/{}", id(&made));
        let body = json!({ "caseId": case, "sittingId": sitting, "requestType": "placement_move", "requestedBy": "social_worker" });
        let made = day.post(Role::PanelAdministrator, "/bookings", &body).created().await;
        let version = etag(&day, &urgent).await;
        let body = json!({
            "bookingId": id(&made["booking"]),
            "decision": { "outcome": "ratified", "rationale": "The panel agrees.", "decidedOn": "2026-03-02" }
        });
        let path = format!("{urgent}/ratification");
        twice
            .send("ratifyUrgentDecision", Role::PanelChair, &path, Some(&version), &body, 201)
            .await;

        let path = format!("/sittings/{sitting}/minutes");
        twice.send("draftMinutes", Role::PanelAdministrator, &path, None, &json!({}), 201).await;
        let officer = Role::DataProtectionOfficer;
        let path = format!("/cases/{case}/care-events");
        let event = json!({ "kind": "planning_meeting", "startedOn": "2025-02-03" });
        let event = day.post(Role::PanelAdministrator, &path, &event).created().await;
        let body = json!({ "caseId": case, "scope": "record", "recordId": event["id"], "reason": "wrong_child" });
        twice.send("createRedaction", officer, "/redactions", None, &body, 201).await;
        let body = json!({ "caseId": case, "reason": "A claim for damages." });
        twice.send("createHold", officer, "/holds", None, &body, 201).await;
        let path = format!("/cases/{case}/restriction");
        let version = etag(&day, &path).await;
        let body = json!({ "restricted": true, "people": [], "reason": "A child of staff." });
        day.put(Role::HeadOfService, &path, &body).if_match(&version).await.expect(200);
        let body = json!({ "person": "sw-9", "reason": "Works with the child." });
        twice
            .send(
                "grantCaseAccess",
                Role::HeadOfService,
                &format!("/cases/{case}/access"),
                None,
                &body,
                201,
            )
            .await;
        let body = json!({ "reference": "CH-1", "reason": "The child is missing." });
        twice
            .send(
                "takeEmergencyAccess",
                Role::PanelAdministrator,
                "/emergency-access",
                None,
                &body,
                201,
            )
            .await;

        let mut seen = twice.seen;
        drop(day);
        seen.extend(records(database).await);
        let mut wanted: Vec<String> = Spec::of_this_build()
            .operations()
            .into_iter()
            .filter(|operation| {
                operation.said.to_string().to_lowercase().contains("\"name\":\"idempotency-key\"")
            })
            .map(|operation| operation.id)
            .collect();
        wanted.sort();
        seen.sort_unstable();
        assert_eq!(seen, wanted, "every operation with an idempotency key must be tested here");
    }

    async fn an_expired_key_is_deleted_and_can_be_used_again(database: &TestDatabase) {
        let first = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let body = json!({ "heldOn": "2026-03-25" });
        first.post(Role::PanelAdministrator, "/sittings", &body).key("one").await.expect(201);
        drop(first);
        let early = run_jobs(database, "derby", "2026-03-03T09:00:00Z", "2026-03-03").await;
        assert!(early.ends_with(" 0 expired keys deleted"), "{early}");
        let late = run_jobs(database, "derby", "2026-03-03T10:00:00Z", "2026-03-03").await;
        assert!(late.ends_with(" 1 expired keys deleted"), "{late}");
        let next = Day::at(database, "derby", "2026-03-03T10:00:00Z").await;
        next.post(Role::PanelAdministrator, "/sittings", &body)
            .key("one")
            .await
            .problem(409, "already_exists");
    }
);
