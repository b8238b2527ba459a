//! What can be done with decisions, and with what follows from them.

use permanence_core::code::camel;
use reqwest::Method;
use serde_json::{Map, Value, json};

use super::{Panel, at, offers, text};
use crate::cli::Failure;

/// Operations on one thing that follows from a decision, with its kind, if it matters, and the parameter that names it.
const OPERATIONS: [(&str, Option<&str>, &str); 6] = [
    ("completeTask", Some("action"), "followUpId"),
    ("draftLetter", None, "letterId"),
    ("approveMinutes", Some("record"), "recordId"),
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
            self.value("followUpId", at(decision, "/followUps/0/id"));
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
        self.letter(&mut open).await?;
        self.reopening(&mut open).await?;
        for (operation, kind, parameter) in OPERATIONS {
            if let Some(one) = open.take(operation, kind) {
                self.own(operation, parameter, at(&one, "/id"));
            }
        }
        Ok(())
    }

    /// A letter to read, whose draft has everything that the policy requires.
    async fn letter(&self, open: &mut Open) -> Result<(), Failure> {
        let Some(letter) = open.take("draftLetter", None) else { return Ok(()) };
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
            self.own("getLetterPage", "letterId", at(&letter, "/id"));
        }
        Ok(())
    }

    async fn reopening(&self, open: &mut Open) -> Result<(), Failure> {
        let Some(action) = open.take("completeTask", Some("action")) else { return Ok(()) };
        let path = format!("/follow-ups/{}/completion", text(&action, "/id"));
        if self.post(&path, json!({ "completedOn": self.as_of })).await?.is_some() {
            self.own("reopenFollowUp", "followUpId", at(&action, "/id"));
        }
        Ok(())
    }
}
