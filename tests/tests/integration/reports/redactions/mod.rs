//! Redaction and disposal. `service/access/disposal.rs` tries them on every text and record of the API.

mod crashes;
mod default_log;
mod disposed;
mod imported;
mod later_changes;
mod losses;
mod moves;
mod older_databases;
mod overwriting;
mod papers;
mod people;
mod records;
mod refusals;
mod rehearsals;
mod restores;
mod site;
mod snapshots;

use std::collections::BTreeMap;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, Client, NOW, Process, TestApp, councils};

pub const OFFICER: Role = Role::DataProtectionOfficer;
pub const HEAD: Role = Role::HeadOfService;
const ADMINISTRATOR: Role = Role::PanelAdministrator;

const NOTE: &str = "Her aunt Zillah Quibble spoke of the move.";

/// A server in the test or in a process of its own.
trait Server {
    fn by(&self, role: Role) -> Client;

    async fn correct(&self, path: &str, body: Value) {
        self.by(ADMINISTRATOR).patch(path, body).if_match("*").await.expect(200);
    }

    async fn close(&self, case: &str) {
        let closure =
            self.by(ADMINISTRATOR).request(Method::PUT, &format!("/cases/{case}/closure"));
        closure.if_match("*").json(&json!({ "reason": "Left care." })).send().await.expect(200);
    }

    /// A case, and its care event with [`NOTE`].
    async fn child(&self, reference: &str) -> (String, String) {
        let case = json!({ "reference": reference, "givenName": "Wren", "familyName": "Finch", "dateOfBirth": "2017-05-04" });
        let case =
            self.by(ADMINISTRATOR).request(Method::POST, "/cases").key(reference).json(&case);
        let case = id(&case.send().await.expect(201));
        let event = self.note(&case, NOTE).await;
        (case, event)
    }

    async fn note(&self, case: &str, note: &str) -> String {
        let event = json!({ "kind": "planning_meeting", "startedOn": "2025-02-03", "details": { "note": note } });
        let event = self.by(ADMINISTRATOR).post(&format!("/cases/{case}/care-events"), event).await;
        id(&event.expect(201))
    }

    async fn merge(&self, case: &str, duplicate: &str) {
        let merge = json!({ "caseId": case, "duplicateId": duplicate, "reason": "One child." });
        self.by(ADMINISTRATOR).post("/case-merges", merge).success().await;
    }

    async fn restrict(&self, case: &str, people: &[&str]) -> Value {
        let body = json!({ "restricted": true, "people": people, "reason": "Known to staff." });
        self.by(HEAD).put(&format!("/cases/{case}/restriction"), body).if_match("*").ok().await
    }

    async fn hold(&self, case: Option<&str>) -> String {
        let hold = json!({ "caseId": case, "reason": "The Quibble inquiry." });
        id(&self.by(OFFICER).post("/holds", hold).await.expect(201))
    }

    async fn release(&self, hold: &str) {
        let (path, body) = (format!("/holds/{hold}/release"), json!({ "reason": "It has ended." }));
        self.by(OFFICER).post(&path, body).if_match("*").ok().await;
    }

    async fn request(&self, body: &Value) -> Answered {
        self.by(OFFICER).post("/redactions", body.clone()).await
    }

    async fn decide(&self, role: Role, id: &str, status: &str) -> Answered {
        self.by(role).post(&format!("/redactions/{id}/decision"), json!({ "status": status })).await
    }

    /// Returns the preview.
    async fn redact(&self, body: &Value) -> Value {
        let asked = self.request(body).await.expect(201);
        self.decide(HEAD, &id(&asked), "approved").await.expect(200);
        let chain = self.by(OFFICER).get("/audit-chain?compareRecords=true").await.json();
        assert_eq!(chain["intact"], true, "{chain}");
        asked.json()["preview"].clone()
    }

    async fn history(&self, case: &str) -> String {
        self.by(HEAD).get(&format!("/cases/{case}/history?limit=200")).await.expect(200).text
    }
}

impl Server for (&TestApp, &str) {
    fn by(&self, role: Role) -> Client {
        self.0.client(self.1, role)
    }
}

impl Server for Process {
    fn by(&self, role: Role) -> Client {
        self.client_with("derby", &self.token_of(role.as_str(), "derby", role))
    }
}

async fn start(database: &TestDatabase) -> TestApp {
    TestApp::with(database.clone(), councils(), NOW, &[]).await
}

fn id(answer: &Answered) -> String {
    answer.json()["id"].as_str().expect("an id").to_owned()
}

fn of_text(case: &str, text: &str) -> Value {
    json!({ "caseId": case, "scope": "text", "text": text, "reason": "wrong_child" })
}

fn of_person(person: &str) -> Value {
    json!({ "scope": "person", "recordId": person, "reason": "legal_obligation" })
}

fn of_case(case: &str, reason: &str) -> Value {
    json!({ "caseId": case, "scope": "case", "reason": reason })
}

/// One person asks, another approves, and the chain verifies. Returns the preview.
pub async fn redact(app: &TestApp, council: &str, body: &Value) -> Value {
    (app, council).redact(body).await
}

/// The content of each table as text, with bytes as characters.
pub async fn tables(database: &TestDatabase) -> BTreeMap<String, String> {
    let columns = match database.is_postgres() {
        true => {
            "SELECT table_name || ' ' || format(CASE data_type WHEN 'bytea' THEN 'encode(%I, ''escape'')' ELSE '%I::text' END, column_name) AS line \
             FROM information_schema.columns WHERE table_schema = 'public'"
        }
        false => {
            "SELECT m.name || ' ' || CASE c.type WHEN 'BLOB' THEN 'hex' ELSE 'quote' END || '(\"' || c.name || '\")' AS line \
             FROM sqlite_schema m, pragma_table_info(m.name) c WHERE m.type = 'table' AND m.name NOT LIKE 'sqlite%'"
        }
    };
    let mut of_tables: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for line in database.lines(columns).await {
        let (table, column) = line.split_once(' ').expect("two parts");
        of_tables.entry(table.to_owned()).or_default().push(column.to_owned());
    }
    let mut tables = BTreeMap::new();
    for (table, columns) in of_tables {
        let rows = format!("SELECT concat_ws(' ', {}) AS line FROM {table}", columns.join(", "));
        tables.insert(table, database.lines(&rows).await.join("\n"));
    }
    tables
}

/// Every byte of the SQLite files and the journals beside them, or what a dump of PostgreSQL has; in lower case.
pub async fn stored(database: &TestDatabase) -> String {
    if database.is_postgres() {
        return tables(database).await.into_values().collect::<String>().to_ascii_lowercase();
    }
    bytes_in(std::path::Path::new(database.url()).parent().expect("a folder"))
}

/// Another process reads them: closing a database file would release the locks of a server in this one.
fn bytes_in(folder: &std::path::Path) -> String {
    let mut read = std::process::Command::new("find");
    let read = read.arg(folder).args(["-type", "f", "-exec", "cat", "{}", "+"]).output();
    String::from_utf8_lossy(&read.expect("find").stdout).to_ascii_lowercase()
}
