//! Keeps with a corrected event what its source gave, so that the same mistake in another source can be recognised.

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::record::CareEvent;

/// The member of the details that says where an imported event is from.
const SOURCE: &str = "source";
/// The member of that source.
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
    /// The event as its source gave it; `None` if no user has corrected it.
    pub(crate) fn uncorrected(&self) -> Option<Self> {
        let Content { started_on, ended_on, withdrawn_on, mut details } =
            Content::deserialize(self.note()?).ok()?;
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
        self.note() == other.note()
    }

    fn note(&self) -> Option<&Value> {
        self.details.get(SOURCE)?.get(UNCORRECTED)
    }

    fn content(&self) -> Content {
        let mut details = self.details.as_object().cloned().unwrap_or_default();
        details.retain(|name, _| name != SOURCE && name != "note");
        let Self { started_on, ended_on, withdrawn_on, .. } = *self;
        Content { started_on, ended_on, withdrawn_on, details }
    }
}
