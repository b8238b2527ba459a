//! What staff do with a case: close, restrict, merge, hold and remove it.

use chrono::NaiveDate;
use serde_json::json;

use super::Driver;
use super::server::text;
use crate::fault::{Outcome, Symptom};
use crate::invariants::undo::Snapshot;
use crate::model::staff::Person::{self, Administrator, Clerk, Head, Officer, SecondOfficer};
use crate::model::staff::TRUSTED;
use crate::model::step::Child;

impl Driver {
    pub(super) async fn close(&self, child: Child, day: NaiveDate) -> Outcome {
        let (path, body) =
            (self.path(child), json!({ "closedOn": day, "reason": "No longer in care." }));
        let closure = self.server.put(self.keeper(child), &format!("{path}/closure"), body);
        closure.changing(&path).await?.send().await.map(drop)
    }

    pub(super) async fn remark(&self, child: Child) -> Outcome {
        let case = &self.world.stored.cases[&child];
        let action = json!({
            "caseId": self.records.cases[&child], "description": case.work.remark, "dueOn": self.world.today,
            "responsibleRole": "social_worker", "assigneeRef": Person::Worker(case.life.worker).subject(),
        });
        self.server.post(self.keeper(child), "/actions", action).send().await.map(drop)
    }

    /// Sets or lifts the restriction, as the model has it.
    pub(super) async fn restrict(&self, child: Child) -> Outcome {
        let worker = self.world.stored.cases[&child].work.restricted_to.map(Person::Worker);
        let people: Option<Vec<String>> =
            worker.map(|worker| TRUSTED.into_iter().chain([worker]).map(Person::subject).collect());
        let path = self.path(child) + "/restriction";
        let body = json!({ "restricted": worker.is_some(), "people": people, "reason": "Known to staff." });
        self.server.put(Head, &path, body).changing(&path).await?.send().await?;
        // Those who manage access learn the reference.
        self.server.responses.borrow_mut().retain(|it| !it.place.ends_with("/restriction"));
        Ok(())
    }

    pub(super) async fn give_access(&self, child: Child) -> Outcome {
        for person in self.world.staff() {
            let grant = json!({ "person": person.subject(), "reason": "Works with the child." });
            // Access for another child's worker would open nothing, and is refused.
            self.server.post(Head, &(self.path(child) + "/access"), grant).allowing(&[422]).await?;
        }
        Ok(())
    }

    pub(super) async fn enter_twice(&self, child: Child) -> Outcome {
        let mut case = self.world.stored.cases[&child].life.case();
        case["reference"] = json!(child.marker() + "AGAIN");
        let duplicate = self.server.post(Clerk, "/cases", case).send().await?;
        let merge = json!({ "caseId": self.records.cases[&child], "duplicateId": duplicate["id"], "reason": "Entered twice." });
        self.server.post(Clerk, "/case-merges", merge).send().await.map(drop)
    }

    pub(super) async fn merge(&mut self, kept: Child, other: Child) -> Outcome {
        self.before_merge = Some(Snapshot::take(self).await?);
        let ids = &self.records.cases;
        let merge = json!({ "caseId": ids[&kept], "duplicateId": ids[&other], "reason": "One child.", "confirm": true });
        self.server.post(Administrator, "/case-merges", merge).send().await.map(drop)
    }

    pub(super) async fn undo_merge(&mut self, before: Option<Snapshot>) -> Outcome {
        let [_, other] = self.before.stored.merge.expect("a merge");
        let path = self.path(other) + "/merge-undo";
        self.server.post(Administrator, &path, json!({ "reason": "Two children." })).send().await?;
        match before {
            Some(before) => before.compare(self, "undoCaseMerge").await,
            None => Ok(()),
        }
    }

    pub(super) async fn hold(&mut self, child: Child) -> Outcome {
        let hold = json!({ "caseId": self.records.cases[&child], "reason": "An inquiry." });
        self.records.holds.insert(child, self.server.post(Officer, "/holds", hold).send().await?);
        Ok(())
    }

    pub(super) async fn release(&self, child: Child) -> Outcome {
        let hold = &self.records.holds[&child];
        let path = format!("/holds/{}/release", text(&hold["id"]));
        let release = self.server.post(Officer, &path, json!({ "reason": "It has ended." }));
        release.version(text(&hold["etag"])).send().await.map(drop)
    }

    /// Removes the latest remark or the whole case, which a hold has to prevent.
    pub(super) async fn remove(&self, child: Child, scope: &str) -> Outcome {
        let work = &self.before.stored.cases[&child].work;
        let body = json!({
            "caseId": self.records.cases[&child], "scope": scope, "reason": "entered_in_error",
            "text": work.remark.as_ref().filter(|_| scope == "text"),
        });
        let request = self.server.post(Officer, "/redactions", body);
        if work.is_held {
            let response = request.allowing(&[409]).await?;
            return (response.status == 409)
                .then_some(())
                .ok_or_else(|| Symptom::HoldIgnored.of(child, scope, response.text));
        }
        self.approve(request).await
    }

    /// Lifts every protection first.
    pub(super) async fn dispose_at_any_cost(&self, child: Child) -> Outcome {
        if self.world.stored.cases[&child].work.is_held {
            self.release(child).await?;
        }
        let open = json!({ "restricted": false, "reason": "An exercise." });
        self.server
            .put(Head, &(self.path(child) + "/restriction"), open)
            .version("*")
            .send()
            .await?;
        if self.server.get(Officer, &self.path(child)).send().await?["status"] == "open" {
            self.close(child, self.world.today).await?;
        }
        let body = json!({ "caseId": self.records.cases[&child], "scope": "case", "reason": "entered_in_error" });
        self.approve(self.server.post(Officer, "/redactions", body)).await
    }

    async fn approve(&self, request: super::server::Request<'_>) -> Outcome {
        let path = format!("/redactions/{}/decision", text(&request.send().await?["id"]));
        self.server
            .post(SecondOfficer, &path, json!({ "status": "approved" }))
            .send()
            .await
            .map(drop)
    }
}
