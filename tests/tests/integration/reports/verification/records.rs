//! Records against their last events.

use std::sync::atomic::{AtomicBool, Ordering};

use futures_util::future::join;
use reqwest::Method;

use super::*;
use crate::support::releases::dump;
use crate::support::{NOW, wait_until};
use crate::{on_both_databases, on_both_servers};

/// Runs the demo, and then what it leaves to its users. Returns the server.
async fn lived_in(home: &Path, database: &TestDatabase) -> Process {
    let demo = ["demo", "--once", "--port", "0", "--children", "24", "--folder", "demo"];
    let settings =
        [("PERMANENCE__DATABASE__URL", database.url()), ("PERMANENCE__CLOCK__FIXED", NOW)];
    let mut command = Process::command(home, &demo, &settings);
    let done = command.args(["--database", database.url()]).output().unwrap();
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    let server = Process::start(home, &settings);
    let call = async |role, method, path: &str, body: Value| {
        let answer = server.ask(role, method, path).if_match("*").json(&body).send().await;
        assert!(answer.status < 300, "{path}: {}", answer.text);
        answer.json()
    };
    let get = async |role, path: &str| server.ask(role, Method::GET, path).send().await.json();
    let (system, head) = (Role::IntegrationClient, Role::HeadOfService);
    let reason = json!({ "reason": "A mistake." });

    let imports = get(system, "/imports").await;
    let imports = imports["items"].as_array().unwrap().iter().filter(|it| it["dryRun"] == false);
    let import = format!("/imports/{}", imports.filter_map(|it| it["id"].as_str()).max().unwrap());
    call(system, Method::POST, &format!("{import}/undo"), reason.clone()).await;
    let is_undone = async || {
        let now = get(system, &import).await;
        (now["undo"]["status"] == "succeeded").then_some(()).ok_or(now.to_string())
    };
    wait_until(60, is_undone).await;

    // One letter of the demo has a complete draft.
    for letter in get(head, "/tasks?kind=letter&limit=200").await["items"].as_array().unwrap() {
        let path = format!("/follow-ups/{}/completion", letter["id"].as_str().unwrap());
        let issue = server.ask(Role::PanelAdministrator, Method::POST, &path);
        issue.if_match("*").json(&json!({ "sentTo": ["foster_carer"] })).send().await;
    }
    assert!(!database.lines("SELECT council AS line FROM issued_letters").await.is_empty());
    let children = json!({ "cases": [synced_child(1), synced_child(2)] });
    let synced = call(system, Method::POST, "/external/lcs/cases", children).await;
    let with_text = "FROM legal_advice WHERE advice IS NOT NULL ORDER BY id";
    let case_id = if database.is_postgres() { "case_id::text" } else { "hex(case_id)" };
    let advised = database.lines(&format!("SELECT {case_id} AS line {with_text}")).await;
    let (case, duplicate) =
        (&synced["results"][0]["caseId"], uuid::Uuid::parse_str(&advised[0]).unwrap());
    let merge = json!({ "caseId": case, "duplicateId": duplicate, "reason": "One child.", "confirm": true });
    call(head, Method::POST, "/case-merges", merge).await;
    succeeds(home, database, &["verify"]).await;
    let rename = |from, to| format!("UPDATE external_refs SET kind = '{to}' WHERE kind = '{from}'");
    database.run(&rename("merged_case", "other")).await;
    let missing = format!("external_refs {} is missing", case.as_str().unwrap());
    fails(home, database, &["verify"], &missing).await;
    database.run(&rename("other", "merged_case")).await;
    call(head, Method::POST, &format!("/cases/{duplicate}/merge-undo"), reason).await;

    let path = format!("/cases/{duplicate}/history?limit=200");
    let history = server.ask(Role::LegalAdviser, Method::GET, &path).send().await.expect(200).text;
    assert!(history.contains("legal_advice") && !history.contains("privilegedDigest"));

    let text = database.lines(&format!("SELECT advice AS line {with_text}")).await.remove(0);
    let body =
        json!({ "caseId": duplicate, "scope": "text", "text": text, "reason": "wrong_child" });
    let asked = call(Role::DataProtectionOfficer, Method::POST, "/redactions", body).await;
    let path = format!("/redactions/{}/decision", asked["id"].as_str().unwrap());
    let approval = server.ask_with(
        &server.token_of("second", "derby", Role::DataProtectionOfficer),
        Method::POST,
        &path,
    );
    approval.json(&json!({ "status": "approved" })).send().await.expect(200);
    server
}

/// Changes that `verify` must find, by the table that it names.
fn changes(database: &TestDatabase) -> Vec<(&'static str, String)> {
    let (minutes, new_id, bytes) = match database.is_postgres() {
        true => (
            "jsonb_set(content, '{items,0,privileged}', '\"SECRET\"')",
            "gen_random_uuid()",
            "'\\x00'",
        ),
        false => {
            ("json_set(content, '$.items[0].privileged', 'SECRET')", "randomblob(16)", "x'00'")
        }
    };
    let access = "council, case_id, reason, emergency, granted_by, version, created_at, updated_at";
    vec![
        ("decisions", "UPDATE decisions SET outcome = 'other'".to_owned()),
        ("legal_advice", "UPDATE legal_advice SET advice = 'SECRET'".to_owned()),
        ("cases", "UPDATE cases SET restricted = false".to_owned()),
        (
            "case_access",
            format!(
                "INSERT INTO case_access (id, person, {access}) SELECT {new_id}, 'SECRET', {access} FROM case_access"
            ),
        ),
        ("attendance", "UPDATE attendance SET person_ref = 'SECRET'".to_owned()),
        ("minutes", format!("UPDATE minutes SET content = {minutes}")),
        ("issued_letters", "UPDATE issued_letters SET content = content || ' '".to_owned()),
        ("file_chunks", format!("UPDATE file_chunks SET content = {bytes}")),
        ("case_facts", "DELETE FROM case_facts".to_owned()),
        ("care_events", "UPDATE care_events SET kind = 'NOT A SECRET CODE'".to_owned()),
        ("import_undos", "DELETE FROM import_undos".to_owned()),
        ("external_refs", format!("UPDATE external_refs SET record_id = {new_id}")),
        ("imports", "UPDATE imports SET created_by = 'SECRET'".to_owned()),
    ]
}

async fn check_older(database: TestDatabase, home: &Path, file: &str) {
    database.run(&dump(file)).await;
    succeeds(home, &database, &["migrate"]).await;
    let said = succeeds(home, &database, &["verify"]).await;
    let texts = ["legal_advice", "minutes", "issued_letters"]
        .map(|table| format!("SELECT council AS line FROM {table} WHERE council = 'derby'"));
    let count = database.lines(&texts.join(" UNION ALL ")).await.len();
    assert!(said.contains(&format!("letter of {count} record(s) was not compared")), "{said}");
    // Their events have no member `restricted`, or `false`.
    database.run("UPDATE cases SET restricted = true; UPDATE attendance SET role = 'other'").await;
    let said = fails(home, &database, &["verify"], "derby: cases ").await;
    assert!(said.contains("derby: attendance "), "{said}");
}

on_both_databases!(
    async fn each_change_of_a_table_is_found_and_no_change_by_the_service(database: &TestDatabase) {
        let home = tempfile::tempdir().unwrap();
        let server = lived_in(home.path(), database).await;
        let said = succeeds(home.path(), database, &["verify"]).await;
        assert!(said.contains("derby: redactions have changed the content of"), "{said}");
        assert!(!said.contains("not compared"), "{said}");

        let mut changes = changes(database);
        for table in [
            "source_facts",
            "form_submissions",
            "exception_reports",
            "tracker_entries",
            "sittings",
            "bookings",
            "paperwork",
            "follow_ups",
            "people",
            "panel_members",
            "letter_templates",
            "calendar_feeds",
            "webhooks",
            "holds",
            "redactions",
        ] {
            if !database.lines(&format!("SELECT council AS line FROM {table}")).await.is_empty() {
                changes.push((table, format!("UPDATE {table} SET version = version + 1")));
            }
        }
        assert!(changes.len() > 20);
        let path = "/audit-chain?compareRecords=true";
        let ask = async || server.ask(Role::Auditor, Method::GET, path).ok().await;
        let before = ask().await;
        assert_eq!((&before["intact"], &before["differences"]), (&json!(true), &json!([])));
        assert_ne!(before["redactedCount"], 0);
        database.run(&changes[0].1).await;
        let after = ask().await;
        assert_eq!(
            (&after["intact"], &after["differences"][0]["table"]),
            (&json!(false), &json!("decisions"))
        );
        server.stop();

        for (_, change) in &changes {
            database.run(change).await;
        }
        let said = fails(home.path(), database, &["verify"], "is broken").await;
        let unnoticed =
            changes.iter().filter(|(table, _)| !said.contains(&format!("derby: {table} ")));
        assert_eq!(unnoticed.collect::<Vec<_>>(), Vec::<&(&str, String)>::new());
        for (table, fault) in [
            ("case_access", "is not in the audit log"),
            ("case_facts", "is missing from the table"),
            ("external_refs", "is not in the audit log"),
            ("external_refs", "is missing from the table"),
        ] {
            assert!(
                said.lines().any(|line| line.contains(table) && line.ends_with(fault)),
                "{said}"
            );
        }
        assert!(!said.contains("SECRET"));
    }

    async fn the_databases_of_earlier_versions_raise_no_alarm(database: &TestDatabase) {
        let home = tempfile::tempdir().unwrap();
        for version in ["31c073b", "44fc3f5"] {
            let (empty, kind) = match database.is_postgres() {
                true => (TestDatabase::empty_postgres(), "postgres"),
                false => (TestDatabase::empty_sqlite(), "sqlite"),
            };
            check_older(empty, home.path(), &format!("{version}.{kind}")).await;
        }
    }
);

on_both_servers!(
    async fn writes_during_a_verification_raise_no_alarm(app: &TestApp) {
        create_cases(app, 0..1).await;
        let done = AtomicBool::new(false);
        let writing = async {
            let mut number = 1;
            while !done.load(Ordering::Relaxed) {
                create_cases(app, number..number + 1).await;
                number += 1;
            }
        };
        let verifying = async {
            let mut answers = Vec::new();
            for _ in 0..10 {
                answers.push(chain(app, "compareRecords=true").await);
            }
            done.store(true, Ordering::Relaxed);
            answers
        };
        let ((), answers) = join(writing, verifying).await;
        assert!(answers.iter().all(|answer| answer["intact"] == true), "{answers:?}");
        assert_ne!(answers[0]["comparedCount"], answers[9]["comparedCount"]);
    }
);
