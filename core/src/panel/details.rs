//! Reads and changes the member `details` of a record as a struct.
//!
//! The field stays JSON, so that values written by a later version are kept. Damaged details are an error, except where a
//! policy or a client chooses the fields: there a value in another format counts as absent.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

/// Reads details; null counts as an empty object.
pub fn read<T: DeserializeOwned>(details: &Value) -> serde_json::Result<T> {
    if details.is_null() { T::deserialize(json!({})) } else { T::deserialize(details) }
}

/// The details, if they can be read as `T`. A store checks this, because the getters of a record cannot report an error.
pub fn readable<T: DeserializeOwned>(details: Value) -> serde_json::Result<Value> {
    read::<T>(&details)?;
    Ok(details)
}

/// Changes details. Those that cannot be read stay as they are.
pub fn edit<T: DeserializeOwned + Serialize>(
    details: &mut Value,
    change: impl FnOnce(&mut T),
) -> serde_json::Result<()> {
    let mut typed = read(details)?;
    change(&mut typed);
    *details = serde_json::to_value(typed)?;
    Ok(())
}
