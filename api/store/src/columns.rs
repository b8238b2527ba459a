//! Conversion of codes and times of day to and from columns.

use chrono::NaiveTime;
use permanence_core::Code;

use super::StoreError;

/// Reads a code.
pub fn code(text: String) -> Result<Code, StoreError> {
    Code::new(text).map_err(|_| StoreError::Corrupt("invalid code"))
}

/// Reads a time of day.
pub fn time(text: &str) -> Result<NaiveTime, StoreError> {
    NaiveTime::parse_from_str(text, "%H:%M").map_err(|_| StoreError::Corrupt("invalid time of day"))
}

/// Formats a time of day.
pub fn time_text(time: NaiveTime) -> String {
    time.format("%H:%M").to_string()
}
