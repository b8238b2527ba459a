//! Reads the values of a sync with the code that reads the cells of a file, because both come from the same database.

use chrono::NaiveDate;
use permanence_cases::care_events::kinds::read_values;
use permanence_core::identifier::bare;
use permanence_returns::plain::{Dates, NoDay, cell};
use permanence_service::case_people;
use serde_json::Value;

use super::record::DETAILS;

/// Gives the fields of a child or an event the types of the schema, where a file could have their values.
pub(super) fn read_fields(part: &mut Value) {
    let Value::Object(members) = part else { return };
    members.retain(|name, value| {
        // The padding of a fixed-width column does not count towards the length of a code.
        if let Some(details) = value.as_object_mut().filter(|_| name == DETAILS) {
            read_values(details);
        }
        read_fields(value);
        if value.is_u64() && is_id(name) {
            *value = value.to_string().into();
        }
        let Some(text) = value.as_str() else { return true };
        if !name.ends_with("On") && name != "dateOfBirth" {
            return !bare(text).is_empty();
        }
        let text = cell(text);
        match Dates::UNKNOWN_ORDER.day(&text) {
            Ok(day) => *value = day.to_string().into(),
            Err(cause) => return cause != NoDay::Placeholder && !text.is_empty(),
        }
        true
    });
}

/// `None` for a day that systems write when there is none.
pub(super) fn day(day: NaiveDate) -> Option<NaiveDate> {
    Some(day).filter(|day| Dates::UNKNOWN_ORDER.day(&day.to_string()) != Err(NoDay::Placeholder))
}

/// A worker or a team; `None` for a placeholder.
pub(super) fn id(text: &str) -> Option<String> {
    Some(cell(text).into_owned()).filter(|it| !it.is_empty())
}

fn is_id(member: &str) -> bool {
    ["id", "reference", "socialWorker"].contains(&member)
        || case_people::COLUMNS.iter().any(|(own, _)| *own == member)
}
