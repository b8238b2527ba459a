//! One child of the year, with a record of everything that was done.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::Sitting;
use crate::journeys::panel::{follow_ups, refused};
use crate::support::{Answered, Callers, Day, id};

/// What happens to a child's case.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Story {
    /// It is approved.
    Approved,
    /// It is approved together with that of the next child.
    FirstSibling,
    /// It is heard with that of the child before.
    WithSibling,
    /// The papers come on the day of the panel, so the chair puts it off by a month.
    LatePapers,
    /// The panel postpones it, and decides a month later.
    Deferred,
    /// The wrong outcome is recorded, and corrected.
    Corrected,
    /// It is withdrawn before the panel.
    Withdrawn,
    /// A Head of Service decides outside panel.
    Urgent,
    /// The panel adjourns it, and decides a month later.
    Adjourned,
    /// The panel recommends approval; the decision is different.
    Recommended,
}

const STORIES: [Story; 10] = [
    Story::Approved,
    Story::FirstSibling,
    Story::WithSibling,
    Story::LatePapers,
    Story::Deferred,
    Story::Corrected,
    Story::Withdrawn,
    Story::Urgent,
    Story::Adjourned,
    Story::Recommended,
];

/// A decision that applies.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Decided {
    pub on: NaiveDate,
    pub outcome: &'static str,
    pub is_urgent: bool,
}

/// A child, and what was done.
pub struct Child {
    pub number: usize,
    pub case: String,
    pub story: Story,
    /// The latest booking.
    pub booking: Option<String>,
    /// The sitting on whose list it is.
    pub sitting: Option<String>,
    /// How often each operation succeeded.
    pub calls: BTreeMap<&'static str, usize>,
    pub decisions: Vec<Decided>,
    /// The last status of each booking.
    pub fates: BTreeMap<String, &'static str>,
    /// An open action that a decision gave to somebody, with its version.
    action: Option<(String, String)>,
    visits: usize,
}

fn decision(outcome: &str) -> Value {
    json!({ "outcome": outcome, "rationale": "It is right for the child.", "consensus": "reached"
    })
}

impl Child {
    /// Opens the case of a child who came into care on 1 March 2026.
    pub async fn create(day: &Day, number: usize) -> Self {
        let body = json!({ "reference": format!("CH-{number}"), "givenName": "Wren", "familyName": format!("Finch-{number}"),
            "dateOfBirth": "2017-05-04", "socialWorker": "test-social_worker" });
        let made = day.post(Role::HeadOfService, "/cases", &body).created().await;
        let story = if number < 45 { STORIES[number % 10] } else { Story::Approved };
        let mut child = Self {
            number,
            case: id(&made),
            story,
            booking: None,
            sitting: None,
            calls: BTreeMap::new(),
            decisions: Vec::new(),
            fates: BTreeMap::new(),
            action: None,
            visits: 0,
        };
        child.did("createCase");
        let episode = json!({ "kind": "episode", "startedOn": "2026-03-01",
            "details": { "start": "S", "legalStatus": "C2", "placement": "U4" } });
        let path = format!("/cases/{}/care-events", child.case);
        day.post(Role::HeadOfService, &path, &episode).await.expect(201);
        child.did("createCareEvent");
        child
    }

    /// Notes that an operation changed something about the child.
    pub fn did(&mut self, operation: &'static str) {
        *self.calls.entry(operation).or_default() += 1;
    }

    fn is_now(&mut self, status: &'static str) {
        let booking = self.booking.clone().expect("a booking");
        self.fates.insert(booking, status);
    }

    /// Changes the booking at its current version.
    async fn change(&self, day: &Day, role: Role, what: &str, body: &Value) -> Answered {
        let path = format!("/bookings/{}", self.booking.as_ref().expect("a booking"));
        day.change(role, &path, &format!("{path}/{what}"), body).await
    }

    /// Books the case on a sitting.
    pub async fn book(&mut self, day: &Day, sitting: &str, more: Value) {
        let clerk = day.by(Role::PanelAdministrator);
        let booking = clerk.booking(&self.case, sitting, "permanent_fostering_match").with(more);
        (self.booking, self.sitting) = (Some(booking.id().await), Some(sitting.to_owned()));
        self.did("createBooking");
        self.is_now("listed");
    }

    /// Submits the paper that the policy requires.
    pub async fn submit(&mut self, day: &Day) {
        let paper = json!({ "document": "long_term_fostering_matching_report", "submittedBy": "social_worker",
            "approvals": ["team_manager"] });
        let path = format!("/bookings/{}/papers", self.booking.as_ref().expect("a booking"));
        day.post(Role::PanelAdministrator, &path, &paper).await.expect(201);
        self.did("submitPaperwork");
    }

    pub async fn withdraw(&mut self, day: &Day) {
        let reason = json!({ "reason": "The carers have moved away." });
        self.change(day, Role::PanelAdministrator, "withdrawal", &reason).await.expect(200);
        self.did("withdrawBooking");
        self.is_now("withdrawn");
        self.sitting = None;
    }

    /// Moves the case to another sitting, with that of a sibling.
    pub async fn relocate(&mut self, day: &Day, to: &str, with: Option<String>) {
        let body =
            json!({ "sittingId": to, "withBookingId": with, "reason": "It is heard next month." });
        self.change(day, Role::PanelAdministrator, "relocation", &body).await.expect(200);
        self.did("moveBooking");
        self.is_now("listed");
        self.sitting = Some(to.to_owned());
    }

    pub async fn decide_outside_panel(&mut self, day: &Day) {
        let body = json!({ "caseId": self.case, "requestType": "special_guardianship_support", "decidedBy": "head_of_service",
            "outcome": "agreed", "rationale": "The carers cannot wait.", "reason": "The court decides on Friday." });
        let made = day.post(Role::HeadOfService, "/urgent-decisions", &body).created().await;
        let on = made["decidedOn"].as_str().expect("a day").parse().expect("a day");
        self.decisions.push(Decided { on, outcome: "agreed", is_urgent: true });
        self.did("recordUrgentDecision");
    }

    /// Without a quorum nothing can be decided.
    pub async fn is_refused_without_quorum(&self, day: &Day) {
        let answer = self.change(day, Role::PanelChair, "decision", &decision("approved")).await;
        refused(&answer, "fewer_than_three_members", "BRA-QUORUM-01");
    }

    /// Records a decision and remembers its action.
    async fn decide(&mut self, day: &Day, on: NaiveDate, outcome: &'static str) -> Value {
        let mut body = decision(outcome);
        body["forSiblings"] = (self.story == Story::FirstSibling).into();
        body["actions"] =
            json!([{ "action": "tell_the_child", "dueOn": on + chrono::Days::new(21) }]);
        let made = self.change(day, Role::PanelChair, "decision", &body).await.expect(201).json();
        self.note_decision(&made, on, outcome);
        made
    }

    fn note_decision(&mut self, made: &Value, on: NaiveDate, outcome: &'static str) {
        self.decisions.push(Decided { on, outcome, is_urgent: false });
        self.did("recordDecision");
        self.is_now("decided");
        self.sitting = None;
        self.note_action(made);
    }

    fn note_action(&mut self, made: &Value) {
        let action =
            follow_ups(made, "action").into_iter().find(|one| one["code"] == "tell_the_child");
        let action = action.expect("an action");
        self.action = Some((id(action), action["etag"].as_str().expect("a version").to_owned()));
    }

    /// The decision on a sibling applies to this child too.
    pub async fn is_decided_with_sibling(
        &mut self,
        day: &Day,
        on: NaiveDate,
        outcome: &'static str,
    ) {
        let path = format!("/decisions?caseId={}", self.case);
        let page = day.get(Role::PanelChair, &path).ok().await;
        let path = format!("/decisions/{}", id(&page["items"][0]));
        let made = day.get(Role::PanelChair, &path).ok().await;
        self.note_decision(&made, on, outcome);
    }

    /// Every second child is told in time; the others are told a month later.
    pub async fn complete_action(&mut self, day: &Day) {
        if self.number % 2 == 1 && self.visits > 0 {
            self.visits = 0;
            return;
        }
        let Some((action, etag)) = self.action.take() else { return };
        let path = format!("/follow-ups/{action}/completion");
        let body = json!({ "note": "Told at home." });
        day.post(Role::PanelAdministrator, &path, body).if_match(&etag).await.expect(200);
        self.did("completeTask");
    }

    /// The panel hears the case. Returns the outcome if it decides.
    pub async fn hear(&mut self, day: &Day, sitting: &Sitting) -> Option<&'static str> {
        self.visits += 1;
        let (on, next) = (sitting.held_on, sitting.next.as_deref());
        let is_first = !self.calls.contains_key("deferBooking")
            && !self.calls.contains_key("adjournBooking")
            && self.decisions.is_empty();
        match self.story {
            Story::LatePapers if is_first => {
                self.submit(day).await;
                let path = format!("/bookings/{}", self.booking.as_ref().expect("a booking"));
                let view = day.get(Role::PanelChair, &path).ok().await;
                let is_late = |one: &Value| one["code"] == "paperwork_late";
                assert!(
                    view["findings"].as_array().expect("findings").iter().any(is_late),
                    "{view}"
                );
                let reason = json!({ "reason": "The papers came today." });
                self.change(day, Role::PanelChair, "deferral", &reason).await.expect(200);
                self.did("deferBooking");
                self.relocate(day, next.expect("another panel"), None).await;
                None
            }
            Story::Adjourned if is_first => {
                let body =
                    json!({ "reason": "The carers are ill.", "heard": "The plan was presented." });
                self.change(day, Role::PanelAdministrator, "adjournment", &body).await.expect(200);
                self.did("adjournBooking");
                self.relocate(day, next.expect("another panel"), None).await;
                None
            }
            Story::Deferred if is_first => {
                self.decide(day, on, "deferred").await;
                let more = json!({ "continuesId": self.booking });
                self.book(day, next.expect("another panel"), more).await;
                None
            }
            Story::Corrected => {
                let wrong = self.decide(day, on, "rejected").await;
                let path = format!("/decisions/{}", id(&wrong));
                let mut right = decision("approved");
                right["actions"] =
                    json!([{ "action": "tell_the_child", "dueOn": on + chrono::Days::new(21) }]);
                let body =
                    json!({ "reason": "The wrong outcome was recorded.", "decision": right });
                let made =
                    day.change(Role::PanelChair, &path, &format!("{path}/correction"), &body).await;
                self.note_action(&made.expect(201).json());
                self.did("correctDecision");
                self.decisions.pop();
                self.decisions.push(Decided { on, outcome: "approved", is_urgent: false });
                Some("approved")
            }
            Story::Recommended => {
                let body =
                    json!({ "outcome": "approved", "rationale": "The panel recommends it." });
                self.change(day, Role::PanelChair, "recommendation", &body).await.expect(409);
                self.decide(day, on, "rejected").await;
                Some("rejected")
            }
            _ => {
                self.decide(day, on, "approved").await;
                Some("approved")
            }
        }
    }
}
