//! Metadata in the details of an imported care event: its source and its ids there. After a correction it also has the
//! source's original values, so that the same mistake can be recognised in another source.
//!
//! Imports and lists need it for every event, so it is read without copying.

use chrono::NaiveDate;
use permanence_core::care::CollectionYear;
use permanence_core::case::EXTERNAL_REFS;
use permanence_core::identifier;
use permanence_service::external::record::{ExternalRef, refs_in};
use permanence_service::fact_sheet::local_day;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::record::CareEvent;

/// The member of the details that says where an imported event is from.
pub const SOURCE: &str = "source";
/// Members of the `source` object. The first three are the fields of [`permanence_core::care::Source`].
const YEARS: &str = "years";
const KNOWN_ON: &str = "knownOn";
const ID: &str = "id";
const UNCORRECTED: &str = "uncorrected";
/// A member of the details that users add to an event without contradicting its source.
pub const NOTE: &str = "note";

/// The members of an event that a user can correct.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Content {
    started_on: Option<NaiveDate>,
    ended_on: Option<NaiveDate>,
    withdrawn_on: Option<NaiveDate>,
    details: Map<String, Value>,
}

/// Adds the ids that other systems have for an event to its details, and the note that came with them.
pub fn add_refs(details: &mut Map<String, Value>, refs: &[ExternalRef]) {
    if !refs.is_empty() {
        let mut source = Map::from_iter([(EXTERNAL_REFS.to_owned(), json!(refs))]);
        source.extend(details.get(NOTE).map(|note| (NOTE.to_owned(), note.clone())));
        details.insert(SOURCE.to_owned(), source.into());
    }
}

/// The beginning of the key of each event that a sync has sent under this id of a child.
#[must_use]
pub fn sync_key(child: &ExternalRef) -> String {
    format!("sync:{}:{}:", child.system, json!(child.id))
}

impl CareEvent {
    /// Whether a sync sent this event under this external id of a child.
    pub fn is_synced_under(&self, child: &ExternalRef) -> bool {
        self.source_key.as_ref().is_some_and(|key| key.starts_with(&sync_key(child)))
    }

    /// The event's ids in other systems. For an imported row, the kind of import serves as the system's name.
    pub fn external_refs(&self) -> Vec<ExternalRef> {
        let mut refs = self.details.get(SOURCE).map(refs_in).unwrap_or_default();
        let imported = self.of_source(ID).and_then(Value::as_str);
        refs.extend(imported.map(|id| ExternalRef { system: self.source.clone(), id: id.into() }));
        refs
    }

    /// The event's id in another system, without padding.
    pub fn id_in(&self, system: &str) -> Option<&str> {
        let mut refs = self.of_source(EXTERNAL_REFS)?.as_array()?.iter();
        refs.find(|it| it.get("system").is_some_and(|it| it == system))?
            .get(ID)?
            .as_str()
            .map(identifier::id)
    }

    /// The event as another system last sent it, with that system's note.
    pub fn as_sent(&self) -> Self {
        let mut sent = self.uncorrected().unwrap_or_else(|| self.clone());
        if let Value::Object(details) = &mut sent.details {
            details.shift_remove(NOTE);
            details.extend(self.of_source(NOTE).map(|note| (NOTE.to_owned(), note.clone())));
        }
        sent
    }

    /// Date of the extract that contained the record.
    pub(crate) fn known_on(&self) -> Option<NaiveDate> {
        self.of_source(KNOWN_ON)?.as_str()?.parse().ok()
    }

    /// The date of the first return or extract that had the record, or the day on which it was stored if that is
    /// earlier.
    pub(crate) fn first_seen_on(&self) -> NaiveDate {
        let year =
            self.of_source(YEARS).and_then(|it| CollectionYear::deserialize(it.get(0)?).ok());
        let of_files = year.map(CollectionYear::last_day).into_iter().chain(self.known_on());
        of_files.fold(local_day(self.created_at), NaiveDate::min)
    }

    /// Whether the return of this year has the record.
    pub(crate) fn is_in_return_of(&self, year: CollectionYear) -> bool {
        self.of_source(YEARS).and_then(Value::as_array).is_some_and(|it| it.contains(&json!(year)))
    }

    /// Replaces the date of the extract that contained the record, if the event has such a date.
    pub(crate) fn set_known_on(&mut self, day: NaiveDate) {
        if let Some(known_on) = self.details.get_mut(SOURCE).and_then(|it| it.get_mut(KNOWN_ON)) {
            *known_on = json!(day);
        }
    }

    /// Whether the event's source metadata differs from that of `stored`: it has another key, other ids or other
    /// collection years, or comes from an earlier extract.
    pub fn has_moved_from(&self, stored: &Self) -> bool {
        let [day, stored_day] = [self, stored].map(|it| it.of_source(KNOWN_ON)?.as_str());
        [YEARS, EXTERNAL_REFS, NOTE].iter().any(|it| self.of_source(it) != stored.of_source(it))
            || day < stored_day
            || self.source_key != stored.source_key
    }

    /// The event as its source gave it; `None` if no user has corrected it.
    pub fn uncorrected(&self) -> Option<Self> {
        let Content { started_on, ended_on, withdrawn_on, mut details } =
            Content::deserialize(self.of_source(UNCORRECTED)?).ok()?;
        details.insert(SOURCE.to_owned(), self.details.get(SOURCE)?.clone());
        Some(Self { started_on, ended_on, withdrawn_on, details: details.into(), ..self.clone() })
    }

    /// Keeps the source's original values, `given`, in an imported event that differs from them.
    pub fn note_uncorrected(&mut self, given: &Self) {
        let (given, own) = (given.content(), self.content());
        let Some(Value::Object(source)) = self.details.get_mut(SOURCE) else { return };
        if given == own {
            source.shift_remove(UNCORRECTED);
        } else {
            source.insert(UNCORRECTED.to_owned(), json!(given));
        }
    }

    /// Whether both events keep the same original values of their source.
    pub fn has_same_uncorrected(&self, other: &Self) -> bool {
        self.of_source(UNCORRECTED) == other.of_source(UNCORRECTED)
    }

    fn of_source(&self, name: &str) -> Option<&Value> {
        self.details.get(SOURCE)?.get(name)
    }

    fn content(&self) -> Content {
        let mut details = self.details.as_object().cloned().unwrap_or_default();
        details.retain(|name, _| name != SOURCE && name != NOTE);
        let Self { started_on, ended_on, withdrawn_on, .. } = *self;
        Content { started_on, ended_on, withdrawn_on, details }
    }
}
