//! An upsert clears what it names.

use super::*;

on_both_databases!(
    async fn an_upsert_ends_an_allocation_and_records_a_leaver(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let (system, worker) = (
            User(app.client("derby", Role::IntegrationClient)),
            User(app.client("derby", Role::SocialWorker)),
        );
        let path = "/external/lcs/cases/1";
        system.0.put(path, child("CH-1")).ok().await;
        system.0.put(path, csharp("CaseCreate", json!({ "reference": "CH-1" }))).ok().await;
        worker.0.get(path).await.expect(200);
        let ending = json!({ "reference": "CH-1", "clear": ["socialWorker"] });
        let ended = system.0.put(path, &ending).ok().await;
        assert_eq!((&ended["socialWorker"], &ended["team"]), (&Value::Null, &json!("north")));
        worker.0.get(path).await.expect(404);
        let version = system.0.get(path).await.etag().to_owned();
        system.0.put(path, &ending).ok().await;
        assert_eq!(system.0.get(path).await.etag(), version);
        for (body, code) in [
            (with(child("CH-1"), &ending), "contradiction"),
            (json!({ "reference": "CH-1", "clear": ["worker"] }), "invalid_value"),
        ] {
            let refused = system.0.put(path, &body).await.expect(422);
            assert_eq!(refused.faults(), [("/clear/0".to_owned(), code.to_owned())]);
        }

        let person = json!({ "name": "Rowan Ashdown", "kind": "staff" });
        for (more, left_on) in [
            (json!({ "leftOn": "2026-02-20" }), json!("2026-02-20")),
            (json!({ "leftOn": null }), json!("2026-02-20")),
            (json!({ "clear": ["leftOn"] }), Value::Null),
            (json!({ "leftOn": "2026-02-27" }), json!("2026-02-27")),
        ] {
            let stored =
                system.0.put("/external/hr/people/7", with(person.clone(), &more)).ok().await;
            assert_eq!(stored["leftOn"], left_on, "{more}");
        }
    }

    async fn an_upsert_keeps_the_ids_of_other_systems(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let (system, admin) = (
            User(app.client("derby", Role::IntegrationClient)),
            User(app.client("derby", Role::PanelAdministrator)),
        );
        let ids = |systems: [&str; 2], id: &str| json!({ "externalRefs": systems.map(|system| json!({ "system": system, "id": id })) });
        let twice = async |user: &User, kind: &str, body: Value| {
            let path = format!("/external/a/{kind}/1");
            user.0.put(&path, with(body.clone(), &ids(["b", "c"], "1"))).ok().await;
            let stored = user.0.put(&path, with(body, &ids(["c", "d"], "2"))).ok().await;
            user.0.get(&path).await.expect(200);
            user.0.get(&format!("/external/b/{kind}/1")).await.expect(200);
            stored
        };
        let case = twice(&system, "cases", child("CH-1")).await;
        twice(&system, "people", json!({ "name": "Rowan Ashdown", "kind": "staff" })).await;
        let sitting = admin.0.post("/sittings", json!({ "heldOn": "2026-03-25" })).created().await;
        let booking = json!({ "caseId": case["id"], "sittingId": sitting["made"][0]["id"],
            "requestType": "permanent_fostering_match", "requestedBy": "social_worker" });
        let booking = twice(&admin, "bookings", booking).await;
        twice(
            &admin,
            "papers",
            json!({ "bookingId": booking["booking"]["id"], "document": "child_chronology" }),
        )
        .await;
        for kind in ["cases", "people", "papers"] {
            admin.0.get(&format!("/external/c/{kind}/1")).await.expect(404);
            admin.0.get(&format!("/external/c/{kind}/2")).await.expect(200);
        }
    }
);
