//! Sittings, bookings and hearings. Under the law alone there is no panel, and only the time passes.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use chrono::{Datelike as _, Days};
use permanence_tests::support::pdf;
use serde_json::{Value, json};

use super::Driver;
use super::server::{items, text};
use crate::fault::Outcome;
use crate::model::staff::Person::{Administrator, Chair, Member};
use crate::model::staff::Person::{Head, Inspector, Locum, Manager, Worker};
use crate::model::step::{CHILDREN, Child};

/// The statuses with which a policy may refuse to book or to approve.
const REFUSALS: &[u16] = &[409, 422];

impl Driver {
    pub(super) async fn book(&mut self, child: Child) -> Outcome {
        let Some(panel) = &self.server.council.panel else { return Ok(()) };
        if self.before.stored.sitting.is_none() {
            let sitting = json!({ "panel": panel.code, "heldOn": self.world.stored.sitting, "startTime": "09:30", "reason": "An extra one." });
            let created = self.server.post(Administrator, "/sittings", sitting).send().await?;
            self.records.sitting = text(&created["made"][0]["id"]).to_owned();
            self.records.bookings.clear();
            self.records.documents.push(self.sitting() + "/agenda/page");
        }
        let sibling =
            self.records.bookings.iter().find(|(other, _)| ![child, **other].contains(&Child::C));
        let sibling = sibling.filter(|(other, _)| self.world.may_see(self.keeper(child), **other));
        let mut booking = json!({
            "withBookingId": sibling.and_then(|(_, path)| path.rsplit('/').next()),
            "caseId": self.records.cases[&child], "sittingId": self.records.sitting,
            "requestType": panel.request, "requestedBy": "social_worker",
        });
        if sibling.is_some() && self.world.lives[&child].lives_with_sibling == Some(true) {
            booking["sameCarers"] = json!(true);
        }
        let booked = self
            .server
            .post(self.keeper(child), "/bookings", booking)
            .allowing(REFUSALS)
            .await?
            .json();
        let Some(id) = booked["booking"]["id"].as_str() else { return Ok(()) };
        self.records.bookings.insert(child, format!("/bookings/{id}"));
        let until = format!("{}T12:00:00Z", self.world.today + Days::new(10));
        let loan = json!({ "person": Inspector.subject(), "loan": "read", "untilAt": until, "reason": "A sample." });
        self.server.post(Head, &(self.path(child) + "/access"), loan).send().await?;
        self.hand_in(child, items(&booked["checklist"])).await
    }

    /// Submits the papers of a checklist, one of them with a file.
    async fn hand_in(&mut self, child: Child, checklist: &[Value]) -> Outcome {
        let (keeper, path) =
            (self.keeper(child), format!("{}/papers", self.records.bookings[&child]));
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
            // These policies name no post that chairs.
            let post = match self.server.council.code {
                "dudley" | "somerset" => Chair.post(),
                _ => panel.members[0],
            };
            let term = json!({ "panel": panel.code, "role": post, "name": "Example chair", "personRef": Chair.subject() });
            self.server.post(Administrator, "/members", term).send().await?;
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

    pub(super) async fn move_sitting(&self) -> Outcome {
        if self.server.council.panel.is_some() {
            let change =
                json!({ "heldOn": self.world.stored.sitting, "reason": "The chair is away." });
            self.server.patch(Administrator, &self.sitting(), change).await?;
        }
        Ok(())
    }

    pub(super) async fn hear(&mut self) -> Outcome {
        let Some(panel) = &self.server.council.panel else { return Ok(()) };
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
                    _ => self.call(child, self.decision(child)).await?,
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
        self.records.documents.push(minutes + "/page");
        Ok(())
    }

    fn sitting(&self) -> String {
        format!("/sittings/{}", self.records.sitting)
    }
}
