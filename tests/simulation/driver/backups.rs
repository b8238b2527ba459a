//! Backs up and restores with the commands of the manual. On PostgreSQL the backup is a copy of the database.

use permanence_tests::databases::TestDatabase;
use permanence_tests::support::Process;

use super::server::Server;
use super::{Driver, Records};
use crate::fault::{Outcome, Symptom};
use crate::invariants::undo::Snapshot;
use crate::model::step::Child;

pub(super) const LOG: &str = "PERMANENCE__DATABASE__CHECKPOINTS";

pub(super) struct Backup {
    copy: BackupCopy,
    records: Records,
    snapshot: Snapshot,
}

enum BackupCopy {
    Folder(String),
    Database(TestDatabase),
}

impl Driver {
    pub(super) async fn back_up(&mut self) -> Outcome {
        let snapshot = Snapshot::take(self).await?;
        let copy = self.save().await?;
        self.backup = Some(Backup { copy, records: self.records.clone(), snapshot });
        Ok(())
    }

    async fn save(&mut self) -> Outcome<BackupCopy> {
        let database = self.server.app.database().clone();
        if database.is_postgres() {
            self.server.app.stop();
            let copy = database.copy();
            self.restart(database).await;
            return Ok(BackupCopy::Database(copy));
        }
        let name = format!("backup-{}", self.folder.path().read_dir().expect("a folder").count());
        self.command(&database, &["backup", &name])?;
        Ok(BackupCopy::Folder(name))
    }

    fn put_back(&self, copy: BackupCopy) -> Outcome<TestDatabase> {
        let (database, argument) = match copy {
            BackupCopy::Folder(name) => (TestDatabase::empty_sqlite(), name),
            BackupCopy::Database(database) => (database, "--record-only".to_owned()),
        };
        self.command(&database, &["restore", &argument]).map(|_| database)
    }

    /// The copy is not marked as one.
    pub(super) async fn rehearse(&mut self, child: Child) -> Outcome {
        let snapshot = Snapshot::take(self).await?;
        let saved = self.save().await?;
        let (Server { council, clock, .. }, log) = (&self.server, self.log_folder());
        let copy = Server::start(council, self.put_back(saved)?, clock, &[(LOG, &log)]).await;
        let live = std::mem::replace(&mut self.server, copy);
        self.dispose_at_any_cost(child).await?;
        let copy = std::mem::replace(&mut self.server, live);
        for server in [&copy, &self.server] {
            server
                .app
                .run_jobs()
                .await
                .map_err(|cause| Symptom::Failed.of(child, "daily work", cause))?;
        }
        let shown = self.command(self.server.app.database(), &["redactions", "review", &log])?;
        if !shown.contains(&format!("{}\n  It DESTROYS", self.records.cases[&child])) {
            return Err(Symptom::Failed.of(child, "redactions review", shown));
        }
        snapshot.compare(self, "a rehearsal").await?;
        self.test_on_an_exact_clone(child).await
    }

    /// The live server plays the clone, so nothing can tell the two apart. Then its backup is restored.
    async fn test_on_an_exact_clone(&mut self, child: Child) -> Outcome {
        let snapshot = Snapshot::take(self).await?;
        let saved = self.save().await?;
        self.dispose_at_any_cost(child).await?;
        self.server.app.stop();
        let database = self.put_back(saved)?;
        if let Ok(said) = self.command(&database, &["redactions", "apply"]) {
            return Err(Symptom::Failed.of(child, "redactions apply hides a removal", said));
        }
        self.command(&database, &["redactions", "review", "--reject", "all"])?;
        self.restart(database).await;
        snapshot.compare(self, "a test on an exact clone").await
    }

    pub(super) fn log_folder(&self) -> String {
        self.folder.path().join("log").display().to_string()
    }

    pub(super) async fn restore(&mut self) -> Outcome {
        let Backup { copy, records, snapshot } = self.backup.take().expect("a backup");
        let log = self.command(self.server.app.database(), &["redactions", "export"])?;
        // The model takes restrictions and holds back with the other records, so only the redactions are applied.
        let log: String =
            log.split_inclusive('\n').filter(|it| it.contains("\"target\"")).collect();
        let database = self.put_back(copy)?;
        self.server.app.stop();
        if !log.is_empty() {
            std::fs::write(self.folder.path().join("destruction.jsonl"), log).expect("a file");
            let mut review = vec!["redactions", "review", "destruction.jsonl"];
            let shown = self.command(&database, &review)?;
            let entries = shown.lines().filter(|it| it.contains(" of case "));
            review.extend(entries.flat_map(|it| ["--confirm", &it[..12]]));
            self.command(&database, &review)?;
        }
        std::fs::remove_dir_all(self.log_folder()).expect("the log");
        self.command(&database, &["redactions", "review", "--accept-loss"])?;
        self.restart(database).await;
        self.records = records;
        snapshot.compare(self, "restore").await
    }

    pub(super) async fn move_database(&mut self) -> Outcome {
        let source = self.server.app.database().clone();
        if source.is_postgres() {
            return Ok(());
        }
        let snapshot = Snapshot::take(self).await?;
        self.server.app.stop();
        // The stopped server still has its connections.
        self.restart(TestDatabase::sqlite()).await;
        let target = TestDatabase::empty_postgres();
        self.command(&source, &["database", "move", "--to", target.url()])?;
        self.restart(target).await;
        snapshot.compare(self, "a move to PostgreSQL").await
    }

    async fn restart(&mut self, database: TestDatabase) {
        self.server = Server::start(
            self.server.council,
            database,
            self.server.clock,
            &[&self.mailbox.settings()[..], &[(LOG, &self.log_folder())]].concat(),
        )
        .await;
    }

    /// Returns what the program printed.
    fn command(&self, database: &TestDatabase, arguments: &[&str]) -> Outcome<String> {
        let settings = [
            ("PERMANENCE__DATABASE__URL", database.url()),
            ("PERMANENCE__CLOCK__FIXED", &self.server.now()),
            (LOG, &self.log_folder()),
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
