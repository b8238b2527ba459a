//! A season that is sent again creates only the sittings that are missing.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{PANELS, Panel, edit};
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

fn season(panel: &Panel, to: &str) -> Value {
    let mut body = json!({
        "panel": panel.panel, "from": panel.days[0], "to": to, "startTime": "13:00", "endTime": "16:00",
        "capacity": 8, "reason": "The spring season.",
    });
    if let Some(anchor) = panel.anchor {
        body["anchorOn"] = anchor.into();
    }
    body
}

on_both_databases!(
    async fn days_of_moved_and_cancelled_sittings_are_known(database: &TestDatabase) {
        for panel in PANELS.iter().filter(|panel| !panel.days.is_empty()) {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let body = season(panel, panel.days[2]);
            let first = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
            let made = first["made"].as_array().expect("sittings");
            let held: Vec<&Value> = made.iter().map(|sitting| &sitting["heldOn"]).collect();
            assert_eq!(held, panel.days, "{}", panel.council);
            for sitting in made {
                assert_eq!(
                    (&sitting["endTime"], &sitting["capacity"]),
                    (&json!("16:00"), &json!(8))
                );
                assert_eq!(sitting["reason"], "The spring season.");
            }
            // Moved twice, so that its first day is neither its date nor the one before.
            edit(&day, &id(&made[1]), &json!({ "heldOn": "2026-09-02" })).await.expect(200);
            edit(&day, &id(&made[1]), &json!({ "heldOn": "2026-09-03" })).await.expect(200);
            edit(&day, &id(&made[2]), &json!({ "status": "cancelled" })).await.expect(200);

            let again = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
            assert_eq!(again["made"], json!([]), "{}: {again}", panel.council);
            assert_eq!(again["existing"], json!(panel.days));
            let known = again["known"].as_array().expect("known days");
            let became = |index: usize| (&known[index]["heldOn"], &known[index]["status"]);
            assert_eq!(became(0), (&json!(panel.days[0]), &json!("scheduled")));
            assert_eq!(became(1), (&json!("2026-09-03"), &json!("scheduled")));
            assert_eq!(became(2), (&json!(panel.days[2]), &json!("cancelled")));
            assert_eq!(known[1]["plannedOn"], panel.days[1]);
            assert_eq!(known[1]["sittingId"], made[1]["id"]);

            // A single sitting can replace the cancelled one, and a longer season adds only its own days.
            let one = json!({ "panel": panel.panel, "heldOn": panel.days[2] });
            day.post(Role::PanelAdministrator, "/sittings", &one).await.expect(201);
            let longer = season(panel, "2026-06-30");
            let more = day.post(Role::PanelAdministrator, "/sittings", &longer).created().await;
            let new = more["made"].as_array().expect("sittings");
            assert!(
                !new.is_empty()
                    && new.iter().all(|one| one["heldOn"].as_str() > Some(panel.days[2])),
                "{more}"
            );
            assert_eq!(more["known"][2]["status"], "scheduled");
        }
    }

    async fn simultaneous_seasons_create_each_sitting_once(database: &TestDatabase) {
        let panel = &PANELS[0];
        let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
        let body = season(panel, "2026-06-30");
        let sent = (0..4).map(|_| day.post(Role::PanelAdministrator, "/sittings", &body).send());
        let answers = futures_util::future::join_all(sent).await;
        let made = |answer: &Value| answer["made"].as_array().map_or(0, Vec::len);
        let counts: Vec<usize> =
            answers.into_iter().map(|answer| made(&answer.expect(201).json())).collect();
        let listed = day.get(Role::PanelAdministrator, "/sittings?limit=200").ok().await;
        let listed = listed["items"].as_array().map_or(0, Vec::len);
        assert_eq!(counts.iter().sum::<usize>(), listed, "{counts:?}");
        assert_eq!(counts.iter().filter(|count| **count > 0).count(), 1, "{counts:?}");
    }
    async fn the_migration_finds_earlier_days_in_the_history(database: &TestDatabase) {
        let panel = &PANELS[1];
        let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
        let sitting = panel.sitting(&day, panel.days[0], json!({})).await;
        for moved in ["2026-04-01", "2026-04-02"] {
            edit(&day, &sitting, &json!({ "heldOn": moved })).await.expect(200);
        }
        let days = "SELECT CAST(held_on AS TEXT) AS line FROM sitting_days ORDER BY held_on";
        let wanted = [panel.days[0], "2026-04-01", "2026-04-02"];
        assert_eq!(database.lines(days).await, wanted);
        // As a database of an earlier format has none.
        database.run("DELETE FROM sitting_days").await;
        let migration = match database.is_postgres() {
            true => include_str!(
                "../../../../../migrations/postgres/2026-12-22-000008_sitting_days/up.sql"
            ),
            false => include_str!(
                "../../../../../migrations/sqlite/2026-12-22-000008_sitting_days/up.sql"
            ),
        };
        for statement in migration.split(';').filter(|text| text.contains("INTO sitting_days")) {
            database.run(statement).await;
        }
        assert_eq!(database.lines(days).await, wanted);
    }
);
