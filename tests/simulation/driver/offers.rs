//! An operation on a booking succeeds if, and only if, the booking offers it to the caller.

use chrono::Datelike as _;
use serde_json::{Value, json};

use super::Driver;
use super::server::{items, problem};
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person::{self, Administrator, Chair, Lawyer};
use crate::model::step::Child;

/// Who calls an operation, its name, the end of its path, and a valid body.
pub(super) type Call = (Person, &'static str, &'static str, Value);

impl Driver {
    /// Each call changes what the booking offers next, and the day chooses the first.
    pub(super) async fn use_offers(&mut self, child: Child) -> Outcome {
        let Some(panel) = &self.server.council.panel else { return Ok(()) };
        let reason = json!({ "reason": "The carers are away." });
        let advice = json!({ "givenBy": Lawyer.post(), "kind": "advice_at_meeting" });
        let keep = json!({ "requestedBy": "team_manager", "decidedBy": panel.members[0], "reason": "It is urgent." });
        let outcome = json!({ "outcome": panel.outcome, "rationale": "It is right." });
        let place =
            json!({ "sittingId": self.records.sitting, "reason": "Another time is better." });
        let mut calls: Vec<Call> = vec![
            (self.keeper(child), "submitPaperwork", "papers", json!({ "document": "care_plan" })),
            (Lawyer, "recordLegalAdvice", "legal-advice", advice),
            (Administrator, "moveBooking", "relocation", place),
            (Chair, "overridePaperworkRemoval", "removal-override", keep),
            (Chair, "recordRecommendation", "recommendation", outcome),
            self.decision(child),
            (Chair, "adjournBooking", "adjournment", reason.clone()),
            (Chair, "deferBooking", "deferral", reason.clone()),
            (self.keeper(child), "withdrawBooking", "withdrawal", reason),
        ];
        let first = self.world.today.ordinal() as usize % calls.len();
        calls.rotate_left(first);
        for call in calls {
            self.call(child, call).await?;
        }
        Ok(())
    }

    pub(super) fn decision(&self, child: Child) -> Call {
        let outcome = self.server.council.panel.as_ref().map(|panel| panel.outcome);
        let rationale = format!("It is right for {}.", child.marker());
        let body = json!({ "outcome": outcome, "rationale": rationale, "timescale": "A month" });
        (Chair, "recordDecision", "decision", body)
    }

    pub(super) async fn call(&mut self, child: Child, (person, name, end, body): Call) -> Outcome {
        let Some(path) = self.records.bookings.get(&child) else { return Ok(()) };
        let read = self.server.get(person, path).allowing(&[404]).await?;
        if read.status == 404 {
            return Ok(());
        }
        let booking = read.json();
        let is_offered = items(&booking["booking"]["operations"]).contains(&json!(name));
        let has_reason = items(&booking["notOffered"]).iter().any(|it| it["operation"] == name);
        let request = self.server.post(person, &format!("{path}/{end}"), body).version(read.etag());
        let response = request.allowing(&[403, 409, 422]).await?;
        // The council's rules judge what a request says, which an offer cannot know.
        let is_by_rule = items(&response.json()["errors"]).iter().any(cites_a_clause);
        let is_right = match response.status < 300 {
            true => is_offered,
            false => has_reason || (is_offered && is_by_rule),
        };
        if !is_right {
            let detail =
                format!("offered: {is_offered}, and {person:?} got {}", problem(&response));
            self.faults.push(Symptom::OfferIsWrong.of(child, name, detail));
        }
        Ok(())
    }
}

fn cites_a_clause(error: &Value) -> bool {
    !items(&error["clauses"]).is_empty()
}
