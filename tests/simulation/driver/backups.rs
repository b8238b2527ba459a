//! Backs up and restores with the commands of the manual. On PostgreSQL the backup is a copy of the database.

use permanence_tests::databases::TestDatabase;
use permanence_tests::support::Process;

use super::server::Server;
use super::{Driver, Records};
use crate::fault::{Outcome, Symptom};
use crate::invariants::undo::Snapshot;

pub(super) struct Backup {
    copy: Saved,
    records: Records,
    snapshot: Snapshot,
}

enum Saved {
    Folder(String),
    Database(TestDatabase),
}

impl Driver {
    pub(super) async fn back_up(&mut self) -> Outcome {
        let snapshot = Snapshot::take(self).await?;
        let database = self.server.app.database().clone();
        let copy = if database.is_postgres() {
            self.server.app.stop();
            let copy = database.copy();
            self.restart(database).await;
            Saved::Database(copy)
        } else {
            let name = format!("backup-{}", self.server.now());
            self.command(&database, &["backup", &name])?;
            Saved::Folder(name)
        };
        self.backup = Some(Backup { copy, records: self.records.clone(), snapshot });
        Ok(())
    }

    pub(super) async fn restore(&mut self) -> Outcome {
        let Backup { copy, records, snapshot } = self.backup.take().expect("a backup");
        let log = self.command(self.server.app.database(), &["redactions", "export"])?;
        // The model takes restrictions and holds back with the other records, so only the redactions are applied.
        let log: String =
            log.split_inclusive('\n').filter(|it| it.contains("\"target\"")).collect();
        let (database, argument) = match copy {
            Saved::Folder(name) => (TestDatabase::empty_sqlite(), name),
            Saved::Database(database) => (database, "--record-only".to_owned()),
        };
        self.command(&database, &["restore", &argument])?;
        if !log.is_empty() {
            std::fs::write(self.folder.path().join("destruction.jsonl"), log).expect("a file");
            self.command(&database, &["redactions", "apply", "destruction.jsonl"])?;
        }
        self.restart(database).await;
        self.records = records;
        snapshot.compare(self, "restore").await
    }

    async fn restart(&mut self, database: TestDatabase) {
        self.server = Server::start(
            self.server.council,
            database,
            self.server.clock,
            self.server.is_strict,
            &self.mailbox.settings(),
        )
        .await;
    }

    /// Returns what the program printed.
    fn command(&self, database: &TestDatabase, arguments: &[&str]) -> Outcome<String> {
        let settings = [
            ("PERMANENCE__DATABASE__URL", database.url()),
            ("PERMANENCE__CLOCK__FIXED", &self.server.now()),
        ];
        let done =
            Process::command(self.folder.path(), arguments, &settings).output().expect("it starts");
        let [printed, errors] =
            [done.stdout, done.stderr].map(|it| String::from_utf8_lossy(&it).into_owned());
        match done.status.success() {
            true => Ok(printed),
            false => Err(Symptom::Failed.of(None, arguments[0], printed + &errors)),
        }
    }
}
