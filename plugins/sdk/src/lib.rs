#![doc = include_str!("../README.md")]
#![forbid(unsafe_code)]
#![warn(missing_docs)]

pub mod answering;
pub mod build;
pub mod cases;
mod council;
pub mod export;
pub mod follow_ups;
mod forward;
pub mod gaps;
mod guard;
pub mod links;
pub mod page;
pub mod planted;
pub mod proof;
pub mod reading;
pub mod register;
pub mod typed;

pub use chrono::{self, NaiveDate};
pub use council::{CodedError, CouncilPlugin, RulebookOnly, StartError};
pub use permanence_core::evaluation::{Effect, Finding};
pub use permanence_core::mechanism::Context;
pub use permanence_core::rulebook::{CouncilPolicy, Rule};
pub use permanence_core::{ClauseAnswer, ClauseId, Code, FactName, FactValue};
pub use serde_json;

/// The C interface, which [`export_plugin!`] uses.
pub use permanence_plugin_abi as abi;

include!(concat!(env!("OUT_DIR"), "/versions.rs"));

/// Several things as one text.
fn joined(parts: impl IntoIterator<Item: ToString>, separator: &str) -> String {
    parts.into_iter().map(|part| part.to_string()).collect::<Vec<_>>().join(separator)
}

/// The text of a file. An error names the file.
fn read_text(file: &std::path::Path) -> Result<String, String> {
    std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))
}
