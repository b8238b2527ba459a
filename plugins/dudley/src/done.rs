//! Finds what was done by a date, in facts and in lists of completed actions.

use chrono::NaiveDate;
use permanence_core::facts::FactValue;
use permanence_plugin::Context;
use permanence_plugin::reading::{entries, member, text, value};

/// Something that was done, with its date if known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Done(pub Option<NaiveDate>);

const WHAT: [&str; 3] = ["action", "step", "document"];
const WHEN: [&str; 5] = ["done_on", "completed_on", "sent_on", "received_on", "received_at"];
const WHETHER: [&str; 3] = ["done", "complete", "received"];
const NOT_YET: [&str; 3] = ["open", "outstanding", "not_done"];

/// Whether an entry of a list says that an action was done; `None` if it does not.
fn entry(entry: &FactValue, code: &str) -> Option<Done> {
    if text(entry) == Some(code) {
        return Some(Done(None));
    }
    if member(entry, &WHAT).and_then(text) != Some(code) {
        return None;
    }
    let on = member(entry, &WHEN).and_then(FactValue::as_date);
    let denied = WHETHER.iter().any(|name| entry.member(name) == Some(&FactValue::Boolean(false)));
    let waits =
        member(entry, &["status"]).and_then(text).is_some_and(|status| NOT_YET.contains(&status));
    let no_day =
        on.is_none() && WHEN.iter().any(|name| entry.member(name) == Some(&FactValue::None));
    (!denied && !waits && !no_day).then_some(Done(on))
}

/// The action, if it was done by the `as_of` date according to one of these facts or an entry of one of these lists.
pub(crate) fn done(
    context: &Context<'_>,
    facts: &[&str],
    lists: &[&str],
    code: &str,
) -> Option<Done> {
    let by_fact = facts
        .iter()
        .filter_map(|name| value(context, name))
        .filter(|value| value.is_yes())
        .map(|value| Done(value.as_date()));
    let by_list =
        lists.iter().flat_map(|name| entries(context, name)).filter_map(|item| entry(item, code));
    // A date is more precise than a yes.
    by_fact.chain(by_list).min_by_key(|done| (done.0.is_none(), done.0))
}
