//! An installation with a destruction log, and its copies.

use super::*;

pub const LOG: &str = "elsewhere/derby.destruction.jsonl";

/// An installation whose database can be replaced by an earlier copy.
pub struct Site {
    pub home: tempfile::TempDir,
    pub database: TestDatabase,
}

impl Site {
    pub fn on(database: &TestDatabase) -> Self {
        Self { home: tempfile::tempdir().expect("a folder"), database: database.clone() }
    }

    pub fn settings(&self) -> [(&str, &str); 2] {
        [
            ("PERMANENCE__DATABASE__CHECKPOINTS", "elsewhere"),
            ("PERMANENCE__DATABASE__URL", self.database.url()),
        ]
    }

    pub fn start(&self) -> Process {
        Process::start(self.home.path(), &self.settings())
    }

    #[track_caller]
    pub fn run(&self, arguments: &[&str], succeeds: bool) -> String {
        let mut command = Process::command(self.home.path(), arguments, &self.settings());
        let done = command.output().expect("it starts");
        let said = String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned();
        assert_eq!(done.status.success(), succeeds, "{said}");
        said
    }

    /// Returns the copy, and the server after its restart.
    pub async fn snapshot(&self, server: Process) -> (TestDatabase, Process) {
        server.kill();
        if self.database.is_postgres() {
            return (self.database.copy(), self.start());
        }
        let copy = TestDatabase::empty_sqlite();
        self.database.run(&format!("VACUUM INTO '{}'", copy.url())).await;
        (copy, self.start())
    }

    /// Another installation that shares the folder of checkpoints, and is not marked as a copy.
    pub fn beside(&self, copy: &TestDatabase) -> Self {
        let other = Self::on(copy);
        let [own, link] = [self, &other].map(|it| it.home.path().join("elsewhere"));
        std::os::unix::fs::symlink(own, link).expect("a link");
        other
    }

    pub fn restore(&mut self, server: Process, copy: TestDatabase) {
        self.put_back(server, copy);
        self.run(&["restore", "--record-only"], true);
    }

    #[track_caller]
    pub fn review(&self, options: &[&str], succeeds: bool) -> String {
        self.run(&[&["redactions", "review"], options].concat(), succeeds)
    }

    /// The id of the waiting entry about a case.
    pub fn entry(&self, case: &str) -> String {
        let shown = self.review(&[], true);
        shown.lines().find(|it| it.ends_with(case)).expect(&shown)[..12].to_owned()
    }

    /// Applies every waiting entry, also those about children in care.
    #[track_caller]
    pub fn confirm_all(&self, options: &[&str], succeeds: bool) -> String {
        confirm_all(options, |arguments, is_last| self.run(arguments, succeeds || !is_last))
    }

    /// Edits the lines of the log, and drops those for which `edit` returns false.
    pub fn rewrite(&self, edit: impl FnMut(&mut Value) -> bool) {
        let mut lines: Vec<Value> = self.log().lines().map(|it| it.parse().unwrap()).collect();
        lines.retain_mut(edit);
        let text: String = lines.iter().map(|it| it.to_string() + "\n").collect();
        std::fs::write(self.home.path().join(LOG), text).expect("a file");
    }

    pub fn put_back(&mut self, server: Process, copy: TestDatabase) {
        server.kill();
        self.database = copy;
    }

    pub fn log(&self) -> String {
        std::fs::read_to_string(self.home.path().join(LOG)).expect("the log")
    }
}

pub async fn status(server: &Process, role: Role, case: &str) -> u16 {
    server.by(role).get(&format!("/cases/{case}")).await.status
}

pub async fn is_held(server: &Process, case: &str) -> bool {
    server.by(HEAD).get(&format!("/cases/{case}")).ok().await["retention"]["onHold"] == true
}

pub async fn expect_alerts(server: &Process, expected: Value) {
    crate::support::wait_until(20, async || {
        let ready = server.by(HEAD).get("/health/ready").ok().await;
        (ready["alerts"] == expected).then_some(()).ok_or(ready.to_string())
    })
    .await;
}

pub async fn lift(server: &Process, case: &str) {
    let body = json!({ "restricted": false, "reason": "An exercise." });
    server.by(HEAD).put(&format!("/cases/{case}/restriction"), body).if_match("*").ok().await;
}

/// Shows the waiting entries, and confirms each. `run` takes the arguments, and whether it is the second command.
pub fn confirm_all(options: &[&str], run: impl Fn(&[&str], bool) -> String) -> String {
    let mut review = [&["redactions", "review"], options].concat();
    let shown = run(&review, false);
    let ids = shown.lines().filter_map(|it| it.split_once("  derby ")).map(|it| it.0);
    review.extend(ids.flat_map(|id| ["--confirm", id]));
    run(&review, true)
}

/// The cases that the head of service is asked to check.
pub async fn to_check(server: &Process) -> Value {
    crate::support::wait_until(20, async || {
        let tasks = server.by(HEAD).get("/tasks?code=check_restored_protections");
        let tasks = tasks.ok().await;
        let cases = tasks["items"][0]["followUp"]["details"]["caseIds"].clone();
        cases.is_array().then_some(cases).ok_or(tasks.to_string())
    })
    .await
}
