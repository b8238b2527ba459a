//! A server with a memory limit drops the findings of idle councils, and their lists stay the same.

use permanence_api::auth::Role;
use serde_json::json;

use crate::support::{Process, pinned};

const LIMIT: &str = "PERMANENCE_MEMORY_LIMIT_MIB";

#[tokio::test]
async fn a_council_whose_findings_were_dropped_gets_the_same_list() {
    let home = tempfile::tempdir().expect("a folder");
    let both = (pinned("derby") + &pinned("dudley")).replace("][", ",");
    let settings = [
        ("PERMANENCE__PLUGINS__LIBRARIES", both.as_str()),
        ("PERMANENCE__CLOCK__FIXED", "2026-03-02T09:00:00Z"),
        (LIMIT, "1"),
    ];
    let server = Process::start(home.path(), &settings);
    let system = server.client("derby", Role::IntegrationClient);
    let case = system.case("CH-1").set("dateOfBirth", "2017-05-04").id().await;
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let episode = json!({ "kind": "episode", "startedOn": "2024-01-10", "details": details });
    let review = json!({ "kind": "review", "startedOn": "2024-02-01" });
    for event in [episode, review] {
        system.post(&format!("/cases/{case}/care-events"), event).await.expect(201);
    }
    let list = async |council| {
        server.client(council, Role::HeadOfService).get("/overdue-children").ok().await
    };
    let before = list("derby").await;
    assert_eq!(before["items"][0]["reference"], "CH-1");

    list("dudley").await;
    server.logs("findings dropped to stay within the memory limit council=derby");
    server.logs("the server needs more memory than");
    assert_eq!(list("derby").await, before);
}

#[test]
fn an_invalid_limit_is_named() {
    let home = tempfile::tempdir().expect("a folder");
    for value in ["", "0", "-1", "512M"] {
        let mut check = Process::command(home.path(), &["config", "check"], &[(LIMIT, value)]);
        let output = check.output().expect("it starts");
        let said = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert!(
            !output.status.success() && said.contains(&format!("configuration: {LIMIT} must be")),
            "{said}"
        );
    }
}
