//! Normalises the values of a sync with the code that reads the cells of a file.
//! Both come from the same case system, so both have its date formats and its placeholders for "no value".

use chrono::NaiveDate;
use permanence_core::identifier::{bare, owned_id};
use permanence_returns::plain::{self, Dates, NoDay, cell};
use permanence_service::case_people;
use serde_json::Value;

use super::record::DETAILS;

/// Normalises the JSON of a child or an event before validation: converts dates and numeric ids, and drops empty values.
pub(super) fn read_fields(part: &mut Value) {
    let Value::Object(members) = part else { return };
    members.retain(|name, value| {
        if let Some(details) = value.as_object_mut().filter(|_| name == DETAILS) {
            details.iter_mut().for_each(|(name, value)| read_detail(name, value));
        }
        read_fields(value);
        if value.is_u64() && (is_id(name) || name == "sex") {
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

/// Returns the day, or `None` if it is a placeholder that case systems write for "no date".
pub(super) fn day(day: NaiveDate) -> Option<NaiveDate> {
    Some(day).filter(|day| Dates::UNKNOWN_ORDER.day(&day.to_string()) != Err(NoDay::Placeholder))
}

/// Cleans the id of a worker or a team. Returns `None` for a placeholder.
pub(crate) fn id(text: &str) -> Option<String> {
    Some(cell(text).into_owned()).filter(|it| !it.is_empty())
}

/// Returns a person's name, or `None` for a placeholder. A capitalised word such as Nan or Na counts as a name.
pub(super) fn name(text: &str) -> Option<String> {
    let mut letters = bare(text).chars();
    let is_name = letters.next().is_some_and(char::is_uppercase) && letters.all(char::is_lowercase);
    (is_name || !cell(text).is_empty()).then(|| text.to_owned())
}

/// The standard value for a sex if the text is a known code or word, and otherwise the cleaned text.
pub(crate) fn sex(text: &str) -> Option<String> {
    plain::sex(text).map(str::to_owned).or_else(|| id(text))
}

/// Converts one field of an event's details into a form that passes validation. Its meaning is read later, as for any care event.
fn read_detail(name: &str, value: &mut Value) {
    let Some(text) = value.as_str() else { return };
    *value = match name {
        "note" | "timescale" => return,
        "byFormerFosterCarer"
        | "livesWithChild"
        | "ordered"
        | "contingency"
        | "orders"
        | "attended"
            if cell(text).is_empty() =>
        {
            Value::Null
        }
        "byFormerFosterCarer" => plain::code("FOSTER_CARE", text)
            .map_or_else(|| text.into(), |code| (code == "1").into()),
        // The padding of a fixed-width column does not count towards the length of an id.
        _ => owned_id(text).into(),
    };
}

fn is_id(member: &str) -> bool {
    ["id", "reference", "socialWorker"].contains(&member)
        || case_people::COLUMNS.iter().any(|(own, _)| *own == member)
}
