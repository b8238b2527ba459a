//! The calls of the front end. Each token has one role, and every response is kept.

use std::cell::{Cell, RefCell};

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, Callers, Client, Day, filled_on, text};

/// The day of the decisions, after all sittings.
pub(super) const TODAY: &str = "2026-04-30";

pub(super) struct Desk {
    pub(super) day: Day,
    seen: RefCell<Vec<Value>>,
    cases: Cell<u32>,
}

pub(super) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

pub(super) fn filled(schema: &Value, all: bool) -> Value {
    filled_on(TODAY, schema, all)
}

impl Desk {
    /// Some weeks before the sittings.
    pub(super) async fn before(database: &TestDatabase, council: &'static str) -> Self {
        let day = Day::at(database, council, "2026-03-02T09:30:00Z").await;
        Self { day, seen: RefCell::default(), cases: Cell::new(0) }
    }

    pub(super) async fn after(self, database: &TestDatabase) -> Self {
        let Self { day, seen, cases } = self;
        let council = day.council;
        drop(day);
        Self { day: Day::at(database, council, &format!("{TODAY}T15:00:00Z")).await, seen, cases }
    }

    pub(super) fn seen(&self) -> Vec<Value> {
        self.seen.borrow().clone()
    }

    fn keep(&self, path: &str, answer: &Answered) -> Value {
        assert!(answer.status < 300, "{} {path}: {}", self.day.council, answer.text);
        self.seen.borrow_mut().push(answer.json());
        answer.json()
    }

    pub(super) async fn get(&self, role: Role, path: &str) -> Value {
        self.keep(path, &self.day.get(role, path).await)
    }

    pub(super) async fn post(&self, role: Role, path: &str, body: &Value) -> Value {
        self.keep(&format!("{path} {body}"), &self.day.post(role, path, body).await)
    }

    /// All pages of a list.
    pub(super) async fn all(&self, path: &str) -> Vec<Value> {
        let first = format!("{path}{}limit=200", if path.contains('?') { '&' } else { '?' });
        self.day.by(Role::SocialWorker).all(&first).await
    }

    /// Each type of request with its panel.
    pub(super) async fn types_of_request(&self) -> Vec<(Value, String)> {
        let council = self.day.get(Role::SocialWorker, "").ok().await;
        let of_panel = |panel: &Value| -> Vec<(Value, String)> {
            items(&panel["requestTypes"]).map(|kind| (panel.clone(), text(kind))).collect()
        };
        items(&council["panels"]).flat_map(of_panel).collect()
    }

    /// Creates a sitting on a day of its own, and returns its id.
    pub(super) async fn sitting(&self, panel: &Value, place: usize) -> String {
        let day = format!("2026-04-{:02}", place + 7);
        let body = json!({ "panel": panel["code"], "heldOn": day, "reason": "An extra one." });
        text(&self.post(Role::PanelAdministrator, "/sittings", &body).await["made"][0]["id"])
    }

    /// Books a new case with the papers of its checklist, and returns the path of the booking.
    pub(super) async fn book(&self, sitting: &str, request_type: &str) -> String {
        self.cases.set(self.cases.get() + 1);
        let case = json!({
            "reference": format!("CH-{}", self.cases.get()), "dateOfBirth": "2017-05-04",
            "socialWorker": "test-social_worker", "team": "north"
        });
        let case = self.post(Role::SocialWorker, "/cases", &case).await;
        let body =
            json!({ "caseId": case["id"], "sittingId": sitting, "requestType": request_type });
        let view = self.post(Role::SocialWorker, "/bookings", &body).await;
        let path = format!("/bookings/{}", text(&view["booking"]["id"]));
        for entry in items(&view["checklist"]).filter(|entry| entry["required"] == true) {
            let paper = json!({ "document": text(&entry["document"]).split('|').next() });
            self.post(Role::SocialWorker, &format!("{path}/papers"), &paper).await;
        }
        path
    }

    /// Everyone with a post on the panel is there.
    pub(super) async fn attend(&self, panel: &Value, sitting: &str) {
        let member = |role: &Value| json!({ "role": role, "capacity": "member" });
        let present: Vec<Value> = items(&panel["posts"]).map(member).collect();
        let list = json!({ "present": present, "chair": panel["chair"][0] });
        let put = self
            .day
            .by(Role::PanelAdministrator)
            .request(Method::PUT, &format!("/sittings/{sitting}/attendance"))
            .if_match("*");
        self.keep("attendance", &put.json(&list).send().await);
    }

    /// Each outcome as the chair has it, or as the head of service does if the chair cannot fill in its form.
    pub(super) async fn outcomes(&self, booking: &str) -> Vec<Value> {
        let mut all: Vec<Value> =
            items(&self.get(Role::PanelChair, booking).await["outcomes"]).cloned().collect();
        for outcome in all.iter_mut().filter(|it| it["schema"]["readOnly"] == true) {
            let of_head = self.get(Role::HeadOfService, booking).await;
            let same = items(&of_head["outcomes"]).find(|it| it["code"] == outcome["code"]);
            *outcome = same.expect("the same outcome").clone();
        }
        all
    }

    /// Records the decision, after the chair's recommendation if the outcome asks for one. The holder of its post decides.
    pub(super) async fn decide(&self, booking: &str, outcome: &Value, body: &Value) -> Value {
        let send = async |user: Client, step: &str, body: &Value| {
            let post = user.any_version().post(&format!("{booking}/{step}"), body);
            self.keep(&format!("{step} {body}"), &post.await)
        };
        let chair = self.day.by(Role::PanelChair);
        if outcome["recommendationFirst"] == true {
            let advice = json!({ "outcome": outcome["code"], "rationale": "It suits the child." });
            send(chair.clone(), "recommendation", &advice).await;
        }
        let decider = match body["decidedBy"].as_str() {
            None | Some("panel" | "panel_chair" | "chair") => chair,
            Some(post) => self.holder(post).await,
        };
        send(decider, "decision", body).await
    }

    /// A senior manager who holds this post.
    async fn holder(&self, post: &str) -> Client {
        let (clerk, user) = (self.day.by(Role::PanelAdministrator), format!("holder-{post}"));
        if clerk.all("/people").await.iter().all(|it| it["reference"] != user) {
            clerk.person(&user, "Hollis Invented").set("roles", [post]).create().await;
        }
        self.day.app.user(self.day.council, &user, Role::HeadOfService, &[])
    }
}
