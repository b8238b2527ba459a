//! The demo's sitting of today: its attendance, its decisions, and the urgent decisions that it ratifies.

use std::iter::once;

use reqwest::Method;
use serde_json::{Value, json};

use super::Examples;
use crate::Failure;
use crate::demo::json::{at, text};
use crate::remote::unless_refused;
use crate::staff::{path_of, with_fields};

/// Number of cases that the panel has decided. The others wait for a decision.
const DECIDED: usize = 6;

/// Number of people at a sitting. The smallest number that makes the panel quorate is used.
const PRESENT: [usize; 4] = [3, 5, 8, 100];

/// An urgent decision that the panel has to ratify.
struct Urgent {
    decision: Value,
    booking: Value,
}

impl Examples<'_> {
    /// Creates a sitting today, at which the panel hears this case and some spare ones.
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
            self.set_for("overridePaperworkRemoval", "bookingId", at(&made, "/booking/id"));
        }
        self.attendance(&sitting, &chairs).await?;
        let mut heard = heard.into_iter();
        let mut decided = Vec::new();
        for booking in heard.by_ref().take(DECIDED) {
            let decision = self.staff.decide(&booking, "favourable", &reasons()).await;
            decided.extend(self.remember("recordDecision", decision)?);
        }
        self.tasks(&decided).await?;
        self.ratification(urgent).await?;
        if let Some(minutes) = unless_refused(self.staff.draft_minutes(&sitting).await)? {
            self.set_for("listMinutes", "sittingId", at(&sitting, "/id"));
            self.set_default("minutesId", at(&minutes, "/minutes/id"));
        }
        for operation in ["recordDecision", "adjournBooking"] {
            if let Some(booking) = heard.next() {
                self.set_for(operation, "bookingId", at(&booking, "/id"));
            }
        }
        // One booking shows whether the policy has recommendations; the example uses the other booking.
        if let (Some(tried), Some(booking)) = (heard.next(), heard.next()) {
            let path = format!("{}/recommendation", path_of("bookings", &tried));
            let bodies = self.codes("outcomes").into_iter().map(
                |outcome| json!({ "outcome": outcome, "rationale": "The plan meets the child's needs." }),
            );
            if self.try_bodies("recordRecommendation", Method::POST, &path, bodies).await?.is_some()
            {
                self.set_for("recordRecommendation", "bookingId", at(&booking, "/id"));
            }
        }
        Ok(())
    }

    /// Books a case and keeps it on the agenda although its papers are missing. Returns the booking.
    async fn listed(
        &self,
        case: &str,
        sitting: &Value,
        chairs: &[Value],
    ) -> Result<Option<Value>, Failure> {
        let Some(made) = self.book(case, sitting, &json!([])).await? else { return Ok(None) };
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
            let path = format!("{}/removal-override", path_of("bookings", &made));
            let bodies = known.into_iter().chain(bodies);
            self.try_bodies("overridePaperworkRemoval", Method::POST, &path, bodies).await?;
        }
        Ok(Some(made))
    }

    /// Records who was there: no more people than the panel needs to be quorate.
    async fn attendance(&self, sitting: &Value, chairs: &[Value]) -> Result<(), Failure> {
        let roles = self.codes("roles");
        let chairs: Vec<Value> =
            chairs.iter().cloned().chain(roles.iter().map(|role| json!(role))).collect();
        let present = |role: &String| json!({ "role": role, "capacity": "member" });
        let attendances = PRESENT.map(|count| roles.iter().take(count).map(present).collect());
        let recorded = self.staff.record_attendance(sitting, &attendances, &chairs).await;
        self.remember("recordAttendance", recorded).map(drop)
    }

    /// The bodies to try for a decision that has no booking, and so no form to fill.
    fn outcomes(&self) -> Vec<Value> {
        let outcomes = self.codes("outcomes").into_iter();
        let bodies = outcomes.map(|outcome| with_fields(json!({ "outcome": outcome }), &reasons()));
        self.body_of("recordDecision").into_iter().chain(bodies).collect()
    }

    /// Records decisions that could not wait for the panel. If the panel has to ratify them, they are booked.
    async fn urgent(&self, sitting: &Value) -> Result<Vec<Urgent>, Failure> {
        let Some((kind, role)) = self.urgent_request().await? else { return Ok(Vec::new()) };
        let mut found = Vec::new();
        for case in self.spares(2) {
            let reason = "The court decides before the next panel.";
            let fields =
                json!({ "caseId": case, "requestType": kind, "decidedBy": role, "reason": reason });
            let bodies = self.outcomes().into_iter().map(|body| with_fields(body, &fields));
            let made =
                self.try_bodies("recordUrgentDecision", Method::POST, "/urgent-decisions", bodies);
            let Some(decision) = made.await? else { break };
            if at(&decision, "/ratification/status") != "awaited" {
                break;
            }
            let roles = self.codes("roles").into_iter().take(3);
            let requests = roles.map(|role| json!({ "requestType": kind, "requestedBy": role }));
            let booked = self.staff.book(&case, sitting, requests).await;
            let booked = self.remember("createBooking", booked)?;
            if let Some(booked) = booked {
                let booking = at(&booked, "/booking/id").clone();
                found.push(Urgent { decision: at(&decision, "/id").clone(), booking });
            }
        }
        Ok(found)
    }

    /// Finds a type of request that can be decided outside the panel, and a role that may decide it.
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
        if self.try_bodies("ratifyUrgentDecision", Method::POST, &path, bodies).await?.is_some()
            && let Some(accepted) = self.body_of("ratifyUrgentDecision")
        {
            self.set_for("ratifyUrgentDecision", "decisionId", &second.decision);
            self.set_body("ratifyUrgentDecision", body(second, at(&accepted, "/decision")));
        }
        Ok(())
    }
}

/// The free texts of each decision.
fn reasons() -> Value {
    json!({ "rationale": "The plan meets the child's needs.", "timescale": "By the end of May." })
}

/// The roles that chair a sitting or one of its sessions.
fn chairs(sitting: &Value) -> Vec<Value> {
    let sessions = sitting.get("sessions").and_then(Value::as_array).into_iter().flatten();
    once(sitting).chain(sessions).map(|part| part["chairRole"].clone()).collect()
}
