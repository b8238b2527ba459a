//! A front end takes a child through a panel with only forms, and the `id` and `etag` at the top of each response.

use permanence_api::auth::Role::{
    self, HeadOfService, LegalAdviser, PanelAdministrator, PanelChair, SocialWorker,
};
use reqwest::Method;
use serde_json::{Value, json};

use super::council_codes;
use super::desk::{Desk, filled, items};
use crate::databases::TestDatabase;
use crate::support::{Answered, Callers as _, id, text};

pub(super) fn form(record: &Value, operation: &str) -> Option<Value> {
    items(&record["forms"]).find(|it| it["operation"] == operation).map(|it| it["schema"].clone())
}

/// What a form library sends if the user changes nothing.
pub(super) fn unchanged(schema: &Value) -> Value {
    let fields = schema["properties"].as_object().expect("fields").iter();
    let body = fields.filter_map(|(name, it)| Some((name.clone(), it.get("default")?.clone())));
    let body = Value::Object(body.collect());
    assert!(jsonschema::is_valid(schema, &body), "{body} does not fit {schema}");
    body
}

async fn send(desk: &Desk, role: Role, record: &Value, line: &str, body: &Value) -> Answered {
    let (method, path) = line.split_once(' ').expect("a method and a path");
    let method = Method::from_bytes(method.as_bytes()).expect("a method");
    let request = desk.day.by(role).request(method, &path.replace("{}", &id(record)));
    request.if_match(&text(&record["etag"])).json(body).send().await
}

#[tokio::test]
async fn booking_advice_attendance_and_recommendation_are_sent_from_their_forms() {
    let mut recommended = 0;
    for council in council_codes() {
        let database = TestDatabase::sqlite();
        let desk = Desk::before(&database, council).await;
        let (panel, _) = desk.types_of_request().await.remove(0);
        let path = format!("/sittings/{}", desk.sitting(&panel, 0).await);
        let sitting = desk.get(SocialWorker, &path).await;
        assert_eq!(form(&sitting, "recordAttendance"), None, "not for a social worker");
        let mut schema = form(&sitting, "createBooking").expect("a form");
        let case = json!({ "reference": "CH-1", "socialWorker": "test-social_worker" });
        schema["properties"]["caseId"]["const"] =
            desk.post(SocialWorker, "/cases", &case).await["id"].take();
        let booking = desk.post(SocialWorker, "/bookings", &filled(&schema, false)).await;
        assert_eq!(
            [&booking["id"], &booking["etag"]],
            [&booking["booking"]["id"], &booking["booking"]["etag"]]
        );
        let at = format!("/bookings/{}", id(&booking));
        for entry in items(&booking["checklist"]).filter(|it| it["required"] == true) {
            let mut paper = filled(&entry["schema"], false);
            paper["receivedAt"] = json!("2026-03-02T09:00:00Z");
            desk.post(PanelAdministrator, &format!("{at}/papers"), &paper).await;
        }

        let desk = desk.after(&database).await;
        let advice = form(&desk.get(LegalAdviser, &at).await, "recordLegalAdvice").expect("a form");
        desk.post(LegalAdviser, &format!("{at}/legal-advice"), &filled(&advice, true)).await;
        let sitting = desk.get(PanelAdministrator, &path).await;
        let schema = form(&sitting, "recordAttendance").expect("a form");
        let person = |role: &Value| json!({ "role": role, "capacity": "member" });
        let mut list = filled(&schema, true);
        list["present"] =
            items(&panel["posts"]).map(person).chain([person(&json!("social_worker"))]).collect();
        list["present"][0]["interests"] = json!([{ "bookingId": booking["id"], "interest": "Knows the school.", "standsDown": false }]);
        assert!(jsonschema::is_valid(&schema, &list), "{council}: {list}");
        let first = send(&desk, PanelAdministrator, &sitting, "PUT /sittings/{}/attendance", &list)
            .await
            .expect(200)
            .json();
        // A correction begins with all that was recorded.
        let again = unchanged(&form(&first, "recordAttendance").expect("a form"));
        let second = send(&desk, PanelAdministrator, &first, "PUT /sittings/{}/attendance", &again)
            .await
            .expect(200)
            .json();
        assert_eq!(unchanged(&form(&second, "recordAttendance").expect("a form")), again);
        assert_eq!(second["attendance"][0]["interests"], list["present"][0]["interests"]);
        assert_eq!((&again["chair"], &again["apologies"]), (&list["chair"], &list["apologies"]));

        let booking = desk.get(PanelAdministrator, &at).await;
        if let Some(schema) = form(&booking, "recordRecommendation") {
            let line = "POST /bookings/{}/recommendation";
            send(&desk, PanelAdministrator, &booking, line, &filled(&schema, false))
                .await
                .expect(201);
            recommended += 1;
        }
    }
    assert_eq!(recommended, 1, "only one council's first request is for another post to decide");
}

#[tokio::test]
async fn a_task_has_a_title_and_an_address_of_its_own() {
    let database = TestDatabase::sqlite();
    let desk = Desk::before(&database, "derby").await;
    let (panel, request) = desk.types_of_request().await.remove(0);
    let sitting = desk.sitting(&panel, 0).await;
    let booking = desk.book(&sitting, &request).await;
    let desk = desk.after(&database).await;
    desk.attend(&panel, &sitting).await;
    let outcome = desk.outcomes(&booking).await.remove(0);
    let mut decision = filled(&outcome["schema"], false);
    decision["actions"] = json!([{ "action": "call_school", "description": "Ring the school.", "responsibleRole": "social_worker" }]);
    desk.decide(&booking, &outcome, &decision).await;
    let tasks = desk.all("/tasks").await;
    let with = |code: &str| tasks.iter().find(|it| it["followUp"]["code"] == code).expect("a task");
    let about = "(permanent fostering match, panel of 7 April)";
    let visit = format!("Visit the child and explain the decision {about}");
    assert_eq!(with("visit_child")["title"], visit);
    assert_eq!(with("decision_letter")["title"], format!("Send the decision letter {about}"));
    assert_eq!(with("call_school")["title"], "Ring the school.");
    for listed in &tasks {
        let mut own = desk.get(SocialWorker, &format!("/tasks/{}", id(listed))).await;
        assert!(own["followUp"].as_object_mut().expect("a task").remove("notOffered").is_some());
        assert_eq!(own, *listed);
    }
    let (task, line) = (with("call_school"), "POST /follow-ups/{}/completion");
    send(&desk, SocialWorker, task, line, &json!({})).await.expect(200);
    let done = desk.get(SocialWorker, &format!("/tasks/{}", id(task))).await;
    assert_eq!(
        (&done["followUp"]["status"], &done["openDays"]),
        (&json!("completed_on_time"), &Value::Null)
    );
}

#[tokio::test]
async fn a_conflict_names_the_other_record() {
    let database = TestDatabase::sqlite();
    let desk = Desk::before(&database, "derby").await;
    let twice = async |desk: &Desk, path: &str, body: Value| {
        let first = desk.day.post(PanelAdministrator, path, &body).await.expect(201);
        let second = desk.day.post(PanelAdministrator, path, &body).await.expect(409);
        assert_eq!(second.header("location"), first.header("location"), "{path}");
        first
    };
    twice(
        &desk,
        "/people",
        json!({ "name": "Rowan Invented", "kind": "staff", "reference": "sw-1" }),
    )
    .await;
    let case = twice(&desk, "/cases", json!({ "reference": "TWICE-1" })).await.json();
    let sitting = twice(&desk, "/sittings", json!({ "heldOn": "2026-03-25" })).await.json();
    let mut body = json!({
        "caseId": case["id"], "sittingId": sitting["id"], "requestType": "staying_put", "requestedBy": "social_worker",
    });
    let first = twice(&desk, "/bookings", body.clone()).await;
    body["sittingId"] =
        desk.post(PanelAdministrator, "/sittings", &json!({ "heldOn": "2026-04-29" })).await["id"]
            .take();
    let later = desk.post(PanelAdministrator, "/bookings", &body).await;
    let back = json!({ "sittingId": sitting["id"], "reason": "It is urgent." });
    let moved =
        send(&desk, PanelAdministrator, &later, "POST /bookings/{}/relocation", &back).await;
    assert_eq!(moved.expect(409).header("location"), first.header("location"));
    let (panel, request) = desk.types_of_request().await.remove(0);
    let booking = desk.book(&id(&sitting), &request).await;
    let desk = desk.after(&database).await;
    desk.attend(&panel, &id(&sitting)).await;
    let outcome = desk.outcomes(&booking).await.remove(0);
    let body = filled(&outcome["schema"], false);
    let decision = desk.decide(&booking, &outcome, &body).await;
    let again = desk.day.change(PanelChair, &booking, &format!("{booking}/decision"), &body).await;
    assert!(again.expect(409).header("location").ends_with(&id(&decision)));
    twice(&desk, &format!("/sittings/{}/minutes", id(&sitting)), json!({})).await;
}

#[tokio::test]
async fn a_refusal_lists_the_codes_that_are_accepted() {
    let database = TestDatabase::sqlite();
    let desk = Desk::before(&database, "derby").await;
    let sitting =
        desk.post(PanelAdministrator, "/sittings", &json!({ "heldOn": "2026-03-25" })).await;
    let case = desk.post(PanelAdministrator, "/cases", &json!({ "reference": "CH-1" })).await;
    let book = async |request: &str| {
        let body = json!({ "caseId": case["id"], "sittingId": sitting["id"], "requestType": request, "requestedBy": "social_worker" });
        desk.day.post(PanelAdministrator, "/bookings", &body).await
    };
    let message = text(&book("placement_move").await.expect(422).json()["errors"][0]["message"]);
    let (_, codes) = message.split_once("Allowed: ").expect("a list");
    for code in codes.trim_end_matches('.').split(", ") {
        book(code).await.expect(201);
    }
    let fact = format!("/cases/{}/facts/placementOrderOnn", id(&case));
    for (role, path, status, named) in [
        (HeadOfService, fact.as_str(), 404, "Did you mean `placementOrderOn`?"),
        (HeadOfService, "/reports/activity", 404, "Use one of: panel_activity, national_measures"),
        (
            PanelChair,
            "/next-free-sitting?requestType=match",
            400,
            "Use one of: permanent_fostering_match",
        ),
        (PanelChair, "/sittings?panel=garden_panel", 400, "Use one of: permanence_panel"),
        (PanelChair, "/members?role=gardener", 400, "`listCodes` has the codes"),
    ] {
        let refused = desk.day.get(role, path).await.expect(status);
        assert!(refused.text.contains(named), "{}", refused.text);
    }
}
