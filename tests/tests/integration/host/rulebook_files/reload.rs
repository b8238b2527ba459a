//! SIGHUP replaces the rules of a running server, or leaves them as they are.

use std::cell::Cell;
use std::net::TcpListener;

use permanence_api::auth::Role;
use permanence_api::plugins::Digest;
use reqwest::Method;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use super::{Anytown, Home, NOW, rulebook, text};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, library, pinned, wait_until};

const LIST_8: &str = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,Placement Type\n\
    0071,01/02/2016,03/03/2025,C2,U4\n";

impl Anytown {
    /// A child with one fact.
    async fn child(&self, reference: &str, fact: &str, value: Value) -> String {
        let head = self.by(Role::HeadOfService);
        let case = head.case(reference).id().await;
        head.fact(&case, fact, value).success().await;
        case
    }

    /// Books a child on today's sitting, and returns the path of the booking.
    async fn book(&self, case: &str, sitting: &Value, request: &str) -> String {
        let booking = self.by(Role::PanelAdministrator).booking(case, text(sitting), request);
        format!("/bookings/{}", booking.id().await)
    }

    async fn sitting(&self, panel: &str, day: &str) -> Value {
        self.by(Role::PanelAdministrator).sitting(day).set("panel", panel).id().await.into()
    }

    async fn decide(&self, booking: &str, outcome: &str) -> Value {
        let body = json!({ "outcome": outcome, "rationale": "It meets the child's needs." });
        let path = format!("{booking}/decision");
        self.by(Role::PanelAdministrator).appoint_chair("test").await;
        self.post(Role::PanelChair, &path, body).if_match("*").created().await
    }

    async fn digest(&self) -> String {
        text(&self.read("").await["plugin"]["sha256"]).to_owned()
    }

    async fn reloads(&self) {
        let line = self.0.reload().await;
        assert!(line.contains("rules reloaded"), "{line}");
    }

    async fn refuses(&self, cause: &str) {
        let before = self.digest().await;
        let line = self.0.reload().await;
        assert!(line.contains("ERROR") && line.contains(cause), "{cause}: {line}");
        assert_eq!(self.digest().await, before);
        assert!(!self.0.log().contains("LoadProblem"), "{}", self.0.log());
    }

    /// The day of February on which the visit was due, in the list of exceptions and in the weekly list.
    async fn due_days(&self) -> [Option<u64>; 2] {
        let (exceptions, weekly) =
            (self.read("/exceptions").await, self.read("/overdue-children").await);
        [&exceptions["items"][0]["finding"], &weekly["items"][0]["reason"]]
            .map(|it| it["dueOn"].as_str()?.strip_prefix("2026-02-")?.parse().ok())
    }
}

on_both_databases!(
    async fn no_request_is_lost_and_the_lists_follow_each_reload(database: &TestDatabase) {
        let home = Home::new();
        home.deploy(&rulebook(10));
        let server = home.serve(database, &[]);
        server.child("CH-1", "visitAgreedOn", json!("2026-02-02")).await;
        assert_eq!(server.due_days().await, [Some(12); 2]);

        let (is_done, answered) = (Cell::new(false), Cell::new(0));
        let client = async || {
            let mut last = 12;
            for _ in 0..2_000 {
                for days in server.due_days().await {
                    let days = days.expect("the child is on the list");
                    assert!((last..=17).contains(&days), "day {days} after day {last}");
                    last = days;
                }
                answered.set(answered.get() + 1);
                if is_done.get() {
                    break;
                }
            }
        };
        let operator = async {
            for days in 11..=15 {
                let digest = home.deploy(&rulebook(days));
                server.reloads().await;
                assert_eq!(server.digest().await, digest);
                assert_eq!(server.due_days().await, [Some(2 + u64::from(days)); 2]);
            }
            is_done.set(true);
        };
        tokio::join!(client(), client(), client(), operator);
        assert!(answered.get() >= 5);
        server.0.stop();
    }

    async fn a_decision_leads_to_the_rules_that_judged_it(database: &TestDatabase) {
        let home = Home::new();
        let first = home.deploy(&rulebook(10));
        let server = home.serve(database, &[]);
        let case = server.child("CH-1", "bedrooms", json!(3)).await;
        let sitting = server.sitting("permanence_panel", "2026-03-02").await;
        let booking = server.book(&case, &sitting, "permanence_plan_tracking").await;
        let decided = server.decide(&booking, "approved").await;
        assert!(decided.to_string().contains(&format!(r#""pluginDigest":"{first}""#)), "{decided}");
        let second = home.deploy(&rulebook(20));
        server.reloads().await;
        server.reloads().await;
        server.0.stop();

        let server = home.serve(database, &[]);
        let then = server.read(&format!("?sha256={first}")).await;
        assert_eq!((&then["rulebook"], &then["plugin"]["sha256"]), (&rulebook(10), &json!(first)));
        let says = async |query: &str| {
            server.read(&format!("/clauses/ANY-VISIT-01{query}")).await["clause"]["says"].clone()
        };
        assert_eq!(says(&format!("?sha256={first}")).await, "A visit follows within 10 days.");
        assert_eq!(says("").await, "A visit follows within 20 days.");
        let unknown =
            server.get(Role::HeadOfService, &format!("?sha256={}", Digest::of(b""))).await;
        assert_eq!(
            unknown.expect(400).faults(),
            [("/sha256".to_owned(), "unknown_digest".to_owned())]
        );

        // A return to earlier rules is an event; a reload or a start with the same rules is none.
        home.deploy(&rulebook(10));
        server.reloads().await;
        let events =
            server.get(Role::Auditor, "/audit-events?operation=activateRulebook").await.expect(200);
        assert_eq!(events.json()["items"].as_array().unwrap().len(), 3, "{}", events.text);
        let documents = database.lines("SELECT document AS line FROM audit_events WHERE subject_kind = 'rulebook' ORDER BY seq").await;
        let digests: Vec<Value> = documents
            .iter()
            .map(|it| serde_json::from_str::<Value>(it).unwrap()["sha256"].clone())
            .collect();
        assert_eq!(digests, [first.as_str(), &second, &first]);
        assert_eq!(server.get(Role::Auditor, "/audit-chain").await.json()["intact"], true);
    }

    async fn rules_that_drop_what_open_records_use_are_refused(database: &TestDatabase) {
        let home = Home::new();
        home.deploy(&rulebook(10));
        let server = home.serve(database, &[]);
        let without = |pointer: &str, value: Value| {
            let mut document = rulebook(10);
            *document.pointer_mut(&format!("/editions/0{pointer}")).unwrap() = value;
            document
        };
        let edition = &rulebook(10)["editions"][0];
        let mut facts = edition["facts"].clone();
        facts.as_object_mut().unwrap().remove("bedrooms");
        let drafts = [
            (without("/panels", json!([edition["panels"][0]])), "drops the panel adoption_panel"),
            (
                without("/panels/0/request_types", json!(["permanence_plan_tracking"])),
                "drops the type of request permanent_fostering_match",
            ),
            (
                without("/rules/1/rule/closed_list/allowed", json!(["approved"])),
                "drops the outcome rejected",
            ),
            (without("/facts", facts), "drops the fact bedrooms"),
            (without("/facts/bedrooms/type", json!("date")), "drops the fact bedrooms"),
        ];
        // Each is accepted while no record needs what it drops.
        for (draft, _) in &drafts {
            home.deploy(draft);
            server.reloads().await;
        }
        home.deploy(&rulebook(10));
        server.reloads().await;

        let case = server.child("CH-1", "bedrooms", json!(3)).await;
        server.sitting("adoption_panel", "2026-03-09").await;
        let today = server.sitting("permanence_panel", "2026-03-02").await;
        server.book(&case, &today, "permanent_fostering_match").await;
        let other = server.child("CH-2", "bedrooms", json!(2)).await;
        server
            .decide(&server.book(&other, &today, "permanence_plan_tracking").await, "rejected")
            .await;
        for (draft, cause) in &drafts {
            home.deploy(draft);
            server.refuses(cause).await;
            let settings = [
                ("PERMANENCE_CONFIG", "permanence.toml"),
                ("PERMANENCE__MODE", "development"),
                ("PERMANENCE__DATABASE__URL", database.url()),
                ("PERMANENCE__CLOCK__FIXED", NOW),
            ];
            let (_, said) = home.run("config check", &settings);
            assert!(said.contains(&format!("warning the rulebook of anytown {cause}")), "{said}");
        }
        server.0.stop();

        let server = home.serve(database, &[]);
        assert!(
            server.0.log().contains("the new rulebook drops the fact bedrooms"),
            "{}",
            server.0.log()
        );
    }
);

#[tokio::test]
async fn a_request_keeps_the_rules_that_it_began_with() {
    let (home, database) = (Home::new(), TestDatabase::sqlite());
    home.deploy(&rulebook(10));
    let server = home.serve(&database, &[]);
    let address = server.0.url().trim_start_matches("http://");
    let body = json!({ "facts": { "visitAgreedOn": "2026-02-02" } });
    let head = format!(
        "POST /v1/councils/anytown/evaluations/exceptions HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {}\r\n\
         content-type: application/json\r\ncontent-length: {}\r\nexpect: 100-continue\r\nconnection: close\r\n\r\n",
        server.0.token_for("anytown", Role::HeadOfService),
        body.to_string().len()
    );
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(head.as_bytes()).await.unwrap();
    stream.read_exact(&mut [0; "HTTP/1.1 100".len()]).await.unwrap();

    home.deploy(&rulebook(20));
    server.reloads().await;
    let later = server.post(Role::HeadOfService, "/evaluations/exceptions", body.clone()).await;
    assert_eq!(later.expect(200).json()["edition"], "20");
    stream.write_all(body.to_string().as_bytes()).await.unwrap();
    let mut earlier = String::new();
    stream.read_to_string(&mut earlier).await.unwrap();
    assert!(earlier.contains(r#""edition":"10""#), "{earlier}");
}

#[tokio::test]
async fn a_new_rule_gives_a_task_for_a_child_whose_records_are_unchanged() {
    let (home, database) = (Home::new(), TestDatabase::sqlite());
    home.deploy(&rulebook(10));
    let server = home.serve(&database, &[]);
    server.child("CH-1", "visitAgreedOn", json!("2026-02-02")).await;
    let actions = async || {
        let mut tasks = server.by(Role::HeadOfService).tasks("kind=action").await;
        tasks.iter_mut().map(|it| it["code"].take()).collect::<Vec<_>>()
    };
    assert_eq!(actions().await, [""; 0]);
    let mut document = rulebook(10);
    let rule = &mut document["editions"][0]["rules"][2];
    rule["when"]["fact"] = json!("visit_agreed_on");
    rule["creates"]["occasion"] = json!("visit_agreed_on");
    home.deploy(&document);
    server.reloads().await;
    assert!(actions().await.contains(&json!("update_care_plan")));
}

#[tokio::test]
async fn councils_are_added_and_each_fault_leaves_the_rules_in_service() {
    let (home, database) = (Home::new(), TestDatabase::sqlite());
    let first = home.deploy(&rulebook(10));
    let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port().to_string();
    let server = home.serve(&database, &[("PERMANENCE__SERVER__METRICS_PORT", &port)]);
    let metrics = async || {
        reqwest::get(format!("http://127.0.0.1:{port}/metrics"))
            .await
            .unwrap()
            .text()
            .await
            .unwrap()
    };
    let status = async |council: &str| {
        server.0.ask_at(council, Role::HeadOfService, Method::GET, "/cases").send().await.status
    };

    home.write("anytown.rulebook.json", rulebook(20));
    server.refuses("pins the SHA-256").await;
    assert!(metrics().await.contains("\npermanence_reload_failed 1\n"));
    assert!(metrics().await.contains(&format!(
        "permanence_rulebook_info{{council=\"anytown\",sha256=\"{first}\"}} 1"
    )));
    home.write("permanence.toml", "[plugins\n");
    server.refuses("is not valid TOML").await;

    let anytown = home.write("anytown.rulebook.json", rulebook(20));
    let mut otherton = rulebook(10);
    otherton["council"]["code"] = json!("otherton");
    let otherton = home.write("otherton.rulebook.json", otherton);
    home.list(&[&otherton]);
    server.refuses("the council anytown is missing").await;
    home.list(&[&anytown, &otherton, &home.write("broken.rulebook.json", "{}")]);
    server.refuses("broken.rulebook.json: its rulebook cannot be read").await;
    assert_eq!(status("otherton").await, 404);

    let somerset = pinned("somerset");
    home.list(&[&anytown, &otherton, somerset.trim_matches(['[', ']'])]);
    server.reloads().await;
    server.reloads().await;
    assert_eq!([status("otherton").await, status("somerset").await], [200, 200]);
    let file = json!({ "name": "List 8 2026-02-27.csv", "content": LIST_8 });
    let otherton_asks =
        |method, path| server.0.ask_at("otherton", Role::IntegrationClient, method, path);
    let body = json!({ "kind": "ssda903", "files": [file] });
    otherton_asks(Method::POST, "/imports").json(&body).send().await.expect(202);
    wait_until(60, async || {
        let imports = otherton_asks(Method::GET, "/imports").send().await;
        (imports.json()["items"][0]["status"] == "succeeded").then_some(()).ok_or(imports.text)
    })
    .await;
    assert!(metrics().await.contains("\npermanence_reload_failed 0\n"));
    assert_eq!(
        database.lines("SELECT council AS line FROM rulebooks ORDER BY council").await,
        ["anytown", "anytown", "otherton", "somerset"]
    );

    let mut changed = std::fs::read(library("libpermanence_council_somerset.so")).unwrap();
    changed.push(0);
    std::fs::write(home.path("changed.so"), &changed).unwrap();
    let changed =
        format!("{{ file = {:?}, sha256 = '{}' }}", home.path("changed.so"), Digest::of(&changed));
    home.list(&[&anytown, &otherton, &changed]);
    server.refuses("has changed; restart the server").await;
}

#[tokio::test]
async fn bookings_and_decisions_under_the_law_alone_survive_the_policy() {
    let home = Home::new();
    home.succeeds("rulebook new anytown --law-only", &[]);
    let deploy = || {
        let printed = home.succeeds("rulebook build anytown.yaml", &[]);
        home.write("permanence.toml", printed.split_once("configuration:").unwrap().1);
    };
    deploy();
    let database = TestDatabase::sqlite();
    let server = home.serve(&database, &[]);
    let list = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,Placement Type,\
        Date of Latest Statutory Review,Date Ceased to be Looked After\n0071,01/02/2016,03/03/2025,C2,U4,01/06/2025,\n";
    let files = [json!({ "name": "list 8 2026-03-02.csv", "content": list })];
    server.by(Role::IntegrationClient).import_files(files).await;
    let findings = server.read("/overdue-children").await["items"].to_string();
    assert!(findings.contains("ENG-") && !findings.contains("PERMANENCE-PANEL"), "{findings}");

    let sitting = server.sitting("permanence_panel", "2026-03-02").await;
    let mut bookings = Vec::new();
    for (reference, request) in
        [("CH-1", "permanent_fostering_match"), ("CH-2", "permanence_plan_tracking")]
    {
        let case = server.by(Role::HeadOfService).case(reference).id().await;
        bookings.push(server.book(&case, &sitting, request).await);
    }
    server.decide(&bookings[0], "agreed").await;
    let decisions = server.read("/decisions").await;

    let policy = "    quorum: [{ at_least: quorum_size }]\n    hears: { permanence_plan_tracking: [] }\n\
        values:\n  quorum_size: { initially: 0, 2026-04-01: 3 }\n\
        clauses:\n  - { id: ANY-PLAN-01, at: section 3, says: The panel hears each child., effective_from: 2026-04-01, per: time_in_care,\n\
        \x20     due: { within: 4 calendar_months, met_by: { heard_at: permanence_panel } }, responsible: social_worker }\n";
    home.write(
        "anytown.yaml",
        std::fs::read_to_string(home.path("anytown.yaml")).unwrap() + policy,
    );
    deploy();
    server.reloads().await;
    assert_eq!(server.read("/decisions").await, decisions);
    assert_eq!(
        server.read(&bookings[0]).await["booking"]["requestType"],
        "permanent_fostering_match"
    );
    server.decide(&bookings[1], "deferred").await;
}
