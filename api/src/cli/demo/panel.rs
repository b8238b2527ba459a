//! Invents the work of a panel: people, sittings, bookings with papers, decisions, and what follows from them.
//!
//! Policies differ. So each record is tried with the codes of the council until its policy accepts one, and left out if it accepts
//! none. The requests that worked become the examples in the API description. An operation that changes a record gets one that no
//! other example needs, so readers can try the examples in any order.

mod agenda;
mod beside;
mod cases;
mod follow_ups;
mod forms;
mod hearing;

use std::cell::RefCell;
use std::collections::HashMap;

use chrono::{NaiveDate, TimeDelta};
use permanence_http::openapi::{CouncilExamples, list};
use reqwest::Method;
use serde_json::{Value, json};

use crate::cli::Failure;
use crate::cli::remote::Remote;

/// Maximum number of attempts for one record.
const MAX_ATTEMPTS: usize = 150;

/// The id of the first records in another system.
const EXTERNAL: &str = "C1001";

/// The person who uses the demo; also the subject of its token.
const USER: &str = "demo";

/// Roles that are tried first.
const USUAL_ROLES: [&str; 5] =
    ["social_worker", "team_manager", "head_of_service", "panel_chair", "local_authority_lawyer"];

/// Members of the examples that contain a date, and its distance from today in days.
const DATES: [(&str, i64); 13] = [
    ("asOf", 0),
    ("approvedOn", 0),
    ("closedOn", 0),
    ("completedOn", 0),
    ("datedOn", 0),
    ("decidedOn", 0),
    ("distributedOn", 0),
    ("fromOn", 0),
    ("givenOn", 0),
    ("joinedOn", 0),
    ("leftOn", 180),
    ("remindOn", 7),
    ("toOn", 365),
];

/// Lists whose first entry gives the examples of parameters: the path, the member, and the names of the parameters.
const LISTS: [(&str, &str, &[&str]); 14] = [
    ("people", "id", &["personId"]),
    ("tasks?kind=letter", "id", &["letterId"]),
    ("tasks?kind=record", "id", &["recordId"]),
    ("tracker-entries", "id", &["entryId"]),
    ("exception-reports", "id", &["reportId"]),
    ("members", "id", &["memberId"]),
    ("imports", "id", &["importId"]),
    ("form-submissions", "id", &["submissionId"]),
    ("reports", "code", &["report"]),
    ("letter-templates", "letter", &["letter"]),
    ("forms", "code", &["form"]),
    ("clauses", "id", &["clauseId"]),
    ("bookings", "id", &["bookingId"]),
    ("decisions", "id", &["decisionId"]),
];

/// Creates the records of one council.
pub(super) struct Panel<'a> {
    remote: &'a Remote,
    council: &'a str,
    base: String,
    as_of: NaiveDate,
    codes: HashMap<String, Vec<String>>,
    /// Open cases without any record of the panel. The last one is used next.
    spare: RefCell<Vec<String>>,
    examples: RefCell<CouncilExamples>,
}

pub(super) fn at<'v>(value: &'v Value, pointer: &str) -> &'v Value {
    value.pointer(pointer).unwrap_or(&Value::Null)
}

pub(super) fn text(value: &Value, pointer: &str) -> String {
    at(value, pointer).as_str().unwrap_or_default().to_owned()
}

/// The person who uses the demo, and receives its e-mails.
fn user() -> Value {
    json!({ "reference": USER, "name": "Rowan Ashdown", "kind": "staff", "email": "rowan.ashdown@anytown.example" })
}

/// Whether a record offers an operation.
fn offers(record: &Value, operation: &str) -> bool {
    list(record.get("operations")).any(|one| one == operation)
}

impl<'a> Panel<'a> {
    pub(super) async fn open(
        remote: &'a Remote,
        council: &'a str,
        as_of: NaiveDate,
    ) -> Result<Self, Failure> {
        let base = format!("/v1/councils/{council}");
        let mut codes = HashMap::new();
        for list in remote.list(&format!("{base}/codes")).await? {
            let entries = list.get("codes").and_then(Value::as_array).into_iter().flatten();
            codes.insert(text(&list, "/name"), entries.map(|code| text(code, "/code")).collect());
        }
        let (spare, examples) = (RefCell::default(), RefCell::default());
        let panel = Self { remote, council, base, as_of, codes, spare, examples };
        panel.value("council", &json!(council));
        panel.value("assigneeRef", &json!(USER));
        panel.value("personRef", &json!(USER));
        for (name, days) in DATES {
            panel.value(name, &json!(panel.day(days)));
        }
        let tomorrow = panel.day(1);
        panel.value("at", &json!(format!("{tomorrow}T00:00:00Z")));
        Ok(panel)
    }

    /// Creates everything.
    pub(super) async fn fill(&self) -> Result<(), Failure> {
        // After an import the server evaluates every child again, so this comes before the first list.
        self.import().await?;
        let webhook = self.webhooks().await?;
        self.person().await?;
        self.appoint_chairs().await?;
        let overdue = self.overdue().await?;
        self.access().await?;
        if let [(first, finding), (second, _), others @ ..] = overdue.as_slice() {
            self.value("caseId", &json!(first));
            let third = others.first().map(|(case, _)| case.as_str());
            self.agenda(first, third).await?;
            self.hearing(second).await?;
            self.minutes().await?;
            self.cases(first, finding).await?;
            self.reports_to_change(&overdue).await?;
            self.beside(first).await?;
            self.name_records(first).await?;
        }
        if let Some(webhook) = webhook {
            self.delivery(&webhook).await?;
        }
        Ok(())
    }

    /// The examples that the council's policy accepts.
    pub(super) fn examples(self) -> CouncilExamples {
        self.examples.into_inner()
    }

    fn day(&self, days: i64) -> NaiveDate {
        let distance = TimeDelta::try_days(days).unwrap_or_default();
        self.as_of.checked_add_signed(distance).unwrap_or(self.as_of)
    }

    fn codes(&self, list: &str) -> Vec<String> {
        let mut codes = self.codes.get(list).cloned().unwrap_or_default();
        codes.sort_by_key(|code| {
            USUAL_ROLES.iter().position(|usual| usual == code).unwrap_or(USUAL_ROLES.len())
        });
        codes
    }

    /// Sets the value of parameters and members with this name. The first one stays.
    fn value(&self, name: &str, value: &Value) {
        self.examples.borrow_mut().value(name, value);
    }

    /// Sets the record that the example of one operation changes.
    fn own(&self, operation: &str, name: &str, record: &Value) {
        self.examples.borrow_mut().own(operation, name, record);
    }

    fn body(&self, operation: &str, body: Value) {
        self.examples.borrow_mut().body(operation, body);
    }

    fn body_of(&self, operation: &str) -> Option<Value> {
        self.examples.borrow().body_of(operation).cloned()
    }

    /// Sends bodies until one is accepted. The first one that an operation accepts becomes its example.
    async fn first(
        &self,
        operation: &str,
        method: Method,
        path: &str,
        bodies: impl IntoIterator<Item = Value>,
    ) -> Result<Option<Value>, Failure> {
        let path = format!("{}{path}", self.base);
        for body in bodies.into_iter().take(MAX_ATTEMPTS) {
            if let Some(made) = self.remote.attempt(method.clone(), &path, &body).await? {
                if self.body_of(operation).is_none() {
                    self.body(operation, body);
                }
                return Ok(Some(made));
            }
        }
        Ok(None)
    }

    async fn post(&self, path: &str, body: Value) -> Result<Option<Value>, Failure> {
        self.remote.attempt(Method::POST, &format!("{}{path}", self.base), &body).await
    }

    async fn person(&self) -> Result<(), Failure> {
        self.post("/people", user()).await?;
        self.body(
            "createPerson",
            json!({ "reference": "sw-104", "name": "Rowan Ashdown", "kind": "staff" }),
        );
        self.body("updatePerson", json!({ "team": "south" }));
        Ok(())
    }

    /// Overdue children, each with the main reason. All children but the first three are spare, those who are not overdue first.
    async fn overdue(&self) -> Result<Vec<(String, Value)>, Failure> {
        let rows = self.page("overdue-children").await?;
        let cases: Vec<(String, Value)> =
            rows.iter().map(|row| (text(row, "/caseId"), at(row, "/reason").clone())).collect();
        let open = self.page("cases?status=open").await?;
        let mut spare: Vec<String> = cases.iter().skip(3).map(|(id, _)| id.clone()).collect();
        let is_overdue = |id: &String| cases.iter().any(|(known, _)| known == id);
        spare.extend(open.iter().map(|case| text(case, "/id")).filter(|id| !is_overdue(id)));
        self.spare.replace(spare);
        Ok(cases)
    }

    /// Takes a case without any record of the panel.
    fn spare(&self) -> Option<String> {
        self.spare.borrow_mut().pop()
    }

    fn spares(&self, count: usize) -> Vec<String> {
        (0..count).map_while(|_| self.spare()).collect()
    }

    async fn page(&self, path: &str) -> Result<Vec<Value>, Failure> {
        self.items(path, 200).await
    }

    async fn items(&self, path: &str, limit: u8) -> Result<Vec<Value>, Failure> {
        let mark = if path.contains('?') { '&' } else { '?' };
        let mut page = self.remote.get(&format!("{}/{path}{mark}limit={limit}", self.base)).await?;
        match page.get_mut("items").map(Value::take) {
            Some(Value::Array(items)) => Ok(items),
            _ => Ok(Vec::new()),
        }
    }

    /// Uses the first entry of each list for the examples of parameters that have none yet.
    async fn name_records(&self, case: &str) -> Result<(), Failure> {
        let forms = format!("cases/{case}/form-submissions");
        let events = format!("cases/{case}/care-events");
        let facts = format!("cases/{case}/facts");
        let own: [(&str, &str, &[&str]); 3] = [
            (&forms, "id", &["submissionId"]),
            (&events, "id", &["careEventId"]),
            (&facts, "name", &["fact"]),
        ];
        for (path, member, names) in own.iter().chain(&LISTS) {
            if let Some(value) = self.items(path, 1).await?.first().and_then(|it| it.get(member)) {
                for name in *names {
                    self.value(name, value);
                }
            }
        }
        Ok(())
    }
}
