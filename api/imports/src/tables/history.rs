//! Uses the audit log to distinguish values that users entered from imported ones.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_cases::merged::is_by_merge;
use permanence_service::JOBS_ACTOR;
use permanence_store::StoreError;
use permanence_store::audit::imports::IMPORTED;
use permanence_store::audit::record::AuditEvent;
use permanence_store::ids::AnyId;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::edits::overrides;

pub(crate) const UNDONE: &str = "undoImport";

/// The audit events of some records, oldest first for each record.
#[derive(Debug, Default)]
pub(crate) struct History {
    order: Vec<AnyId>,
    records: HashMap<AnyId, Vec<AuditEvent>>,
}

pub(crate) fn document<T: DeserializeOwned>(event: &AuditEvent) -> Result<T, StoreError> {
    Ok(serde_json::from_str(event.document.as_deref().unwrap_or_default())?)
}

pub(super) fn is_of_user(event: &AuditEvent) -> bool {
    !is_by_merge(event) && ![IMPORTED, UNDONE].contains(&event.operation.as_str())
}

impl History {
    pub(crate) fn of(events: impl IntoIterator<Item = AuditEvent>) -> Self {
        let keyed = events.into_iter().filter_map(|it| Some((it.subject_id?, it))).collect_vec();
        let order = keyed.iter().map(|(id, _)| *id).unique().collect();
        Self { order, records: keyed.into_iter().into_group_map() }
    }

    fn changes(&self, id: AnyId) -> &[AuditEvent] {
        self.records.get(&id).map(Vec::as_slice).unwrap_or_default()
    }

    /// The latest state of each record of a kind, oldest record first.
    pub(crate) fn current<T: DeserializeOwned>(&self, kind: &str) -> Result<Vec<T>, StoreError> {
        let latest = self.order.iter().filter_map(|id| self.changes(*id).last());
        latest.filter(|event| event.subject_kind == kind).map(document).collect()
    }

    /// Whether a user's edit of a field overrides the `new` value of a table.
    /// If no import has set the field before, the edit always does.
    pub(crate) fn overrides(&self, id: AnyId, member: &str, new: &Value) -> bool {
        let pointer = format!("/{}", member.trim_start_matches('/'));
        let (mut imported, mut last, mut earlier) = (Value::Null, Value::Null, Vec::new());
        for event in self.changes(id) {
            let mut record: Value = document(event).unwrap_or_default();
            let value = record.pointer_mut(&pointer).map(Value::take).unwrap_or_default();
            let value =
                if value.as_array().is_some_and(Vec::is_empty) { Value::Null } else { value };
            if value != last && event.operation == UNDONE {
                // An undo can bring back a user's edit.
                imported = earlier.pop().unwrap_or_else(|| value.clone());
            } else if value != last && !is_of_user(event) {
                earlier.push(std::mem::replace(&mut imported, value.clone()));
            }
            last = value;
        }
        overrides(&last, &imported, if imported.is_null() { &imported } else { new })
    }

    /// Whether a user made the last change to the field with this JSON pointer. The server's background jobs do not count as users.
    pub(crate) fn is_set_by_user(&self, id: AnyId, pointer: &str) -> bool {
        let (mut last, mut by_user) = (None, false);
        for event in self.changes(id) {
            let mut record: Value = document(event).unwrap_or_default();
            let value = Some(record.pointer_mut(pointer).map(Value::take));
            if last.is_some() && value != last {
                by_user = is_of_user(event) && event.actor.id != JOBS_ACTOR;
            }
            last = value;
        }
        by_user
    }

    pub(crate) fn was_imported(&self, id: AnyId) -> bool {
        self.changes(id).iter().any(|it| it.operation == IMPORTED)
    }

    /// Whether the record exists only through imports that were undone.
    pub(crate) fn is_undone(&self, id: AnyId) -> bool {
        let changes = self.changes(id);
        let count = |operation: &str| changes.iter().filter(|it| it.operation == operation).count();
        changes.first().is_some_and(|event| event.operation == IMPORTED)
            && changes.last().is_some_and(|event| event.operation == UNDONE)
            && count(IMPORTED) == count(UNDONE)
    }
}
