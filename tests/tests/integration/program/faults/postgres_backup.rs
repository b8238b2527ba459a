//! The backup and the restore of the manual, while the server is writing.

use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};

use permanence_api::auth::Role;
use permanence_api::store::audit::read_journal::{CaseRead, ReadJournal};
use permanence_api::store::ids::CaseId;
use permanence_core::CouncilCode;
use serde_json::json;

use super::postgres_cluster::programs;
use crate::databases::TestDatabase;
use crate::support::TestApp;

const CASES: &str = "/v1/councils/derby/cases";
/// The folder of the read journal in the manual.
const READS: &str = "/var/lib/permanence/reads";
/// The dump that the manual restores.
const DUMP: &str = "permanence-2027-01-04.dump";

/// Runs the manual's block of commands that has this program, without those that need the service's Linux user.
async fn documented(program: &str, database: &TestDatabase, folder: &Path, reads: &Path) {
    let mut blocks = include_str!("../../../../../docs/restoring.md").split("```");
    let block = blocks.find(|it| it.contains(&format!("$ {program} "))).expect("a block");
    let commands = block.lines().filter_map(|line| line.trim_start().strip_prefix("$ "));
    let script = commands.filter(|it| !it.starts_with("sudo")).collect::<Vec<_>>().join("\n");
    let script =
        script.replace(READS, reads.to_str().expect("a path")).replace(DUMP, "permanence-*.dump");
    let path = format!("{}:{}", programs().display(), std::env::var("PATH").expect("a path"));
    let mut command = Command::new("sh");
    command.args(["-ec", &script]).current_dir(folder).env("PATH", path).env("URL", database.url());
    let output = tokio::task::spawn_blocking(move || command.output()).await.unwrap().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_backup_of_a_busy_server_is_restored_with_an_intact_audit() {
    let database = TestDatabase::postgres();
    let app = TestApp::on(database.clone()).await;
    let token = app.token("derby", Role::IntegrationClient);
    let create = async |number: usize| {
        let body = json!({ "reference": format!("CH-{number:05}"), "familyName": "Finch" });
        app.post(CASES).token(&token).json(&body).send().await.expect(201)
    };
    for number in 0..20 {
        create(number).await;
    }
    let folder = tempfile::tempdir().unwrap();
    let (reads, restored_reads) = (folder.path().join("reads"), folder.path().join("restored"));
    let council = CouncilCode::new("derby").unwrap();
    let read = CaseRead {
        at: "2026-03-02T09:30:00Z".parse().unwrap(),
        actor: "sw-1".to_owned(),
        role: None,
        operation: "getCase".to_owned(),
        cases: vec![CaseId::generate()],
        request_id: None,
    };
    ReadJournal::open(&reads).unwrap().record(&council, &read).unwrap();

    let saved = AtomicBool::new(false);
    let saving = async {
        documented("pg_dump", &database, folder.path(), &reads).await;
        saved.store(true, Ordering::Relaxed);
    };
    let writing = async {
        let mut number = 20;
        while !saved.load(Ordering::Relaxed) {
            create(number).await;
            number += 1;
        }
        number
    };
    let ((), written) = tokio::join!(saving, writing);
    assert!(written > 20, "nothing was written meanwhile");

    let restored = TestDatabase::empty_postgres();
    documented("pg_restore", &restored, folder.path(), &restored_reads).await;
    let sql = "SELECT reference AS line FROM cases ORDER BY reference";
    let (all, kept) = (database.lines(sql).await, restored.lines(sql).await);
    assert!(kept.len() >= 20 && all.starts_with(&kept), "{} of {} cases", kept.len(), all.len());
    let journal = ReadJournal::open(&restored_reads).unwrap();
    assert_eq!(journal.drain(&restored.store().await).await.unwrap(), 1);

    let app = TestApp::on(restored).await;
    let auditor = app.client("derby", Role::Auditor);
    let chain = auditor.get("/audit-chain").await.expect(200);
    assert_eq!(chain.json()["intact"], true);
    let client = app.client("derby", Role::IntegrationClient);
    let body = json!({ "reference": "CH-after", "familyName": "Finch" });
    client.post(CASES, &body).await.expect(201);
}
