//! "Saved" is not said for what cannot be true, or has no effect.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Callers as _, Day, id};

const NOW: &str = "2026-04-20T09:00:00Z";

fn fault(pointer: &str, code: &str) -> [(String, String); 1] {
    [(pointer.to_owned(), code.to_owned())]
}

on_both_databases!(
    async fn a_meeting_is_recorded_only_on_a_day_on_which_it_can_have_been(
        database: &TestDatabase,
    ) {
        let day = Day::at(database, "east-riding", NOW).await;
        let clerk = day.by(Role::PanelAdministrator).any_version();
        let case = clerk.case("CH-1").set("dateOfBirth", "2018-06-11").id().await;
        let path = format!("/cases/{case}/care-events");
        let event = |kind: &str, on: &str| json!({ "kind": kind, "startedOn": on, "details": {} });
        for (kind, on, code) in [
            ("review", "2026-04-21", "in_the_future"),
            ("planning_meeting", "2026-05-14", "in_the_future"),
            ("review", "2018-06-10", "out_of_order"),
        ] {
            assert_eq!(
                clerk.post(&path, event(kind, on)).await.faults(),
                fault("/startedOn", code)
            );
        }
        // A plan can be made before the birth.
        clerk.post(&path, event("planning_meeting", "2018-05-01")).created().await;
        let review = clerk.post(&path, event("review", "2026-04-20")).created().await;
        let path = format!("{path}/{}", id(&review));
        let refused = clerk.patch(&path, json!({ "startedOn": "2026-05-14" })).await;
        assert_eq!(refused.faults(), fault("/startedOn", "in_the_future"));
        clerk.patch(&path, json!({ "startedOn": "2026-04-14" })).ok().await;
    }

    async fn a_person_has_one_term_in_a_post_at_a_time(database: &TestDatabase) {
        let day = Day::at(database, "bradford", NOW).await;
        let clerk = day.by(Role::PanelAdministrator).any_version();
        let term = |from: &str, to: Option<&str>| json!({ "role": "iro_manager", "name": "Kit Example", "personRef": "kit", "fromOn": from, "toOn": to });
        let first = clerk.post("/members", term("2026-01-01", Some("2026-06-30"))).created().await;
        for from in ["2025-12-01", "2026-06-30"] {
            let refused = clerk.post("/members", term(from, None)).await;
            assert_eq!(refused.faults(), fault("/fromOn", "already_exists"), "{from}");
        }
        clerk.post("/members", term("2026-07-01", None)).created().await;
        let path = format!("/members/{}", id(&first));
        let refused = clerk.patch(&path, json!({ "toOn": "2026-07-01" })).await;
        assert_eq!(refused.faults(), fault("/fromOn", "already_exists"));
        clerk.patch(&path, json!({ "toOn": "2026-05-31" })).ok().await;
    }

    async fn access_is_given_again_only_if_it_adds_something(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let head = day.by(Role::HeadOfService).any_version();
        let path = format!("/cases/{}/access", head.case("CH-1").id().await);
        let loan = |kind: &str, until: &str| json!({ "person": "duty", "reason": "On duty.", "loan": kind, "untilAt": format!("{until}T17:00:00Z") });
        head.post(&path, loan("read", "2026-04-24")).created().await;
        for until in ["2026-04-22", "2026-04-24"] {
            let refused = head.post(&path, loan("read", until)).await;
            assert_eq!(refused.faults(), fault("/person", "already_exists"), "{until}");
        }
        head.post(&path, loan("write", "2026-04-22")).created().await;
        head.post(&path, loan("read", "2026-04-30")).created().await;
    }

    async fn each_text_in_a_list_has_a_limit(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let head = day.by(Role::HeadOfService).any_version();
        let path = format!("/cases/{}/restriction", head.case("CH-1").id().await);
        let people: Value = json!(["sw-1", "x".repeat(20_001)]);
        let body = json!({ "restricted": true, "reason": "Known to staff.", "people": people });
        let refused = head.put(&path, body).await;
        assert_eq!(refused.faults(), fault("/people", "length"));
        assert!(refused.json().to_string().contains("Entry 2 has more than 20000 characters"));
    }
);
