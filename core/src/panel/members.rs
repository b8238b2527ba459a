//! Reads the stored JSON details of a booking, a decision or a task into typed fields, and writes them back. Members that have no
//! field are kept as they are, so that nothing a later version wrote is lost.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

/// The members that no field has taken yet.
pub(super) struct Members {
    pub(super) rest: Map<String, Value>,
    /// Whether a member had the name of a field, but not its format.
    pub(super) has_misfit: bool,
}

impl Members {
    pub(super) const fn new(all: Map<String, Value>) -> Self {
        Self { rest: all, has_misfit: false }
    }

    /// Takes a member out as a field. A member that is null or has another format stays, so that it is written again as it was.
    pub(super) fn take<T: DeserializeOwned>(&mut self, name: &str) -> Option<T> {
        let value = T::deserialize(self.rest.get(name).filter(|it| !it.is_null())?).ok();
        match value {
            Some(_) => drop(self.rest.shift_remove(name)),
            None => self.has_misfit = true,
        }
        value
    }

    /// Like [`Self::take`], for a list or a flag, which is empty or false if it is absent.
    pub(super) fn take_or_default<T: DeserializeOwned + Default>(&mut self, name: &str) -> T {
        self.take(name).unwrap_or_default()
    }
}

/// The stored form: the other members, and each field that has a value.
pub(super) fn stored(
    other: &Map<String, Value>,
    fields: serde_json::Result<Value>,
) -> Map<String, Value> {
    let mut all = other.clone();
    if let Ok(Value::Object(fields)) = fields {
        all.extend(fields.into_iter().filter(|(_, value)| !value.is_null()));
    }
    all
}

/// The stored form, with the fields given as any struct that can be serialised.
pub(super) fn stored_with(
    other: &Map<String, Value>,
    fields: &impl Serialize,
) -> Map<String, Value> {
    stored(other, serde_json::to_value(fields))
}
