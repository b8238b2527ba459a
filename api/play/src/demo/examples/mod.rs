//! Creates the demo's records in one council, so that every example request of the API description works as it is.
//!
//! Policies differ. So staff try each record with the council's codes until its policy accepts one, and the record is left out if
//! it accepts none. The requests that worked become the examples. An operation that changes a record gets a record that no other
//! example needs, so readers can try the examples in any order.

mod agenda;
mod cases;
mod council;
mod hearing;
mod tasks;

use std::cell::RefCell;
use std::collections::HashMap;

use chrono::{NaiveDate, TimeDelta};
use permanence_http::openapi::{CouncilExamples, list};
use reqwest::Method;
use serde_json::{Value, json};

use super::USER;
use super::json::{at, text};
use crate::Failure;
use crate::remote::unless_refused;
use crate::staff::{Accepted, Staff};

/// The id of the first records in another system.
const EXTERNAL: &str = "C1001";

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

/// Creates the records of one council, and collects the examples that refer to them.
pub(super) struct Examples<'a> {
    staff: &'a Staff,
    as_of: NaiveDate,
    /// The codes of each code list of the council.
    codes: HashMap<String, Vec<String>>,
    /// Open cases without any record of the panel. The last one is used next.
    spare: RefCell<Vec<String>>,
    accepted: RefCell<CouncilExamples>,
}

/// The person who uses the demo, and receives its e-mails.
fn user() -> Value {
    json!({ "reference": USER, "name": "Rowan Ashdown", "kind": "staff", "email": "rowan.ashdown@anytown.example" })
}

/// Whether a record offers an operation.
fn offers(record: &Value, operation: &str) -> bool {
    list(record.get("operations")).any(|one| one == operation)
}

impl<'a> Examples<'a> {
    /// Creates the records, and returns the examples that the council's policy accepted.
    pub(super) async fn create(
        staff: &'a Staff,
        council: &str,
        as_of: NaiveDate,
    ) -> Result<CouncilExamples, Failure> {
        let mut codes = HashMap::new();
        for code_list in staff.list("/codes").await? {
            let entries = list(code_list.get("codes")).map(|code| text(code, "/code"));
            codes.insert(text(&code_list, "/name"), entries.collect());
        }
        let (spare, accepted) = (RefCell::default(), RefCell::default());
        let examples = Self { staff, as_of, codes, spare, accepted };
        examples.set_default("council", &json!(council));
        examples.set_default("assigneeRef", &json!(USER));
        examples.set_default("personRef", &json!(USER));
        for (name, days) in DATES {
            examples.set_default(name, &json!(examples.day(days)));
        }
        let tomorrow = examples.day(1);
        examples.set_default("at", &json!(format!("{tomorrow}T00:00:00Z")));
        examples.create_records().await?;
        Ok(examples.accepted.into_inner())
    }

    async fn create_records(&self) -> Result<(), Failure> {
        // After an import the server evaluates every child again, so this comes before the first list.
        self.import().await?;
        let webhook = self.webhooks().await?;
        self.person().await?;
        let chair = json!({ "personRef": "demo-chair", "name": "Morgan Thistledown", "fromOn": self.day(-90) });
        self.staff.appoint_chair(&chair).await?;
        let overdue = self.overdue().await?;
        self.access().await?;
        if let [(first, finding), (second, _), others @ ..] = overdue.as_slice() {
            self.set_default("caseId", &json!(first));
            let third = others.first().map(|(case, _)| case.as_str());
            self.agenda(first, third).await?;
            self.hearing(second).await?;
            self.minutes().await?;
            self.cases(first, finding).await?;
            self.reports_to_change(&overdue).await?;
            self.members().await?;
            self.apologies().await?;
            self.calendar_feeds().await?;
            self.external(first).await?;
            self.name_records(first).await?;
        }
        if let Some(webhook) = webhook {
            self.delivery(&webhook).await?;
        }
        Ok(())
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

    /// Sets the example of every parameter and member with this name, unless it has one already.
    fn set_default(&self, name: &str, value: &Value) {
        self.accepted.borrow_mut().value(name, value);
    }

    /// Sets the example of a parameter for one operation only: the record that this operation may change.
    fn set_for(&self, operation: &str, name: &str, record: &Value) {
        self.accepted.borrow_mut().own(operation, name, record);
    }

    fn set_body(&self, operation: &str, body: Value) {
        self.accepted.borrow_mut().body(operation, body);
    }

    fn body_of(&self, operation: &str) -> Option<Value> {
        self.accepted.borrow().body_of(operation).cloned()
    }

    /// Returns the response to a request of the staff, or `None` if it was refused. The first body that an operation accepts
    /// becomes its example.
    fn remember(
        &self,
        operation: &str,
        result: Result<Accepted, Failure>,
    ) -> Result<Option<Value>, Failure> {
        let Some(Accepted { request, response }) = unless_refused(result)? else { return Ok(None) };
        if self.body_of(operation).is_none() {
            self.set_body(operation, request);
        }
        Ok(Some(response))
    }

    /// Sends bodies until one is accepted, and remembers that one.
    async fn try_bodies(
        &self,
        operation: &str,
        method: Method,
        path: &str,
        bodies: impl IntoIterator<Item = Value>,
    ) -> Result<Option<Value>, Failure> {
        self.remember(operation, self.staff.first_accepted(method, path, bodies).await)
    }

    async fn post(&self, path: &str, body: Value) -> Result<Option<Value>, Failure> {
        self.staff.try_send(Method::POST, path, &body).await
    }

    async fn person(&self) -> Result<(), Failure> {
        self.post("/people", user()).await?;
        self.set_body(
            "createPerson",
            json!({ "reference": "sw-104", "name": "Rowan Ashdown", "kind": "staff" }),
        );
        self.set_body("updatePerson", json!({ "team": "south" }));
        Ok(())
    }

    /// Returns the overdue children, each with the main finding. It also makes all children spare but the first three overdue
    /// ones. The children who are not overdue are used first.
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
        let mut page = self.staff.get(&format!("/{path}{mark}limit={limit}")).await?;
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
        let of_case: [(&str, &str, &[&str]); 3] = [
            (&forms, "id", &["submissionId"]),
            (&events, "id", &["careEventId"]),
            (&facts, "name", &["fact"]),
        ];
        for (path, member, names) in of_case.iter().chain(&LISTS) {
            if let Some(value) = self.items(path, 1).await?.first().and_then(|it| it.get(member)) {
                for name in *names {
                    self.set_default(name, value);
                }
            }
        }
        Ok(())
    }
}
