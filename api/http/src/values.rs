//! Conversions of small values that many requests and responses share: codes, times of day, counts and reasons.

use chrono::NaiveTime;
use permanence_api_macros::dto;
use permanence_core::Code;
use serde_json::{Map, Value};

use crate::problem::{FieldError, Problem};
use crate::{Patch, Reply};

pub fn code(pointer: &str, text: &str) -> Reply<Code> {
    Code::new(text).map_err(|fault| invalid(pointer, "invalid_value", fault.expected))
}

pub fn optional_code(pointer: &str, text: Option<&String>) -> Reply<Option<Code>> {
    text.map(|text| code(pointer, text)).transpose()
}

pub fn codes(pointer: &str, texts: &[String]) -> Reply<Vec<Code>> {
    texts
        .iter()
        .enumerate()
        .map(|(index, text)| code(&format!("{pointer}/{index}"), text))
        .collect()
}

/// Parses an optional time of day from the request body. Many clients add the seconds, which must be zero.
pub fn time(pointer: &str, text: Option<&String>) -> Reply<Option<NaiveTime>> {
    let read = |text: &String| {
        let with_seconds = |_| NaiveTime::parse_from_str(text, "%H:%M:00");
        NaiveTime::parse_from_str(text, "%H:%M").or_else(with_seconds).map_err(|_| {
            let message = "The value must be a time of day in the format HH:MM, for example 13:30.";
            invalid(pointer, "invalid_value", message)
        })
    };
    text.map(read).transpose()
}

/// A time of day in the format of the API.
pub fn time_text(time: Option<NaiveTime>) -> Option<String> {
    time.map(|time| time.format("%H:%M").to_string())
}

/// Codes in the format of the API.
pub fn texts<T: ToString>(codes: &[T]) -> Vec<String> {
    codes.iter().map(T::to_string).collect()
}

/// A count in the format of the API; no council has enough records to exceed it.
pub fn number(counted: usize) -> u32 {
    u32::try_from(counted).unwrap_or(u32::MAX)
}

/// Reads a member of a patch that cannot be cleared: null is an error.
pub fn kept<T>(pointer: &str, patch: Patch<T>) -> Reply<Option<T>> {
    match patch {
        Patch::Absent => Ok(None),
        Patch::Value(value) => Ok(Some(value)),
        Patch::Null => {
            Err(invalid(pointer, "required", "This field is required and cannot be set to null."))
        }
    }
}

/// Reason for a change.
#[dto(input)]
#[schema(as = ChangeReason)]
pub struct Reason {
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "The carers asked for more time.")]
    pub reason: String,
}

fn invalid(pointer: &str, code: &str, message: &str) -> Problem {
    Problem::invalid(vec![FieldError::body(pointer, code, message)])
}

/// Prepares a rulebook's JSON Schema for a front end. `$schema` is removed, because a form library's validator may refuse the
/// draft that it names.
pub fn form_schema(schema: &Map<String, Value>) -> Value {
    let mut schema = schema.clone();
    schema.shift_remove("$schema");
    let mut schema = Value::Object(schema);
    crate::fixed_fields::mark(&mut schema);
    schema
}
