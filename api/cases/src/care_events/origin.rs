//! The server's own member in the details of an imported event: where it is from and, after a correction, what its source gave,
//! so that the same mistake in another source can be recognised.
//!
//! Imports and lists look at it for every event, so it is read in place.

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::record::CareEvent;

/// The member of the details that says where an imported event is from.
pub const SOURCE: &str = "source";
/// Members of that source; all but the last are those of [`permanence_core::care::Source`].
const YEARS: &str = "years";
const KNOWN_ON: &str = "knownOn";
const UNCORRECTED: &str = "uncorrected";

/// The members of an event that a user can correct.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Content {
    started_on: Option<NaiveDate>,
    ended_on: Option<NaiveDate>,
    withdrawn_on: Option<NaiveDate>,
    details: Map<String, Value>,
}

impl CareEvent {
    /// Date of the extract that contained the record.
    pub(crate) fn known_on(&self) -> Option<NaiveDate> {
        self.of_source(KNOWN_ON)?.as_str()?.parse().ok()
    }

    /// Replaces that date, if the event has one.
    pub(crate) fn set_known_on(&mut self, day: NaiveDate) {
        if let Some(known_on) = self.details.get_mut(SOURCE).and_then(|it| it.get_mut(KNOWN_ON)) {
            *known_on = json!(day);
        }
    }

    /// Whether it has another key or other collection years than the stored event, or comes from an earlier extract.
    pub fn has_moved_from(&self, stored: &Self) -> bool {
        let [day, stored_day] = [self, stored].map(|it| it.of_source(KNOWN_ON)?.as_str());
        self.of_source(YEARS) != stored.of_source(YEARS)
            || day < stored_day
            || self.source_key != stored.source_key
    }

    /// The event as its source gave it; `None` if no user has corrected it.
    pub(crate) fn uncorrected(&self) -> Option<Self> {
        let Content { started_on, ended_on, withdrawn_on, mut details } =
            Content::deserialize(self.of_source(UNCORRECTED)?).ok()?;
        details.insert(SOURCE.to_owned(), self.details.get(SOURCE)?.clone());
        Some(Self { started_on, ended_on, withdrawn_on, details: details.into(), ..self.clone() })
    }

    /// Notes what the source gave, if this is an imported event and differs from it.
    pub fn note_uncorrected(&mut self, given: &Self) {
        let (given, own) = (given.content(), self.content());
        let Some(Value::Object(source)) = self.details.get_mut(SOURCE) else { return };
        if given == own {
            source.shift_remove(UNCORRECTED);
        } else {
            source.insert(UNCORRECTED.to_owned(), json!(given));
        }
    }

    /// Whether both have the same note of what the source gave.
    pub fn has_same_uncorrected(&self, other: &Self) -> bool {
        self.of_source(UNCORRECTED) == other.of_source(UNCORRECTED)
    }

    fn of_source(&self, name: &str) -> Option<&Value> {
        self.details.get(SOURCE)?.get(name)
    }

    fn content(&self) -> Content {
        let mut details = self.details.as_object().cloned().unwrap_or_default();
        details.retain(|name, _| name != SOURCE && name != "note");
        let Self { started_on, ended_on, withdrawn_on, .. } = *self;
        Content { started_on, ended_on, withdrawn_on, details }
    }
}
