//! Chooses a decision or a task for each of the demo's examples that changes one.

use permanence_core::code::camel;
use reqwest::Method;
use serde_json::{Map, Value, json};

use super::{Examples, offers};
use crate::Failure;
use crate::demo::json::{at, text};

/// Each operation on a task, with the kind of task that it needs, and the parameter that names the task.
const OPERATIONS: [(&str, Option<&str>, &str); 6] = [
    ("completeTask", Some("action"), "followUpId"),
    ("draftLetter", None, "letterId"),
    ("approveMinutes", Some("record"), "recordId"),
    ("updateFollowUp", None, "followUpId"),
    ("escalateFollowUp", None, "followUpId"),
    ("cancelFollowUp", None, "followUpId"),
];

/// The tasks that no example changes yet.
struct UnusedTasks(Vec<Value>);

impl UnusedTasks {
    fn take(&mut self, operation: &str, kind: Option<&str>) -> Option<Value> {
        let is_right = |task: &Value| {
            offers(task, operation) && kind.is_none_or(|kind| task["kind"].as_str() == Some(kind))
        };
        let index = self.0.iter().position(is_right)?;
        Some(self.0.remove(index))
    }
}

impl Examples<'_> {
    /// Gives each operation on decisions and tasks a record of its own.
    pub(super) async fn tasks(&self, decided: &[Value]) -> Result<(), Failure> {
        let mut decided = decided.iter();
        if let Some(decision) = decided.next() {
            self.set_default("decisionId", &decision["id"]);
            self.set_default("followUpId", at(decision, "/followUps/0/id"));
        }
        for operation in ["withdrawDecision", "correctDecision"] {
            if let Some(decision) = decided.next() {
                self.set_for(operation, "decisionId", &decision["id"]);
            }
        }
        if let Some(decision) = self.body_of("recordDecision") {
            let reason = "The outcome was recorded wrongly.";
            self.set_body("correctDecision", json!({ "reason": reason, "decision": decision }));
        }
        let tasks = |decision: &Value| decision.get("followUps").and_then(Value::as_array).cloned();
        let mut unused = UnusedTasks(decided.filter_map(tasks).flatten().collect());
        self.letter(&mut unused).await?;
        self.reopening(&mut unused).await?;
        for (operation, kind, parameter) in OPERATIONS {
            if let Some(task) = unused.take(operation, kind) {
                self.set_for(operation, parameter, at(&task, "/id"));
            }
        }
        Ok(())
    }

    /// Prepares a letter to read, whose draft has everything that the policy requires.
    async fn letter(&self, unused: &mut UnusedTasks) -> Result<(), Failure> {
        let Some(letter) = unused.take("draftLetter", None) else { return Ok(()) };
        let path = format!("/letters/{}/draft", text(&letter, "/id"));
        let missing = at(&letter, "/details/missingFields").as_array().into_iter().flatten();
        let facts = missing.filter_map(Value::as_str).map(|name| {
            // A name in the plural is that of a list.
            let value =
                if name.ends_with('s') { json!(["Rowan Ashdown"]) } else { json!("Rowan Ashdown") };
            (camel(name), value)
        });
        let body = json!({ "facts": facts.collect::<Map<_, _>>() });
        if self.staff.try_send(Method::PUT, &path, &body).await?.is_some() {
            self.set_for("getLetterPage", "letterId", at(&letter, "/id"));
        }
        Ok(())
    }

    async fn reopening(&self, unused: &mut UnusedTasks) -> Result<(), Failure> {
        let Some(task) = unused.take("completeTask", Some("action")) else { return Ok(()) };
        let path = format!("/follow-ups/{}/completion", text(&task, "/id"));
        if self.post(&path, json!({ "completedOn": self.as_of })).await?.is_some() {
            self.set_for("reopenFollowUp", "followUpId", at(&task, "/id"));
        }
        Ok(())
    }
}
