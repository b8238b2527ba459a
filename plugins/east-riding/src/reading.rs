//! Helpers to read a question and its words.

use permanence_core::facts::FactValue;
use permanence_plugin::Context;
use permanence_plugin::reading::text;

/// Whether the question is about a stored child. Only the server states this fact, and it does so for every case.
pub(crate) fn is_stored(context: &Context<'_>) -> bool {
    !context.facts().is_absent("has_social_worker")
}

/// A code or a text, without spaces around it.
pub(crate) fn word(value: &FactValue) -> Option<&str> {
    text(value).map(str::trim)
}
