//! Invariant 9 for a correction: if the outcome and the carers stay, each task stays once, and nothing is withdrawn.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::driver::Driver;
use crate::driver::server::{day, text};
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::decisions::DecisionVersion;
use crate::model::staff::Person::{Clerk, Officer};

const CHECK_LETTER: &str = "check_sent_letter";
const CORRECT_MINUTES: &str = "correct_minutes";
const TELL: &str = "tell_of_withdrawn_decision";

/// A child's tasks before a correction.
pub struct TasksBeforeCorrection {
    tasks: Vec<Value>,
    /// Whether approved minutes have the decision, in any version.
    is_minuted: bool,
    /// The codes of the tasks that have filed its note, unless one is open again.
    filed: BTreeSet<String>,
}

impl TasksBeforeCorrection {
    /// The clerk first adds a paragraph to each unsent letter, so that there is a draft to lose.
    pub async fn read(driver: &Driver, old: &DecisionVersion) -> Outcome<Self> {
        let (server, ledger) = (&driver.server, &driver.records.ledger);
        for letter in server.tasks(Clerk, &format!("decisionId={}&kind=letter", old.id)).await? {
            let path = format!("/letters/{}/draft", text(&letter["id"]));
            let draft = json!({ "text": "Thank you for coming." });
            server.put(Clerk, &path, draft).version(text(&letter["etag"])).send().await?;
        }
        let mut is_minuted = false;
        if let Some(request) = old.booking.as_ref().and_then(|id| ledger.request(id))
            && let Some(path) = &request.minutes
            && let Some(on) = day(&server.get(Officer, path).send().await?["minutes"]["approvedOn"])
        {
            is_minuted = ledger.on_booking(&request.id, on).iter().any(|it| it.kind == old.kind);
        }
        let query = format!("decisionId={}&filing=true&status=open&status=completed", old.id);
        let mut notes = server.tasks(Officer, &query).await?;
        notes.retain(|it| it["details"]["revision"].is_null());
        let codes = |is_done: bool| -> BTreeSet<String> {
            let own = notes.iter().filter(|it| it["completedOn"].is_string() == is_done);
            own.map(|it| text(&it["code"]).to_owned()).collect()
        };
        let filed = &codes(true) - &codes(false);
        Ok(Self { tasks: tasks_of(driver, old).await?, is_minuted, filed })
    }

    /// The id of the latest action with these words.
    pub fn action(&self, words: &str) -> Value {
        let same = self.tasks.iter().filter(|it| it["details"]["description"] == words);
        same.max_by_key(|it| text(&it["createdAt"])).map(|it| it["id"].clone()).unwrap_or_default()
    }

    pub fn sent_letters(&self, made: &DecisionVersion) -> Vec<&Value> {
        let own = self.tasks.iter().filter(|it| it["decisionId"] == made.id);
        own.filter(|it| it["kind"] == "letter" && it["completedOn"].is_string()).collect()
    }

    pub async fn compare(
        self,
        driver: &Driver,
        old: &DecisionVersion,
        new: &DecisionVersion,
    ) -> Outcome<Vec<Fault>> {
        let after = tasks_of(driver, new).await?;
        let is_new = |it: &&Value| self.tasks.iter().all(|known| known["id"] != it["id"]);
        let mut added: Vec<&str> = after.iter().filter(is_new).map(name).collect();
        let sent = self.sent_letters(old);
        let fault =
            |what: &str, detail: String| Symptom::CorrectionUndoes.of(new.child, what, detail);
        let mut faults = Vec::new();
        for letter in &sent {
            let path = format!("/letters/{}/page", text(&letter["id"]));
            let page = driver.server.get(Officer, &path).allowing(&[]).await?.text;
            if page.contains("withdrawn") == new.has_outcome_of(old) {
                faults.push(fault("note on a sent letter", page));
            }
        }
        if !new.has_outcome_of(old) {
            if !sent.is_empty() && !added.contains(&TELL) {
                faults.push(fault(TELL, format!("the new tasks are {added:?}")));
            }
            return Ok(faults);
        }
        for task in &self.tasks {
            let now = after.iter().find(|it| it["id"] == task["id"]).unwrap_or(&Value::Null);
            let mut wanted = state(task);
            let is_dropped = |it: &String| it == name(task) && !new.actions.contains(it);
            if task["decisionId"] == old.id && old.actions.iter().any(is_dropped) {
                if now["status"] != "cancelled" && !now["completedOn"].is_string() {
                    faults.push(fault("removed action", now.to_string()));
                }
                continue;
            }
            // What was cancelled can stay with the version that had it.
            if task["decisionId"] == old.id && task["status"] != "cancelled" {
                wanted["decisionId"] = json!(new.id);
            } else {
                wanted["decisionId"] = now["decisionId"].clone();
            }
            if state(now) != wanted {
                faults.push(fault(text(&task["code"]), format!("{} after {wanted}", state(now))));
            }
        }
        let actions = new.actions.iter().filter(|it| !old.actions.contains(it));
        let mut wanted: Vec<&str> = actions.map(String::as_str).collect();
        if !sent.is_empty() && new.reasons != old.reasons && !self.has_open(CHECK_LETTER, old) {
            wanted.push(CHECK_LETTER);
        }
        if self.is_minuted && !self.has_open(CORRECT_MINUTES, old) {
            wanted.push(CORRECT_MINUTES);
        }
        wanted.extend(self.filed.iter().map(String::as_str));
        added.sort_unstable();
        wanted.sort_unstable();
        if added != wanted {
            faults.push(fault("new tasks", format!("{added:?} in place of {wanted:?}")));
        }
        Ok(faults)
    }

    fn has_open(&self, code: &str, made: &DecisionVersion) -> bool {
        self.tasks.iter().any(|it| {
            it["code"] == code
                && it["bookingId"] == json!(made.booking)
                && matches!(text(&it["status"]), "open" | "overdue")
        })
    }
}

/// In every status, and without the notices that a task is overdue.
async fn tasks_of(driver: &Driver, made: &DecisionVersion) -> Outcome<Vec<Value>> {
    let id = &driver.records.cases[&made.child];
    let query = format!("caseId={id}&status=open&status=completed&status=cancelled");
    let mut tasks = driver.server.tasks(Officer, &query).await?;
    tasks.retain(|it| it["code"] != "overdue");
    Ok(tasks)
}

/// The words of one of the panel's actions, and the code of any other task.
fn name(task: &Value) -> &str {
    let is_typed = task["code"] == "other_action";
    text(if is_typed { &task["details"]["description"] } else { &task["code"] })
}

fn state(task: &Value) -> Value {
    json!({
        "status": task["status"], "dueOn": task["dueOn"], "completedOn": task["completedOn"],
        "draft": task["details"]["draft"], "decisionId": task["decisionId"],
    })
}
