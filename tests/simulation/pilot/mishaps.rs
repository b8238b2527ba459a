//! What goes wrong in an office, so that the lists have the rarer steps too.

use chrono::Days;
use reqwest::Method;
use serde_json::json;

use super::Pilot;
use crate::driver::server::text;
use crate::fault::Outcome;
use crate::model::staff::Person::{Administrator, Head, Manager, Worker};
use crate::model::world::FIRST_DAY;

impl Pilot {
    /// Called on each Monday, after the sync.
    pub(super) async fn make_mistakes(&mut self) -> Outcome {
        if self.today == FIRST_DAY {
            // The case system does not have this child yet, and the worker knows little.
            let worker = Worker(0);
            let case = json!({ "reference": "BY-HAND-1", "socialWorker": worker.subject(), "team": worker.team() });
            self.server.post(worker, "/cases", case).send().await?;
            // The query of the sync begins to miss a child.
            self.system.children[27].is_left_out = true;
            self.track_forgotten_decision().await?;
            self.restrict_case().await?;
        }
        if self.today == FIRST_DAY + Days::new(7) {
            // After the day of the import, so that no one asks why its files lack the baby.
            self.place_without_endorsement().await?;
            let child = &self.system.children[25];
            let path = format!("/cases/{}/closure", child.case_id);
            let body = json!({ "reason": "It is another child's case." });
            self.attempt_by_method(Method::PUT, Manager(child.worker % 2), &path, body).await?.ok();
        }
        Ok(())
    }

    /// A baby moves in with carers who may adopt, before anyone has endorsed that.
    async fn place_without_endorsement(&mut self) -> Outcome {
        let worker = Worker(0);
        let case = json!({
            "reference": "BY-HAND-2", "dateOfBirth": self.today - Days::new(5), "socialWorker": worker.subject(), "team": worker.team(),
        });
        let case = self.server.post(worker, "/cases", case).send().await?;
        let details = json!({ "start": "S", "legalStatus": "V2", "placement": "U5" });
        let episode = json!({ "kind": "episode", "startedOn": self.today, "details": details });
        self.server
            .post(worker, &format!("/cases/{}/care-events", text(&case["id"])), episode)
            .send()
            .await?;
        Ok(())
    }

    /// A child whose records raise a question for a manager is restricted, and the staff get access.
    async fn restrict_case(&mut self) -> Outcome {
        let case = format!("/cases/{}", self.system.children[28].case_id);
        let restriction = json!({ "restricted": true, "reason": "A parent works here." });
        self.server
            .put(Head, &format!("{case}/restriction"), restriction)
            .version("*")
            .send()
            .await?;
        for person in [Head].iter().chain(&self.office.staff) {
            let grant = json!({ "person": person.subject(), "reason": "Works with the child." });
            self.attempt(Head, &format!("{case}/access"), grant).await?.ok();
        }
        Ok(())
    }

    /// A decision on the tracking sheet is not carried out by its day. Only some councils have such a sheet.
    async fn track_forgotten_decision(&mut self) -> Outcome {
        let path = format!("/cases/{}/tracker-entries", self.system.children[6].case_id);
        let content =
            json!({ "decision": "Arrange contact.", "targetDate": self.today + Days::new(3) });
        let entry = json!({ "tracker": "panel_decision_tracker", "content": content });
        self.attempt(Administrator, &path, entry).await?.ok();
        Ok(())
    }
}
