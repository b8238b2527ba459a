//! A sandbox can start in the middle of the work, or without children.

use std::fs::File;

use permanence_api::auth::Role::{
    Auditor, DataAnalyst, PanelAdministrator, PanelChair, SocialWorker,
};
use serde_json::{Value, json};

use crate::support::{Callers as _, Sandbox, councils, library, text};

fn fields(all: &[Value], name: &str) -> Vec<String> {
    all.iter().map(|it| text(&it[name])).collect()
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn every_council_starts_with_a_decided_sitting_open_tasks_and_bookings() {
    for council in councils().iter().map(|it| it.code().to_string()) {
        let home = tempfile::tempdir().expect("a folder");
        let mut command = Sandbox::command(home.path(), &["--council", &council, "--with-work"]);
        let log = home.path().join("log");
        let sandbox = Sandbox::of(command.stderr(File::create(&log).expect("a file"))).await;
        assert_eq!(std::fs::read_to_string(&log).expect("the log"), "", "{council}");
        assert_eq!(sandbox.file["now"], "2026-03-02T09:00:00Z");
        let bookings = sandbox.get(SocialWorker, "/bookings").items().await;
        assert_eq!(
            fields(&bookings, "status"),
            ["decided", "decided", "decided", "listed", "listed"]
        );
        let days = fields(&bookings, "heldOn");
        assert!(days[0].as_str() < "2026-03-02" && days[4].as_str() > "2026-03-02", "{days:?}");
        let minutes = format!("/sittings/{}/minutes", text(&bookings[0]["sittingId"]));
        assert_eq!(fields(&sandbox.get(PanelChair, &minutes).items().await, "status"), ["draft"]);
        let tasks = sandbox.get(PanelAdministrator, "/tasks").items().await;
        assert!(!tasks.is_empty(), "{council}");
        assert_eq!(sandbox.get(Auditor, "/audit-chain").ok().await["intact"], true);

        sandbox.control("clock", &json!({ "days": 1 })).ok().await;
        sandbox.control("reset", &json!({})).ok().await;
        assert_eq!(sandbox.get(PanelAdministrator, "/tasks").items().await, tasks, "{council}");
    }
}

#[tokio::test]
async fn without_children_it_imports_other_files_and_misses_no_one() {
    let home = tempfile::tempdir().expect("a folder");
    let sandbox = Sandbox::start(home.path(), &["--council", "derby", "--children", "0"]).await;
    assert!(sandbox.get(PanelAdministrator, "/cases").items().await.is_empty());
    assert!(!sandbox.get(PanelAdministrator, "/sittings").items().await.is_empty());
    let run = |line: String| {
        let mut command = std::process::Command::new(library("permanence"));
        let output = command.args(line.split(' ')).current_dir(&home).output().expect("it runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    };
    let (url, token) =
        (text(&sandbox.file["url"]), text(&sandbox.file["tokens"][DataAnalyst.as_str()]));
    run("invent --files own --children 30 --seed 7 --as-of 2026-03-02".to_owned());
    run(format!("import own --council derby --url {url} --token {token}"));
    assert_eq!(sandbox.get(PanelAdministrator, "/cases?status=open").items().await.len(), 30);
}

#[test]
fn work_without_children_is_refused() {
    let home = tempfile::tempdir().expect("a folder");
    let output = Sandbox::command(home.path(), &["--with-work", "--children", "0"]).output();
    let printed = String::from_utf8(output.expect("it runs").stderr).expect("text");
    assert!(printed.contains("--with-work needs children"), "{printed}");
}
