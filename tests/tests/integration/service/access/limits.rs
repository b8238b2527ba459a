//! Exclusions, what others learn of a restriction, and the limits of seats, emergencies and figures.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::sitting::{ADMINISTRATOR, HEAD, Sitting};
use crate::journeys::panel::import_child;
use crate::on_both_databases;
use crate::support::{Callers, Day, NOW, text};

const MEMBER: Role = Role::PanelMember;
const CLIENT: Role = Role::IntegrationClient;

impl Sitting {
    async fn revoke(&self, role: Role, access: &Value) -> u16 {
        let path = self.day.path(&format!("/case-access/{}/revocation", text(&access["id"])));
        let body = json!({ "reason": "It is over." });
        self.day.post(role, &path, body).if_match("*").await.status
    }

    /// The references of the cases that the panel member finds.
    async fn heard(&self) -> Value {
        let page = self.day.get(MEMBER, "/cases").ok().await;
        let bookings = self.day.get(MEMBER, "/bookings").ok().await;
        let cases = page["items"].as_array().expect("items");
        assert_eq!(bookings["items"].as_array().map(Vec::len), Some(cases.len()));
        cases.iter().map(|case| case["reference"].clone()).collect()
    }
}

on_both_databases!(
    async fn nothing_but_its_revocation_by_another_overrides_an_exclusion(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let (day, case) = (&sitting.day, format!("/cases/{}", sitting.cases[1]));
        let access = |person: &str, excluded: bool| json!({ "person": person, "excluded": excluded, "reason": "A neighbour." });
        let grant = async |person, excluded| {
            day.post(HEAD, &format!("{case}/access"), access(person, excluded)).await
        };
        day.by(HEAD).person("test-panel_chair", "Hollis Invented").create().await;
        let exclusion = grant("test-panel_chair", true).await.expect(201).json();
        assert_eq!(
            grant("test-panel_chair", false).await.faults(),
            [("/person".to_owned(), "excluded".to_owned())]
        );
        sitting.save(Role::PanelChair, json!([{ "role": "iro_manager", "capacity": "member", "personRef": "test-panel_chair" }])).await;
        let advice = format!("/bookings/{}/legal-advice", sitting.bookings[1]);
        day.get(Role::PanelChair, &advice).await.expect(404);
        day.post(
            Role::PanelChair,
            "/emergency-access",
            json!({ "reference": "CH-2", "reason": "Missing." }),
        )
        .await
        .expect(404);
        let restriction = day.get(HEAD, &format!("{case}/restriction")).await.json();
        assert_eq!(
            (&restriction["access"], &restriction["exclusions"]),
            (&json!([]), &json!([exclusion]))
        );
        assert_eq!(
            day.get(HEAD, "/case-access?excluded=true").await.json()["items"],
            json!([exclusion])
        );

        assert_eq!(sitting.revoke(HEAD, &exclusion).await, 200);
        day.get(Role::PanelChair, &advice).await.expect(200);

        let own = grant("test-head_of_service", true).await.expect(201).json();
        assert_eq!(sitting.revoke(HEAD, &own).await, 404);
        grant("test-head_of_service", false).await.expect(404);
    }

    async fn a_client_learns_of_a_restriction_and_of_incomplete_exports(database: &TestDatabase) {
        let Sitting { day, cases, .. } = Sitting::held(database).await;
        let feed = day.get(CLIENT, &format!("/events?caseId={}", cases[0])).ok().await;
        let events = feed["items"]
            .as_array()
            .expect("items")
            .iter()
            .map(|one| json!([one["subject"], one["data"]["restricted"]]));
        assert_eq!(events.collect::<Value>(), json!([[cases[0], true]]));
        for (role, complete) in [(HEAD, true), (CLIENT, false), (Role::SocialWorker, false)] {
            assert_eq!(day.get(role, "/exports/csc-adoptions").await.json()["complete"], complete);
            assert_eq!(
                day.get(role, "/exports/ssd-permanence").await.header("export-complete"),
                complete.to_string()
            );
        }
    }

    async fn a_refused_undo_does_not_name_a_restricted_case(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let case = import_child(&day).await;
        let import = text(&day.get(CLIENT, "/imports").await.json()["items"][0]["id"]);
        let undo = async || {
            day.post(
                CLIENT,
                &format!("/imports/{import}/undo"),
                json!({ "reason": "The wrong file." }),
            )
            .await
            .expect(409)
            .text
        };
        assert!(undo().await.contains(&case));
        let body = json!({ "restricted": true, "reason": "A colleague's niece." });
        day.put(HEAD, &format!("/cases/{case}/restriction"), body).if_match("*").await.expect(200);
        assert!(!undo().await.contains(&case));
    }

    async fn a_calendar_has_what_its_person_and_its_creator_may_see_until_the_person_leaves(
        database: &TestDatabase,
    ) {
        let sitting = Sitting::held(database).await;
        let day = &sitting.day;
        let person = json!({ "reference": "test-head_of_service", "name": "Rowan Ashdown", "kind": "staff" });
        let person = text(&day.post(HEAD, "/people", &person).created().await["id"]);
        for case in &sitting.cases {
            sitting
                .patch(
                    HEAD,
                    &format!("/cases/{case}"),
                    json!({ "socialWorker": "test-head_of_service" }),
                )
                .await
                .expect(200);
        }
        let mut address = String::new();
        for (creator, shown) in [(ADMINISTRATOR, [false, true]), (HEAD, [true, true])] {
            address = text(
                &day.post(creator, "/calendar-feeds", json!({ "personId": person }))
                    .created()
                    .await["path"],
            );
            let calendar = day.app.get(&address).send().await.expect(200).text;
            assert_eq!(
                [0, 1].map(|item| calendar.contains(&sitting.bookings[item])),
                shown,
                "{calendar}"
            );
        }
        for (last_day, status) in [("2026-03-24", 200), ("2026-03-23", 404)] {
            sitting
                .patch(HEAD, &format!("/people/{person}"), json!({ "leftOn": last_day }))
                .await
                .expect(200);
            day.app.get(&address).send().await.expect(status);
        }
    }

    async fn a_seat_covers_the_items_heard_while_the_case_is_open(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let open = json!({ "restricted": false, "reason": "She has left." });
        sitting
            .put(HEAD, &format!("/cases/{}/restriction", sitting.cases[0]), open)
            .await
            .expect(200);
        let member = |more: Value| {
            let mut entry = json!({ "role": "iro_manager", "capacity": "member", "personRef": "test-panel_member" });
            entry
                .as_object_mut()
                .expect("members")
                .extend(more.as_object().expect("members").clone());
            json!([entry])
        };
        let stands_down = json!([{ "bookingId": sitting.bookings[0], "interest": "Her aunt.", "standsDown": true }]);
        for (entry, heard) in [
            (json!({ "interests": stands_down }), json!(["CH-2"])),
            (json!({ "bookingId": sitting.bookings[0] }), json!(["CH-1"])),
            (json!({}), json!(["CH-1", "CH-2"])),
        ] {
            sitting.save(HEAD, member(entry)).await;
            assert_eq!(sitting.heard().await, heard);
        }
        let (booking, case) =
            (format!("/bookings/{}", sitting.bookings[1]), format!("/cases/{}", sitting.cases[1]));
        let reason = json!({ "reason": "He has moved." });
        sitting
            .day
            .change(HEAD, &booking, &format!("{booking}/deferral"), &reason)
            .await
            .expect(200);
        sitting.day.get(MEMBER, &case).await.expect(200);
        sitting.put(HEAD, &format!("{case}/closure"), reason).await.expect(200);
        sitting.day.get(MEMBER, &case).await.expect(404);
    }

    async fn carers_and_the_opening_of_minutes_follow_a_scope(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let day = &sitting.day;
        let carer = day
            .post(HEAD, "/people", json!({ "name": "Sam Invented", "kind": "carer" }))
            .created()
            .await;
        let drafted =
            day.post(HEAD, &format!("{}/minutes", sitting.path), json!({})).created().await;
        let minutes = format!("/minutes/{}", text(&drafted["minutes"]["id"]));
        sitting
            .patch(HEAD, &minutes, json!({ "opening": "Sam Invented attended." }))
            .await
            .expect(200);
        for path in [
            &minutes,
            &format!("{minutes}/page"),
            "/people",
            "/people?kind=carer",
            &format!("/people/{}", text(&carer["id"])),
        ] {
            assert!(day.get(ADMINISTRATOR, path).await.text.contains("Sam Invented"), "{path}");
            assert!(!day.get(MEMBER, path).await.text.contains("Sam Invented"), "{path}");
        }
        sitting.save(HEAD, json!([{ "role": "iro_manager", "capacity": "member", "personRef": "test-panel_member" }])).await;
        assert!(day.get(MEMBER, &minutes).await.text.contains("Sam Invented"));
    }

    async fn an_emergency_is_for_reading_and_for_review(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let (day, case) = (&sitting.day, format!("/cases/{}", sitting.cases[0]));
        let take = async |role| {
            day.post(
                role,
                "/emergency-access",
                json!({ "reference": "CH-1", "reason": "Missing." }),
            )
            .await
        };
        take(CLIENT).await.problem(409, "conflict");
        let access = take(ADMINISTRATOR).await.expect(201).json();
        day.get(ADMINISTRATOR, &case).await.expect(200);
        sitting.patch(ADMINISTRATOR, &case, json!({ "team": "south" })).await.expect(404);
        let feed = day.get(CLIENT, "/events?limit=200").await.json();
        let notice = feed["items"].as_array().and_then(|all| all.last()).expect("an event");
        let expected = json!(["permanence.emergency_access.created", access["id"], null]);
        assert_eq!(json!([notice["type"], notice["subject"], notice["data"]["caseId"]]), expected);
        assert_eq!(sitting.revoke(HEAD, &access).await, 200);
        take(ADMINISTRATOR).await.problem(409, "conflict");
        day.get(ADMINISTRATOR, &case).await.expect(404);
    }

    async fn figures_without_all_cases_are_for_whole_quarters_and_rounded(database: &TestDatabase) {
        let Sitting { day, .. } = Sitting::held(database).await;
        for number in 3..8 {
            day.post(HEAD, "/cases", json!({ "reference": format!("CH-{number}") }))
                .await
                .expect(201);
        }
        assert_eq!(day.get(HEAD, "/exceptions/summary").await.json()["cases"], 7);
        // One restricted case does not take the reports from those who write them.
        day.get(ADMINISTRATOR, "/reports/panel_activity?periodTo=2025-07-04").await.expect(200);
        // They read no case, and those of their sittings.
        for role in [Role::CouncilOfficer, Role::PanelChair] {
            assert_eq!(day.get(role, "/exceptions/summary").await.json()["cases"], 10, "{role:?}");
            let report = day.get(role, "/reports/panel_activity").ok().await;
            assert_eq!(
                json!([report["fromOn"], report["toOn"], report["rounded"]]),
                json!(["2025-01-01", "2025-12-31", true])
            );
            for (query, pointer) in
                [("periodTo=2025-07-04", "/periodTo"), ("periodFrom=2025-07-05", "/periodFrom")]
            {
                let path = format!("/reports/panel_activity?{query}");
                assert_eq!(
                    day.get(role, &path).await.faults(),
                    [(pointer.to_owned(), "not_whole_quarters".to_owned())]
                );
                day.get(HEAD, &path).await.expect(200);
            }
        }
    }

    async fn reasons_about_a_whole_sitting_follow_a_scope(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let (day, path, case) =
            (&sitting.day, &sitting.path, format!("/cases/{}", sitting.cases[1]));
        let why = |what: &str| format!("{what}, because of Wren.");
        sitting
            .patch(HEAD, &case, json!({ "socialWorker": "test-social_worker" }))
            .await
            .expect(200);
        sitting
            .patch(HEAD, path, json!({ "status": "cancelled", "reason": why("Cancelled") }))
            .await
            .expect(200);
        day.change(
            HEAD,
            path,
            &format!("{path}/reinstatement"),
            &json!({ "reason": why("Reinstated") }),
        )
        .await
        .expect(200);
        let list = json!({
            "present": [{ "role": "iro_manager", "capacity": "member", "personRef": "test-panel_member" }],
            "apologies": [{ "role": "court_consultant", "reason": why("Away") }],
            "reason": why("Corrected"),
        });
        sitting.put(HEAD, &format!("{path}/attendance"), list).await.expect(200);
        let revisions = format!("{path}/minutes");
        let first = day.post(HEAD, &revisions, json!({})).created().await;
        let first = format!("/minutes/{}", text(&first["minutes"]["id"]));
        day.change(HEAD, &first, &format!("{first}/approval"), &json!({})).await.expect(200);
        let second =
            day.post(HEAD, &revisions, json!({ "reason": why("Redrafted") })).created().await;
        let second = format!("/minutes/{}", text(&second["minutes"]["id"]));

        for (part, reader) in [
            ("/sittings".to_owned(), MEMBER),
            (path.clone(), MEMBER),
            (format!("{path}/agenda"), MEMBER),
            (format!("{path}/history"), MEMBER),
            (revisions, MEMBER),
            (second, MEMBER),
            (format!("{case}/history?limit=200"), ADMINISTRATOR),
        ] {
            assert!(day.get(reader, &part).await.expect(200).text.contains("Wren"), "{part}");
            let shown = day.get(Role::SocialWorker, &part).await.expect(200).text;
            assert!(!shown.contains("Wren"), "{part}: {shown}");
        }
    }

    async fn an_undo_needs_access_to_each_case_of_the_import(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let case = import_child(&day).await;
        let body = json!({ "restricted": true, "reason": "A colleague's niece." });
        day.put(HEAD, &format!("/cases/{case}/restriction"), body).if_match("*").await.expect(200);
        let episodes = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\n\
            0031415,15/01/2025,L,E1,N1,U4,PR1,01/07/2025,X1,CARPL,,,SC1\n\
            0031415,01/07/2025,P,E1,N1,U6,PR1,,,,,,SC2\n";
        let later = json!({ "kind": "ssda903", "files": [{ "name": "episodes.csv", "collectionYear": "2025-26", "content": episodes }] });
        let import = day
            .by(Role::IntegrationClient)
            .follow(&day.post(CLIENT, "/imports", &later).key("return-2").await.expect(202))
            .await;
        assert_eq!(import["status"], "succeeded", "{import}");
        let (undo, reason) = (
            format!("/imports/{}/undo", text(&import["id"])),
            json!({ "reason": "The wrong file." }),
        );
        let refused = day.post(CLIENT, &undo, &reason).await.expect(409).text;
        assert!(refused.contains("access.manage") && !refused.contains(&case), "{refused}");
        let access = json!({ "person": "test-integration_client", "reason": "To undo an import." });
        day.post(HEAD, &format!("/cases/{case}/access"), &access).await.expect(201);
        day.post(CLIENT, &undo, &reason).await.expect(202);
    }

    async fn calendars_end_when_their_creator_leaves(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let day = &sitting.day;
        let mut people = Vec::new();
        for (reference, name) in
            [("test-panel_administrator", "Rowan Ashdown"), ("colleague", "Sam Invented")]
        {
            let person = json!({ "reference": reference, "name": name, "kind": "staff" });
            people.push(text(&day.post(HEAD, "/people", &person).created().await["id"]));
        }
        let panel = day.get(HEAD, "/sittings").ok().await["items"][0]["panel"].clone();
        let mut addresses = Vec::new();
        for feed in [json!({ "personId": people[1] }), json!({ "panel": panel })] {
            addresses.push(text(
                &day.post(ADMINISTRATOR, "/calendar-feeds", &feed).created().await["path"],
            ));
        }
        for (last_day, status) in [("2026-03-24", 200), ("2026-03-23", 404)] {
            sitting
                .patch(HEAD, &format!("/people/{}", people[0]), json!({ "leftOn": last_day }))
                .await
                .expect(200);
            for address in &addresses {
                day.app.get(address).send().await.expect(status);
            }
        }
        let refused = day.post(HEAD, "/calendar-feeds", json!({ "personId": people[0] })).await;
        assert_eq!(refused.faults(), [("/personId".to_owned(), "has_left".to_owned())]);
    }
);
