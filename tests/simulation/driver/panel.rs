//! Sittings, bookings and hearings. Under the law alone there is no panel, and only the time passes.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use chrono::{Datelike as _, Days};
use permanence_tests::support::pdf;
use serde_json::{Value, json};

use super::Driver;
use super::server::{items, text};
use crate::councils::Panel;
use crate::fault::{Outcome, Symptom};
use crate::model::decisions::Request;
use crate::model::life::invented_carers;
use crate::model::staff::Person::{Administrator, Chair, Member};
use crate::model::staff::Person::{Head, Inspector, Locum, Manager, Worker};
use crate::model::step::{CHILDREN, Carers, Child, ScenarioStep, Verdict};
use crate::model::world::SIBLINGS;

/// The statuses with which a policy may refuse to book or to approve.
const REFUSALS: &[u16] = &[409, 422];

impl Driver {
    pub(super) async fn book(&mut self, child: Child, step: ScenarioStep) -> Outcome {
        let council = self.server.council;
        let with = if let ScenarioStep::Match(_, carers) = step { Some(carers) } else { None };
        let matching = council.matching.as_ref().filter(|_| with.is_some());
        let Some(wanted) = matching.or(council.panel.as_ref()) else { return Ok(()) };
        if self.before.stored.sitting.is_none() {
            self.call_sitting(wanted).await?;
        }
        let panel = self.records.panel.filter(|it| it.code != wanted.code).unwrap_or(wanted);
        if step == ScenarioStep::Urgent(child) {
            self.decide_urgently(child, panel).await?;
        }
        let with = with.filter(|_| panel.is_match());
        let mut request = Request {
            id: String::new(),
            child,
            panel,
            sitting: self.records.sitting.clone(),
            carers: match with {
                Some(Carers::Next) => invented_carers(child, self.world.today),
                None | Some(Carers::Present) if panel.is_match() => self.present_carers(child),
                _ => Vec::new(),
            },
            is_about_next_carers: with.is_some_and(|it| it != Carers::Present),
            minutes: None,
        };
        let (keeper, mut body) = (self.keeper(child), self.booking_of(&request, with));
        // For B, the worker enters the next carers afterwards.
        let is_named_later = child == Child::B && with == Some(Carers::Next);
        if is_named_later {
            body["carers"].take();
        }
        let booked = self.server.post(keeper, "/bookings", body).allowing(REFUSALS).await?.json();
        let Some(id) = booked["booking"]["id"].as_str() else { return Ok(()) };
        if is_named_later {
            let names = json!({ "carers": request.carers });
            let naming = self.server.put(keeper, &format!("/bookings/{id}/carers"), names);
            naming.changing(&format!("/bookings/{id}")).await?.send().await?;
        }
        let asks = items(&booked["findings"]).iter().any(|it| it["code"] == "carers_not_named");
        if panel.is_match() && asks != (request.carers.is_empty() || is_named_later) {
            self.faults.push(Symptom::RecordsDisagree.of(child, "carers_not_named", asks));
        }
        id.clone_into(&mut request.id);
        self.records.ledger.requests.push(request);
        self.records.bookings.insert(child, id.to_owned());
        let until = format!("{}T12:00:00Z", self.world.today + Days::new(10));
        let loan = json!({ "person": Inspector.subject(), "loan": "read", "untilAt": until, "reason": "A sample." });
        self.server.post(Head, &(self.path(child) + "/access"), loan).send().await?;
        self.hand_in(child, items(&booked["checklist"])).await
    }

    async fn call_sitting(&mut self, panel: &'static Panel) -> Outcome {
        let is_other = self.server.council.panel.as_ref().is_some_and(|it| it.code != panel.code);
        if is_other && !std::mem::replace(&mut self.records.has_other_panel_chair, true) {
            self.appoint_chair(panel).await?;
        }
        let sitting = json!({ "panel": panel.code, "heldOn": self.world.stored.sitting, "startTime": "09:30", "reason": "An extra one." });
        let created = self.server.post(Administrator, "/sittings", sitting).send().await?;
        self.records.sitting = text(&created["made"][0]["id"]).to_owned();
        self.records.panel = Some(panel);
        self.records.bookings.clear();
        self.records.documents.push(self.sitting() + "/agenda/page");
        Ok(())
    }

    /// The body of `createBooking`. It leaves the present carers to the server, if that must know them.
    fn booking_of(&self, request: &Request, with: Option<Carers>) -> Value {
        let (child, world) = (request.child, &self.world);
        let other = SIBLINGS.into_iter().find(|it| *it != child && child != Child::C);
        let sibling = other.and_then(|it| self.request_of(it)).filter(|it| {
            it.panel.request == request.panel.request && world.may_see(self.keeper(child), it.child)
        });
        let about = if request.is_about_next_carers { "next_carers" } else { "present_carers" };
        let is_unsure = request.panel.is_match() && world.known_carers(child).is_none();
        let names = with == Some(Carers::Next) || (is_unsure && !request.is_about_next_carers);
        let shares = sibling.is_some_and(|it| {
            it.carers == request.carers && !it.is_about_next_carers && !request.is_about_next_carers
        });
        let mut body = json!({
            "withBookingId": sibling.map(|it| &it.id),
            "caseId": self.records.cases[&child], "sittingId": request.sitting,
            "requestType": request.panel.request, "requestedBy": "social_worker",
            "about": with.map(|_| about), "carers": names.then_some(&request.carers),
        });
        if shares && world.lives[&child].lives_with_sibling == Some(true) {
            body["sameCarers"] = json!(true);
        }
        body
    }

    /// The child's present carers: from the server's records if those have them, or else as the worker names them.
    pub(super) fn present_carers(&self, child: Child) -> Vec<String> {
        let named = || self.world.stored.cases[&child].life.carer().into_iter().collect();
        self.world.known_carers(child).unwrap_or_else(named)
    }

    /// Submits the papers of a checklist, one of them with a file.
    async fn hand_in(&mut self, child: Child, checklist: &[Value]) -> Outcome {
        let (keeper, path) =
            (self.keeper(child), format!("/bookings/{}/papers", self.records.bookings[&child]));
        let mut booking = Value::Null;
        for entry in checklist.iter().filter(|entry| entry["keptAs"].is_null()) {
            let paper = json!({ "document": text(&entry["document"]).split('|').next(), "reference": child.marker() });
            booking = self.server.post(keeper, &path, paper).send().await?;
        }
        if let Some(paper) = items(&booking["papers"]).first() {
            let path = format!("/papers/{}/file", text(&paper["id"]));
            let file = json!({ "content": BASE64_STANDARD.encode(pdf(&child.marker())) });
            self.server.put(keeper, &path, file).send().await?;
            self.records.documents.push(path);
        }
        Ok(())
    }

    /// Appoints the chair, and arranges cover for the first worker.
    pub(super) async fn appoint_and_cover(&self) -> Outcome {
        if let Some(panel) = &self.server.council.panel {
            self.appoint_chair(panel).await?;
        }
        let locum = json!({ "reference": Locum.subject(), "name": "Example locum", "kind": "staff", "email": "locum@anytown.example" });
        self.server.post(Administrator, "/people", locum).send().await?;
        let found = self
            .server
            .list(Administrator, &format!("/people?reference={}", Worker(0).subject()))
            .await?;
        let cover = json!({ "coveredBy": "Example locum", "coveredUntil": self.world.today + Days::new(150) });
        self.server
            .patch(Manager(0), &format!("/people/{}", text(&found[0]["id"])), cover)
            .await
            .map(drop)
    }

    async fn appoint_chair(&self, panel: &Panel) -> Outcome {
        // These policies name no post that chairs.
        let post = match self.server.council.code {
            "dudley" | "somerset" => Chair.post(),
            _ => panel.members[0],
        };
        let term = json!({ "panel": panel.code, "role": post, "name": "Example chair", "personRef": Chair.subject() });
        self.server.post(Administrator, "/members", term).send().await.map(drop)
    }

    pub(super) async fn move_sitting(&self) -> Outcome {
        if self.server.council.panel.is_some() {
            let change =
                json!({ "heldOn": self.world.stored.sitting, "reason": "The chair is away." });
            self.server.patch(Administrator, &self.sitting(), change).await?;
        }
        Ok(())
    }

    pub(super) async fn hear(&mut self, verdict: Verdict) -> Outcome {
        let Some(panel) = self.records.panel else { return Ok(()) };
        let sitting = self.sitting();
        let members =
            panel.members.iter().map(|role| json!({ "role": role, "capacity": "member" }));
        let presenters = ["social_worker", "team_manager"]
            .map(|role| json!({ "role": role, "capacity": "presenter" }));
        let mut present: Vec<Value> = members.chain(presenters).collect();
        present[0]["personRef"] = json!(Chair.subject());
        present.push(json!({ "role": "social_worker", "capacity": "observer", "personRef": Member.subject() }));
        let attendance = json!({ "chair": panel.members[0], "present": present });
        self.records.heard =
            Some((self.records.sitting.clone(), self.world.today, attendance.clone()));
        let request = self.server.put(Administrator, &format!("{sitting}/attendance"), attendance);
        request.changing(&sitting).await?.send().await?;
        for child in CHILDREN {
            // A decision would prevent the undo of a merge.
            if self.world.may_see(Chair, child) && !self.world.is_merged(child) {
                match child {
                    Child::C => self.use_offers(child).await?,
                    _ => self.conclude(child, verdict).await?,
                }
            }
        }
        let drafted = self
            .server
            .post(Administrator, &format!("{sitting}/minutes"), json!({}))
            .send()
            .await?;
        let minutes = format!("/minutes/{}", text(&drafted["minutes"]["id"]));
        let approval = self.server.post(Chair, &format!("{minutes}/approval"), json!({}));
        // Some minutes stay a draft, so that the tasks of their earlier steps need an owner too.
        if !self.world.today.ordinal().is_multiple_of(3) {
            approval.changing(&minutes).await?.allowing(REFUSALS).await?;
        }
        let requests = self.records.ledger.requests.iter_mut();
        for request in requests.filter(|it| it.sitting == self.records.sitting) {
            request.minutes = Some(minutes.clone());
        }
        self.records.documents.push(minutes + "/page");
        Ok(())
    }

    fn sitting(&self) -> String {
        format!("/sittings/{}", self.records.sitting)
    }
}
