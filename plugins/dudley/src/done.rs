//! Finds what was done by a date, in facts and in lists of completed actions.

use permanence_core::facts::FactValue;
use permanence_plugin::Context;
use permanence_plugin::reading::{entries, member, text, value};

const WHAT: [&str; 3] = ["action", "step", "document"];
const WHEN: [&str; 5] = ["done_on", "completed_on", "sent_on", "received_on", "received_at"];
const WHETHER: [&str; 3] = ["done", "complete", "received"];
const NOT_YET: [&str; 3] = ["open", "outstanding", "not_done"];

/// Whether an entry of a list says that an action was done.
fn says_done(entry: &FactValue, code: &str) -> bool {
    if text(member(entry, &WHAT).unwrap_or(entry)) != Some(code) {
        return false;
    }
    let on = member(entry, &WHEN).and_then(FactValue::as_date);
    let denied = WHETHER.iter().any(|name| entry.member(name) == Some(&FactValue::Boolean(false)));
    let waits =
        member(entry, &["status"]).and_then(text).is_some_and(|status| NOT_YET.contains(&status));
    let no_day =
        on.is_none() && WHEN.iter().any(|name| entry.member(name) == Some(&FactValue::None));
    !denied && !waits && !no_day
}

/// Whether an action was done by the `as_of` date, according to the fact of its name or an entry of `actions_done`.
pub(crate) fn is_done(context: &Context<'_>, action: &str) -> bool {
    value(context, action).is_some_and(FactValue::is_yes)
        || entries(context, "actions_done").into_iter().any(|entry| says_done(entry, action))
}
