//! A server keeps the calendar, and still follows a change that another server makes.

use permanence_api::auth::Role;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::on_both_databases;
use crate::support::{Client, TestApp, id};

/// Books a new child, and returns the first sitting for which their papers would be in time.
async fn target(client: &Client, sitting: &str) -> Value {
    let case = id(&client.case(&Uuid::now_v7().to_string()).request().created().await);
    let booking = client.booking(&case, sitting, "permanent_fostering_match");
    let booking = booking.set("facts", json!({ "papersReadyAt": "2026-05-01T09:00:00Z" }));
    booking.request().created().await["byClause"]["BRA-BOOKING-01"]["targetPanelOn"].clone()
}

on_both_databases!(
    async fn a_sitting_that_is_added_moved_or_cancelled_elsewhere_counts_at_once(
        database: &TestDatabase,
    ) {
        let apps = [TestApp::on(database.clone()).await, TestApp::on(database.clone()).await];
        let [here, there] =
            apps.each_ref().map(|it| it.client("bradford", Role::PanelAdministrator));
        let late = id(&here.sitting("2026-06-30").request().created().await["made"][0]);
        assert_eq!(target(&here, &late).await, "2026-06-30");

        let early = id(&there.sitting("2026-06-02").request().created().await["made"][0]);
        assert_eq!(target(&here, &late).await, "2026-06-02");
        for (change, expected) in [
            (json!({ "heldOn": "2026-06-09", "reason": "The wrong week." }), "2026-06-09"),
            (json!({ "status": "cancelled", "reason": "No cases." }), "2026-06-30"),
        ] {
            there.patch(&format!("/sittings/{early}"), change).if_match("*").ok().await;
            assert_eq!(target(&here, &late).await, expected);
        }
    }
);
