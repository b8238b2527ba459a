//! What depends on the date or the times of a sitting moves with it, and a cancelled sitting can be reinstated.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{PANELS, case, edit, named, reinstate, slot};
use crate::journeys::panel::run_jobs;
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

async fn booked(day: &Day, booking: &Value) -> Value {
    let path = format!("/bookings/{}", id(&booking["booking"]));
    day.get(Role::PanelAdministrator, &path).ok().await
}

on_both_databases!(
    async fn a_reinstated_sitting_has_its_bookings_again(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let hours = json!({ "startTime": "13:00", "endTime": "16:00", "slotMinutes": 30 });
            let sitting = panel.sitting(&day, "2026-04-14", hours).await;
            let later = panel.sitting(&day, "2026-04-21", json!({})).await;
            let stays = panel.book(&day, "CH-1", &sitting).await.expect(201).json();
            let moves = panel.book(&day, "CH-2", &sitting).await.expect(201).json();
            reinstate(&day, &sitting, "It was never cancelled.").await.problem(409, "conflict");
            let cancel = json!({ "status": "cancelled", "reason": "The building is closed." });
            edit(&day, &sitting, &cancel).await.expect(200);
            let path = format!("/bookings/{}", id(&moves["booking"]));
            let to = json!({ "sittingId": later, "reason": "The sitting was cancelled." });
            day.change(Role::PanelAdministrator, &path, &format!("{path}/relocation"), &to)
                .await
                .expect(200);

            let back =
                reinstate(&day, &sitting, "The building is open again.").await.expect(200).json();
            assert_eq!(
                (&back["status"], &back["reason"]),
                (&json!("scheduled"), &json!("The building is open again."))
            );
            let view = booked(&day, &stays).await;
            assert_eq!(
                (&view["booking"]["status"], slot(&view)),
                (&json!("listed"), ("13:00", "13:30"))
            );
            let view = booked(&day, &moves).await;
            assert_eq!(view["booking"]["sittingId"], later);

            // Both reasons are in the history.
            let path = format!("/sittings/{sitting}/history");
            let changes = day.get(Role::PanelAdministrator, &path).ok().await;
            for why in ["The building is closed.", "The building is open again."] {
                assert!(
                    changes["items"]
                        .as_array()
                        .expect("changes")
                        .iter()
                        .any(|one| one["why"] == why),
                    "{changes}"
                );
            }
        }
    }

    async fn a_sitting_is_not_reinstated_onto_another_one(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-01T09:30:00Z").await;
        let sitting = PANELS[1].sitting(&day, "2026-03-25", json!({})).await;
        edit(&day, &sitting, &json!({ "status": "cancelled" })).await.expect(200);
        let other = PANELS[1].sitting(&day, "2026-03-25", json!({})).await;
        reinstate(&day, &sitting, "Both.").await.problem(409, "conflict");
        edit(&day, &other, &json!({ "heldOn": "2026-03-26" })).await.expect(200);
        reinstate(&day, &sitting, "Both.").await.expect(200);
        let refused = edit(&day, &other, &json!({ "heldOn": "2026-03-25" })).await;
        named(&refused, 409, "/heldOn", "day_taken");
        assert!(refused.json()["detail"].as_str().unwrap().contains(&sitting));
    }

    async fn a_panel_sits_twice_on_one_day_at_different_times(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let morning = json!({ "startTime": "12:00", "endTime": "14:00", "slotMinutes": 60 });
            let first = panel.sitting(&day, "2026-04-14", morning).await;
            let mut body = json!({ "panel": panel.panel, "heldOn": "2026-04-14" });
            for start in [json!(null), json!("12:00"), json!("13:59")] {
                body["startTime"] = start;
                let wrong = day.post(Role::PanelAdministrator, "/sittings", &body).await;
                wrong.problem(409, "already_exists");
                assert!(wrong.header("location").ends_with(&format!("/sittings/{first}")));
            }
            let second = panel
                .sitting(&day, "2026-04-14", json!({ "startTime": "14:00", "slotMinutes": 60 }))
                .await;
            for (reference, sitting, start) in
                [("CH-1", &first, "12:00"), ("CH-2", &second, "14:00")]
            {
                let made = panel.book(&day, reference, sitting).await.expect(201).json();
                assert_eq!(slot(&made).0, start);
            }
            named(
                &edit(&day, &first, &json!({ "endTime": "15:00" })).await,
                409,
                "/startTime",
                "day_taken",
            );
        }
    }

    async fn slots_and_deadlines_move_with_the_sitting(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let hours = json!({ "startTime": "13:00", "slotMinutes": 30 });
            let sitting = panel.sitting(&day, "2026-04-14", hours).await;
            let mut made = Vec::new();
            for reference in ["CH-1", "CH-2", "CH-3"] {
                made.push(panel.book(&day, reference, &sitting).await.expect(201).json());
            }
            let before = booked(&day, &made[0]).await;
            let moved =
                edit(&day, &sitting, &json!({ "heldOn": "2026-04-21", "startTime": "13:30" }))
                    .await;
            assert_eq!(moved.expect(200).json()["movedFrom"], "2026-04-14");
            let starts = ["13:30", "14:00", "14:30"];
            for (booking, start) in made.iter().zip(starts) {
                assert_eq!(slot(&booked(&day, booking).await).0, start, "{}", panel.council);
            }
            let after = booked(&day, &made[0]).await;
            assert_eq!(after["heldOn"], "2026-04-21");
            assert!(before["dates"] != after["dates"] || before["dates"] == json!([]), "{after}");
            edit(&day, &sitting, &json!({ "startTime": "13:00" })).await.expect(200);
            assert_eq!(slot(&booked(&day, &made[2]).await).0, "14:00");
        }
    }
    async fn a_ratification_is_due_at_the_next_sitting_as_it_now_is(database: &TestDatabase) {
        let day = Day::at(database, "somerset", "2026-02-27T21:00:00Z").await;
        let first = PANELS[4].sitting(&day, "2026-03-05", json!({})).await;
        let second = PANELS[4].sitting(&day, "2026-03-19", json!({})).await;
        let case = case(&day, "CH-1").await;
        let body = json!({
            "caseId": case, "requestType": "placement_move", "decidedBy": "strategic_manager_resources",
            "reason": "The carer was taken to hospital.", "outcome": "ratified", "timescale": "2026-02-28",
            "rationale": "The child needs a bed tonight.", "facts": { "deputyDirectorAbsent": true }
        });
        day.by(Role::PanelAdministrator)
            .give_post(Role::HeadOfService, "strategic_manager_resources")
            .await;
        let urgent = day.post(Role::HeadOfService, "/urgent-decisions", &body).created().await;
        let due = async || {
            let actions =
                day.by(Role::PanelAdministrator).tasks("code=ratify_urgent_decision").await;
            let action = actions[0]["dueOn"].clone();
            let path = format!("/decisions/{}", id(&urgent));
            let decision = day.get(Role::PanelAdministrator, &path).ok().await;
            assert_eq!(decision["ratification"]["dueOn"], action, "{decision}");
            action
        };
        assert_eq!(due().await, "2026-03-05");
        edit(&day, &first, &json!({ "heldOn": "2026-03-06" })).await.expect(200);
        assert_eq!(due().await, "2026-03-06");
        edit(&day, &first, &json!({ "heldOn": "2026-03-26" })).await.expect(200);
        assert_eq!(due().await, "2026-03-19");
        edit(&day, &second, &json!({ "status": "cancelled" })).await.expect(200);
        assert_eq!(due().await, "2026-03-26");
        reinstate(&day, &second, "The room is free again.").await.expect(200);
        assert_eq!(due().await, "2026-03-19");
    }

    async fn a_deferred_booking_waits_for_the_next_sitting_with_room(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let sitting = panel.sitting(&day, "2026-03-25", json!({})).await;
            let full = panel.sitting(&day, "2026-04-29", json!({ "capacity": 1 })).await;
            let next = panel.sitting(&day, "2026-05-27", json!({})).await;
            panel.book(&day, "CH-0", &full).await.expect(201);
            let made = panel.book(&day, "CH-1", &sitting).await.expect(201).json();
            let path = format!("/bookings/{}", id(&made["booking"]));
            let why = json!({ "reason": "More time." });
            day.change(Role::PanelChair, &path, &format!("{path}/deferral"), &why)
                .await
                .expect(200);
            let target = async || booked(&day, &made).await["target"].clone();
            assert_eq!(
                target().await,
                json!({ "on": "2026-05-27", "sittingId": next }),
                "{}",
                panel.council
            );
            edit(&day, &next, &json!({ "heldOn": "2026-05-28" })).await.expect(200);
            assert_eq!(target().await, json!({ "on": "2026-05-28", "sittingId": next }));
        }
    }
    async fn notices_about_the_old_date_of_a_sitting_are_cancelled(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sitting = PANELS[1].sitting(&day, "2026-03-25", json!({})).await;
        let made = PANELS[1].book(&day, "CH-1", &sitting).await.expect(201).json();
        drop(day);
        // Two weeks before the sitting the reminder is due.
        let day = Day::at(database, "derby", "2026-03-12T09:30:00Z").await;
        run_jobs(database, "derby", "2026-03-12T09:30:00Z", "2026-03-12").await;
        let reminders = async || {
            let view = booked(&day, &made).await;
            let notices = view["notices"].as_array().expect("notices").iter();
            let of = notices.filter(|one| one["code"] == "reminder");
            of.map(|one| (one["dueOn"].clone(), one["status"].clone())).collect::<Vec<_>>()
        };
        let before = reminders().await;
        assert!(
            !before.is_empty()
                && before.iter().all(|(on, status)| on == "2026-03-11" && status != "cancelled"),
            "{before:?}"
        );
        edit(&day, &sitting, &json!({ "heldOn": "2026-04-29" })).await.expect(200);
        let after = reminders().await;
        assert!(after.iter().all(|(_, status)| status == "cancelled"), "{after:?}");
    }
);
