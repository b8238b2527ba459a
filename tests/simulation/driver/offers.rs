//! An operation on a booking succeeds if, and only if, the booking offers it to the caller.

use chrono::Datelike as _;
use serde_json::{Value, json};

use super::Driver;
use super::server::{items, problem};
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person::{self, Administrator, Chair, Lawyer};
use crate::model::step::{Child, Verdict};

/// A request for an operation that a booking may offer.
pub(super) struct BookingCall {
    pub person: Person,
    pub operation: &'static str,
    /// The part of the path after the booking's id.
    pub path_end: &'static str,
    pub body: Value,
}

enum Act {
    Call(BookingCall),
    Recommend,
    Conclude,
}

impl Driver {
    /// Each call changes what the booking offers next, and the day chooses the first.
    pub(super) async fn use_offers(&mut self, child: Child) -> Outcome {
        let Some(request) = self.request_of(child) else { return Ok(()) };
        let (panel, path) = (request.panel, format!("/bookings/{}", request.id));
        let reason = json!({ "reason": "The carers are away." });
        let advice = json!({ "givenBy": Lawyer.post(), "kind": "advice_at_meeting" });
        let keep = json!({ "requestedBy": "team_manager", "decidedBy": panel.members[0], "reason": "It is urgent." });
        let place =
            json!({ "sittingId": self.records.sitting, "reason": "Another time is better." });
        let paper = json!({ "document": "care_plan" });
        let call = |person, operation, path_end, body| {
            Act::Call(BookingCall { person, operation, path_end, body })
        };
        let mut acts = [
            call(self.keeper(child), "submitPaperwork", "papers", paper),
            call(Lawyer, "recordLegalAdvice", "legal-advice", advice),
            call(Administrator, "moveBooking", "relocation", place),
            call(Chair, "overridePaperworkRemoval", "removal-override", keep),
            Act::Recommend,
            Act::Conclude,
            call(Chair, "adjournBooking", "adjournment", reason.clone()),
            call(Chair, "deferBooking", "deferral", reason.clone()),
            call(self.keeper(child), "withdrawBooking", "withdrawal", reason),
        ];
        let first = self.world.today.ordinal() as usize % acts.len();
        acts.rotate_left(first);
        for act in acts {
            match act {
                Act::Call(call) => _ = self.call(child, &path, call).await?,
                Act::Recommend => self.recommend(child, Verdict::For).await?,
                Act::Conclude => self.conclude(child, Verdict::For).await?,
            }
        }
        Ok(())
    }

    /// Returns the response if the operation succeeds, and otherwise null.
    pub(super) async fn call(
        &mut self,
        child: Child,
        path: &str,
        call: BookingCall,
    ) -> Outcome<Value> {
        let BookingCall { person, operation: name, path_end: end, body } = call;
        let read = self.server.get(person, path).allowing(&[404]).await?;
        if read.status == 404 {
            return Ok(Value::Null);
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
        Ok(if response.status < 300 { response.json() } else { Value::Null })
    }
}

pub(super) fn cites_a_clause(error: &Value) -> bool {
    !items(&error["clauses"]).is_empty()
}
