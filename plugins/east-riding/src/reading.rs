//! Helpers to read members of records and words.

use permanence_core::facts::FactValue;
use permanence_plugin::Context;
use permanence_plugin::reading::text;

/// The first of these members in a fact that is a record, such as `{adoption_panel: {starts_at: 09:30}}`.
pub(crate) fn member_of<'a>(
    context: &Context<'a>,
    record: &str,
    members: &[&str],
) -> Option<&'a FactValue> {
    let record = context.facts().get(record)?;
    members.iter().find_map(|name| record.member(name))
}

/// Whether the question is about a stored child. Only the server states this fact, and it does so for every case.
pub(crate) fn is_stored(context: &Context<'_>) -> bool {
    !context.facts().is_absent("has_social_worker")
}

/// A code or a text, without spaces around it.
pub(crate) fn word(value: &FactValue) -> Option<&str> {
    text(value).map(str::trim)
}
