//! Councils that are a file and no library: loading them, the law alone, and reloading them in a running server.

mod law_alone;
mod loading;
mod releases;
mod releases_plugins;
mod releases_tasks;
mod reload;
mod upgraded_decisions;
mod with_library;

use std::path::{Path, PathBuf};
use std::process::Command;

use permanence_api::auth::Role;
use permanence_api::plugins::Digest;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, NOW, Process, library};

const THREE_LINES: &str = "council: { code: anytown, name: Anytown Council, gss: E06000099 }\n\
    edition: { id: '1', title: Permanence procedure }\n";

/// A council whose children get a visit within this many days. The number is also the id of the edition.
fn rulebook(days: u32) -> Value {
    let panel = |code: &str, requests: &[&str]| {
        json!({ "code": code, "clauses": ["ANY-PANEL-01"], "sits": { "every_week": "monday" }, "on_bank_holiday": "skip",
            "papers": "not_said", "request_types": requests })
    };
    json!({
        "council": { "code": "anytown", "name": "Anytown Council", "gss": "E06000099" },
        "editions": [{
            "edition": { "id": days.to_string(), "title": "Permanence procedure" },
            "clauses": [
                { "id": "ANY-PANEL-01", "at": "1", "topic": "frequency", "kind": "text", "says": "The panels sit on Mondays." },
                { "id": "ANY-VISIT-01", "at": "2", "topic": "exception", "kind": "rule", "says": format!("A visit follows within {days} days.") },
                { "id": "ANY-DECISION-01", "at": "3", "topic": "decision", "kind": "rule", "says": "The panel approves or rejects." },
                { "id": "ANY-ACTION-01", "at": "4", "topic": "action", "kind": "rule", "says": "The plan is updated after a decision." },
            ],
            "panels": [
                panel("permanence_panel", &["permanent_fostering_match", "permanence_plan_tracking"]),
                panel("adoption_panel", &["permanence_plan_tracking"]),
            ],
            "facts": {
                "visit_agreed_on": { "type": "date", "means": "When a visit was agreed." },
                "visited_on": { "type": "date", "means": "When the child was visited." },
                "bedrooms": { "type": "integer", "means": "Bedrooms of the carers' home." },
            },
            "rules": [
                { "clauses": ["ANY-VISIT-01"], "responsible": "social_worker", "rule": { "due_date": {
                    "from": [{ "fact": "visit_agreed_on", "offset": format!("{days} calendar_days") }],
                    "met_by": ["visited_on"], "flag": "visit_overdue", "returns": { "due": "visit_due_on" } } } },
                { "clauses": ["ANY-DECISION-01"], "rule": { "closed_list": {
                    "fact": "outcome", "allowed": ["approved", "rejected"], "error": "outcome_not_allowed" } } },
                { "clauses": ["ANY-ACTION-01"], "when": { "fact": "outcome", "known": true }, "creates": { "kind": "action" },
                    "rule": { "create_actions": { "actions": [{ "action": "update_care_plan", "responsible": "social_worker" }] } } },
            ],
        }],
    })
}

/// A file that 1.4.0 wrote or accepted.
fn of_release(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("released/01c0ec76").join(name)
}

/// A folder in which the program runs.
struct Home(TempDir);

impl Home {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().canonicalize().unwrap().join(name)
    }

    /// Writes a file, and returns its entry in the configuration.
    fn write(&self, name: &str, text: impl ToString) -> String {
        let (path, text) = (self.path(name), text.to_string());
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(&path, &text).unwrap();
        format!("{{ file = {path:?}, sha256 = '{}' }}", Digest::of(text.as_bytes()))
    }

    fn list(&self, entries: &[&str]) {
        self.write("permanence.toml", format!("[plugins]\nlibraries = [{}]\n", entries.join(", ")));
    }

    /// Makes this document the only council of the configuration, and returns its digest.
    fn deploy(&self, document: &Value) -> String {
        self.list(&[&self.write("anytown.rulebook.json", document)]);
        Digest::of(document.to_string().as_bytes()).to_string()
    }

    /// Runs a command with nothing but these settings. Returns whether it succeeded, and what it printed.
    fn run(&self, arguments: &str, settings: &[(&str, &str)]) -> (bool, String) {
        let mut command = Command::new(library("permanence"));
        command.args(arguments.split(' ')).current_dir(&self.0).env_clear();
        let ended =
            command.env("TMPDIR", self.0.path()).envs(settings.iter().copied()).output().unwrap();
        (ended.status.success(), String::from_utf8([ended.stdout, ended.stderr].concat()).unwrap())
    }

    #[track_caller]
    fn succeeds(&self, arguments: &str, settings: &[(&str, &str)]) -> String {
        let (succeeded, printed) = self.run(arguments, settings);
        assert!(succeeded, "{arguments}: {printed}");
        printed
    }

    #[track_caller]
    fn fails(&self, arguments: &str, settings: &[(&str, &str)], with: &str) {
        let (succeeded, printed) = self.run(arguments, settings);
        assert!(!succeeded && printed.contains(with), "{arguments}: {printed}");
    }

    fn serve(&self, database: &TestDatabase, more: &[(&str, &str)]) -> Anytown {
        let settings = [
            ("PERMANENCE_CONFIG", "permanence.toml"),
            ("PERMANENCE__DATABASE__URL", database.url()),
            ("PERMANENCE__CLOCK__FIXED", NOW),
            ("PERMANENCE__LIMITS__REQUESTS_PER_SECOND", "0"),
            ("NO_COLOR", "1"),
        ];
        Anytown(Process::start(self.0.path(), &[&settings, more].concat()))
    }
}

/// A server, and requests to Anytown on it.
struct Anytown(Process);

impl Callers for Anytown {
    fn by(&self, role: Role) -> Client {
        self.0.client("anytown", role)
    }
}

impl Anytown {
    async fn read(&self, path: &str) -> Value {
        self.get(Role::HeadOfService, path).ok().await
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value} is not text"))
}
