//! A child is in one section of a tracker and moves as the council's rules allow; all entries and feedback are kept.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::host::workshop;
use crate::http::anytown::{anytown, codes, history, open, user};
use crate::on_both_databases;
use crate::support::{NOW, Spec, TestApp};

on_both_databases!(
    async fn impossible_days_and_repeated_feedback_are_refused(database: &TestDatabase) {
        let app = anytown(database).await;
        let (case, caller) =
            (open(&app, "CH-1").await, user(&app, "tm-1", Role::TeamManager).any_version());
        caller.patch(&format!("/cases/{case}"), json!({ "dateOfBirth": "2020-05-04" })).ok().await;
        let place = format!("/cases/{case}/tracker-entries");
        let joining = |on| json!({ "section": "plan_agreed", "joinedOn": on, "addedBy": "team_manager", "content": {} });
        let refused = caller.post(&place, joining("2016-02-02")).await;
        assert_eq!(refused.faults(), [("/joinedOn".into(), "out_of_order".into())]);
        let made = caller.post(&place, joining("2026-02-02")).await.expect(201);
        let at = |step: &str| format!("{}/{step}", made.header("location"));
        let feedback = |on, text| json!({ "givenOn": on, "givenBy": "team_manager", "text": text });
        caller.post(&at("feedback"), feedback("2026-02-09", "Two were seen.")).ok().await;
        let lead =
            |role, on, meeting| json!({ "toLead": role, "movedOn": on, "meetingOn": meeting });
        caller.post(&at("transfers"), lead("social_worker", "2026-02-16", "2026-02-16")).ok().await;
        for (step, body, pointer, code) in [
            ("feedback", feedback("2026-02-09", "Two were seen."), "/text", "repeated"),
            ("feedback", feedback("2026-02-09", " "), "/text", "required"),
            ("feedback", feedback("2016-02-09", "None."), "/givenOn", "out_of_order"),
            (
                "transfers",
                lead("team_manager", "2026-02-09", "2026-02-09"),
                "/movedOn",
                "out_of_order",
            ),
            (
                "transfers",
                lead("team_manager", "2026-03-02", "2026-03-09"),
                "/meetingOn",
                "in_the_future",
            ),
        ] {
            assert_eq!(
                caller.post(&at(step), body).await.faults(),
                [(pointer.into(), code.into())]
            );
        }
    }

    async fn a_child_is_added_to_a_tracker_moves_and_leaves(database: &TestDatabase) {
        let app = anytown(database).await;
        let (spec, case) = (Spec::of_this_build(), open(&app, "CH-1").await);
        let caller = user(&app, "tm-1", Role::TeamManager);
        let record = spec.operation("recordTrackerEntry");
        let body = record.body_example().expect("an example");
        let place = format!("/cases/{case}/tracker-entries");
        let made = caller.post(&place, &body).await.expect(201);
        let entry = made.json();
        assert_eq!(spec.faults(&record, 201, &entry), Vec::<String>::new());
        assert_eq!(
            (&entry["section"], &entry["lead"]),
            (&json!("plan_agreed"), &json!("team_manager"))
        );
        assert_eq!(entry["content"], body["content"]);
        let twice = caller.post(&place, &body).await.problem(409, "already_exists");
        assert_eq!(twice["errors"][0]["pointer"], "/tracker");

        let entry_place = made.header("location").to_owned();
        let change = |rest: &str, tag: &str, body: Value| {
            caller.post(&format!("{entry_place}{rest}"), &body).if_match(tag).send()
        };
        let feedback = spec.operation("recordTrackerFeedback");
        let said = change("/feedback", made.etag(), feedback.body_example().expect("an example"))
            .await
            .expect(200);
        assert_eq!(spec.faults(&feedback, 200, &said.json()), Vec::<String>::new());
        assert_eq!(said.json()["feedback"][0]["givenOn"], "2026-03-02");
        let later = change(
            "/feedback",
            said.etag(),
            json!({ "givenOn": "2026-03-03", "givenBy": "team_manager", "text": "x" }),
        )
        .await;
        assert_eq!(later.faults(), [("/givenOn".to_owned(), "in_the_future".to_owned())]);

        let unmet = change("/transfers", said.etag(), json!({ "toSection": "matched" })).await;
        let refusal = unmet.problem(422, "rule_refused");
        assert_eq!(refusal["errors"][0]["clauses"], json!(["ANY-TRACKER-02"]));
        let transfer = spec.operation("transferTrackerEntry");
        let moved = change("/transfers", said.etag(), transfer.body_example().expect("an example"))
            .await
            .expect(200);
        assert_eq!(spec.faults(&transfer, 200, &moved.json()), Vec::<String>::new());
        assert_eq!(
            (&moved.json()["section"], &moved.json()["lead"]),
            (&json!("matched"), &json!("service_manager"))
        );
        assert_eq!(codes(&moved.json()["moves"][0]["findings"]), ["transfer_not_due"]);
        assert_eq!(moved.json()["moves"][0]["findings"][0]["clauses"], json!(["ANY-TRACKER-03"]));
        change("/transfers", said.etag(), json!({ "leavesTracker": true }))
            .await
            .problem(412, "version_conflict");

        let off = change(
            "/transfers",
            moved.etag(),
            json!({ "leavesTracker": true, "meetingOn": "2026-03-02" }),
        )
        .await
        .expect(200);
        assert_eq!(
            (&off.json()["leftOn"], &off.json()["moves"][1]["toSection"]),
            (&json!("2026-03-02"), &json!(null))
        );
        change(
            "/transfers",
            off.etag(),
            json!({ "toSection": "matched", "meetingOn": "2026-03-02" }),
        )
        .await
        .problem(409, "conflict");
        let list = format!("/tracker-entries?caseId={case}");
        assert_eq!(caller.get(&list).ok().await["items"], json!([]));
        let list = format!("{list}&includeLeft=true");
        assert_eq!(caller.get(&list).ok().await["items"], json!([off.json()]));
        let done = history(&app, &case).await;
        assert_eq!(
            done,
            [
                "transferTrackerEntry",
                "transferTrackerEntry",
                "recordTrackerFeedback",
                "recordTrackerEntry",
                "createCase"
            ]
        );
    }

    async fn a_second_entry_names_the_first_one_of_its_own_tracker(database: &TestDatabase) {
        let mut rulebook: Value =
            serde_json::from_str(include_str!("../../../data/records/anytown.json")).unwrap();
        let trackers =
            rulebook.pointer_mut("/editions/0/trackers").unwrap().as_array_mut().unwrap();
        let mut second = trackers[0].clone();
        second["code"] = "second_tracker".into();
        trackers.push(second);
        let library = workshop::c_plugin_with(&[], &rulebook.to_string());
        let council = workshop::council(&workshop::settings(&[&library]));
        let app = TestApp::with(database.clone(), [council].into_iter().collect(), NOW, &[]).await;
        let place = format!("/cases/{}/tracker-entries", open(&app, "CH-1").await);
        let caller = user(&app, "tm-1", Role::TeamManager);
        let mut body =
            Spec::of_this_build().operation("recordTrackerEntry").body_example().unwrap();
        body["tracker"] = "second_tracker".into();
        caller.post(&place, &body).await.expect(201);
        body.as_object_mut().unwrap().remove("tracker");
        let first = caller.post(&place, &body).await.expect(201);
        let again = caller.post(&place, &body).await.expect(409);
        assert_eq!(again.header("location"), first.header("location"));
    }

    async fn a_transfer_that_the_policy_proposes_is_not_flagged(database: &TestDatabase) {
        let app = anytown(database).await;
        let case = open(&app, "CH-1").await;
        let caller = user(&app, "tm-1", Role::TeamManager);
        let body = json!({ "section": "plan_agreed", "addedBy": "team_manager" });
        let made = caller.post(&format!("/cases/{case}/tracker-entries"), &body).await.expect(201);
        let transfer = json!({ "toSection": "matched", "meetingOn": "2026-03-02", "facts": { "matchApproved": true } });
        let place = format!("{}/transfers", made.header("location"));
        let moved = caller.post(&place, &transfer).if_match("*").ok().await;
        assert_eq!(moved["moves"][0]["findings"], json!([]));
        let back = json!({ "toSection": "matched", "meetingOn": "2026-03-02" });
        let same = caller.post(&place, &back).if_match("*").await;
        assert_eq!(same.faults(), [("/toSection".to_owned(), "no_change".to_owned())]);
    }

    async fn sections_count_only_children_in_the_callers_scope(database: &TestDatabase) {
        let app = anytown(database).await;
        let (manager, elsewhere) = (
            user(&app, "tm-1", Role::TeamManager),
            app.user("anytown", "tm-2", Role::TeamManager, &["south"]),
        );
        for reference in ["CH-1", "CH-2"] {
            let case = open(&app, reference).await;
            let body = json!({ "section": "plan_agreed", "addedBy": "team_manager" });
            let made =
                manager.post(&format!("/cases/{case}/tracker-entries"), &body).await.expect(201);
            elsewhere.get(made.header("location")).await.problem(404, "not_found");
            let one = manager.get(&format!("/tracker-sections?caseId={case}")).ok().await;
            assert_eq!(one["items"][1]["entries"], 1);
        }
        for (caller, entries) in [(&manager, 2), (&elsewhere, 0)] {
            let sections = caller.get("/tracker-sections").ok().await;
            let counted: Vec<_> = sections["items"]
                .as_array()
                .expect("items")
                .iter()
                .map(|one| (one["section"].clone(), one["entries"].clone()))
                .collect();
            assert_eq!(
                counted,
                [(json!("matched"), json!(0)), (json!("plan_agreed"), json!(entries))]
            );
            assert_eq!(sections["items"][0]["lead"], json!(["service_manager"]));
            let listed = caller.get("/tracker-entries?section=plan_agreed").ok().await;
            assert_eq!(listed["items"].as_array().map(Vec::len), Some(entries));
        }
    }

    async fn invalid_tracker_entries_are_reported(database: &TestDatabase) {
        let app = anytown(database).await;
        let case = open(&app, "CH-1").await;
        let caller = user(&app, "tm-1", Role::TeamManager);
        let place = format!("/cases/{case}/tracker-entries");
        for (body, pointer, code) in [
            (json!({ "content": {} }), "/section", "missing_member"),
            (json!({ "section": "no_such_section" }), "/section", "unknown_code"),
            (json!({ "tracker": "no_such_tracker" }), "/tracker", "unknown_code"),
            (
                json!({ "section": "matched", "addedBy": "no_such_role" }),
                "/addedBy",
                "unknown_code",
            ),
            (
                json!({ "section": "matched", "content": { "reviewOn": "soon" } }),
                "/content/reviewOn",
                "invalid_value",
            ),
            (
                json!({ "section": "matched", "joinedOn": "2026-03-03" }),
                "/joinedOn",
                "in_the_future",
            ),
        ] {
            let refused = caller.post(&place, &body).await;
            assert_eq!(
                (refused.status, refused.faults()),
                (422, vec![(pointer.to_owned(), code.to_owned())]),
                "{body}"
            );
        }
        let lawyer = json!({ "section": "matched", "addedBy": "local_authority_lawyer" });
        let refused = caller.post(&place, &lawyer).await.problem(422, "rule_refused");
        assert_eq!(refused["errors"][0]["clauses"], json!(["ANY-TRACKER-04"]));
        let made = caller.post(&place, json!({ "section": "matched" })).await.expect(201);
        let body = json!({ "content": { "nextStep": "x" } });
        let request = caller.patch(made.header("location"), body);
        let changed = request.if_match(made.etag()).await.expect(200);
        assert_eq!(changed.json()["content"], json!({ "nextStep": "x" }));
    }
);
