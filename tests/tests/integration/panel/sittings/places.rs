//! No slot lies outside its sitting, no sitting hears more items than it has room for, and the next free one is found.

use permanence_api::auth::Role;
use serde_json::json;

use super::{PANELS, Panel, booking, case, edit, named, slot};
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

on_both_databases!(
    async fn every_slot_ends_by_the_end_of_the_sitting(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let hours = json!({ "startTime": "13:00", "endTime": "16:00", "slotMinutes": 60 });
            let sitting = panel.sitting(&day, "2026-04-14", hours).await;
            let case = case(&day, "CH-0").await;
            let mut body = booking(&case, &sitting, panel.request_type);
            for (start, end, pointer) in [
                ("16:30", None, "/slotStartTime"),
                ("16:00", Some("16:30"), "/slotStartTime"),
                ("15:30", Some("16:01"), "/slotEndTime"),
                ("15:30", None, "/slotStartTime"),
                ("12:30", Some("13:00"), "/slotStartTime"),
            ] {
                body["slotStartTime"] = start.into();
                body["slotEndTime"] = json!(end);
                let wrong = day.post(Role::PanelAdministrator, "/bookings", &body).await;
                named(&wrong, 422, pointer, "outside_the_sitting");
            }
            body["slotStartTime"] = json!(null);
            body["slotEndTime"] = "15:00".into();
            let wrong = day.post(Role::PanelAdministrator, "/bookings", &body).await;
            named(&wrong, 422, "/slotStartTime", "missing_member");

            // Slots are filled from the start to the end, and then the sitting is full.
            for (reference, slots) in [
                ("CH-1", ("13:00", "14:00")),
                ("CH-2", ("14:00", "15:00")),
                ("CH-3", ("15:00", "16:00")),
            ] {
                let made = panel.book(&day, reference, &sitting).await.expect(201).json();
                assert_eq!(slot(&made), slots, "{}", panel.council);
            }
            named(&panel.book(&day, "CH-4", &sitting).await, 409, "/sittingId", "sitting_full");

            // A booking that moves here obeys the same end.
            let other = panel.sitting(&day, "2026-04-21", json!({ "startTime": "13:00" })).await;
            let made = panel.book(&day, "CH-5", &other).await.expect(201).json();
            let path = format!("/bookings/{}", id(&made["booking"]));
            let mut to = json!({ "sittingId": sitting, "reason": "Earlier." });
            let relocation = format!("{path}/relocation");
            let wrong = day.change(Role::PanelAdministrator, &path, &relocation, &to).await;
            named(&wrong, 409, "/sittingId", "sitting_full");
            to["slotStartTime"] = "16:00".into();
            let wrong = day.change(Role::PanelAdministrator, &path, &relocation, &to).await;
            named(&wrong, 422, "/slotStartTime", "outside_the_sitting");

            // The sitting cannot end before its last slot.
            named(
                &edit(&day, &sitting, &json!({ "endTime": "15:30" })).await,
                422,
                "/endTime",
                "slots_outside",
            );
            edit(&day, &sitting, &json!({ "endTime": "17:00" })).await.expect(200);
            let made = day
                .change(
                    Role::PanelAdministrator,
                    &path,
                    &relocation,
                    &json!({
                        "sittingId": sitting, "reason": "An hour more."
                    }),
                )
                .await
                .expect(200)
                .json();
            assert_eq!(slot(&made), ("16:00", "17:00"));
        }
    }

    async fn a_sitting_hears_no_more_items_than_its_capacity(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let sitting = panel.sitting(&day, "2026-04-14", json!({ "capacity": 1 })).await;
            let first = panel.book(&day, "CH-1", &sitting).await.expect(201).json();
            named(&panel.book(&day, "CH-2", &sitting).await, 409, "/sittingId", "sitting_full");
            let path = format!("/bookings/{}", id(&first["booking"]));
            let why = json!({ "reason": "The plan changed." });
            day.change(Role::PanelAdministrator, &path, &format!("{path}/withdrawal"), &why)
                .await
                .expect(200);
            panel.book(&day, "CH-3", &sitting).await.expect(201);
            edit(&day, &sitting, &json!({ "capacity": null })).await.expect(200);
            panel.book(&day, "CH-4", &sitting).await.expect(201);
        }
    }

    async fn a_session_has_an_end_and_a_capacity_of_its_own(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-01T09:30:00Z").await;
        let derby = &PANELS[1];
        let session = |more: &[(&str, serde_json::Value)]| {
            let mut session = json!({ "session": "permanent_fostering" });
            more.iter().for_each(|(name, value)| session[*name] = value.clone());
            json!({ "startTime": "09:30", "endTime": "16:00", "sessions": [session] })
        };
        let mut body = session(&[("endTime", "09:00".into())]);
        body["heldOn"] = "2026-03-25".into();
        let wrong = day.post(Role::PanelAdministrator, "/sittings", &body).await;
        named(&wrong, 422, "/sessions/0/endTime", "outside_the_sitting");
        body["sessions"][0] = json!({ "session": "unknown" });
        let wrong = day.post(Role::PanelAdministrator, "/sittings", &body).await;
        named(&wrong, 422, "/sessions/0/session", "unknown_code");

        let hour =
            [("endTime", json!("11:30")), ("slotMinutes", json!(60)), ("capacity", json!(2))];
        let sitting = derby.sitting(&day, "2026-03-25", session(&hour)).await;
        let made = derby.book(&day, "CH-1", &sitting).await.expect(201).json();
        assert_eq!(slot(&made), ("09:30", "10:30"));
        let made = derby.book(&day, "CH-2", &sitting).await.expect(201).json();
        assert_eq!(slot(&made), ("10:30", "11:30"));
        named(&derby.book(&day, "CH-3", &sitting).await, 409, "/sittingId", "sitting_full");
        // The other sessions still have room, after these items.
        let other = Panel { request_type: "staying_put", ..PANELS[1] };
        let made = other.book(&day, "CH-4", &sitting).await.expect(201).json();
        assert_eq!(slot(&made), ("11:30", "12:00"));
    }

    async fn an_item_returns_to_the_list_only_if_its_place_is_free(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sitting = PANELS[1].sitting(&day, "2026-03-25", json!({ "capacity": 1 })).await;
        let made = PANELS[1].book(&day, "CH-1", &sitting).await.expect(201).json();
        drop(day);
        // The papers of both items are missing, so they come off the list, and the chair can keep only one of them.
        let day = Day::at(database, "derby", "2026-03-19T09:30:00Z").await;
        let other = PANELS[1].book(&day, "CH-2", &sitting).await.expect(201).json();
        let keep = json!({ "requestedBy": "team_manager", "decidedBy": "head_of_service_specialist_services", "reason": "They come today." });
        let paths = [&other, &made].map(|made| format!("/bookings/{}", id(&made["booking"])));
        let kept = async |path: &str| {
            day.change(Role::PanelChair, path, &format!("{path}/removal-override"), &keep).await
        };
        kept(&paths[0]).await.expect(200);
        named(&kept(&paths[1]).await, 409, "/sittingId", "sitting_full");
        let why = json!({ "reason": "Too early." });
        let withdrawal = format!("{}/withdrawal", paths[0]);
        day.change(Role::PanelAdministrator, &paths[0], &withdrawal, &why).await.expect(200);
        kept(&paths[1]).await.expect(200);
    }

    async fn a_morning_session_is_not_filled_in_the_afternoon(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-01T09:30:00Z").await;
        let sitting = PANELS[1].sitting(&day, "2026-03-25", json!({ "startTime": "11:00" })).await;
        let morning = Panel { request_type: "special_guardianship_support", ..PANELS[1] };
        for reference in ["CH-1", "CH-2"] {
            let made = morning.book(&day, reference, &sitting).await.expect(201).json();
            assert_eq!(made["booking"]["session"], "sgo_morning");
        }
        let clerk = day.by(Role::PanelAdministrator);
        let case = clerk.case("CH-3").id().await;
        let third = || clerk.booking(&case, &sitting, morning.request_type);
        named(
            &third().set("session", "sgo_morning").request().await,
            409,
            "/sittingId",
            "sitting_full",
        );
        // The case has no service, so the other session that hears the request takes it.
        assert_eq!(third().create().await["session"], "sgo_afternoon");
    }

    async fn the_next_free_sitting_is_named_with_its_slots(database: &TestDatabase) {
        for panel in &PANELS {
            let day = Day::at(database, panel.council, "2026-03-01T09:30:00Z").await;
            let path = format!("/next-free-sitting?requestType={}", panel.request_type);
            let free = async |path: &str| day.get(Role::SocialWorker, path).ok().await;
            assert_eq!(free(&path).await["sitting"], json!(null));
            let hours = json!({ "startTime": "13:00", "endTime": "15:00", "slotMinutes": 60 });
            let first = panel.sitting(&day, "2026-04-14", hours).await;
            let second = panel.sitting(&day, "2026-04-21", json!({ "capacity": 3 })).await;
            panel.book(&day, "CH-1", &first).await.expect(201);
            let found = free(&path).await;
            assert_eq!(found["sitting"]["id"], first, "{}", panel.council);
            assert_eq!(found["freeSlots"], json!([{ "startTime": "14:00", "endTime": "15:00" }]));
            panel.book(&day, "CH-2", &first).await.expect(201);
            let found = free(&path).await;
            assert_eq!(
                (&found["sitting"]["id"], &found["placesLeft"]),
                (&json!(second), &json!(3))
            );
            let later = free(&format!("{path}&heldFrom=2026-04-22")).await;
            assert_eq!(later["sitting"], json!(null));
            let wrong =
                day.get(Role::SocialWorker, "/next-free-sitting?requestType=unheard_of").await;
            assert_eq!(wrong.status, 400, "{}", wrong.text);
        }
    }
);
