//! `permanence sandbox`: its data, its controls, and what it leaves alone.

use std::collections::BTreeSet;
use std::path::Path;

use permanence_api::auth::Role::{
    self, HeadOfService, IntegrationClient, PanelAdministrator, PanelChair, PanelMember,
    SocialWorker, TeamManager,
};
use reqwest::Method;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::databases::TestDatabase;
use crate::support::receiver::Receiver;
use crate::support::{Callers as _, Sandbox, TestApp, id, text};

const OWN: [&str; 2] =
    ["--rulebook", concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/examples/spiretown.yaml")];

fn folder() -> TempDir {
    tempfile::tempdir().expect("a folder")
}

/// Records all members of its panel as present at a sitting.
async fn attend(sandbox: &Sandbox, sitting: &Value) -> Value {
    let members = sandbox.get(PanelAdministrator, "/members").items().await;
    let members = members.iter().filter(|it| it["panel"] == sitting["panel"]);
    let entry = |it: &Value| json!({ "role": it["role"], "personRef": it["personRef"], "capacity": "member" });
    let list = json!({ "present": members.map(entry).collect::<Vec<_>>() });
    sandbox
        .put(PanelAdministrator, &format!("/sittings/{}/attendance", id(sitting)), list)
        .ok()
        .await
}

async fn lists(sandbox: &Sandbox) -> Vec<Vec<Value>> {
    let mut all = Vec::new();
    for path in [
        "/cases",
        "/sittings",
        "/bookings",
        "/tasks",
        "/overdue-children",
        "/events?since=0&limit=200",
    ] {
        all.push(sandbox.by(IntegrationClient).all(path).await);
    }
    all
}

#[tokio::test]
async fn its_people_decide_a_case_and_a_reset_undoes_everything() {
    let home = folder();
    let sandbox = Sandbox::start(home.path(), &[]).await;
    for role in Role::ALL {
        sandbox.get(*role, "").ok().await;
    }
    for (role, count) in
        [(SocialWorker, 18), (TeamManager, 18), (HeadOfService, 24), (PanelMember, 0)]
    {
        assert_eq!(sandbox.get(role, "/cases?status=open").items().await.len(), count, "{role:?}");
    }
    assert!(sandbox.get(HeadOfService, "/conflicts").items().await.is_empty());
    let before = lists(&sandbox).await;
    let children = sandbox.get(SocialWorker, "/cases").items().await;
    let sitting = before[1].iter().find(|it| it["heldOn"] == "2026-03-10").expect("a sitting");
    for round in 0..2 {
        let mut bookings = Vec::new();
        for child in &children[round..round + 2] {
            let body = json!({
                "caseId": child["id"], "sittingId": sitting["id"], "requestType": "permanent_fostering_match", "requestedBy": "social_worker",
            });
            let key = format!("booking-number-{}", bookings.len());
            let made = sandbox.post(SocialWorker, "/bookings", body).key(&key).created().await;
            bookings.push(format!("/bookings/{}", id(&made["booking"])));
        }
        let paper = json!({
            "document": "long_term_fostering_matching_report", "approvals": ["team_manager"],
            "contents": ["child_involvement", "danger_statements", "safety_statements"],
        });
        let papers = format!("{}/papers", bookings[0]);
        // A social worker cannot approve for their manager.
        sandbox.post(SocialWorker, &papers, &paper).await.expect(422);
        sandbox.post(TeamManager, &papers, &paper).success().await;

        let moved = sandbox.control("clock", &json!({ "to": "2026-03-10T15:00:00Z" })).ok().await;
        assert_eq!(moved["now"], "2026-03-10T15:00:00Z");
        // No request has done the work on the missing paper of the second booking.
        let events = sandbox.by(IntegrationClient).all("/events?since=0&limit=200").await;
        let is_on_the_way =
            |it: &Value| ("2026-03-03".."2026-03-10").contains(&text(&it["time"]).as_str());
        assert!(events.iter().any(is_on_the_way), "the work of the days between was not done");

        attend(&sandbox, sitting).await;
        sandbox.get(PanelMember, &format!("/cases/{}", id(&children[round]))).ok().await;
        let decision =
            json!({ "outcome": "approved", "rationale": "The carers meet the child's needs." });
        sandbox.post(PanelChair, &format!("{}/decision", bookings[0]), decision).created().await;
        assert_ne!(lists(&sandbox).await, before);

        sandbox.ask(Method::POST, "/sandbox/reset").ok().await;
        assert_eq!(sandbox.ask(Method::GET, "/sandbox").ok().await, sandbox.file);
        assert_eq!(lists(&sandbox).await, before);
    }
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn each_other_council_has_a_sitting_that_its_members_can_attend() {
    for council in ["derby", "dudley", "east-riding", "somerset"] {
        let home = folder();
        let log = home.path().join("log");
        let mut command = Sandbox::command(home.path(), &["--council", council]);
        let sandbox =
            Sandbox::of(command.stderr(std::fs::File::create(&log).expect("a file"))).await;
        assert!(
            !std::fs::read_to_string(log).expect("a log").contains("starts without"),
            "{council}"
        );
        let sittings = sandbox.get(SocialWorker, "/sittings").items().await;
        let quorum = attend(&sandbox, &sittings[0]).await["quorum"].take();
        let mut answers = quorum.as_array().expect("answers").iter();
        assert!(
            answers.all(|it| it["state"] == "quorate" || it["state"] == "no_quorum_rule"),
            "{council}: {quorum}"
        );
    }
}

#[tokio::test]
async fn the_same_seed_gives_the_same_children_also_after_a_crash() {
    let (home, mut starts) = (folder(), Vec::new());
    for seed in ["7", "7", "8"] {
        let sandbox = Sandbox::start(home.path(), &[OWN, ["--seed", seed]].concat()).await;
        let cases = sandbox.by(HeadOfService).all("/cases?sort=reference").await;
        let child = |it: &Value| {
            ["reference", "givenName", "dateOfBirth", "team"].map(|name| it[name].clone())
        };
        starts.push(cases.iter().map(child).collect::<Vec<_>>());
    }
    assert_eq!(starts[0], starts[1]);
    assert_ne!(starts[0], starts[2]);
}

#[tokio::test]
async fn the_controls_name_wrong_fields_and_work_in_a_browser() {
    let home = folder();
    let sandbox =
        Sandbox::start(home.path(), &[OWN, ["--origin", "https://panels.example/"]].concat()).await;
    for (control, body, pointer) in [
        ("clock", json!({}), ""),
        ("clock", json!({ "days": 1, "to": "2026-03-03T09:00:00Z" }), ""),
        ("clock", json!({ "days": -1 }), "/days"),
        ("clock", json!({ "days": i32::MAX }), "/days"),
        ("clock", json!({ "to": "2026-03-01T09:00:00Z" }), "/to"),
        ("clock", json!({ "to": "tomorrow" }), "/to"),
        ("tokens", json!({ "subject": "sw-2", "roles": ["mayor"] }), "/roles/0"),
    ] {
        let problem = sandbox.control(control, &body).await.problem(422, "invalid");
        assert_eq!(problem["errors"][0]["pointer"], pointer, "{body}");
    }
    assert_eq!(
        sandbox.control("clock", &json!({ "days": 2 })).ok().await["now"],
        "2026-03-04T09:00:00Z"
    );
    let manager = json!({ "subject": "tm-2", "roles": ["team_manager"], "teams": ["south"] });
    let made = sandbox.control("tokens", &manager).ok().await;
    assert_eq!(sandbox.client_with(&made["token"]).get("/cases").items().await.len(), 6);

    for (origin, status) in [
        ("http://localhost:5173", 200),
        ("https://panels.example", 200),
        ("https://other.example", 400),
    ] {
        for path in ["/sandbox/clock", "/v1/councils/spiretown/cases"] {
            let preflight = sandbox.ask(Method::OPTIONS, path).header("origin", origin);
            preflight.header("access-control-request-method", "POST").await.expect(status);
        }
    }
    let description = sandbox.ask(Method::GET, "/openapi.json").await.expect(200);
    assert!(!description.text.contains("\"/sandbox"));
}

#[tokio::test]
async fn another_server_has_no_controls() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    for path in ["/sandbox", "/sandbox/reset", "/sandbox/clock", "/sandbox/tokens"] {
        app.ask(Method::POST, path).await.expect(404);
    }
}

#[tokio::test]
async fn with_the_flag_it_delivers_webhooks_also_after_a_reset() {
    let (home, receiver) = (folder(), Receiver::start(&[]));
    let sandbox = Sandbox::start(home.path(), &[OWN[0], OWN[1], "--webhooks"]).await;
    sandbox.ask(Method::POST, "/sandbox/reset").ok().await;
    sandbox
        .post(
            IntegrationClient,
            "/webhooks",
            json!({ "url": receiver.address(), "recordKinds": ["case"] }),
        )
        .created()
        .await;
    let case = sandbox.post(SocialWorker, "/cases", json!({ "reference": "CH-1" })).created().await;
    assert_eq!(receiver.next().json()["data"]["caseId"], case["id"]);
}

fn files(folder: &Path) -> BTreeSet<(String, Option<Vec<u8>>)> {
    let paths = folder.read_dir().expect("a folder").map(|it| it.expect("an entry").path());
    paths.map(|path| (path.display().to_string(), std::fs::read(path).ok())).collect()
}

#[tokio::test]
async fn it_ignores_the_settings_of_an_installation_and_leaves_nothing_behind() {
    let home = folder();
    let (home, place) = (home.path(), home.path().display());
    crate::databases::write_migrated_sqlite(&home.join("permanence.db"));
    let settings = format!(
        "[database]\ncheckpoints = '{place}/logs'\n[mail]\nurl = 'file://{place}/mail'\n\
        [[imports.folders]]\ncouncil = 'spiretown'\npath = '{place}'\n"
    );
    std::fs::write(home.join("permanence.toml"), settings).expect("a file");
    let before = files(home);
    let sandbox = Sandbox::of(Sandbox::command(home, &OWN).envs([
        ("PERMANENCE_CONFIG", "permanence.toml"),
        ("PERMANENCE__DATABASE__URL", "permanence.db"),
        ("PERMANENCE__DATABASE__READS", "reads"),
        ("PERMANENCE__NO_SUCH_KEY", "1"),
    ]))
    .await;
    sandbox.control("clock", &json!({ "days": 2 })).ok().await;
    sandbox.ask(Method::POST, "/sandbox/reset").ok().await;
    for (arguments, cause) in [
        (["--file", "sandbox.json"], "another sandbox is using it"),
        (["--file", "permanence.db"], "is not the file of a sandbox"),
        (["--file", "missing/sandbox.json"], "name another with --file"),
        (["--now", "1999-01-01T00:00:00Z"], "expected a time from 2017"),
        (["--origin", "*"], "expected a scheme"),
    ] {
        let output = Sandbox::command(home, &arguments).output().expect("it starts");
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && printed.contains(cause), "{printed}");
    }
    sandbox.stop();
    let changed: Vec<_> =
        files(home).symmetric_difference(&before).map(|it| it.0.clone()).collect();
    assert!(changed.is_empty(), "{changed:?}");
}
