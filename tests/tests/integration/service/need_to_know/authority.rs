//! A chair runs the panel, and cannot raise anyone's authority.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Derby, MATCH, appoint};
use crate::on_both_databases;
use crate::support::{Answered, id};

#[track_caller]
fn assert_refused(response: &Answered, pointers: &[&str]) {
    let expected: Vec<(String, String)> =
        pointers.iter().map(|it| ((*it).into(), "post_not_held".into())).collect();
    assert_eq!(response.faults(), expected);
}

fn head() -> Value {
    json!({ "reference": "chair", "name": "Rowan Ashdown", "kind": "staff", "roles": ["head_of_service"] })
}

fn term(person: &str) -> Value {
    json!({ "role": "iro_representative", "name": "Kit Harrow", "personRef": person, "toOn": "2026-12-31" })
}

on_both_databases!(
    async fn a_chair_changes_people_but_not_their_posts_ids_or_last_day(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let chair = day.user("chair", Role::PanelChair);
        assert_refused(&chair.post("/people", head()).await, &[""]);
        appoint(&day, "chair", "2026-03-02", None).await;
        assert_refused(&chair.post("/people", head()).await, &["/reference", "/roles"]);
        chair.post("/people", json!({ "name": "Jo Marsh", "kind": "other" })).created().await;

        let leaver = day.clerk.person("leaver", "Sam Example").set("roles", ["team_manager"]);
        let path = format!("/people/{}", leaver.set("leftOn", "2026-02-27").id().await);
        for (field, value) in [
            ("leftOn", Value::Null),
            ("leftOn", json!("2027-01-01")),
            ("reference", json!("chair")),
            ("externalRefs", json!([{ "system": "lcs", "id": "7" }])),
            ("roles", json!(["head_of_service"])),
            ("team", json!("south")),
        ] {
            let refused = chair.patch(&path, json!({ field: value })).await;
            assert_refused(&refused, &[&format!("/{field}")]);
        }
        let same =
            json!({ "phone": "01632 960104", "roles": ["team_manager"], "reference": "leaver" });
        assert_eq!(chair.patch(&path, same).ok().await["phone"], "01632 960104");

        let roles = [Role::PanelChair, Role::PanelAdministrator];
        let both =
            day.app.client_with("derby", &day.app.mint("chair", &["derby"], &roles, &[], 3600));
        both.post("/people", head()).created().await;
    }

    async fn a_chair_appoints_others_and_attendance_gives_no_post(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        appoint(&day, "chair", "2026-03-02", None).await;
        let chair = day.user("chair", Role::PanelChair);
        assert_refused(&chair.post("/members", term("chair")).await, &["/personRef"]);
        let other = chair.post("/members", term("member")).created().await;
        let path = format!("/members/{}", id(&other));
        let own = json!({ "personRef": "chair" });
        assert_refused(&chair.patch(&path, &own).await, &["/personRef"]);
        day.clerk.patch(&path, &own).ok().await;
        assert_refused(&chair.patch(&path, json!({ "toOn": null })).await, &["/toOn"]);
        chair.patch(&path, json!({ "toOn": "2026-06-30" })).ok().await;

        // In Derby the chair's post is itself that of a head of service.
        let clerk = day.app.client("bradford", Role::PanelAdministrator);
        let chair = day.app.user("bradford", "chair", Role::PanelChair, &[]).any_version();
        let sitting = clerk.sitting("2026-03-10").id().await;
        let case = clerk.case("CH-1").id().await;
        clerk.booking(&case, &sitting, MATCH).create().await;
        let seat = json!({ "role": "head_of_service", "capacity": "member", "personRef": "chair" });
        clerk.clone().any_version().attend(&sitting, &json!({ "present": [seat] })).await;
        chair.attend(&sitting, &json!({ "present": [seat] })).await;
        let urgent = json!({ "caseId": case, "requestType": MATCH, "decidedBy": "head_of_service",
            "outcome": "approved", "rationale": "It cannot wait." });
        assert_refused(&chair.post("/urgent-decisions", urgent).await, &["/decidedBy"]);
    }
);
