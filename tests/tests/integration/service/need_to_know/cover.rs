//! Cover for leave brings the work with the access.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Derby, appoint, tasks};
use crate::on_both_databases;
use crate::support::{id, text};

/// Lets `locum` cover for a person until 20 March, and returns the warnings.
async fn cover(day: &Derby, person: &str) -> Value {
    let body = json!({ "coveredBy": "locum", "coveredUntil": "2026-03-20" });
    day.clerk.patch(&format!("/people/{person}"), body).ok().await["findings"].take()
}

on_both_databases!(
    async fn a_workers_cover_takes_their_steps_but_does_not_keep_the_case(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let absent = day.clerk.person("sw-1", "Sam Example").set("roles", ["social_worker"]);
        let absent = absent.id().await;
        day.clerk.person("locum", "Kit Harrow").set("roles", ["social_worker"]).create().await;
        let case = day.clerk.case("CH-1").set("socialWorker", "sw-1").id().await;
        let action = json!({ "caseId": case, "description": "Visit the school.", "responsibleRole": "team_manager", "assigneeRef": "sw-1" });
        let code = text(&day.clerk.post("/actions", action).created().await["code"]);
        assert_eq!(cover(&day, &absent).await, json!([]));

        let day = Derby::on(database, "2026-03-20").await;
        let locum = day.worker("locum");
        let path = format!("/cases/{case}");
        let details =
            json!({ "start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR1" });
        let episode = json!({ "kind": "episode", "startedOn": "2026-03-19", "details": details });
        locum.post(&format!("{path}/care-events"), episode).created().await;
        assert!(locum.get(&path).ok().await["operations"].to_string().contains("closeCase"));
        let refused = locum.patch(&path, json!({ "socialWorker": "locum" })).await;
        assert_eq!(refused.faults(), [("".into(), "post_not_held".into())]);
        assert_eq!(tasks(&day.worker("sw-1"), &code).await.len(), 1);
        let task = tasks(&locum, &code).await.remove(0);
        let done =
            locum.post(&format!("/follow-ups/{}/completion", id(&task)), json!({})).ok().await;
        assert_eq!(done["onBehalf"], json!([]));

        Derby::on(database, "2026-03-21").await.worker("locum").get(&path).await.expect(404);
    }

    async fn a_managers_cover_gets_their_tasks_and_allocates_a_case(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let absent = day.clerk.person("north", "Sam Example").set("roles", ["team_manager"]);
        let absent = absent.set("team", "north").id().await;
        day.clerk.person("locum", "Kit Harrow").set("roles", ["social_worker"]).create().await;
        let case = day.child("Wren", json!({ "team": "north" })).await;
        let action = json!({ "caseId": case, "description": "Agree the plan.", "responsibleRole": "team_manager" });
        let code = text(&day.clerk.post("/actions", action).created().await["code"]);
        assert_eq!(cover(&day, &absent).await, json!([]));
        let locum = day.app.user("derby", "locum", Role::TeamManager, &["south"]).any_version();
        assert_eq!(tasks(&locum, &code).await.len(), 1);
        let path = format!("/cases/{case}");
        let as_manager = json!({ "people": [{ "role": "team_manager", "person": "locum" }] });
        for keeping in [as_manager, json!({ "socialWorker": "locum" }), json!({ "team": "south" })]
        {
            let refused = locum.patch(&path, keeping).await;
            assert_eq!(refused.faults(), [("".into(), "post_not_held".into())]);
        }
        locum.patch(&path, json!({ "socialWorker": "sw-2" })).ok().await;
        day.restrict(&case).await;
        assert!(tasks(&locum, &code).await.is_empty());
    }

    async fn cover_brings_the_tasks_of_a_restricted_case_only_with_a_loan_for_writing(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let absent = day.clerk.person("sw-1", "Sam Example").set("roles", ["social_worker"]);
        let absent = absent.id().await;
        day.clerk.person("locum", "Kit Harrow").set("roles", ["social_worker"]).create().await;
        let case = day.clerk.case("CH-1").set("socialWorker", "sw-1").id().await;
        let action = json!({ "caseId": case, "description": "Visit the school.", "responsibleRole": "social_worker" });
        let code = text(&day.clerk.post("/actions", action).created().await["code"]);
        day.restrict(&case).await;
        cover(&day, &absent).await;
        day.worker("locum").get(&format!("/cases/{case}")).await.expect(404);

        let day = Derby::on(database, "2026-03-09").await;
        let lend = async |person: &str, loan: &str| {
            let loan = json!({ "person": person, "loan": loan, "untilAt": "2026-03-20T17:00:00Z", "reason": "Leave." });
            day.head.post(&format!("/cases/{case}/access"), loan).created().await;
            tasks(&day.worker(person), &code).await
        };
        assert!(lend("duty", "write").await.is_empty());
        assert!(lend("locum", "read").await.is_empty());
        let task = lend("locum", "write").await.remove(0);
        let path = format!("/follow-ups/{}/completion", id(&task));
        let refused = day.worker("duty").post(&path, json!({})).await;
        assert_eq!(refused.faults(), [("".into(), "post_not_held".into())]);
        day.worker("locum").post(&path, json!({})).ok().await;
    }

    async fn cover_for_a_manager_without_a_post_on_record_gets_a_warning(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.person("locum", "Kit Harrow").set("roles", ["social_worker"]).create().await;
        let case = day.child("Wren", json!({ "team": "north" })).await;
        let without_role = day.clerk.person("tm-1", "Sam Example").set("team", "north").id().await;
        let without_team = day.clerk.person("tm-2", "Jo Marsh").set("roles", ["team_manager"]);
        for person in [&without_role, &without_team.id().await] {
            let findings = cover(&day, person).await;
            assert_eq!(findings[0]["code"], "cover_without_effect");
            assert!(text(&findings[0]["message"]).contains("If they manage a team"), "{findings}");
        }
        let worker = day.clerk.person("sw-Wren", "Bo Birch").id().await;
        let roles = json!({ "roles": ["team_manager"] });
        day.clerk.patch(&format!("/people/{without_role}"), roles).ok().await;
        day.user("locum", Role::TeamManager).get(&format!("/cases/{case}")).ok().await;
        for person in [without_role, worker] {
            assert_eq!(cover(&day, &person).await, json!([]));
        }
    }

    async fn a_later_cover_begins_on_its_day_and_keeps_the_running_one(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        for (reference, name) in [("locum", "Kit Harrow"), ("summer", "Jo Marsh")] {
            day.clerk.person(reference, name).set("roles", ["social_worker"]).create().await;
        }
        let absent = day.clerk.person("sw-1", "Sam Example").set("roles", ["social_worker"]);
        let absent = absent.id().await;
        let (path, case) = (
            format!("/people/{absent}"),
            day.clerk.case("CH-1").set("socialWorker", "sw-1").id().await,
        );
        let action = json!({ "caseId": case, "description": "Visit the school.", "responsibleRole": "social_worker" });
        let code = text(&day.clerk.post("/actions", action).created().await["code"]);
        cover(&day, &absent).await;
        let running = day.clerk.get(&path).ok().await["covers"][0].take();
        let later = |from: &str| json!({ "coveredBy": "Jo Marsh", "coveredFrom": from, "coveredUntil": "2026-08-14" });
        for (from, field, code) in [
            ("2026-03-20", "coveredFrom", "day_taken"),
            ("2026-08-15", "coveredUntil", "before_start"),
        ] {
            let refused = day.clerk.patch(&path, json!({ "covers": [running, later(from)] })).await;
            assert_eq!(refused.faults(), [(format!("/covers/1/{field}"), code.into())]);
        }
        let both = json!({ "covers": [later("2026-08-03"), running] });
        let saved = day.clerk.patch(&path, both).ok().await;
        assert_eq!((&saved["coveredBy"], &saved["findings"]), (&json!("locum"), &json!([])));
        assert_eq!(saved["covers"][1]["coveredBy"], "summer");
        let too_long = day.clerk.patch(&path, json!({ "coveredUntil": "2026-08-03" })).await;
        assert_eq!(too_long.faults(), [("/coveredUntil".into(), "day_taken".into())]);

        for (date, covering) in [
            ("2026-03-20", "locum"),
            ("2026-03-21", ""),
            ("2026-08-02", ""),
            ("2026-08-03", "summer"),
        ] {
            let day = Derby::on(database, date).await;
            for person in ["locum", "summer"] {
                let (user, count) = (day.worker(person), usize::from(person == covering));
                assert_eq!(user.all("/cases").await.len(), count, "{person} on {date}");
                assert_eq!(tasks(&user, &code).await.len(), count, "{person} on {date}");
            }
        }
        let day = Derby::on(database, "2026-08-04").await;
        let ended = day.clerk.patch(&path, json!({ "coveredBy": null })).ok().await;
        assert_eq!(ended["covers"], json!([]));
        day.worker("summer").get(&format!("/cases/{case}")).await.expect(404);
    }

    async fn a_colleague_who_cannot_take_the_children_is_refused_or_named(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let absent = day.clerk.person("sw-1", "Sam Example").set("roles", ["social_worker"]);
        let (absent, locum) =
            (absent.id().await, day.clerk.person("locum", "Kit Harrow").id().await);
        let warning = async || text(&cover(&day, &absent).await[0]["message"]);
        assert!(warning().await.starts_with("Kit Harrow is not known to be"));
        let away = json!({ "roles": ["social_worker"], "coveredBy": "sw-1", "coveredUntil": "2026-03-04" });
        day.clerk.patch(&format!("/people/{locum}"), away).ok().await;
        assert!(warning().await.starts_with("Kit Harrow is on leave"));

        appoint(&day, "chair", "2026-01-01", None).await;
        let task = json!({ "description": "Book the room." });
        day.user("chair", Role::PanelChair).post("/actions", task).created().await;
        day.clerk.person("leaver", "Bo Birch").set("leftOn", "2026-03-06").create().await;
        for (colleague, code) in [("chair", "post_not_held"), ("leaver", "has_left")] {
            let one = json!({ "coveredBy": colleague, "coveredFrom": "2026-03-09", "coveredUntil": "2026-03-13" });
            let refused =
                day.clerk.patch(&format!("/people/{absent}"), json!({ "covers": [one] })).await;
            assert_eq!(refused.faults(), [("/covers/0/coveredBy".into(), code.into())]);
        }
    }

    async fn cover_that_passes_on_no_work_says_what_to_do_instead(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        appoint(&day, "chair", "2026-01-01", None).await;
        day.clerk.person("locum", "Kit Harrow").set("roles", ["social_worker"]).create().await;
        let chair = day.clerk.person("chair", "Rowan Ashdown").id().await;
        let head =
            day.clerk.person("head", "Jo Marsh").set("roles", ["head_of_service"]).id().await;
        for (person, advice) in [(chair, "as a deputy chair"), (head, "that post or role")] {
            let findings = cover(&day, &person).await;
            assert_eq!(findings[0]["code"], "cover_without_effect");
            assert!(text(&findings[0]["message"]).contains(advice), "{findings}");
        }
    }
);
