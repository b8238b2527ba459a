//! The record of a decision says what happened: with which carers, by whom, and when.

mod carers;
mod corrected_documents;
mod corrections;
mod letters;
mod makers;
mod privacy;
mod recommendations;
mod recommending;
mod tracking_sheet;
mod urgent;

use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicI64, Ordering};

use chrono::DateTime;
use permanence_api::auth::Role;
use permanence_api::clock::Clock;
use permanence_api::plugins::Councils;
use regex::Regex;
use serde_json::{Value, json};

use super::MATCH_PAPERS;
use crate::databases::TestDatabase;
use crate::support::{Asked, Client, TestApp, compiled, councils, id, text};

pub(super) const MATCH: &str = "permanent_fostering_match";

/// The carer with whom each child lives at first.
const ROBIN: &str = "Robin Heath";

/// Carers with whom no child has lived.
const NEXT: [&str; 2] = ["Kit Fenwick", "Sam Fenwick"];

static ANYTOWN: LazyLock<Councils> = LazyLock::new(|| {
    compiled("anytown", include_str!("../../../../data/policies/what-happened.yaml"))
});

static TAG: LazyLock<Regex> = LazyLock::new(|| Regex::new("<[^>]*>").expect("a pattern"));

/// A council on 2 March 2026, with a sitting on 25 March. Rowan Ashdown chairs, and Harper Example is the head of service.
pub(super) struct Office {
    pub(super) app: TestApp,
    pub(super) council: &'static str,
    panel: &'static str,
    pub(super) time: &'static AtomicI64,
    pub(super) sitting: String,
}

/// A child in care with a booking.
pub(super) struct Booked {
    pub(super) case: String,
    /// The path of the booking.
    pub(super) path: String,
    pub(super) id: String,
}

impl Office {
    pub(super) async fn open(council: &'static str) -> Self {
        let panel = if council == "dudley" { "fostering_panel" } else { "permanence_panel" };
        Self::with(&TestDatabase::sqlite(), council, panel).await
    }

    pub(super) async fn with(
        database: &TestDatabase,
        council: &'static str,
        panel: &'static str,
    ) -> Self {
        let councils = if council == "anytown" { ANYTOWN.clone() } else { councils() };
        Self::start(database, councils, &[], council, panel).await
    }

    pub(super) async fn start(
        database: &TestDatabase,
        councils: Councils,
        settings: &[(&str, &str)],
        council: &'static str,
        panel: &'static str,
    ) -> Self {
        let time: &AtomicI64 = Box::leak(Box::new(AtomicI64::new(0)));
        let clock = Clock::Moved(time);
        let app = TestApp::with_clock(database.clone(), councils, clock, settings).await;
        let mut office = Self { app, council, panel, time, sitting: String::new() };
        office.on("03-02");
        let clerk = office.clerk();
        clerk.person("chair", "Rowan Ashdown").create().await;
        let posts = (council == "somerset").then_some("deputy_director_children_and_families");
        clerk.person("head", "Harper Example").set("roles", Vec::from_iter(posts)).create().await;
        clerk.appoint_chair("chair").await;
        office.sitting = office.call_sitting("03-25").await;
        office
    }

    /// Goes on in the afternoon of a day in 2026.
    pub(super) fn on(&self, day: &str) {
        let now = DateTime::parse_from_rfc3339(&format!("2026-{day}T16:00:00Z")).unwrap();
        self.time.store(now.timestamp(), Ordering::SeqCst);
    }

    pub(super) fn user(&self, name: &str, role: Role) -> Client {
        self.app.user(self.council, name, role, &["north"]).any_version()
    }

    pub(super) fn clerk(&self) -> Client {
        self.user("clerk", Role::PanelAdministrator)
    }

    pub(super) fn chair(&self) -> Client {
        self.user("chair", Role::PanelChair)
    }

    pub(super) fn worker(&self) -> Client {
        self.user("worker", Role::SocialWorker)
    }

    pub(super) fn head(&self) -> Client {
        self.user("head", Role::HeadOfService)
    }

    pub(super) async fn call_sitting(&self, day: &str) -> String {
        let sitting = self.clerk().sitting(&format!("2026-{day}"));
        sitting.set("panel", self.panel).set("reason", "As agreed.").id().await
    }

    /// A child who has lived with [`ROBIN`] since June 2023.
    async fn child(&self, name: &str) -> String {
        let child = json!({
            "givenName": name, "familyName": "Example", "dateOfBirth": "2015-05-04", "team": "north",
            "socialWorker": "worker", "people": [{ "role": "foster_carer", "name": ROBIN }],
        });
        let case = self.worker().case(&format!("CH-{name}")).with(child).id().await;
        self.record(&case, episode("2023-06-02", "S")).await;
        case
    }

    /// Records a care event, and returns its path.
    async fn record(&self, case: &str, event: Value) -> String {
        let events = format!("/cases/{case}/care-events");
        format!("{events}/{}", id(&self.worker().post(&events, event).created().await))
    }

    /// Moves a child to another carer.
    async fn move_child(&self, case: &str, day: &str, carer: &str) {
        self.on(day);
        self.record(case, episode(&format!("2026-{day}"), "P")).await;
        let people = json!({ "people": [{ "role": "foster_carer", "name": carer }] });
        self.worker().patch(&format!("/cases/{case}"), people).ok().await;
    }

    /// The request to book a child. `more` are further fields.
    fn booking(&self, case: &str, request: &str, more: Value) -> Asked {
        let papers = (self.council == "derby").then_some(MATCH_PAPERS);
        let booking = self.worker().booking(case, &self.sitting, request);
        booking.set("papers", papers).with(more).request()
    }

    pub(super) async fn book(&self, case: &str, request: &str, more: Value) -> Booked {
        let id = id(&self.booking(case, request, more).created().await);
        Booked { case: case.to_owned(), path: format!("/bookings/{id}"), id }
    }

    /// A new child with a booking.
    pub(super) async fn booked(&self, name: &str, request: &str, more: Value) -> Booked {
        self.book(&self.child(name).await, request, more).await
    }

    /// Wren and Ash, who are heard together about the same carers.
    pub(super) async fn siblings(&self, request: &str) -> (Booked, Booked) {
        let wren = self.booked("Wren", request, json!({})).await;
        let together = json!({ "withBookingId": wren.id, "sameCarers": true });
        let ash = self.booked("Ash", request, together).await;
        (wren, ash)
    }

    /// Goes to the day of the sitting, at which Bradford's panel is quorate.
    pub(super) async fn sit(&self) {
        self.on("03-25");
        if self.council == "bradford" {
            let members = ["head_of_service", "social_work_service_manager", "court_consultant"];
            let present = members.map(|role| json!({ "role": role, "capacity": "member" }));
            self.clerk().attend(&self.sitting, &json!({ "present": present })).await;
        }
    }

    /// The chair records the panel's decision.
    pub(super) async fn decide(&self, booked: &Booked, outcome: &str, more: Value) -> Value {
        let path = format!("{}/decision", booked.path);
        self.chair().post(&path, outcome_with(outcome, more)).created().await
    }

    /// The chair records the panel's recommendation.
    pub(super) fn recommend(&self, booked: &Booked, outcome: &str, more: Value) -> Asked {
        self.chair().post(&format!("{}/recommendation", booked.path), outcome_with(outcome, more))
    }

    /// The chair edits what the form of the correction has, as on a screen.
    pub(super) async fn correct(&self, booked: &Booked, edit: impl FnOnce(&mut Value)) -> Value {
        let hearing = format!("{}/hearing", booked.path);
        let mut form = self.chair().get(&hearing).ok().await["correction"].take();
        let mut decision = form["recorded"].take();
        edit(&mut decision);
        correct(&self.chair(), &json!({ "id": form["decisionId"] }), decision).await
    }

    pub(super) async fn read(&self, path: &str) -> Value {
        self.clerk().get(path).ok().await
    }

    async fn decision(&self, made: &Value) -> Value {
        self.read(&format!("/decisions/{}", id(made))).await
    }

    async fn agenda(&self) -> Value {
        self.read(&format!("/sittings/{}/agenda", self.sitting)).await["entries"].take()
    }

    async fn agenda_page(&self) -> String {
        page(&self.clerk(), &format!("/sittings/{}/agenda/page", self.sitting)).await
    }

    /// Drafts and approves the minutes, and returns their path.
    pub(super) async fn approve_minutes(&self) -> String {
        let draft = self.clerk().post(&format!("/sittings/{}/minutes", self.sitting), json!({}));
        let minutes = format!("/minutes/{}", id(&draft.created().await));
        self.chair().post(&format!("{minutes}/approval"), json!({})).ok().await;
        minutes
    }

    /// A child's tasks with a code, without cancelled ones.
    pub(super) async fn tasks(&self, case: &str, code: &str) -> Vec<Value> {
        let filters = format!("caseId={case}&code={code}&status=open&status=completed");
        self.clerk().tasks(&filters).await
    }

    /// The one such task.
    async fn task(&self, case: &str, code: &str) -> Value {
        let mut all = self.tasks(case, code).await;
        assert_eq!(all.len(), 1, "{code}: {all:?}");
        all.remove(0)
    }

    /// What staff see of each of a child's tasks, by its id. Notices are left out, because they come with time.
    async fn work(&self, case: &str) -> BTreeMap<String, Value> {
        let all = self.clerk().tasks(&format!("caseId={case}")).await;
        let seen = |it: &Value| {
            let state = json!({
                "code": it["code"], "status": it["status"], "dueOn": it["dueOn"], "completedOn": it["completedOn"],
                "note": it["note"], "description": it["details"]["description"], "draft": it["details"]["draft"],
            });
            (id(it), state)
        };
        all.iter().filter(|it| it["kind"] != "notice").map(seen).collect()
    }

    /// Sends an operation on a task as the administrator.
    fn act(&self, task: &Value, what: &str, body: Value) -> Asked {
        self.clerk().post(&format!("/follow-ups/{}/{what}", id(task)), body)
    }

    /// Marks a letter as sent to the carers, with Derby's copies.
    fn send(&self, letter: &Value) -> Asked {
        let copies = ["supervising_social_worker", "independent_reviewing_officer"];
        let to = ["foster_carer", "social_worker", copies[0], copies[1]];
        self.act(letter, "completion", json!({ "sentTo": to }))
    }

    async fn draft(&self, letter: &Value, draft: Value) -> Value {
        self.clerk().put(&format!("/letters/{}/draft", id(letter)), draft).ok().await
    }

    async fn letter(&self, letter: &Value) -> String {
        page(&self.clerk(), &format!("/letters/{}/page", id(letter))).await
    }

    async fn timeline(&self, case: &str, kind: &str) -> Vec<Value> {
        self.clerk().all(&format!("/cases/{case}/timeline?kind={kind}")).await
    }

    /// Checks the audit log, and compares every record with it.
    pub(super) async fn verify(&self) {
        let auditor = self.user("auditor", Role::Auditor);
        let chain = auditor.get("/audit-chain?compareRecords=true").ok().await;
        assert!(chain["intact"] == true && chain["differences"] == json!([]), "{chain}");
    }
}

fn episode(started_on: &str, start: &str) -> Value {
    let details =
        json!({ "start": start, "legalStatus": "C2", "placement": "U6", "provider": "PR1" });
    json!({ "kind": "episode", "startedOn": started_on, "details": details })
}

/// The body of a decision or a recommendation. Its default reasons have a typing error.
pub(super) fn outcome_with(outcome: &str, mut more: Value) -> Value {
    more["outcome"] = json!(outcome);
    if more["rationale"].is_null() {
        more["rationale"] = json!("The child is setled.");
    }
    more
}

pub(super) fn mend_word(decision: &mut Value) {
    decision["rationale"] = json!("The child is settled.");
}

async fn correct(user: &Client, made: &Value, decision: Value) -> Value {
    let body = json!({ "reason": "A slip in the record.", "decision": decision });
    user.post(&format!("/decisions/{}/correction", id(made)), body).created().await
}

/// The words of a printed page, with one space between them.
pub(super) async fn page(user: &Client, path: &str) -> String {
    let html = user.get(path).header("accept", "text/html").await.expect(200).text;
    let words = TAG.replace_all(html.split_once("</head>").expect("a page").1, " ");
    words.replace("&#39;", "'").split_whitespace().collect::<Vec<_>>().join(" ")
}

fn note(decision: &Value) -> String {
    text(&decision["caseNote"]["text"])
}

#[track_caller]
pub(super) fn says(text: &str, words: &str) {
    assert!(text.contains(words), "\"{words}\" is not in: {text}");
}

/// Whatever their case.
#[track_caller]
pub(super) fn omits(text: &str, words: &str) {
    assert!(!text.to_lowercase().contains(&words.to_lowercase()), "\"{words}\" is in: {text}");
}

/// One member of each record.
pub(super) fn each(records: &[Value], member: &str) -> Value {
    records.iter().map(|it| it[member].clone()).collect()
}
