//! Helpers to read facts and roles of entries.

use permanence_core::facts::FactValue;
use permanence_plugin::Context;
use permanence_plugin::reading::{member, text, value};

/// The code of a fact, or its text if it is written like a code.
pub(crate) fn word<'a>(context: &Context<'a>, name: &str) -> Option<&'a str> {
    value(context, name).and_then(text)
}

/// Whether a fact has an answer other than no.
pub(crate) fn yes(context: &Context<'_>, name: &str) -> bool {
    value(context, name).is_some_and(FactValue::is_yes)
}

/// Whether a fact is unknown, or known to be none.
pub(crate) fn unknown(context: &Context<'_>, name: &str) -> bool {
    !value(context, name).is_some_and(FactValue::is_answered)
}

/// The role of an entry: the code itself, or the member `role`.
pub(crate) fn role(entry: &FactValue) -> Option<&str> {
    text_or_member(entry, "role")
}

/// The text of an entry or, for a record, of this member.
pub(crate) fn text_or_member<'a>(entry: &'a FactValue, name: &str) -> Option<&'a str> {
    text(entry).or_else(|| member(entry, &[name]).and_then(text))
}

/// Whether the facts are those of a stored child: the server then says how far its sources reach.
pub(crate) fn is_stored(context: &Context<'_>) -> bool {
    !context.facts().is_absent("facts_known_to")
}

/// The papers of the question. For a stored booking, only the last version of each paper counts.
pub(crate) fn papers<'a>(context: &Context<'a>, mut all: Vec<&'a FactValue>) -> Vec<&'a FactValue> {
    if is_stored(context) {
        let mut seen = Vec::new();
        all.reverse();
        all.retain(|paper| {
            let document = paper.member("document");
            let is_last = !seen.contains(&document);
            seen.push(document);
            is_last
        });
    }
    all
}
