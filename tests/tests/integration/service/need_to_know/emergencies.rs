//! The head of service learns of every emergency access.

use permanence_api::auth::Role;
use serde_json::json;

use super::{Derby, admission, heard, tasks};
use crate::on_both_databases;
use crate::support::{TestApp, councils, id};

const CHECK: &str = "check_case_access";

on_both_databases!(
    async fn a_sealed_case_does_not_open_in_an_emergency(database: &TestDatabase) {
        let [case, ..] = heard(database).await;
        let day = Derby::on(database, "2026-04-08").await;
        day.sync("Wren", json!({ "careEvents": [admission(Some(("2026-04-07", "E11")))] })).await;
        let asking = json!({ "reference": "Wren", "reason": "The police ask." });
        let path = format!("/cases/{case}");
        for (person, role) in [
            ("member", Role::PanelMember),
            ("chair", Role::PanelChair),
            ("lawyer", Role::LegalAdviser),
        ] {
            let user = day.user(person, role);
            let refused = user.post("/emergency-access", &asking).await;
            assert!([404, 409].contains(&refused.status), "{person}: {}", refused.text);
            assert!(!refused.text.contains("adopt"), "{}", refused.text);
            user.get(&path).await.expect(404);
        }
        let grant = json!({ "person": "lawyer", "reason": "The police ask." });
        day.head.post(&format!("{path}/access"), grant).created().await;
        day.user("lawyer", Role::LegalAdviser).get(&path).ok().await;
    }

    async fn each_emergency_access_to_a_closed_case_gives_the_head_one_task(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let left = json!({ "careEvents": [admission(Some(("2026-02-27", "E4A")))] });
        day.restrict(&day.child("Wren", left).await).await;
        day.clerk.person("analyst", "Kit Harrow").create().await;
        assert!(tasks(&day.head, CHECK).await.is_empty());
        let asking = json!({ "reference": "Wren", "reason": "The police ask." });
        day.user("analyst", Role::DataAnalyst).post("/emergency-access", &asking).created().await;
        let first = tasks(&day.head, CHECK).await.remove(0);
        assert!(first.to_string().contains("Kit Harrow took emergency access"), "{first}");
        assert!(!first.to_string().contains("police"));

        let day = Derby::on(database, "2026-06-01").await;
        day.user("analyst", Role::DataAnalyst).post("/emergency-access", &asking).created().await;
        assert_eq!(tasks(&day.head, CHECK).await.len(), 2);
        for task in tasks(&day.head, CHECK).await {
            day.head.post(&format!("/follow-ups/{}/completion", id(&task)), json!({})).ok().await;
        }
        assert!(tasks(&Derby::on(database, "2026-06-15").await.head, CHECK).await.is_empty());
    }

    async fn a_loan_that_was_handed_back_does_not_block_emergency_access(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({})).await;
        day.restrict(&case).await;
        let loan = json!({ "person": "iro", "loan": "write", "untilAt": "2026-03-20T17:00:00Z", "reason": "Leave." });
        let loan = day.head.post(&format!("/cases/{case}/access"), loan).created().await;
        let revoke = async |day: &Derby, access: String| {
            let path = format!("/case-access/{access}/revocation");
            day.head.post(&path, json!({ "reason": "No longer needed." })).ok().await;
        };
        revoke(&Derby::on(database, "2026-03-09").await, id(&loan)).await;

        let day = Derby::on(database, "2026-07-09").await;
        let officer = day.user("iro", Role::IndependentReviewingOfficer);
        let asking = json!({ "reference": "Wren", "reason": "The police ask." });
        let taken = officer.post("/emergency-access", &asking).created().await;
        revoke(&day, id(&taken)).await;
        officer.post("/emergency-access", &asking).await.expect(409);
    }

    async fn emergency_access_to_another_teams_case_gives_the_head_the_task(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({})).await;
        let settings = [("PERMANENCE__COUNCILS__DERBY__EMERGENCY_OUTSIDE_SCOPE", "true")];
        let app =
            TestApp::with(database.clone(), councils(), "2026-03-02T22:00:00Z", &settings).await;
        let asking = json!({ "reference": "Wren", "reason": "Missing tonight." });
        let duty = app.user("derby", "duty", Role::SocialWorker, &[]);
        duty.post("/emergency-access", asking).created().await;
        let day = Derby::on(database, "2026-03-09").await;
        assert_eq!(tasks(&day.head, CHECK).await[0]["caseId"], case);
    }
);
