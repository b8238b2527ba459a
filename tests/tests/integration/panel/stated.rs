//! Every record that states a fact about a child reaches the rules, however it was recorded.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{attend, book, booking, case};
use crate::journeys::panel::codes;
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

const PLAN_MISSING: &str = "statutory_permanence_plan_overdue";

/// Records a care event.
pub(crate) async fn event(day: &Day, case: &str, kind: &str, on: &str, details: Value) {
    let body = json!({ "kind": kind, "startedOn": on, "details": details });
    day.post(Role::SocialWorker, &format!("/cases/{case}/care-events"), &body).await.expect(201);
}

/// A child in care whose history is recorded through the API alone, with two reviews.
pub(crate) async fn in_care(day: &Day, reference: &str) -> String {
    let case = case(day, reference).await;
    let episode =
        json!({ "start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR1" });
    event(day, &case, "episode", "2025-05-01", episode).await;
    event(day, &case, "review", "2025-05-20", json!({})).await;
    event(day, &case, "review", "2025-08-12", json!({})).await;
    case
}

/// The codes of the findings on a child, as of today, with their certainty.
async fn drift(day: &Day, case: &str) -> Vec<(String, String)> {
    let path = format!("/exceptions?caseId={case}&limit=200");
    let page = day.get(Role::HeadOfService, &path).ok().await;
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let items = page["items"].as_array().expect("items").iter().map(|item| &item["finding"]);
    items.map(|finding| (text(&finding["code"]), text(&finding["certainty"]))).collect()
}

async fn has(day: &Day, case: &str, code: &str) -> bool {
    drift(day, case).await.iter().any(|(found, _)| found == code)
}

/// A fact of the case, as the API shows it.
async fn fact(day: &Day, case: &str, name: &str) -> (Value, Value) {
    let path = format!("/cases/{case}/facts/{name}");
    let fact = day.get(Role::HeadOfService, &path).ok().await;
    (fact["value"].clone(), fact["source"].clone())
}

on_both_databases!(
    async fn a_plan_ends_the_flag_as_an_event_on_a_form_or_as_a_fact(database: &TestDatabase) {
        let day = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
        let mut cases = Vec::new();
        for reference in ["EVENT", "FORM", "FACT", "NONE"] {
            let case = in_care(&day, reference).await;
            assert!(
                has(&day, &case, PLAN_MISSING).await,
                "{reference}: {:?}",
                drift(&day, &case).await
            );
            cases.push(case);
        }
        let plan =
            json!({ "option": "permanent_fostering", "contingency": ["special_guardianship"] });
        event(&day, &cases[0], "permanence_plan", "2025-08-01", plan).await;
        let form = json!({ "form": "permanence_plan", "content": {
            "permanencePlanOn": "2025-08-01", "option": "permanent_fostering" } });
        let path = format!("/cases/{}/form-submissions", cases[1]);
        day.post(Role::SocialWorker, &path, &form).await.expect(201);
        let path = format!("/cases/{}/facts/permanencePlanOn", cases[2]);
        let body = json!({ "value": "2025-08-01" });
        day.put(Role::SocialWorker, &path, body).await.expect(200);
        for (case, source) in cases.iter().zip(["api", "form", "api"]) {
            assert!(
                !has(&day, case, PLAN_MISSING).await,
                "{source}: {:?}",
                drift(&day, case).await
            );
            assert!(!has(&day, case, "plan_missing_at_second_review").await, "{source}");
            assert_eq!(
                fact(&day, case, "permanencePlanOn").await,
                (json!("2025-08-01"), json!(source))
            );
        }
        assert_eq!(fact(&day, &cases[0], "option").await.0, "permanent_fostering");
        assert_eq!(fact(&day, &cases[0], "contingencyPlanOn").await.0, "2025-08-01");
        assert!(has(&day, &cases[3], PLAN_MISSING).await);
    }
);

on_both_databases!(
    async fn all_facts_are_listed_with_their_source(database: &TestDatabase) {
        let day = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
        let case = in_care(&day, "LIST").await;
        event(&day, &case, "planning_meeting", "2025-06-10", json!({ "outcome": "agreed" })).await;
        event(&day, &case, "planning_meeting", "2025-09-10", json!({})).await;
        event(
            &day,
            &case,
            "assessment",
            "2025-07-01",
            json!({ "assessment": "viability", "outcome": "negative" }),
        )
        .await;
        let list =
            day.get(Role::HeadOfService, &format!("/cases/{case}/facts?limit=200")).ok().await;
        let shown = |name: &str| {
            let items = list["items"].as_array().unwrap();
            items
                .iter()
                .find(|fact| fact["name"] == name)
                .unwrap_or_else(|| panic!("{name}: {list}"))["value"]
                .clone()
        };
        assert_eq!(shown("becameLookedAfterOn"), "2025-05-01");
        assert_eq!(shown("secondStatutoryReviewOn"), "2025-08-12");
        assert_eq!(shown("firstPlanningMeetingOn"), "2025-06-10");
        assert_eq!(shown("lastPlanningMeetingOn"), "2025-09-10");
        assert_eq!(shown("viabilityOutcome"), "negative");
    }
);

on_both_databases!(
    async fn a_booking_and_its_decision_are_facts_about_the_child(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let case = in_care(&day, "PANEL").await;
        let sittings = day.make_sittings("2026-03-01", "2026-04-30").await;
        let (held_on, sitting) = &sittings[0];
        let booked = id(&book(&day, &booking(&case, sitting, "permanent_fostering_match")).await);
        assert_eq!(fact(&day, &case, "panelDate").await, (json!(held_on), json!("panel")));
        day.get(Role::HeadOfService, &format!("/cases/{case}/facts/presentedAtPanelOn"))
            .await
            .problem(404, "not_found");
        let path = format!("/bookings/{booked}");
        let view = day.get(Role::HeadOfService, &path).ok().await;
        for paper in
            view["checklist"].as_array().unwrap().iter().filter(|paper| paper["required"] == true)
        {
            let paper = json!({ "document": paper["document"] });
            day.post(Role::SocialWorker, &format!("{path}/papers"), &paper).await.expect(201);
        }
        drop(day);

        let day = Day::at(database, "derby", &format!("{held_on}T15:30:00Z")).await;
        attend(
            &day,
            sitting,
            &json!({ "chair": "head_of_service_specialist_services", "present": [
            { "role": "head_of_service_specialist_services", "capacity": "member" },
            { "role": "deputy_head_of_service_specialist_services", "capacity": "member" },
            { "role": "iro_representative", "capacity": "member" }
        ] }),
        )
        .await;
        let body = json!({ "outcome": "approved", "rationale": "The carers meet the needs of the child." });
        day.change(Role::PanelChair, &path, &format!("{path}/decision"), &body).await.expect(201);
        assert_eq!(fact(&day, &case, "presentedAtPanelOn").await, (json!(held_on), json!("panel")));
        let (decisions, _) = fact(&day, &case, "panelDecisions").await;
        assert_eq!(
            decisions,
            json!([{ "outcome": "approved", "decidedOn": held_on,
            "requestType": "permanent_fostering_match", "forum": "permanence_panel" }])
        );
    }
);

on_both_databases!(
    async fn an_older_fact_that_no_rule_reads_follows_the_records(database: &TestDatabase) {
        let day = Day::at(database, "east-riding", "2026-03-02T09:30:00Z").await;
        let case = in_care(&day, "CH-1").await;
        let name = "adoptionCountsFrom";
        let listed = day.get(Role::HeadOfService, &format!("/cases/{case}/facts")).items().await;
        assert!(listed.iter().any(|it| it["name"] == name && it["value"] == "2025-05-01"));
        let content = json!({ "heldOn": "2025-08-12", "endorsedOption": "residential" });
        let form = json!({ "form": "review_record", "content": content });
        let path = format!("/cases/{case}/form-submissions");
        day.post(Role::SocialWorker, &path, &form).await.expect(201);
        assert_eq!(fact(&day, &case, name).await.0, "2025-08-12");
        let path = format!("/cases/{case}/facts/{name}");
        day.put(Role::SocialWorker, &path, json!({ "value": "2025-07-01" })).await.expect(200);
        assert_eq!(fact(&day, &case, name).await.0, "2025-07-01");
    }

    async fn a_booking_shows_what_its_request_still_lacks(database: &TestDatabase) {
        let day = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
        let sittings = day.make_sittings("2026-03-20", "2026-04-10").await;
        let case = in_care(&day, "DISCHARGE").await;
        let asked = booking(&case, &sittings[0].1, "care_order_discharge");
        let view = day.post(Role::PanelAdministrator, "/bookings", &asked).created().await;
        let found = codes(&view["findings"]);
        assert!(
            found.contains(&"legal_advice_missing") && found.contains(&"approval_missing"),
            "{view}"
        );
        let path = format!("/bookings/{}", id(&view["booking"]));
        let advice = json!({ "givenBy": "local_authority_lawyer", "kind": "advice_at_meeting", "advice": "The grounds are met." });
        day.post(Role::LegalAdviser, &format!("{path}/legal-advice"), &advice).await.expect(201);
        let view = day.get(Role::HeadOfService, &path).ok().await;
        assert!(!codes(&view["findings"]).contains(&"legal_advice_missing"), "{view}");
        let paper = json!({ "document": "discharge_care_order_referral_form", "approvals": ["team_manager"] });
        let view = day.post(Role::TeamManager, &format!("{path}/papers"), &paper).created().await;
        let lacking = view["findings"]
            .as_array()
            .unwrap()
            .iter()
            .find(|one| one["code"] == "approval_missing");
        assert_eq!(
            lacking.expect("the Service Manager's approval")["clauses"],
            json!(["BRA-PAPERWORK-02"])
        );
    }
);
