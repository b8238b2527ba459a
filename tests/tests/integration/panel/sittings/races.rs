//! Of several callers who want the last place, one gets it. If there are places for all, all get one.

use permanence_api::auth::Role;
use serde_json::json;

use super::{PANELS, booking, case, named, slot};
use crate::on_both_databases;
use crate::support::{Callers, Day};

on_both_databases!(
    async fn simultaneous_bookings_share_the_free_slots(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let hours = json!({ "startTime": "13:00", "endTime": "14:30", "slotMinutes": 30 });
            let sitting = panel.sitting(&day, "2026-04-14", hours).await;
            let mut bodies = Vec::new();
            for number in 0..5 {
                let case = case(&day, &format!("CH-{number}")).await;
                bodies.push(booking(&case, &sitting, panel.request_type));
            }
            let sent = bodies
                .iter()
                .map(|body| day.post(Role::PanelAdministrator, "/bookings", body).send());
            let answers = futures_util::future::join_all(sent).await;
            let mut slots = Vec::new();
            for answer in &answers {
                match answer.status {
                    201 => slots.push(slot(&answer.json()).0.to_owned()),
                    _ => named(answer, 409, "/sittingId", "sitting_full"),
                }
            }
            slots.sort();
            assert_eq!(slots, ["13:00", "13:30", "14:00"], "{}", panel.council);
        }
    }

    async fn the_last_place_without_a_slot_goes_to_one_caller(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let sitting = panel.sitting(&day, "2026-04-14", json!({ "capacity": 1 })).await;
            let mut bodies = Vec::new();
            for number in 0..4 {
                let case = case(&day, &format!("CH-{number}")).await;
                bodies.push(booking(&case, &sitting, panel.request_type));
            }
            let sent = bodies
                .iter()
                .map(|body| day.post(Role::PanelAdministrator, "/bookings", body).send());
            let answers = futures_util::future::join_all(sent).await;
            let mut statuses: Vec<u16> = answers.iter().map(|answer| answer.status).collect();
            statuses.sort_unstable();
            assert_eq!(statuses, [201, 409, 409, 409], "{}", panel.council);
        }
    }
);
