//! Derives the change history for an export from the audit log: the values that each change replaced, and its reason.

use permanence_cases::merged::{MERGE, UNDO_MERGE};
use permanence_panel::sittings::texts::ON_WHOLE_SITTINGS;
use permanence_store::audit::record::AuditEvent;
use serde_json::{Map, Value, json};

use super::marks::is_empty;
use crate::history::service::RecordVersion;

/// Fields that change with each version or each import, and say nothing about the child.
#[rustfmt::skip]
const BOOKKEEPING: [&str; 11] = [
    "caseId", "createdAt", "dueKey", "file", "imported", "knownOn", "line", "minutesStatus", "recordedAt", "updatedAt", "version",
];

/// Initial statuses. A change from one of them is not listed, because the current record shows it.
const FIRST_STATES: [&str; 3] = ["open", "listed", "awaiting_signatures"];

/// Fields that identify a record among others of its kind. The first that a record has describes it in a change.
const ABOUT: [&str; 9] =
    ["name", "code", "document", "form", "tracker", "requestType", "list", "outcome", "kind"];

/// A record as it was after one audit event.
pub(super) struct Version {
    pub event: AuditEvent,
    pub document: Value,
}

/// The changes among the versions of one record, which are oldest first.
pub(super) fn changes(kind: &str, versions: &[Version]) -> Vec<RecordVersion> {
    // Merges that were undone are skipped, because they may have joined the records of two different children.
    let undone = versions.iter().rposition(|it| it.event.operation == UNDO_MERGE);
    let mut changes = Vec::new();
    let mut previous = &Value::Null;
    for (place, Version { event, document }) in versions.iter().enumerate() {
        let operation = event.operation.as_str();
        if [MERGE, UNDO_MERGE].contains(&operation) && Some(place) <= undone {
            continue;
        }
        let (before, after) = replaced(previous, document);
        let withdrawn_on =
            document.get("withdrawnOn").filter(|on| Some(*on) != previous.get("withdrawnOn"));
        previous = document;
        // The reason for a change to a whole sitting can be about any child on it.
        let reason = event.why.as_ref().filter(|_| !ON_WHOLE_SITTINGS.contains(&operation));
        let Some(id) = event.subject_id.filter(|_| !is_empty(&before) || reason.is_some()) else {
            continue;
        };
        let document = json!({
            "about": ABOUT.iter().find_map(|name| document.get(name)),
            "startedOn": document.get("startedOn").or_else(|| document.get("decidedOn")),
            "withdrawnOn": withdrawn_on,
            "operation": operation,
            "role": event.actor.role,
            "reason": reason,
            "before": before,
            "after": after,
        });
        let (version, since) = (event.subject_version.unwrap_or_default(), event.occurred_at);
        changes.push(RecordVersion { kind: kind.to_owned(), id, version, since, document });
    }
    changes
}

/// The parts of `before` that `after` no longer has, and what it has in their place.
pub fn replaced(before: &Value, after: &Value) -> (Value, Value) {
    match (before, after) {
        (Value::Object(members), _) => {
            let (mut old, mut new) = (Map::new(), Map::new());
            for (name, value) in members {
                let is_progress = name == "status" && FIRST_STATES.iter().any(|it| value == it);
                let pair = replaced(value, after.get(name).unwrap_or(&Value::Null));
                if !is_empty(&pair.0) && !is_progress && !BOOKKEEPING.contains(&name.as_str()) {
                    old.insert(name.clone(), pair.0);
                    new.insert(name.clone(), pair.1);
                }
            }
            (old.into(), new.into())
        }
        (Value::Array(old), Value::Array(new)) => (only_in(old, new), only_in(new, old)),
        _ if before == after => (Value::Null, Value::Null),
        _ => (before.clone(), after.clone()),
    }
}

fn only_in(entries: &[Value], others: &[Value]) -> Value {
    let is_same = |one: &Value, other: &Value| match replaced(one, other).0 {
        // The entries of an attendance list get new ids whenever it is saved.
        Value::Object(lost) => lost.keys().all(|name| name == "id" && one.get("role").is_some()),
        lost => is_empty(&lost),
    };
    let is_day_of_list = |entry: &Value| {
        entry.get("name").and_then(Value::as_str).is_some_and(|it| it.ends_with("_known_to"))
    };
    let is_lost = |it: &&Value| !is_day_of_list(it) && !others.iter().any(|one| is_same(it, one));
    entries.iter().filter(is_lost).cloned().collect()
}
