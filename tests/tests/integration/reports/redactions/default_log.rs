//! Restores on a server that has only the required settings.

use std::path::{Path, PathBuf};

use super::site::{expect_alerts, status};
use super::*;
use crate::on_both_databases;

/// The time of the backup is in summer, so the task's text is an hour ahead.
const MONDAY: &str = "2026-06-01T22:30:00Z";
const TUESDAY: &str = "2026-06-02T09:00:00Z";

struct Installation {
    home: tempfile::TempDir,
    database: TestDatabase,
}

enum Backup {
    Folder(String),
    Database(TestDatabase),
}

impl Installation {
    fn on(database: &TestDatabase) -> Self {
        Self { home: tempfile::tempdir().expect("a folder"), database: database.clone() }
    }

    fn start(&self, now: &str) -> Process {
        let settings =
            [("PERMANENCE__DATABASE__URL", self.database.url()), ("PERMANENCE__CLOCK__FIXED", now)];
        Process::start(self.home.path(), &settings)
    }

    fn run(&self, arguments: &[&str]) {
        let settings = [("PERMANENCE__DATABASE__URL", self.database.url())];
        let done = Process::command(self.home.path(), arguments, &settings).output().unwrap();
        assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    }

    fn log_folder(&self) -> PathBuf {
        match self.database.is_postgres() {
            true => self.home.path().join("permanence.checkpoints"),
            false => format!("{}.checkpoints", self.database.url()).into(),
        }
    }

    fn back_up(&self, name: &str) -> Backup {
        if self.database.is_postgres() {
            return Backup::Database(self.database.copy());
        }
        self.run(&["backup", name]);
        Backup::Folder(name.to_owned())
    }

    fn restore(&mut self, backup: Backup) {
        match backup {
            Backup::Folder(name) => self.run(&["restore", &name, "--replace"]),
            Backup::Database(copy) => {
                self.database = copy;
                self.run(&["restore", "--record-only"]);
            }
        }
    }

    /// A case, and Monday's backup of it.
    async fn monday(&self) -> (String, Backup) {
        let server = self.start(MONDAY);
        let (case, _) = server.child("CH-1").await;
        assert_eq!(open_tasks(&server).await, [] as [Value; 0]);
        server.stop();
        (case, self.back_up("monday"))
    }

    async fn restrict_on_tuesday(&self, case: &str) {
        let server = self.start(TUESDAY);
        server.restrict(case, &[HEAD.as_str()]).await;
        server.stop();
    }
}

async fn open_tasks(server: &Process) -> Vec<Value> {
    let tasks = server.by(HEAD).get("/tasks?code=check_restored_protections").ok().await;
    tasks["items"].as_array().expect("tasks").iter().map(|it| it["followUp"].clone()).collect()
}

/// The only task, which names the time of the backup.
async fn task(server: &Process) -> Value {
    let [task] = <[Value; 1]>::try_from(open_tasks(server).await).expect("one task");
    assert_eq!(task["details"]["restoredTo"], MONDAY);
    let text = task["details"]["description"].as_str().expect("a text");
    assert!(text.contains("its state of 1 June 2026 at 23:30"), "{text}");
    task
}

fn copy_folder(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).expect("a folder");
    for file in from.read_dir().expect("the folder").flatten() {
        std::fs::copy(file.path(), to.join(file.file_name())).expect("a copy");
    }
}

on_both_databases!(
    async fn a_restore_opens_no_case_that_was_restricted_later(database: &TestDatabase) {
        let mut own = Installation::on(database);
        let (case, backup) = own.monday().await;
        own.restrict_on_tuesday(&case).await;
        own.restore(backup);

        let server = own.start(TUESDAY);
        assert_eq!(status(&server, Role::LegalAdviser, &case).await, 404);
        assert_eq!(task(&server).await["details"]["caseIds"], json!([case]));
    }

    async fn the_head_is_asked_once_if_the_log_is_restored_too(database: &TestDatabase) {
        let mut own = Installation::on(database);
        let (case, backup) = own.monday().await;
        let saved = own.home.path().join("saved");
        copy_folder(&own.log_folder(), &saved);
        own.restrict_on_tuesday(&case).await;
        copy_folder(&saved, &own.log_folder());
        own.restore(backup);

        // The first start is long after the restore.
        let later = "2099-01-05T09:00:00Z";
        let first = task(&own.start(later)).await;
        let server = own.start(later);
        assert_eq!(task(&server).await, first);
        let path = format!("/follow-ups/{}/completion", first["id"].as_str().expect("an id"));
        server.by(HEAD).post(&path, json!({})).if_match("*").success().await;
        server.stop();
        assert_eq!(open_tasks(&own.start(later)).await, [] as [Value; 0]);

        own.restore(own.back_up("later"));
        assert_eq!(open_tasks(&own.start(later)).await.len(), 1);
    }

    async fn the_head_is_asked_if_the_log_is_lost(database: &TestDatabase) {
        let mut own = Installation::on(database);
        let (_, backup) = own.monday().await;
        std::fs::remove_dir_all(own.log_folder()).expect("the log");
        own.restore(backup);
        own.run(&["redactions", "review", "--accept-loss"]);
        task(&own.start(TUESDAY)).await;
    }

    async fn a_second_restore_adds_its_cases_to_the_open_task(database: &TestDatabase) {
        let mut own = Installation::on(database);
        let (case, backup) = own.monday().await;
        own.restore(backup);
        let server = own.start(TUESDAY);
        let first = task(&server).await;
        server.stop();
        let backup = own.back_up("tuesday");
        own.restrict_on_tuesday(&case).await;
        own.restore(backup);

        let second = task(&own.start(TUESDAY)).await;
        assert_eq!((&second["id"], &second["details"]["caseIds"]), (&first["id"], &json!([case])));
    }

    async fn a_database_that_never_had_a_log_starts_and_gets_one(database: &TestDatabase) {
        let mut own = Installation::on(database);
        let (case, _) = own.monday().await;
        own.restrict_on_tuesday(&case).await;
        let backup = own.back_up("before the upgrade");
        // Before version 2.0, a server without `database.checkpoints` left neither of these.
        std::fs::remove_dir_all(own.log_folder()).expect("the log");
        own.database.run("DELETE FROM log_periods").await;

        let server = own.start(TUESDAY);
        expect_alerts(&server, Value::Null).await;
        assert_eq!(open_tasks(&server).await, [] as [Value; 0]);
        let log = std::fs::read_to_string(own.log_folder().join("derby.destruction.jsonl"));
        assert!(log.expect("a log").contains(&case));
        server.stop();

        // An upgrade can begin with a restore on a new machine.
        std::fs::remove_dir_all(own.log_folder()).expect("the log");
        own.restore(backup);
        own.database.run("DELETE FROM log_periods").await;
        assert_eq!(open_tasks(&own.start(TUESDAY)).await.len(), 1);
    }
);
