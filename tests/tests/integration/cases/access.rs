//! A caller cannot see a case outside their scope, not even that it exists, and every read is in the audit.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CASES, open, references};
use crate::on_both_servers;
use crate::support::id;

on_both_servers!(
    async fn social_workers_see_their_own_cases_and_managers_those_of_their_team(app: &TestApp) {
        let all = app.client("derby", Role::IntegrationClient);
        let made = open(&all, "CH-1", "Finch").await;
        let place = made.header("location");
        let own = app.user("derby", "sw-1", Role::SocialWorker, &["south"]);
        let stranger = app.user("derby", "sw-2", Role::SocialWorker, &["north"]);
        let manager = app.user("derby", "tm-1", Role::TeamManager, &["north"]);
        let member = app.user("derby", "pm-1", Role::PanelMember, &[]);
        for (caller, sees) in [(&own, true), (&stranger, false), (&manager, true), (&member, false)]
        {
            let read = caller.get(place).await;
            let listed = caller.get(CASES).await.expect(200);
            assert_eq!(
                (read.status == 200, references(&listed.json()).len()),
                (sees, usize::from(sees))
            );
            if !sees {
                read.problem(404, "not_found");
            }
        }
        // The scope is checked before the version, so that a 412 never reveals that a record exists.
        let change = stranger.patch(place, json!({ "team": "x" })).if_match("\"v9\"");
        change.send().await.problem(404, "not_found");
        let change = own.patch(place, json!({ "socialWorker": "sw-2" })).if_match("\"v1\"");
        let refused = change.send().await;
        refused.problem(422, "invalid");
        assert_eq!(refused.faults(), [("/socialWorker".to_owned(), "out_of_scope".to_owned())]);
    }

    async fn a_case_that_a_social_worker_creates_is_assigned_to_them(app: &TestApp) {
        let own = app.user("derby", "sw-1", Role::SocialWorker, &[]);
        let made = own.post(CASES, json!({ "reference": "CH-1" })).await.expect(201);
        assert_eq!(made.json()["socialWorker"], "sw-1");
        let given_away = json!({ "reference": "CH-2", "socialWorker": "sw-2" });
        own.post(CASES, &given_away).await.problem(422, "invalid");
    }

    async fn every_read_is_audited_without_personal_data(app: &TestApp) {
        let all = app.client("derby", Role::IntegrationClient);
        let auditor = app.client("derby", Role::Auditor);
        let made = open(&all, "CH-1", "Finch").await;
        let case = id(&made.json());
        let own = app.user("derby", "sw-1", Role::SocialWorker, &[]);
        own.get(made.header("location")).header("x-request-id", "req-7").await.expect(200);
        own.get(CASES).await.expect(200);
        let search = json!({ "familyName": "finch" });
        own.post(&format!("{CASES}/searches"), &search).await.expect(200);
        let path = format!("/v1/councils/derby/audit-events?caseId={case}&actor=sw-1");
        let mut page = Value::Null;
        // The background task may be moving the journal to the audit at the moment; the events appear when it is
        // finished.
        for _ in 0..100 {
            page = auditor.get(&path).ok().await;
            if page["items"].as_array().is_some_and(|items| items.len() == 3) {
                break;
            }
        }
        let items = page["items"].as_array().expect("items");
        let operations: Vec<_> =
            items.iter().map(|event| event["operation"].as_str().expect("text")).collect();
        assert_eq!(operations, ["getCase", "listCases", "searchCases"]);
        assert_eq!(
            (&items[0]["requestId"], &items[0]["actorRole"]),
            (&json!("req-7"), &json!("social_worker"))
        );
        assert!(!page.to_string().contains("Finch"));
        let chain = auditor.get("/audit-chain").ok().await;
        assert_eq!((&chain["intact"], &chain["brokenAtSeq"]), (&json!(true), &json!(null)));
        assert_eq!(chain["goodCount"], 4);
    }

    async fn a_change_outside_the_server_is_detected(app: &TestApp) {
        let all = app.client("derby", Role::IntegrationClient);
        let auditor = app.client("derby", Role::Auditor);
        let chain = || auditor.get("/audit-chain").send();
        assert_eq!(chain().await.expect(200).json()["goodCount"], 0);
        for reference in ["A", "B", "C"] {
            open(&all, reference, "Finch").await;
        }
        assert_eq!(chain().await.expect(200).json()["intact"], true);
        app.database().unguard().await;
        app.database().run("DELETE FROM audit_events WHERE seq = 3").await;
        let cut = chain().await.expect(200).json();
        assert_eq!((&cut["intact"], &cut["brokenAtSeq"]), (&json!(false), &json!(3)));
        app.database().run("UPDATE audit_events SET actor = 'nobody' WHERE seq = 2").await;
        let changed = chain().await.expect(200).json();
        assert_eq!((&changed["brokenAtSeq"], &changed["goodCount"]), (&json!(2), &json!(1)));
    }

    async fn only_auditors_read_the_audit(app: &TestApp) {
        for role in [Role::IntegrationClient, Role::SocialWorker, Role::HeadOfService] {
            let client = app.client("derby", role);
            for path in ["/v1/councils/derby/audit-events", "/v1/councils/derby/audit-chain"] {
                client.get(path).await.problem(403, "forbidden");
            }
        }
        let auditor = app.client("derby", Role::Auditor);
        auditor.get(CASES).await.problem(403, "forbidden");
    }
);
