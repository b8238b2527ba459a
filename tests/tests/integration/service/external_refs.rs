//! Another system reads, creates and updates records by its own ids, and finds every case that changed.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Callers, Day};

on_both_databases!(
    async fn a_case_is_created_once_and_then_updated(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let path = "/external/mosaic/cases/A%2F1%2B2%20%25";
        day.get(Role::IntegrationClient, path).await.problem(404, "not_found");
        let body = json!({ "reference": "CH-1", "givenName": "Wren", "team": "north" });
        let made = day.put(Role::IntegrationClient, path, &body).ok().await;
        assert_eq!(made["externalRefs"], json!([{ "system": "mosaic", "id": "A/1+2 %" }]));
        let body = json!({ "reference": "CH-1", "givenName": null, "team": "south" });
        let changed = day.put(Role::IntegrationClient, path, &body).ok().await;
        assert_eq!(
            (&changed["id"], &changed["givenName"], &changed["team"]),
            (&made["id"], &json!("Wren"), &json!("south"))
        );
        let read = day.get(Role::IntegrationClient, path).await.expect(200);
        assert_eq!(read.json()["id"], made["id"]);

        // A case that is already here gets the id by its reference, but never a second one of the same system.
        let body = json!({ "reference": "CH-2" });
        let second = day.post(Role::HeadOfService, "/cases", &body).created().await;
        let found = day.put(Role::IntegrationClient, "/external/mosaic/cases/2", &body).ok().await;
        assert_eq!(found["id"], second["id"]);
        let mixed = day.put(Role::IntegrationClient, "/external/mosaic/cases/3", &body).await;
        assert_eq!(
            mixed.faults(),
            [("/reference".to_owned(), "already_used".to_owned())],
            "{}",
            mixed.text
        );
        let body =
            json!({ "reference": "CH-3", "externalRefs": [{ "system": "mosaic", "id": "2" }] });
        let taken = day.post(Role::HeadOfService, "/cases", &body).await;
        taken.problem(409, "conflict");
        assert_eq!(taken.faults(), [("/externalRefs/0".to_owned(), "already_used".to_owned())]);

        // Without the id in the list it is free again.
        let path = format!("/cases/{}", second["id"].as_str().expect("an id"));
        let change = json!({ "externalRefs": [] });
        day.patch(Role::HeadOfService, &path, change).if_match("*").await.expect(200);
        day.post(Role::HeadOfService, "/cases", &body).await.expect(201);
        day.put(Role::IntegrationClient, "/external/Not a code/cases/1", &body)
            .await
            .problem(400, "bad_request");
        let body = json!({ "reference": "CH-9" });
        let request = day.put(Role::IntegrationClient, "/external/mosaic/cases/9", body);
        request.if_match("\"v1\"").await.problem(412, "version_conflict");
    }

    async fn an_id_that_is_not_utf8_names_no_case(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let body = json!({ "reference": "CH-1" });
        day.put(Role::IntegrationClient, "/external/mosaic/cases/x%E9", &body)
            .await
            .problem(400, "bad_request");
        day.put(Role::IntegrationClient, "/external/mosaic/cases/x%C3%A9", &body).await.expect(200);
    }

    async fn a_request_for_a_new_record_never_changes_an_existing_one(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let create_once = async |role, path: &str, body: Value| {
            let send = || day.put(role, path, &body).header("if-none-match", "*").send();
            let created = send().await.expect(200).json();
            send().await.problem(412, "version_conflict");
            created
        };
        let admin = Role::PanelAdministrator;
        create_once(
            Role::IntegrationClient,
            "/external/hr/people/7",
            json!({ "name": "Rowan Ash", "kind": "staff" }),
        )
        .await;
        let case = create_once(
            admin,
            "/external/mosaic/cases/1",
            json!({ "reference": "CH-1", "dateOfBirth": "2017-05-04" }),
        )
        .await;
        let sitting =
            day.post(admin, "/sittings", json!({ "heldOn": "2026-03-25" })).created().await;
        let booking = json!({ "caseId": case["id"], "sittingId": sitting["made"][0]["id"],
            "requestType": "permanent_fostering_match", "requestedBy": "social_worker" });
        let booking = create_once(admin, "/external/mosaic/bookings/b1", booking).await;
        let paper =
            json!({ "bookingId": booking["booking"]["id"], "document": "child_chronology" });
        create_once(admin, "/external/edrms/papers/d1", paper).await;
    }

    async fn people_bookings_and_documents_have_ids_too(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let admin = Role::PanelAdministrator;
        let body = json!({ "reference": "sw-1", "name": "Rowan Ashdown", "kind": "staff", "team": "north" });
        let person = day.put(Role::IntegrationClient, "/external/hr/people/7", &body).ok().await;
        let body = json!({ "name": "Rowan Ash", "kind": "staff" });
        let again = day.put(Role::IntegrationClient, "/external/hr/people/7", &body).ok().await;
        assert_eq!(
            (&again["id"], &again["name"], &again["reference"]),
            (&person["id"], &json!("Rowan Ash"), &json!("sw-1"))
        );

        let case = json!({ "reference": "CH-1", "dateOfBirth": "2017-05-04" });
        let case = day.put(admin, "/external/mosaic/cases/1", &case).ok().await;
        let mut sittings = Vec::new();
        for on in ["2026-03-25", "2026-04-29"] {
            let made = day.post(admin, "/sittings", json!({ "heldOn": on })).created().await;
            sittings.push(made["made"][0]["id"].clone());
        }
        let booking = |sitting: &Value| {
            json!({ "caseId": case["id"], "sittingId": sitting,
            "requestType": "permanent_fostering_match", "requestedBy": "social_worker" })
        };
        let first =
            day.put(admin, "/external/mosaic/bookings/b1", booking(&sittings[0])).ok().await;
        let same = day.put(admin, "/external/mosaic/bookings/b1", booking(&sittings[0])).ok().await;
        assert_eq!(
            (&first["booking"]["id"], &first["booking"]["updatedAt"]),
            (&same["booking"]["id"], &same["booking"]["updatedAt"])
        );
        let moved =
            day.put(admin, "/external/mosaic/bookings/b1", booking(&sittings[1])).ok().await;
        assert_eq!(
            (&moved["booking"]["id"], &moved["heldOn"]),
            (&first["booking"]["id"], &json!("2026-04-29"))
        );
        let mut other = booking(&sittings[1]);
        other["requestType"] = json!("special_guardianship_support");
        let other = day.put(admin, "/external/mosaic/bookings/b1", &other).await;
        assert_eq!(
            other.faults(),
            [("/requestType".to_owned(), "already_used".to_owned())],
            "{}",
            other.text
        );

        let id = &first["booking"]["id"];
        let paper = json!({ "bookingId": id, "document": "child_chronology", "receivedAt": "2026-03-01T10:00:00Z" });
        day.put(admin, "/external/edrms/papers/d1", &paper).await.expect(200);
        let paper = json!({ "bookingId": id, "document": "child_chronology", "approvals": ["team_manager"] });
        let kept = day.put(admin, "/external/edrms/papers/d1", &paper).ok().await;
        let papers = kept["papers"].as_array().expect("papers");
        assert_eq!(papers.len(), 1, "{kept}");
        assert_eq!(
            (&papers[0]["receivedAt"], &papers[0]["approvals"]),
            (&json!("2026-03-01T10:00:00Z"), &json!(["team_manager"]))
        );
        assert_eq!(papers[0]["externalRefs"], json!([{ "system": "edrms", "id": "d1" }]));
        let found = day.get(admin, "/external/edrms/papers/d1").ok().await;
        assert_eq!(found["papers"][0]["etag"], papers[0]["etag"]);
        assert_eq!(papers[0]["etag"], "\"v2\"");
        assert_eq!(&found["booking"]["id"], id);
        assert_eq!(found["booking"]["externalRefs"], json!([{ "system": "mosaic", "id": "b1" }]));
    }

    async fn a_new_record_is_a_change_of_its_case(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let mut cases = Vec::new();
        for reference in ["CH-1", "CH-2"] {
            let body = json!({ "reference": reference, "dateOfBirth": "2017-05-04" });
            cases.push(day.post(Role::HeadOfService, "/cases", &body).created().await);
        }
        drop(day);
        let later = Day::at(database, "derby", "2026-03-04T09:30:00Z").await;
        let made = later
            .post(Role::PanelAdministrator, "/sittings", json!({ "heldOn": "2026-03-25" }))
            .created()
            .await;
        let changed = async || {
            let page = later
                .get(Role::IntegrationClient, "/cases?updatedFromAt=2026-03-03T00:00:00Z")
                .ok()
                .await;
            page["items"]
                .as_array()
                .expect("cases")
                .iter()
                .map(|case| case["id"].clone())
                .collect::<Vec<_>>()
        };
        assert!(changed().await.is_empty());
        let path = format!("/cases/{}", cases[0]["id"].as_str().expect("an id"));
        let before = later.get(Role::HeadOfService, &path).await.expect(200);
        let booking = json!({ "caseId": cases[0]["id"], "sittingId": made["made"][0]["id"],
            "requestType": "permanent_fostering_match", "requestedBy": "social_worker" });
        later.post(Role::PanelAdministrator, "/bookings", &booking).await.expect(201);
        assert_eq!(changed().await, [cases[0]["id"].clone()]);
        // The case itself did not change: whoever read it before can still update it.
        let body = json!({ "team": "south" });
        later.patch(Role::HeadOfService, &path, body).if_match(before.etag()).await.expect(200);
    }
);
