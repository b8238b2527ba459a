//! Invariant 6 for an adoption: the request that stores it also hides the child.

use serde_json::json;

use super::Driver;
use super::server::text;
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person::{Administrator, Head, Lawyer, Manager, ReviewingOfficer};
use crate::model::staff::TRUSTED;
use crate::model::step::Child;

impl Driver {
    /// Whether the current delivery seals the child's case.
    pub(super) fn is_being_sealed(&self, child: Child) -> bool {
        let checked = self.records.seals.get(&child).copied().unwrap_or_default();
        self.world.stored.cases.get(&child).is_some_and(|it| it.work.seals > checked)
    }

    /// Gives access to those through whom the simulation reads and keeps every case.
    pub(super) async fn trust(&self, child: Child) -> Outcome {
        for person in TRUSTED {
            let grant = json!({ "person": person.subject(), "reason": "Keeps the records." });
            // Access that they have already is refused.
            self.server.post(Head, &(self.path(child) + "/access"), grant).allowing(&[422]).await?;
        }
        Ok(())
    }

    /// Call it before the jobs run.
    pub(super) async fn check_seal(&mut self, child: Child) -> Outcome {
        let restricted = self.server.list(Head, "/restricted-cases").await?;
        // Those who manage access learn the references.
        self.server.responses.borrow_mut().retain(|it| !it.place.contains("/restricted-cases"));
        let found = restricted.iter().find(|it| it["reference"] == child.marker());
        let found = found.ok_or_else(|| Symptom::Leak.of(child, "adoption", "it is not sealed"))?;
        self.records.cases.insert(child, text(&found["caseId"]).to_owned());
        self.records.seals.insert(child, self.world.stored.cases[&child].work.seals);
        for person in [Lawyer, ReviewingOfficer, Administrator, Head, Manager(0), Manager(1)] {
            if !self.world.may_see(person, child) {
                self.must_not_open(person, &self.path(child), child.into(), "adoption").await?;
            }
        }
        self.trust(child).await
    }
}
