//! What can be done with decisions, and with what follows from them.

use permanence_core::code::camel;
use reqwest::Method;
use serde_json::{Map, Value, json};

use super::{Panel, at, offers, text};
use crate::cli::Failure;

/// Operations on one thing that follows from a decision, with its kind, if it matters, and the parameter that names it.
const OPERATIONS: [(&str, Option<&str>, &str); 8] = [
    ("completeAction", None, "actionId"),
    ("completeTask", Some("action"), "followUpId"),
    ("draftLetter", None, "letterId"),
    ("approveMinutes", Some("record"), "recordId"),
    ("completeRecord", None, "recordId"),
    ("updateFollowUp", None, "followUpId"),
    ("escalateFollowUp", None, "followUpId"),
    ("cancelFollowUp", None, "followUpId"),
];

/// Follow-ups that no example changes yet.
struct Open(Vec<Value>);

impl Open {
    fn take(&mut self, operation: &str, kind: Option<&str>) -> Option<Value> {
        let is_right = |one: &Value| {
            offers(one, operation) && kind.is_none_or(|kind| one["kind"].as_str() == Some(kind))
        };
        let index = self.0.iter().position(is_right)?;
        Some(self.0.remove(index))
    }
}

impl Panel<'_> {
    /// Gives each operation on decisions and follow-ups one of its own.
    pub(super) async fn follow_ups(&self, decided: &[Value]) -> Result<(), Failure> {
        let mut decided = decided.iter();
        if let Some(decision) = decided.next() {
            self.value("decisionId", &decision["id"]);
        }
        for operation in ["withdrawDecision", "correctDecision"] {
            if let Some(decision) = decided.next() {
                self.own(operation, "decisionId", &decision["id"]);
            }
        }
        if let Some(decision) = self.body_of("recordDecision") {
            let reason = "The outcome was recorded wrongly.";
            self.body("correctDecision", json!({ "reason": reason, "decision": decision }));
        }
        let follow_ups =
            |decision: &Value| decision.get("followUps").and_then(Value::as_array).cloned();
        let mut open = Open(decided.filter_map(follow_ups).flatten().collect());
        self.distribution(&mut open).await?;
        self.letter(&mut open).await?;
        self.reopening(&mut open).await?;
        for (operation, kind, parameter) in OPERATIONS {
            if let Some(one) = open.take(operation, kind) {
                self.own(operation, parameter, at(&one, "/id"));
            }
        }
        if let Some(one) = open.take("completeAction", None) {
            let action = json!({ "actionId": at(&one, "/id"), "etag": at(&one, "/etag"), "completedOn": self.as_of });
            self.body("completeActions", json!({ "actions": [action] }));
        }
        Ok(())
    }

    /// Minutes can be distributed after the chair has approved them.
    async fn distribution(&self, open: &mut Open) -> Result<(), Failure> {
        let Some(minutes) = open.take("approveMinutes", Some("record")) else { return Ok(()) };
        let path = format!("/records/{}/approval", text(&minutes, "/id"));
        self.post(&path, json!({ "approvedOn": self.as_of })).await?;
        let is_next = |one: &Value| {
            one["decisionId"] == *at(&minutes, "/decisionId") && one["kind"] == "distribution"
        };
        if let Some(index) = open.0.iter().position(is_next) {
            let distribution = open.0.remove(index);
            self.own("completeDistribution", "distributionId", at(&distribution, "/id"));
        }
        Ok(())
    }

    /// A letter can be issued once its draft has everything that the policy requires.
    async fn letter(&self, open: &mut Open) -> Result<(), Failure> {
        let Some(letter) = open.take("issueLetter", None) else { return Ok(()) };
        let path = format!("{}/letters/{}/draft", self.base, text(&letter, "/id"));
        let missing = at(&letter, "/details/missingFields").as_array().into_iter().flatten();
        let facts = missing.filter_map(Value::as_str).map(|name| {
            // A name in the plural is that of a list.
            let value =
                if name.ends_with('s') { json!(["Rowan Ashdown"]) } else { json!("Rowan Ashdown") };
            (camel(name), value)
        });
        let body = json!({ "facts": facts.collect::<Map<_, _>>() });
        if self.remote.attempt(Method::PUT, &path, &body).await?.is_some() {
            self.own("issueLetter", "letterId", at(&letter, "/id"));
        }
        Ok(())
    }

    async fn reopening(&self, open: &mut Open) -> Result<(), Failure> {
        let Some(action) = open.take("completeAction", None) else { return Ok(()) };
        let path = format!("/actions/{}/completion", text(&action, "/id"));
        if self.post(&path, json!({ "completedOn": self.as_of })).await?.is_some() {
            self.own("reopenFollowUp", "followUpId", at(&action, "/id"));
        }
        Ok(())
    }
}
