//! The sitting of today: who was there, and what the panel decided.

use std::iter::once;

use reqwest::Method;
use serde_json::{Value, json};

use super::{Panel, at, text};
use crate::cli::Failure;

/// Number of cases that the panel has decided. The others wait for a decision.
const DECIDED: usize = 6;

/// Number of people at a sitting. The smallest number that makes the panel quorate is used.
const PRESENT: [usize; 4] = [3, 5, 8, 100];

/// An urgent decision that the panel has to ratify.
struct Urgent {
    decision: Value,
    booking: Value,
}

impl Panel<'_> {
    /// A sitting at which the panel hears a case and some others.
    pub(super) async fn hearing(&self, case: &str) -> Result<(), Failure> {
        let Some(sitting) = self.sitting(0).await? else { return Ok(()) };
        let chairs = chairs(&sitting);
        let urgent = self.urgent(&sitting).await?;
        let mut heard = Vec::new();
        for case in once(case.to_owned()).chain(self.spares(DECIDED + 3)) {
            heard.extend(self.listed(&case, &sitting, &chairs).await?);
        }
        if let Some(case) = self.spare()
            && let Some(made) = self.book(&case, &sitting, &json!([])).await?
            && at(&made, "/booking/status") == "removed_from_list"
        {
            self.own("overridePaperworkRemoval", "bookingId", at(&made, "/booking/id"));
        }
        self.attendance(&sitting, &chairs).await?;
        let mut heard = heard.into_iter();
        let mut decided = Vec::new();
        for booking in heard.by_ref().take(DECIDED) {
            decided.extend(self.decide(&booking).await?);
        }
        self.follow_ups(&decided).await?;
        self.ratification(urgent).await?;
        let path = format!("/sittings/{}/minutes", text(&sitting, "/id"));
        if let Some(minutes) = self.post(&path, json!({})).await? {
            self.own("listMinutes", "sittingId", at(&sitting, "/id"));
            self.value("minutesId", at(&minutes, "/minutes/id"));
        }
        for operation in ["recordDecision", "adjournBooking"] {
            if let Some(booking) = heard.next() {
                self.own(operation, "bookingId", &json!(booking));
            }
        }
        // Whether the policy has recommendations is found out with one booking; the example uses the other.
        if let (Some(tried), Some(booking)) = (heard.next(), heard.next()) {
            let path = format!("/bookings/{tried}/recommendation");
            let bodies = self.codes("outcomes").into_iter().map(
                |outcome| json!({ "outcome": outcome, "rationale": "The plan meets the child's needs." }),
            );
            if self.first("recordRecommendation", Method::POST, &path, bodies).await?.is_some() {
                self.own("recordRecommendation", "bookingId", &json!(booking));
            }
        }
        Ok(())
    }

    /// Books a case and keeps it on the agenda although its papers are missing. Returns the id of the booking.
    async fn listed(
        &self,
        case: &str,
        sitting: &Value,
        chairs: &[Value],
    ) -> Result<Option<String>, Failure> {
        let Some(made) = self.book(case, sitting, &json!([])).await? else { return Ok(None) };
        let booking = text(&made, "/booking/id");
        if at(&made, "/booking/status") == "removed_from_list" {
            let roles = self.codes("roles");
            let deciding: Vec<Value> =
                chairs.iter().cloned().chain(roles.iter().map(|role| json!(role))).collect();
            let bodies = roles.iter().take(3).flat_map(|asks| {
                deciding.iter().take(12).map(move |decides| {
                    json!({ "requestedBy": asks, "decidedBy": decides, "reason": "The papers arrived this morning." })
                })
            });
            let known = self.body_of("overridePaperworkRemoval");
            let path = format!("/bookings/{booking}/removal-override");
            let bodies = known.into_iter().chain(bodies);
            self.first("overridePaperworkRemoval", Method::POST, &path, bodies).await?;
        }
        Ok(Some(booking))
    }

    /// Records who was there: no more people than the panel needs to be quorate.
    async fn attendance(&self, sitting: &Value, chairs: &[Value]) -> Result<(), Failure> {
        let roles = self.codes("roles");
        let path = format!("/sittings/{}/attendance", text(sitting, "/id"));
        let chairs: Vec<Value> =
            chairs.iter().cloned().chain(roles.iter().map(|role| json!(role))).collect();
        for count in PRESENT {
            let present: Vec<Value> = roles
                .iter()
                .take(count)
                .map(|role| json!({ "role": role, "capacity": "member" }))
                .collect();
            let known = self.body_of("recordAttendance").map(|known| at(&known, "/chair").clone());
            let chairs = known.into_iter().chain(chairs.clone());
            let bodies = chairs.map(|chair| json!({ "present": present, "chair": chair }));
            let path = format!("{}{path}", self.base);
            for body in bodies.take(super::MAX_ATTEMPTS) {
                let Some(kept) = self.remote.attempt(Method::PUT, &path, &body).await? else {
                    continue;
                };
                self.body("recordAttendance", body);
                let quorum = kept.get("quorum").and_then(Value::as_array).into_iter().flatten();
                if quorum.clone().all(|answer| answer["state"] != "not_quorate") {
                    return Ok(());
                }
                break;
            }
        }
        Ok(())
    }

    fn outcomes(&self) -> Vec<Value> {
        let outcomes = self.codes("outcomes").into_iter();
        let bodies = outcomes.map(|outcome| {
            json!({ "outcome": outcome, "rationale": "The plan meets the child's needs.", "timescale": "By the end of May." })
        });
        self.body_of("recordDecision").into_iter().chain(bodies).collect()
    }

    async fn decide(&self, booking: &str) -> Result<Option<Value>, Failure> {
        let path = format!("/bookings/{booking}/decision");
        self.first("recordDecision", Method::POST, &path, self.outcomes()).await
    }

    /// Decisions that could not wait for the panel. If the panel has to ratify them, they are booked.
    async fn urgent(&self, sitting: &Value) -> Result<Vec<Urgent>, Failure> {
        let Some((kind, role)) = self.urgent_request().await? else { return Ok(Vec::new()) };
        let mut found = Vec::new();
        for case in self.spares(2) {
            let bodies = self.outcomes().into_iter().map(|mut body| {
                let reason = "The court decides before the next panel.";
                let own = json!({ "caseId": case, "requestType": kind, "decidedBy": role, "reason": reason });
                if let (Value::Object(body), Value::Object(own)) = (&mut body, own) {
                    body.extend(own);
                }
                body
            });
            let made =
                self.first("recordUrgentDecision", Method::POST, "/urgent-decisions", bodies);
            let Some(decision) = made.await? else { break };
            if at(&decision, "/ratification/status") != "awaited" {
                break;
            }
            let bookings = self.codes("roles").into_iter().take(3).map(|role| {
                json!({ "caseId": case, "sittingId": sitting["id"], "requestType": kind, "requestedBy": role })
            });
            let booked = self.first("createBooking", Method::POST, "/bookings", bookings).await?;
            if let Some(booked) = booked {
                let booking = at(&booked, "/booking/id").clone();
                found.push(Urgent { decision: at(&decision, "/id").clone(), booking });
            }
        }
        Ok(found)
    }

    /// A type of request that can be decided outside panel, and a role that may do it.
    async fn urgent_request(&self) -> Result<Option<(String, String)>, Failure> {
        let roles = self.codes("roles");
        let refusal = async |kind: &str, role: &str| {
            let facts = json!({ "requestType": kind, "decidedBy": role, "decidedOn": self.as_of });
            let body = json!({ "asOf": self.as_of, "facts": facts });
            let answer = self.post("/evaluations/urgent-decision", body).await?;
            let refusal = answer.map(|answer| text(&answer, "/results/error"));
            Ok::<_, Failure>(refusal.unwrap_or_else(|| "not evaluated".to_owned()))
        };
        for kind in self.codes("request_types") {
            let Some(first) = roles.first() else { break };
            if refusal(&kind, first).await? == "decision_maker_not_authorised" {
                for role in &roles {
                    if refusal(&kind, role).await?.is_empty() {
                        return Ok(Some((kind, role.clone())));
                    }
                }
            } else if refusal(&kind, first).await?.is_empty() {
                return Ok(Some((kind, first.clone())));
            }
        }
        Ok(None)
    }

    /// The panel ratifies the first urgent decision; the other one is the example.
    async fn ratification(&self, urgent: Vec<Urgent>) -> Result<(), Failure> {
        let [first, second] = urgent.as_slice() else { return Ok(()) };
        let body = |urgent: &Urgent, decision: &Value| json!({ "bookingId": urgent.booking, "decision": decision });
        let path = format!("/decisions/{}/ratification", text(&first.decision, ""));
        let bodies: Vec<Value> =
            self.outcomes().iter().map(|decision| body(first, decision)).collect();
        if self.first("ratifyUrgentDecision", Method::POST, &path, bodies).await?.is_some()
            && let Some(accepted) = self.body_of("ratifyUrgentDecision")
        {
            self.own("ratifyUrgentDecision", "decisionId", &second.decision);
            self.body("ratifyUrgentDecision", body(second, at(&accepted, "/decision")));
        }
        Ok(())
    }
}

/// The roles that chair a sitting or one of its sessions.
fn chairs(sitting: &Value) -> Vec<Value> {
    let sessions = sitting.get("sessions").and_then(Value::as_array).into_iter().flatten();
    once(sitting).chain(sessions).map(|part| part["chairRole"].clone()).collect()
}
