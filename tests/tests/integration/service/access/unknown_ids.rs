//! The id of a hidden record, or of another council's, gets the response of an unknown one.

use permanence_api::auth::Role;
use serde_json::json;

use crate::on_both_databases;
use crate::support::{NOW, TestApp, councils};

on_both_databases!(
    async fn a_hidden_booking_is_put_like_an_unknown_one(database: &TestDatabase) {
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let clerk = app.client("derby", Role::PanelAdministrator);
        let booking = json!({
            "caseId": clerk.case("CH-1").id().await, "sittingId": clerk.sitting("2026-03-25").id().await,
            "requestType": "permanent_fostering_match", "requestedBy": "social_worker",
        });
        clerk.put("/external/lcs/bookings/known", &booking).ok().await;
        let stranger = app.client("derby", Role::SocialWorker);
        let hidden = stranger.put("/external/lcs/bookings/known", &booking).await.expect(422);
        let unknown = stranger.put("/external/lcs/bookings/other", &booking).await.expect(422);
        assert_eq!(hidden.faults(), unknown.faults());
    }

    async fn a_case_of_another_council_has_no_audit_events(database: &TestDatabase) {
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let [derby, dudley] =
            ["derby", "dudley"].map(|it| app.client(it, Role::PanelAdministrator));
        let case = derby.case("CH-1").id().await;
        derby.case("CH-2").create().await;
        derby.all("/cases").await;
        for number in 0..8 {
            dudley.case(&format!("CH-{number}")).create().await;
        }
        let officer = app.client("dudley", Role::DataProtectionOfficer);
        let events = officer.get(&format!("/audit-events?caseId={case}")).items().await;
        assert!(events.is_empty(), "{events:?}");
    }
);
