//! A restricted case is hidden from everyone without access to it, in every list and look-up.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{book, booking, case};
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

on_both_databases!(
    async fn a_restricted_case_is_hidden_unless_granted(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = day.make_sittings("2026-03-01", "2026-03-31").await;
        let child = case(&day, "CH-1").await;
        let body = booking(&child, &sittings[0].1, "special_guardianship_support");
        let item = id(&book(&day, &body).await);
        let path = format!("/cases/{child}");
        let restriction = format!("{path}/restriction");
        let etag = day.by(Role::HeadOfService).version(&restriction).await;
        let set = async |role, etag: &str, restricted: bool| {
            let body = json!({ "restricted": restricted, "reason": "The child's aunt works for the council." });
            day.put(role, &restriction, &body).if_match(etag).await
        };
        set(Role::PanelAdministrator, &etag, true).await.problem(403, "forbidden");
        let now = set(Role::HeadOfService, &etag, true).await.expect(200);
        assert_eq!(
            now.json()["access"][0]["person"],
            "test-social_worker",
            "who works with the child keeps access"
        );

        let agenda = format!("/sittings/{}/agenda", sittings[0].1);
        for role in [Role::PanelAdministrator, Role::HeadOfService, Role::PanelChair] {
            day.get(role, &format!("/bookings/{item}")).await.problem(404, "not_found");
            for list in [
                "/bookings?limit=200",
                "/tasks?limit=200&role=social_worker&role=panel_administrator",
                "/tasks?limit=200&kind=notice&status=open&status=completed&status=cancelled",
                "/decisions",
                &agenda,
            ] {
                let text = day.get(role, list).await.expect(200).text;
                assert!(!text.contains(&child) && !text.contains("CH-1"), "{list}: {text}");
            }
            // Those who manage access are asked to give it, and get only the reference.
            let mut actions = day.by(role).tasks("kind=action").await;
            actions.retain(|it| {
                !(role == Role::HeadOfService
                    && it["code"] == "give_case_access"
                    && it["child"].is_null())
            });
            let text = json!(actions).to_string();
            assert!(!text.contains(&child) && !text.contains("CH-1"), "{text}");
        }
        day.get(Role::PanelAdministrator, &path).await.problem(404, "not_found");
        let page =
            day.get(Role::PanelAdministrator, &format!("{agenda}/page")).await.expect(200).text;
        assert!(!page.contains("CH-1"), "{page}");
        assert!(day.get(Role::SocialWorker, &path).ok().await["restricted"] == true);

        let deputy = day.app.user("derby", "deputy", Role::PanelAdministrator, &[]);
        let grant = json!({ "person": "deputy", "reason": "Prepares the sitting." });
        day.post(Role::PanelAdministrator, &format!("{path}/access"), &grant)
            .await
            .problem(403, "forbidden");
        let access =
            day.post(Role::HeadOfService, &format!("{path}/access"), &grant).created().await;
        deputy.get(&path).await.expect(200);
        assert!(deputy.get(&agenda).await.expect(200).text.contains("CH-1"));
        let place = format!("/case-access/{}/revocation", id(&access));
        let change = json!({ "reason": "It is over." });
        let request = day.post(Role::HeadOfService, &place, change);
        request.if_match(access["etag"].as_str().unwrap()).await.expect(200);
        deputy.get(&path).await.problem(404, "not_found");

        let need = json!({ "reference": "CH-1", "reason": "The child is missing tonight." });
        // An emergency does not undo a revocation.
        deputy.post("/emergency-access", &need).await.problem(409, "conflict");
        let taken = day.post(Role::PanelAdministrator, "/emergency-access", &need).created().await;
        assert_eq!(
            (&taken["emergency"], &taken["untilAt"]),
            (&json!(true), &json!("2026-03-03T09:30:00Z"))
        );
        day.get(Role::PanelAdministrator, &path).await.expect(200);
        day.post(Role::PanelAdministrator, "/emergency-access", &need)
            .await
            .problem(409, "conflict");
        let nobody = json!({ "reference": "CH-9", "reason": "A guess." });
        day.post(Role::PanelAdministrator, "/emergency-access", &nobody)
            .await
            .problem(404, "not_found");
        let logged =
            day.get(Role::Auditor, "/audit-events?operation=takeEmergencyAccess").ok().await;
        assert_eq!(
            (&logged["items"][0]["caseId"], &logged["items"][0]["actor"]),
            (&json!(child), &json!("test-panel_administrator"))
        );
        let list = day.get(Role::HeadOfService, "/case-access?emergency=true").ok().await;
        assert_eq!(
            (list["items"].as_array().map(Vec::len), &list["items"][0]["reason"]),
            (Some(1), &need["reason"])
        );
        drop(day);
        let later = Day::at(database, "derby", "2026-03-03T09:31:00Z").await;
        later.get(Role::PanelAdministrator, &path).await.problem(404, "not_found");
        let etag = later.by(Role::HeadOfService).version(&restriction).await;
        let body = json!({ "restricted": false, "reason": "She has left." });
        let request = later.put(Role::HeadOfService, &restriction, body);
        let open = request.if_match(&etag).await;
        assert_eq!(open.expect(200).json()["restricted"], Value::Bool(false));
        later.get(Role::PanelAdministrator, &path).await.expect(200);
    }
);
