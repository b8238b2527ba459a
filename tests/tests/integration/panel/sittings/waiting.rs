//! A case can wait for a place on a full sitting. The first that waits gets the first place.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{PANELS, Panel, booking, case, edit, slot};
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

/// Books a case, or puts it on the waiting list.
async fn wait(panel: &Panel, day: &Day, reference: &str, sitting: &str) -> Value {
    let case = case(day, reference).await;
    let booking = day.by(Role::PanelAdministrator).booking(&case, sitting, panel.request_type);
    booking.set("waitIfFull", true).request().created().await
}

fn status(view: &Value) -> (&str, &str) {
    let text = |member: &str| view["booking"][member].as_str().unwrap_or_default();
    (text("status"), text("statusReason"))
}

async fn again(day: &Day, booking: &Value) -> Value {
    let path = format!("/bookings/{}", id(&booking["booking"]));
    day.get(Role::PanelAdministrator, &path).ok().await
}

async fn withdraw(day: &Day, booking: &Value) {
    let path = format!("/bookings/{}", id(&booking["booking"]));
    let why = json!({ "reason": "The plan changed." });
    let withdrawal = format!("{path}/withdrawal");
    let done = day.change(Role::PanelAdministrator, &path, &withdrawal, &why).await;
    assert_eq!(status(&done.expect(200).json()).0, "withdrawn");
}

const WAITS: (&str, &str) = ("deferred", "waiting_list");

on_both_databases!(
    async fn the_first_that_waits_gets_the_first_free_place(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let hours = json!({ "startTime": "13:00", "endTime": "14:00", "slotMinutes": 30, "capacity": 1 });
            let sitting = panel.sitting(&day, "2026-04-14", hours).await;
            let first = wait(panel, &day, "CH-1", &sitting).await;
            assert_eq!(
                (status(&first).0, slot(&first).0),
                ("listed", "13:00"),
                "{}",
                panel.council
            );
            let mut waiting = Vec::new();
            for reference in ["CH-2", "CH-3", "CH-4", "CH-5"] {
                let made = wait(panel, &day, reference, &sitting).await;
                assert_eq!((status(&made), slot(&made)), (WAITS, ("", "")));
                waiting.push(made);
            }
            let mut twice = booking(
                &id(&json!({ "id": waiting[0]["booking"]["caseId"] })),
                &sitting,
                panel.request_type,
            );
            twice["waitIfFull"] = true.into();
            day.post(Role::PanelAdministrator, "/bookings", &twice).await.problem(409, "conflict");

            withdraw(&day, &waiting[0]).await;
            withdraw(&day, &first).await;
            let second = again(&day, &waiting[1]).await;
            assert_eq!(
                (status(&second).0, slot(&second).0),
                ("listed", "13:00"),
                "{}",
                panel.council
            );
            assert_eq!(status(&again(&day, &waiting[2]).await), WAITS);
            edit(&day, &sitting, &json!({ "capacity": 2 })).await.expect(200);
            assert_eq!(slot(&again(&day, &waiting[2]).await).0, "13:30");
            assert_eq!(status(&again(&day, &waiting[3]).await), WAITS);
            // Half an hour more does not help while the capacity is the limit.
            edit(&day, &sitting, &json!({ "endTime": "14:30" })).await.expect(200);
            assert_eq!(status(&again(&day, &waiting[3]).await), WAITS);
            edit(&day, &sitting, &json!({ "capacity": null })).await.expect(200);
            assert_eq!(slot(&again(&day, &waiting[3]).await).0, "14:00");
        }
    }

    async fn of_simultaneous_bookings_one_is_listed_and_the_others_wait(database: &TestDatabase) {
        let (panel, council) = (&PANELS[0], PANELS[0].council);
        let day = Day::at(database, council, "2026-03-01T09:30:00Z").await;
        let sitting = panel.sitting(&day, "2026-04-14", json!({ "capacity": 1 })).await;
        let sent = ["CH-1", "CH-2", "CH-3", "CH-4"]
            .map(|reference| wait(panel, &day, reference, &sitting));
        let made = futures_util::future::join_all(sent).await;
        assert_eq!(made.iter().filter(|one| status(one) == WAITS).count(), 3);
        assert_eq!(made.iter().filter(|one| status(one).0 == "listed").count(), 1);
    }
);
