//! Finds the fields that users have corrected in imported cases and care events, so that a later import does not overwrite them.
//! The corrections are derived from the audit log, so no endpoint has to mark them.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use permanence_cases::care_events::origin::{NOTE, SOURCE};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::merged::is_by_merge;
use permanence_store::StoreError;
use permanence_store::audit::imports::{CORRECTED_KINDS, IMPORTED};
use permanence_store::audit::record::CaseEvent;
use permanence_store::ids::AnyId;
use serde_json::{Value, json};

use crate::tables::history::UNDONE;

use crate::edits::overrides;

/// The fields of cases and care events that both imports and users write, besides the details of an event.
const MEMBERS: [&str; 8] = [
    "givenName",
    "familyName",
    "dateOfBirth",
    "sex",
    "closedOn",
    "startedOn",
    "endedOn",
    "withdrawnOn",
];

/// The corrected fields of one record, each with the value that it had before the correction.
pub(crate) type Corrected = BTreeMap<String, Value>;

/// The corrections in one case, by record.
#[derive(Debug, Clone, Default)]
pub(crate) struct Corrections(HashMap<AnyId, Corrected>);

impl Corrections {
    /// Reads all changes of a case, oldest first. A correction ends when a user restores the earlier value.
    pub(super) fn of(changes: &[CaseEvent]) -> Result<Self, StoreError> {
        let mut corrections = Self::default();
        let mut states: HashMap<AnyId, Corrected> = HashMap::new();
        // For each field, a stack of the corrections that imports have overwritten, as (user's value, source's value).
        // An undo restores the top one.
        let mut replaced: HashMap<_, Vec<Option<(Value, Value)>>> = HashMap::new();
        for CaseEvent { import_id, event } in changes {
            let (Some(id), Some(document)) = (event.subject_id, &event.document) else { continue };
            if !CORRECTED_KINDS.contains(&event.subject_kind.as_str()) {
                continue;
            }
            let now = members(&serde_json::from_str(document)?);
            let corrected = corrections.0.entry(id).or_default();
            let Some(before) = states.insert(id, now.clone()) else { continue };
            let is_imported =
                import_id.is_some() || event.operation == IMPORTED || is_by_merge(event);
            for name in before.keys().chain(now.keys()).collect::<BTreeSet<_>>() {
                let [old, new] = [&before, &now].map(|it| it.get(name).unwrap_or(&Value::Null));
                if old == new {
                    continue;
                }
                let replaced = replaced.entry((id, name.clone())).or_default();
                if event.operation == UNDONE {
                    corrected.remove(name);
                    let restored = replaced.pop().flatten().filter(|(edit, _)| edit == new);
                    corrected.extend(restored.map(|(_, given)| (name.clone(), given)));
                } else if is_imported {
                    replaced.push(corrected.remove(name).map(|given| (old.clone(), given)));
                } else if corrected.entry(name.clone()).or_insert(old.clone()) == new {
                    corrected.remove(name);
                }
            }
        }
        Ok(corrections)
    }

    /// Marks a field as corrected. `before` is the value that its source sent.
    pub(super) fn add(&mut self, id: AnyId, name: &str, before: Value) {
        self.0.entry(id).or_default().insert(name.to_owned(), before);
    }

    /// Marks as corrected each field in which an event differs from the version that its source sent.
    pub(super) fn add_differences(&mut self, event: &CareEvent, given: &CareEvent) {
        if event == given {
            return;
        }
        let (own, given) = (members(&json!(event)), members(&json!(given)));
        for name in own.keys().chain(given.keys()).filter(|it| own.get(*it) != given.get(*it)) {
            self.add(event.id.untyped(), name, given.get(name).cloned().unwrap_or_default());
        }
    }

    /// Whether no user has changed the case or any of its care events.
    pub(super) fn is_untouched(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn of_record(&self, id: AnyId) -> Option<&Corrected> {
        self.0.get(&id).filter(|corrected| !corrected.is_empty())
    }

    /// The value of a field before it was corrected.
    pub(crate) fn before(&self, id: AnyId, name: &str) -> Option<&Value> {
        self.0.get(&id)?.get(name)
    }

    /// The event as its source gave it, if it was corrected since.
    pub(super) fn as_imported(&self, event: &CareEvent) -> Option<CareEvent> {
        let corrected = self.of_record(event.id.untyped())?;
        let mut imported = event.clone();
        corrected.iter().for_each(|(name, value)| set(&mut imported, name, value));
        // The event's source key ends with the start date that the source sent last.
        let day = event.source_key.as_deref().and_then(|key| key.rsplit(':').next()?.parse().ok());
        imported.started_on = day.or(imported.started_on);
        Some(imported)
    }

    /// Copies the corrections that still apply to the new version of an event.
    /// Returns the names of the fields in which they override the source.
    pub(super) fn carry(&self, stored: &CareEvent, new: &mut CareEvent) -> Vec<&str> {
        let Some(corrected) = self.of_record(stored.id.untyped()) else { return Vec::new() };
        let (kept, given) = (members(&json!(stored)), members(&json!(new)));
        let mut names: Vec<&str> = corrected.keys().map(String::as_str).collect();
        let last_day = corrected.get("startedOn").or(kept.get("startedOn"));
        names.retain(|name| {
            let [stored, last, new] =
                [&kept, corrected, &given].map(|it| it.get(*name).unwrap_or(&Value::Null));
            match *name {
                NOTE => true,
                // A user's withdrawal applies only while the source keeps the event on the same day.
                "withdrawnOn" if last_day != given.get("startedOn") => false,
                _ => overrides(stored, last, new),
            }
        });
        names.iter().for_each(|name| set(new, name, kept.get(*name).unwrap_or(&Value::Null)));
        names.retain(|name| *name != NOTE);
        names
    }
}

pub(crate) fn members(record: &Value) -> Corrected {
    let own = record.as_object().into_iter().flatten();
    let own = own.filter(|(name, _)| MEMBERS.contains(&name.as_str()));
    let details = record.get("details").and_then(Value::as_object).into_iter().flatten();
    let all = own.chain(details.filter(|(name, _)| *name != SOURCE));
    all.map(|(name, value)| (name.clone(), value.clone())).collect()
}

fn set(event: &mut CareEvent, name: &str, value: &Value) {
    let day = value.as_str().and_then(|day| day.parse().ok());
    match (name, &mut event.details) {
        ("startedOn", _) => event.started_on = day,
        ("endedOn", _) => event.ended_on = day,
        ("withdrawnOn", _) => event.withdrawn_on = day,
        (_, Value::Object(details)) if value.is_null() => drop(details.shift_remove(name)),
        (_, Value::Object(details)) => drop(details.insert(name.to_owned(), value.clone())),
        _ => {}
    }
}
