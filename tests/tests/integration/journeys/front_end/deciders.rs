//! Who can record, correct and withdraw the decision of a post.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::desk::filled;
use super::desk::{TODAY, items};
use super::offers::{BEFORE, child, urgent};
use super::pressing::{Office, USERS};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Client, id};

#[tokio::test]
async fn a_chair_who_only_recommends_can_correct_that_and_cannot_fill_in_the_decision() {
    let database = TestDatabase::sqlite();
    let office = Office::open(database.clone(), "east-riding", BEFORE).await;
    let clerk = office.user("clerk");
    clerk
        .person("head", "Hollis Invented")
        .set("roles", ["head_of_childrens_social_care"])
        .create()
        .await;
    let sitting = clerk.sitting(TODAY).set("panel", "permanence_panel").id().await;
    let booking =
        clerk.booking(&child(&clerk, "CH-1").await, &sitting, "child_arrangements_application");
    let path = format!("/bookings/{}", id(&booking.request().created().await["booking"]));
    drop(office);
    let office = Office::open(database, "east-riding", &format!("{TODAY}T15:00:00Z")).await;
    let present = json!({ "present": [{ "role": "panel_chair", "personRef": "chair", "capacity": "member" }] });
    office.user("clerk").put(&format!("/sittings/{sitting}/attendance"), present).ok().await;
    let form = async |user: &str, code: &str| {
        let booking = office.user(user).get(&path).ok().await;
        items(&booking["outcomes"]).find(|it| it["code"] == code).unwrap()["schema"].clone()
    };
    assert_eq!(form("chair", "supported").await["readOnly"], true);
    for (user, may_record) in [("chair", false), ("head", true)] {
        let booking = office.user(user).get(&path).ok().await;
        assert_eq!(items(&booking["offeredOutcomes"]).any(|it| it == "supported"), may_record);
        let input = filled(&form("head", "supported").await, false);
        assert_eq!(jsonschema::is_valid(&form(user, "supported").await, &input), may_record);
    }
    assert_eq!(form("head", "supported").await["readOnly"], Value::Null);
    assert!(
        items(&form("head", "recommend_support").await["required"]).any(|it| it == "decidedBy")
    );

    let chair = office.user("chair");
    let decision =
        |outcome: &str| json!({ "outcome": outcome, "rationale": "The child wants to stay." });
    let made =
        chair.post(&format!("{path}/decision"), decision("recommend_not_support")).created().await;
    let made = format!("/decisions/{}", id(&made));
    assert!(items(&chair.get(&made).ok().await["operations"]).any(|it| it == "correctDecision"));
    let correction = json!({ "reason": "A slip.", "decision": decision("recommend_support") });
    let made = chair.post(&format!("{made}/correction"), correction).created().await;
    // The head of service does not chair this panel.
    let withdrawal = format!("/decisions/{}/withdrawal", id(&made));
    office.user("head").post(&withdrawal, json!({ "reason": "The wrong child." })).ok().await;
    chair.post(&format!("{path}/decision"), decision("recommend_support")).created().await;

    let mut body = filled(&form("head", "supported").await, false);
    body["onBehalfOf"] = json!("Hollis Invented");
    let made = office.user("clerk").post(&format!("{path}/decision"), &body).created().await;
    let mut made = format!("/decisions/{}", id(&made));
    let correction = |decision: &Value| json!({ "reason": "A slip.", "decision": decision });
    assert_eq!(chair.get(&made).ok().await["operations"], json!([]));
    let roles = [Role::PanelChair, Role::PanelAdministrator];
    let token = office.app.mint("chair", &["east-riding"], &roles, &[], 3600);
    let also_clerk = office.app.client_with("east-riding", &token).any_version();
    for (step, body) in [
        ("correction", correction(&decision("deferred"))),
        ("withdrawal", json!({ "reason": "A slip." })),
    ] {
        for user in [&chair, &also_clerk] {
            let refused = user.post(&format!("{made}/{step}"), &body).await.expect(422);
            assert_eq!(refused.faults(), [(String::new(), "post_not_held".to_owned())]);
        }
    }
    for user in ["clerk", "head"] {
        let next = office
            .user(user)
            .post(&format!("{made}/correction"), correction(&body))
            .created()
            .await;
        made = format!("/decisions/{}", id(&next));
    }
}

on_both_databases!(
    async fn an_urgent_decision_belongs_to_the_holders_of_its_post(database: &TestDatabase) {
        const POST: &str = "deputy_director_children_and_families";
        let office = Office::open(database.clone(), "somerset", BEFORE).await;
        let (clerk, head) = (office.user("clerk"), office.user("head"));
        let successor =
            office.app.user("somerset", "successor", Role::HeadOfService, &[]).any_version();
        let case = child(&clerk, "CH-1").await;
        let is_offered = async |user: &Client, case: &str| {
            let read = user.get(&format!("/cases/{case}")).ok().await;
            let overview = user.get(&format!("/cases/{case}/overview")).ok().await;
            let offers =
                |case: &Value| items(&case["operations"]).any(|it| it == "recordUrgentDecision");
            assert_eq!(offers(&read), offers(&overview["case"]));
            offers(&read)
        };
        let mut body = urgent("placement_move", "ratified");
        body["caseId"] = json!(case);
        assert!(!is_offered(&head, &case).await);
        head.post("/urgent-decisions", &body).await.expect(422);
        clerk.person("head", "Hollis Invented").set("roles", [POST]).create().await;
        assert!(is_offered(&head, &case).await);
        let made = head.post("/urgent-decisions", &body).created().await;
        assert_eq!(made["operations"], json!(["withdrawDecision", "correctDecision"]));

        let (path, reason) =
            (format!("/decisions/{}/withdrawal", id(&made)), json!({ "reason": "A slip." }));
        clerk.post(&path, &reason).await.expect(403);
        successor.post(&path, &reason).ok().await;

        // An appointment to a panel gives a post too.
        let [clerk, chair] =
            [USERS[0], USERS[1]].map(|(name, role)| office.app.user("derby", name, role, &[]));
        let reader = [Role::PanelChair, Role::IndependentReviewingOfficer];
        let reader = office
            .app
            .client_with("derby", &office.app.mint("chair", &["derby"], &reader, &[], 3600));
        let case = child(&clerk, "CH-1").await;
        let sitting = clerk.sitting("2026-03-25").id().await;
        clerk.booking(&case, &sitting, "special_guardianship_support").create().await;
        assert!(!is_offered(&reader, &case).await);
        let term = json!({ "role": "head_of_service_specialist_services", "name": "Sam Invented", "personRef": "chair" });
        clerk.post("/members", term).created().await;
        assert!(is_offered(&reader, &case).await);
        let mut body = urgent("special_guardianship_support", "approved");
        body["caseId"] = json!(case);
        body["decidedBy"] = json!("head_of_service_specialist_services");
        chair.post("/urgent-decisions", body).created().await;
    }
);
