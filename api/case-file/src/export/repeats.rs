//! Finds duplicate care events, so that the export page shows each event once.

use permanence_cases::care_events::record::CareEvent;
use permanence_store::ids::AnyId;
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::record::{CaseExport, ExportedRecord};

/// Fields that are copied from a duplicate to the printed event. Often only the statutory return has them.
const ADDED: [&str; 4] = ["need", "participation", "placementChange", "provider"];

pub(super) struct Repeats(Vec<CareEvent>);

impl Repeats {
    /// Finds the events that are not among the `distinct` ones.
    /// A withdrawn event counts only if it was imported, and a distinct event has its kind and day.
    pub fn of(export: &CaseExport, distinct: &[&CareEvent]) -> Self {
        let events = export.records.iter().filter(|one| one.record.kind == "care_event");
        let events = events.filter_map(|one| CareEvent::deserialize(&one.record.document).ok());
        let is_repeat = |event: &CareEvent| {
            let has_its_day =
                |it: &&CareEvent| it.kind == event.kind && it.started_on == event.started_on;
            match event.withdrawn_on {
                Some(_) => event.source_key.is_some() && distinct.iter().any(has_its_day),
                None => distinct.iter().all(|it| it.id != event.id),
            }
        };
        Self(events.filter(is_repeat).collect())
    }

    pub fn has(&self, id: AnyId) -> bool {
        self.0.iter().any(|it| it.id.untyped() == id)
    }

    /// Whether the event that is printed has the same note as its repeat.
    pub fn has_note_of(&self, repeat: &ExportedRecord, all: &[ExportedRecord]) -> bool {
        let note = |exported: &ExportedRecord| {
            ["/kind", "/startedOn", "/details/note"]
                .map(|at| exported.record.document.pointer(at).cloned())
        };
        all.iter().any(|it| !self.has(it.record.id) && note(it) == note(repeat))
    }

    /// Copies into an event the codes that only its duplicates of the same day have.
    pub fn complete(&self, kind: &str, event: &mut Value) {
        let day = json!(event.get("startedOn"));
        let Some(Value::Object(details)) = event.get_mut("details") else { return };
        let is_same = |event: &&CareEvent| {
            event.kind == kind && json!(event.started_on) == day && event.withdrawn_on.is_none()
        };
        for repeat in self.0.iter().filter(is_same) {
            for name in ADDED {
                if details.get(name).is_none_or(Value::is_null) {
                    details.insert(name.to_owned(), json!(repeat.details.get(name)));
                }
            }
        }
    }
}
