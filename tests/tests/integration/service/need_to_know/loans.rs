//! A case can be lent, a colleague can cover, and no access begins or ends by a guess.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Derby, admission, episode, tasks};
use crate::on_both_databases;
use crate::support::{TestApp, councils, id, text};

fn note() -> Value {
    json!({ "kind": "review", "startedOn": "2026-02-02" })
}

on_both_databases!(
    async fn a_loan_opens_any_case_until_its_end_and_can_be_for_reading(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({})).await;
        let (path, events) = (format!("/cases/{case}"), format!("/cases/{case}/care-events"));
        let grant = async |person: &str, loan: Value, until: Value| {
            let body =
                json!({ "person": person, "reason": "On duty.", "loan": loan, "untilAt": until });
            day.head.post(&format!("{path}/access"), body).await
        };
        let until = json!("2026-03-09T09:00:00Z");
        assert_eq!(
            grant("duty", json!("write"), Value::Null).await.faults(),
            [("/untilAt".into(), "required".into())]
        );
        for (person, loan, statuses) in [
            ("plain", Value::Null, [404, 404]),
            ("reader", json!("read"), [200, 404]),
            ("duty", json!("write"), [200, 201]),
        ] {
            grant(person, loan, until.clone()).await.expect(201);
            let user = day.worker(person);
            assert_eq!(
                [user.get(&path).await.status, user.post(&events, note()).await.status],
                statuses,
                "{person}"
            );
        }
        assert_eq!(day.open_to(&case, "reader").await, ["loan"]);
        assert!(day.open_to(&case, "plain").await.is_empty());
        assert!(
            !day.worker("reader").get(&path).ok().await["operations"]
                .to_string()
                .contains("updateCase")
        );
        day.restrict(&case).await;
        day.worker("reader").get(&path).ok().await;
        day.worker("reader").post(&events, note()).await.expect(404);

        let day = Derby::on(database, "2026-03-09").await;
        day.worker("duty").get(&path).await.expect(404);
        assert!(day.open_to(&case, "duty").await.is_empty());
    }

    async fn a_council_can_allow_emergency_access_outside_a_workers_scope(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let (case, hidden) =
            (day.child("Wren", json!({})).await, day.child("Ash", json!({})).await);
        day.restrict(&hidden).await;
        let asking =
            |reference: &str| json!({ "reference": reference, "reason": "Missing tonight." });
        day.worker("duty").post("/emergency-access", asking("Wren")).await.expect(404);

        let settings = [("PERMANENCE__COUNCILS__DERBY__EMERGENCY_OUTSIDE_SCOPE", "true")];
        let app =
            TestApp::with(database.clone(), councils(), "2026-03-02T22:00:00Z", &settings).await;
        let duty = app.user("derby", "duty", Role::SocialWorker, &[]);
        duty.post("/emergency-access", asking("Ash")).await.expect(404);
        app.user("derby", "member", Role::PanelMember, &[])
            .post("/emergency-access", asking("Wren"))
            .await
            .expect(404);
        duty.post("/emergency-access", asking("Wren")).created().await;
        duty.get(&format!("/cases/{case}")).ok().await;
        duty.post(&format!("/cases/{case}/care-events"), note()).await.expect(404);
        assert_eq!(day.open_to(&case, "duty").await, ["emergency"]);
    }

    async fn cover_gives_the_cases_and_tasks_of_a_colleague_but_no_restricted_case(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let absent = day.clerk.person("sw-Wren", "Sam Example").set("team", "north").id().await;
        day.clerk.person("locum", "Kit Harrow").create().await;
        let own = json!({ "socialWorker": "sw-Wren" });
        let (case, hidden) =
            (day.child("Wren", json!({})).await, day.child("Ash", own.clone()).await);
        day.restrict(&hidden).await;
        let action = json!({ "caseId": case, "description": "Visit the school.", "responsibleRole": "social_worker" });
        let code = text(&day.clerk.post("/actions", action).created().await["code"]);
        let (path, cover) = (
            format!("/people/{absent}"),
            json!({ "coveredBy": "Kit Harrow", "coveredUntil": "2026-03-20" }),
        );
        let manager =
            |team| day.app.user("derby", "manager", Role::TeamManager, &[team]).any_version();
        day.worker("locum").patch(&path, &cover).await.expect(403);
        manager("south").patch(&path, &cover).await.expect(403);
        assert_eq!(manager("north").patch(&path, &cover).ok().await["coveredBy"], "locum");

        let day = Derby::on(database, "2026-03-20").await;
        let (locum, new) = (day.worker("locum"), day.child("Fern", own).await);
        let ids: Vec<String> = locum.all("/cases").await.iter().map(id).collect();
        assert!(ids.len() == 2 && ids.contains(&case) && ids.contains(&new), "{ids:?}");
        assert_eq!(day.open_to(&case, "locum").await, ["cover"]);
        let task = tasks(&locum, &code).await.remove(0);
        let done =
            locum.post(&format!("/follow-ups/{}/completion", id(&task)), json!({})).ok().await;
        assert_eq!(done["onBehalf"], json!([]));

        let day = Derby::on(database, "2026-03-21").await;
        assert!(day.worker("locum").all("/cases").await.is_empty());
    }

    async fn an_exclusion_finds_its_person_or_is_refused(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let record =
            day.clerk.person("aunt-1", "Jo Marsh").set("email", "jo@anytown.example").id().await;
        let aunt = day.user("aunt-1", Role::IndependentReviewingOfficer);
        let exclude = async |case: &str, named: &str| {
            let body = json!({ "person": named, "reason": "A relative.", "excluded": true });
            day.head.post(&format!("/cases/{case}/access"), body).await
        };
        for (place, named) in
            ["Marsh, Jo", "JO@anytown.example", &record, "AUNT-1"].iter().enumerate()
        {
            let case = day.child(&format!("Wren{place}"), json!({})).await;
            exclude(&case, named).await.expect(201);
            aunt.get(&format!("/cases/{case}")).await.expect(404);
            let listed = day.head.get(&format!("/cases/{case}/restriction")).ok().await;
            assert_eq!(listed["exclusions"][0]["findings"], json!([]), "{named}");
        }

        // A name that only the case has is not a user either.
        let case = day.child("Ash", json!({ "socialWorker": "Kit Madeup" })).await;
        let restriction = format!("/cases/{case}/restriction");
        for named in ["Jo Mars", "uncle@anytown.example", "Kit Madeup"] {
            let faults = exclude(&case, named).await.expect(422).faults();
            assert_eq!(faults, [("/person".to_owned(), "person_unknown".to_owned())]);
        }
        assert_eq!(day.head.get(&restriction).ok().await["exclusions"], json!([]));
        let uncle = day.head.person("uncle-1", "Lee Madeup").set("email", "uncle@anytown.example");
        let record = format!("/people/{}", uncle.id().await);
        exclude(&case, "uncle@anytown.example").await.expect(201);

        // A stored exclusion stays when no record has its id, as after an earlier version.
        day.head.edit(&record, json!({ "reference": "uncle-2" })).await.expect(200);
        let listed = day.head.get(&restriction).ok().await;
        assert_eq!(listed["exclusions"][0]["findings"][0]["code"], "person_unknown");
        let uncle = day.user("uncle-1", Role::IndependentReviewingOfficer);
        uncle.get(&format!("/cases/{case}")).await.expect(404);
    }

    async fn the_carers_worker_keeps_a_planned_move_and_any_other_is_asked_about(
        database: &TestDatabase,
    ) {
        let with = |worker: &str, has_moved: bool| {
            let moved =
                vec![admission(Some(("2026-04-08", "X1"))), episode("2026-04-08", "P", "U3", None)];
            json!({ "supervisingSocialWorker": worker, "careEvents": if has_moved { moved } else { vec![admission(None)] } })
        };
        let day = Derby::on(database, "2026-03-30").await;
        let (planned, same) = (
            day.child("Wren", with("old", false)).await,
            day.child("Ash", with("same", false)).await,
        );
        Derby::on(database, "2026-04-01").await.sync("Wren", with("new", false)).await;

        let day = Derby::on(database, "2026-04-09").await;
        day.sync("Wren", with("new", true)).await;
        day.sync("Ash", with("same", true)).await;
        day.worker("new").get(&format!("/cases/{planned}")).ok().await;
        assert!(tasks(&day.worker("sw-Wren"), "check_carers_staff").await.is_empty());
        let (path, worker) = (format!("/cases/{same}"), day.worker("sw-Ash"));
        day.worker("same").get(&path).await.expect(404);
        assert_eq!(tasks(&worker, "check_carers_staff").await.len(), 1);
        let people = json!([{ "role": "supervising_social_worker", "person": "same", "fromOn": "2026-04-08" }]);
        worker.patch(&path, json!({ "people": people })).ok().await;
        day.sync("Ash", with("same", true)).await;
        day.worker("same").get(&path).ok().await;
        assert!(tasks(&worker, "check_carers_staff").await.is_empty());
    }

    async fn the_first_supervising_worker_keeps_a_child_who_leaves_a_childrens_home(
        database: &TestDatabase,
    ) {
        let home = |end| episode("2025-12-01", "S", "K2", end);
        let named =
            |events: Value| json!({ "supervisingSocialWorker": "new", "careEvents": events });
        let case =
            Derby::on(database, "2026-04-10").await.child("Wren", named(json!([home(None)]))).await;
        let day = Derby::on(database, "2026-04-21").await;
        day.sync(
            "Wren",
            named(json!([
                home(Some(("2026-04-20", "X1"))),
                episode("2026-04-20", "P", "U6", None)
            ])),
        )
        .await;
        day.worker("new").get(&format!("/cases/{case}")).ok().await;
    }

    async fn a_worker_who_has_left_cannot_arrange_cover(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.person("friend", "Kit Harrow").create().await;
        let path = format!(
            "/people/{}",
            day.clerk.person("sw-Wren", "Sam Invented").set("leftOn", "2026-03-06").id().await
        );
        let cover = |until: &str| json!({ "coveredBy": "friend", "coveredUntil": until });
        day.worker("sw-Wren").patch(&path, cover("2036-03-20")).await.expect(422);
        let day = Derby::on(database, "2026-03-09").await;
        day.worker("sw-Wren").patch(&path, cover("2026-03-20")).await.expect(403);
        day.clerk.patch(&path, cover("2026-03-20")).ok().await;
    }

    async fn a_workers_new_case_gets_their_team(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.person("sw-1", "Sam Example").set("team", "north").create().await;
        let made =
            day.worker("sw-1").post("/cases", json!({ "reference": "CH-1" })).created().await;
        assert_eq!(made["team"], "north");
    }
);
