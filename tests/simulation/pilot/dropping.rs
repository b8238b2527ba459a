//! Staff drop some of the policy's tasks, and reopen some of those. No row may then name a task that is gone: that is also how a
//! chain shows that has stopped at a dropped step.

use serde_json::{Value, json};

use super::steps::{Row, StepOutcome};
use super::{Attempt, Pilot, Problem};
use crate::driver::server::{items, text};
use crate::fault::Outcome;
use crate::model::staff::Person;

/// One in so many of the tasks that a policy requires is dropped.
const DROP_EVERY: usize = 5;

#[derive(Default)]
pub(super) struct Dropping {
    /// Whether staff do every task.
    pub(super) is_off: bool,
    /// The number of tasks that could have been dropped.
    seen: usize,
    /// The tasks that were dropped by mistake, each with its owner.
    mistakes: Vec<(Person, Value)>,
}

impl Pilot {
    /// Whether the owner has dropped the task instead of doing it.
    pub(super) async fn drops(&mut self, owner: Person, task: &Value) -> Outcome<bool> {
        let is_offered = items(&task["operations"]).iter().any(|it| it == "cancelFollowUp");
        let is_required = task["kind"] == "action" && !items(&task["clauses"]).is_empty();
        if self.dropping.is_off || !is_offered || !is_required {
            return Ok(false);
        }
        self.dropping.seen += 1;
        if self.dropping.seen % DROP_EVERY != 1 {
            return Ok(false);
        }
        let path = format!("/follow-ups/{}/cancellation", text(&task["id"]));
        let answer = self.attempt(owner, &path, json!({ "reason": "It does not fit." })).await?;
        self.note("cancelFollowUp", task, answer);
        if self.dropping.seen % (3 * DROP_EVERY) == 1 {
            self.dropping.mistakes.push((owner, task.clone()));
        }
        Ok(true)
    }

    /// Reopens the tasks that were dropped by mistake on an earlier day.
    pub(super) async fn undo_drops(&mut self) -> Outcome {
        for (owner, task) in std::mem::take(&mut self.dropping.mistakes) {
            let path = format!("/tasks/{}", text(&task["id"]));
            let now = self.server.get(owner, &path).allowing(&[404]).await?.json();
            if now["followUp"]["status"] == "cancelled" {
                let answer = self.reopen(owner, &task["id"]).await?;
                self.note("reopenFollowUp", &task, answer);
            }
        }
        Ok(())
    }

    /// The manager reopens the task of a row in one week, and accepts the delay in the next.
    pub(super) async fn after_drop(&mut self, row: &Row) -> Outcome<StepOutcome> {
        let accepts = row.step()["canAcceptDelay"] == true && self.report.rows.len() % 2 == 1;
        Ok(StepOutcome::Tried(match accepts {
            true => self.accept_delay(row).await?,
            false => self.reopen(row.owner, &row.step()["followUpId"]).await?,
        }))
    }

    pub(super) async fn reopen(&self, person: Person, id: &Value) -> Outcome<Attempt> {
        let path = format!("/follow-ups/{}/reopening", text(id));
        self.attempt(person, &path, json!({ "reason": "It is needed after all." })).await
    }

    fn note(&mut self, operation: &str, task: &Value, answer: Attempt) {
        match answer {
            Ok(_) => _ = self.report.used.insert(operation.to_owned()),
            Err(refusal) => {
                let (code, id) = (text(&task["code"]), text(&task["id"]));
                self.report.add(Problem::Impossible, code, id, refusal.why);
            }
        }
    }
}
