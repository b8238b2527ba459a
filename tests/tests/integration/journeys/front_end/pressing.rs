//! Presses the buttons of records for each user, on copies of the database.

use std::collections::{BTreeSet, HashMap};
use std::sync::LazyLock;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::desk::filled;
use super::desk::items;
use crate::databases::TestDatabase;
use crate::support::{Client, Operation, Spec, TestApp, councils, id, text};

/// Each has one role. The second chair is not on the attendance list.
pub(super) const USERS: [(&str, Role); 8] = [
    ("clerk", Role::PanelAdministrator),
    ("chair", Role::PanelChair),
    ("second-chair", Role::PanelChair),
    ("head", Role::HeadOfService),
    ("worker", Role::SocialWorker),
    ("manager", Role::TeamManager),
    ("reviewer", Role::IndependentReviewingOfficer),
    ("lawyer", Role::LegalAdviser),
];

/// Reviewing officers, who read every case, with a second role: for another team, and for cases that only name them.
pub(super) const REVIEWERS: [(&str, Role); 2] =
    [("other-manager", Role::TeamManager), ("supervisor", Role::SocialWorker)];

/// The operations of a case that are not tried, because their requests need a form or a fact of the council.
const UNTRIED: [&str; 4] = ["createCareEvent", "putCaseFact", "submitForm", "recordTrackerEntry"];

/// The operations that depend on more than their record, and so are tried again in each state of the panel.
/// So is the completion of a distribution.
const DEPENDENT: [&str; 3] = ["recordDecision", "recordRecommendation", "correctDecision"];

static OPERATIONS: LazyLock<Vec<Operation>> = LazyLock::new(|| Spec::of_this_build().operations());

/// These change no offer, so they can share one copy of the database.
const HARMLESS: [&str; 8] = [
    "updateCase",
    "createAction",
    "updateFollowUp",
    "escalateFollowUp",
    "draftLetter",
    "updateSitting",
    "submitPaperwork",
    "recordLegalAdvice",
];

/// A council's server at one moment.
pub(super) struct Office {
    pub(super) app: TestApp,
    council: &'static str,
    now: String,
}

impl Office {
    pub(super) async fn open(database: TestDatabase, council: &'static str, now: &str) -> Self {
        let settings = [("PERMANENCE__SERVER__WORKERS", "1")];
        Self {
            app: TestApp::with(database, councils(), now, &settings).await,
            council,
            now: now.to_owned(),
        }
    }

    pub(super) fn user(&self, name: &str) -> Client {
        if let Some((_, role)) = REVIEWERS.iter().find(|it| it.0 == name) {
            let roles = [Role::IndependentReviewingOfficer, *role];
            let token = self.app.mint(name, &[self.council], &roles, &["south"], 3600);
            return self.app.client_with(self.council, &token).any_version();
        }
        let (_, role) = USERS.iter().find(|it| it.0 == name).unwrap();
        self.app.user(self.council, name, *role, &["north"]).any_version()
    }

    pub(super) async fn copy(&self) -> Self {
        let database = TestDatabase::empty_sqlite();
        self.app.database().run(&format!("VACUUM INTO '{}'", database.url())).await;
        Self::open(database, self.council, &self.now).await
    }
}

#[derive(Default)]
pub(super) struct Presser {
    pub(super) users: Vec<&'static str>,
    /// The requests for each operation, of which one must work if it is offered. Default: a reason.
    pub(super) bodies: HashMap<&'static str, Vec<Value>>,
    pub(super) faults: Vec<String>,
    /// Each operation, with whether it was offered. A completion is also there as `completeTask of <kind>`.
    pub(super) seen: BTreeSet<(String, bool)>,
    tried: BTreeSet<String>,
}

impl Presser {
    /// Tries what each record offers and what it does not, and compares its offers with those in lists.
    pub(super) async fn press_all(&mut self, office: &Office, state: &str, sitting: &str) {
        // The due work creates tasks, which the copy must have too.
        office.app.run_jobs().await.unwrap();
        let shared = office.copy().await;
        for user in self.users.clone() {
            // These two states have every kind of record.
            if REVIEWERS.iter().any(|it| it.0 == user)
                && !["booked", "with the chair"].contains(&state)
            {
                continue;
            }
            let client = office.user(user);
            for (path, listed, form) in records(&client, sitting).await {
                let what = ["kind", "code", "status", "responsibleRole", "heldOn"]
                    .map(|it| listed[it].as_str().unwrap_or_default());
                let depends = listed["status"] == "listed"
                    || path.starts_with("/decisions")
                    || listed["kind"] == "distribution";
                if !self.tried.insert(format!(
                    "{user} {what:?} {} {:?}",
                    listed["operations"],
                    depends.then_some(state)
                )) {
                    continue;
                }
                let view = client.get(&path).ok().await;
                let record = ["booking", "sitting", "minutes"]
                    .iter()
                    .find_map(|it| view.get(it))
                    .unwrap_or(&view);
                // Reading a record does its due work, which can close a task.
                if record["status"] != listed["status"] {
                    continue;
                }
                let offered = items(&record["operations"]).map(|it| (text(it), None));
                let others = view["notOffered"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .map(|it| (text(&it["operation"]), it["reason"].as_str()));
                for (name, reason) in
                    offered.chain(others).filter(|it| !UNTRIED.contains(&it.0.as_str()))
                {
                    // A sitting offers a booking for any child in the caller's scope.
                    if user == "other-manager"
                        && name == "createBooking"
                        && reason.is_none()
                        && path.starts_with("/sittings")
                    {
                        continue;
                    }
                    let at = format!("{user}, {name} on {what:?}, {reason:?}");
                    // A list does not ask the policy about each child.
                    let is_by_policy = reason.is_some_and(|it| it.contains("quorate"))
                        || name == "overridePaperworkRemoval"
                        || name == "recordUrgentDecision";
                    if reason.is_some()
                        && !is_by_policy
                        && items(&listed["operations"]).any(|it| *it == name)
                    {
                        self.faults.push(format!("{state}: {at}: a list offers it"));
                    }
                    // A case offers it without reading the findings. `report_offers` tries it for each user.
                    if name == "createExceptionReport" {
                        continue;
                    }
                    let distributes = name == "completeTask" && listed["kind"] == "distribution";
                    let again =
                        (distributes || DEPENDENT.contains(&name.as_str())).then_some(state);
                    if !self.tried.insert(format!("{at} {again:?}")) {
                        continue;
                    }
                    let operation = OPERATIONS.iter().find(|it| it.id == name).unwrap();
                    let bodies = self.bodies_of(&name, user, record, &form);
                    let result = match reason {
                        None if HARMLESS.contains(&name.as_str()) => {
                            press(
                                &shared.user(user),
                                operation,
                                &json!({ "id": record["id"], "etag": "*" }),
                                bodies,
                            )
                            .await
                        }
                        None => {
                            press(&office.copy().await.user(user), operation, record, bodies).await
                        }
                        Some(_) => press(&client, operation, record, bodies).await,
                    };
                    assert!(
                        reason.is_none() || result.is_err(),
                        "{state}: {at}: it works, after {:#?}",
                        self.faults
                    );
                    self.faults.extend(
                        result
                            .err()
                            .filter(|_| reason.is_none())
                            .map(|it| format!("{state}: {at}: {it}")),
                    );
                    if name == "completeTask" {
                        self.seen.insert((format!("{name} of {}", what[0]), reason.is_none()));
                    }
                    self.seen.insert((name, reason.is_none()));
                }
            }
        }
    }

    fn bodies_of(&self, name: &str, user: &str, record: &Value, form: &Value) -> Vec<Value> {
        let mut all = match name {
            "completeTask" => vec![filled(form, false)],
            "draftLetter" | "approveMinutes" | "approveSittingMinutes" => vec![json!({})],
            "correctDecision" => {
                let is_advice = record["kind"] == "recommendation";
                let like = if is_advice { "recordRecommendation" } else { "recordDecision" };
                let decisions = self.bodies_of(like, user, record, form).into_iter();
                decisions.map(|it| json!({ "reason": "A slip.", "decision": it })).collect()
            }
            _ => self
                .bodies
                .get(name)
                .cloned()
                .unwrap_or_else(|| vec![json!({ "reason": "It is needed." })]),
        };
        for body in &mut all {
            match name {
                "recordDecision" | "recordRecommendation" | "approveSittingMinutes"
                    if user == "clerk" =>
                {
                    body["onBehalfOf"] = json!("Rowan Invented")
                }
                "recordUrgentDecision" if user == "clerk" => {
                    body["caseId"] = record["id"].clone();
                    body["decidedBy"] = json!("head_of_service");
                    body["onBehalfOf"] = json!("Rowan Invented");
                }
                "createAction" | "recordUrgentDecision" => body["caseId"] = record["id"].clone(),
                "createBooking" if record["reference"].is_string() => {
                    body["caseId"] = record["id"].clone()
                }
                "createBooking" => body["sittingId"] = record["id"].clone(),
                _ => {}
            }
        }
        all
    }
}

/// The path of each record that a user can list, its entry in that list, and the form of a task.
async fn records(client: &Client, sitting: &str) -> Vec<(String, Value, Value)> {
    let mut all: Vec<(String, Value, Value)> = Vec::new();
    for (list, folder) in [
        ("/cases?reference=CH-NEW", "cases"),
        ("/sittings", "sittings"),
        ("/bookings", "bookings"),
        ("/decisions?kind=panel&kind=chair&kind=recommendation&kind=urgent", "decisions"),
        (&format!("/sittings/{sitting}/minutes"), "minutes"),
        ("/tasks", "follow-ups"),
        ("/tasks?status=open&status=completed", "follow-ups"),
    ] {
        for entry in client.all(list).await {
            let record = entry.get("followUp").unwrap_or(&entry);
            let path = format!("/{folder}/{}", id(record));
            if let Some(next) = entry["nextOperation"].as_str() {
                assert!(OPERATIONS.iter().any(|it| it.id == next), "{next}");
            }
            // A task on the access to a hidden child is only in the list.
            let is_hidden = record["caseId"].is_string() && record["child"].is_null();
            if !is_hidden && all.iter().all(|(known, ..)| *known != path) {
                all.push((path, record.clone(), entry["schema"].clone()));
            }
        }
    }
    for entry in items(&client.get(&format!("/sittings/{sitting}/agenda")).ok().await["entries"]) {
        let (_, listed, _) = all.iter().find(|it| it.1["id"] == entry["bookingId"]).unwrap();
        assert_eq!(
            (&entry["operations"], &entry["etag"]),
            (&listed["operations"], &listed["etag"])
        );
    }
    all
}

/// Sends each body with the record's `etag` until one is accepted. Otherwise returns the refusals.
async fn press(
    client: &Client,
    operation: &Operation,
    record: &Value,
    bodies: Vec<Value>,
) -> Result<(), String> {
    let fill = |part: &str| match part.strip_prefix('{').and_then(|it| it.strip_suffix('}')) {
        Some(name) => text(record.get(name).unwrap_or(&record["id"])),
        None => part.to_owned(),
    };
    let parts: Vec<String> =
        operation.path.trim_start_matches("/v1/councils/{council}").split('/').map(fill).collect();
    let mut refusals = String::new();
    for body in bodies {
        let request =
            client.request(operation.method.to_uppercase().parse().unwrap(), &parts.join("/"));
        let answer = request.if_match(&text(&record["etag"])).json(&body).await;
        if answer.status < 300 {
            return offers_no_more_than_a_read(client, &answer.text).await;
        }
        assert!([403, 404, 409, 422].contains(&answer.status), "{}: {}", operation.id, answer.text);
        refusals += &answer.text;
    }
    Err(refusals)
}

/// Compares the offers in the response to a write with those of its record when that is read.
async fn offers_no_more_than_a_read(client: &Client, response: &str) -> Result<(), String> {
    let written: Value = serde_json::from_str(response).unwrap_or_default();
    let kinds = [
        ("booking", "bookings", "/booking"),
        ("judgedBy", "decisions", ""),
        ("duplicateIds", "cases", ""),
        ("assigneeName", "follow-ups", ""),
    ];
    let Some((_, folder, at)) = kinds.into_iter().find(|it| written.get(it.0).is_some()) else {
        return Ok(());
    };
    let written = written.pointer(at).unwrap();
    let read = client.get(&format!("/{folder}/{}", id(written))).ok().await;
    let read = read.pointer(at).unwrap();
    let extra =
        items(&written["operations"]).find(|it| items(&read["operations"]).all(|own| own != *it));
    match extra.filter(|_| read["etag"] == written["etag"]) {
        Some(name) => Err(format!("only its response offers {name}")),
        None => Ok(()),
    }
}
