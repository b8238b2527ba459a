//! The generated C# client sends null or false for each field that a program has not set. No such field changes.

use super::*;

/// The `User-Agent` of a program that has replaced that of the client.
const RENAMED: &str = "case-system/2.1";

/// A patch as the manual has it, with `Clear = []`.
fn patch(model: &str, set: &Value) -> Value {
    csharp(model, with(json!({ "clear": [] }), set))
}

on_both_databases!(
    async fn it_needs_clear_and_its_own_user_agent(database: &TestDatabase) {
        let (_app, user) = administrator(database).await;
        let case = user.create("/cases", &child("CH-1")).await;
        let without_clear = csharp("CaseUpdate", json!({ "team": "south" }));
        let mut omitted = without_clear.clone();
        omitted.as_object_mut().unwrap().remove("clear");
        for body in [&without_clear, &omitted] {
            assert_eq!(user.refusal(CSHARP, &case, body).await, "/clear required");
        }
        let explicit = with(without_clear, &json!({ "clear": ["socialWorker"] }));
        for body in [&omitted, &explicit] {
            let faults = user.refusal(RENAMED, &case, body).await;
            assert_eq!(
                faults,
                "/externalRefs invalid_value, /people invalid_value, /why invalid_value"
            );
        }
        assert_eq!(
            user.changes(CSHARP, &case, &explicit).await,
            json!({ "socialWorker": null, "team": "south" })
        );
    }

    async fn it_changes_only_what_was_set(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let admin = User(app.client("derby", Role::PanelAdministrator));
        let person = json!({ "name": "Rowan Ashdown", "kind": "staff", "team": "north", "email": "rowan@example.org" });
        let post = admin.0.get("").ok().await["panels"][0]["posts"][0].clone();
        let member = json!({ "role": post, "name": "Rowan Ashdown", "fromOn": "2026-01-05", "toOn": "2027-01-04",
            "independent": true });
        let sitting = json!({ "heldOn": "2026-03-25", "location": "Room 1", "capacity": 8 });
        let sitting = admin.0.post("/sittings", &sitting).created().await;
        let sitting = format!("/sittings/{}", sitting["made"][0]["id"].as_str().expect("an id"));
        for (model, path, name) in [
            ("CaseUpdate", admin.create("/cases", &child("CH-1")).await, "service"),
            ("PersonUpdate", admin.create("/people", &person).await, "note"),
            ("MemberUpdate", admin.create("/members", &member).await, "note"),
        ] {
            let set = json!({ name: "Duty" });
            let sent = patch(model, &set);
            admin.refusal(RENAMED, &path, &sent).await;
            assert_eq!(admin.changes(CSHARP, &path, &sent).await, set, "{model}");
            assert_eq!(admin.changes(CSHARP, &path, &sent).await, json!({}), "{model} again");
            // A program that assigns null sends nothing but nulls.
            let nulls = patch(model, &json!({}));
            assert_eq!(admin.changes(CSHARP, &path, &nulls).await, json!({}), "{model}");
            let nulls = csharp(model, json!({}));
            assert_eq!(admin.refusal(CSHARP, &path, &nulls).await, "/clear required", "{model}");
        }
        let sent = patch("SittingUpdate", &json!({ "location": "Room 2" }));
        admin.refusal(RENAMED, &sitting, &sent).await;
        let changed = admin.patch_from(CSHARP, &sitting, &sent).await.expect(200).json();
        assert_eq!((&changed["location"], &changed["capacity"]), (&json!("Room 2"), &json!(8)));
    }

    async fn it_keeps_a_care_history(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let system = User(app.client("derby", Role::IntegrationClient));
        let events = format!("{}/care-events", system.create("/cases", &child("CH-1")).await);
        for (kind, details, set) in [
            (
                "episode",
                json!({ "legalStatus": "C2", "placement": "U6" }),
                json!({ "legalStatus": "C2", "placement": "U4" }),
            ),
            (
                "review",
                json!({ "participation": "PN1", "note": "At home." }),
                json!({ "participation": "PN2" }),
            ),
            (
                "permanence_plan",
                json!({ "option": "adoption", "orders": ["placement_order"] }),
                json!({ "timescale": "a year" }),
            ),
            (
                "sibling",
                json!({ "person": "P-1", "livesWithChild": true }),
                json!({ "relationship": "sister" }),
            ),
        ] {
            let sent = json!({ "kind": kind, "startedOn": "2025-09-01", "details": csharp("CareEventDetails", details.clone()) });
            let event = system.create(&events, &csharp("CareEventCreate", sent)).await;
            assert_eq!(system.0.get(&event).await.json()["details"], details);
            let sent = patch(
                "CareEventUpdate",
                &json!({ "details": csharp("CareEventDetails", set.clone()) }),
            );
            system.refusal(RENAMED, &event, &sent).await;
            assert_eq!(
                system.changes(CSHARP, &event, &sent).await,
                json!({ "details": with(details, &set) })
            );
        }

        let details = json!({ "person": "P-2", "livesWithChild": true, "note": "Twins." });
        let event = system.create(&events, &json!({ "kind": "sibling", "details": details })).await;
        let unset =
            patch("CareEventUpdate", &json!({ "details": csharp("CareEventDetails", json!({})) }));
        assert_eq!(system.changes(CSHARP, &event, &unset).await, json!({}));
        let sent = with(unset, &json!({ "clear": ["details/livesWithChild", "details/note"] }));
        let left = json!({ "details": { "person": "P-2", "livesWithChild": false } });
        assert_eq!(system.changes(CSHARP, &event, &sent).await, left);
        for (body, error) in [
            (json!({ "details": { "notes": null } }), "/details/notes unknown_member"),
            (json!({ "details": { "source": { "id": "7" } } }), "/details/source unknown_member"),
            (
                json!({ "details": { "byFormerFosterCarer": true } }),
                "/details/byFormerFosterCarer not_of_this_kind",
            ),
            (json!({ "clear": ["kind"] }), "/clear/0 invalid_value"),
            (json!({ "endedOn": "2026-01-05", "clear": ["endedOn"] }), "/clear/0 contradiction"),
        ] {
            assert_eq!(system.refusal(BROWSER, &event, &body).await, error);
        }
    }
);

#[tokio::test]
async fn under_another_name_it_does_not_erase_minutes() {
    let (_app, user) = administrator(&TestDatabase::sqlite()).await;
    let sent = patch("MinutesUpdate", &json!({}));
    let answer =
        user.patch_from(RENAMED, "/minutes/01980f0e-8a70-7c55-9d36-1b1f5a8f0c11", &sent).await;
    assert_eq!(answer.expect(422).json()["errors"][0]["code"], "contradiction");
}
