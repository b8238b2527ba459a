//! Interprets the entries of a list and the answers on a form for conditions: which code an entry has, and whether an answer
//! counts as a yes.

use std::collections::BTreeMap;

use crate::code::{Code, FactName};
use crate::facts::FactValue;

/// Whether an entry of a list is this code, or a record that contains it.
pub(crate) fn has_code(item: &FactValue, code: &Code) -> bool {
    match item {
        FactValue::Code(own) => own == code,
        FactValue::Text(own) => own == code.as_str(),
        FactValue::Record(members) => {
            // A person does not count as present only because a substitute came for them.
            members
                .iter()
                .filter(|(name, _)| **name != *"substitute_for")
                .any(|(_, member)| member.as_code() == Some(code))
                && !says_no(members)
        }
        _ => false,
    }
}

/// Whether an entry of a list is this number, or a record of the step with this number.
pub(crate) fn is_numbered(entry: &FactValue, number: i64) -> bool {
    let number = FactValue::Integer(number);
    match entry {
        FactValue::Record(members) => members.get("step") == Some(&number) && !says_no(members),
        plain => *plain == number,
    }
}

/// Codes that mean that an item is not there or not done yet.
const NOT_YET: [&str; 9] = [
    "absent",
    "apologies",
    "deferred",
    "missing",
    "not_considered",
    "not_consulted",
    "not_done",
    "open",
    "outstanding",
];

/// Whether an answer is something other than no or not yet.
pub(crate) fn says_yes(value: &FactValue) -> bool {
    value.is_yes()
        && !is_not_yet(value)
        && !matches!(value, FactValue::Record(members) if none_without_reason(members))
}

/// Whether a record says that there is none, or that none is needed, without a reason.
fn none_without_reason(members: &BTreeMap<FactName, FactValue>) -> bool {
    let is = |name: &str, answer: bool| members.get(name) == Some(&FactValue::Boolean(answer));
    let status = members.get("status").and_then(FactValue::as_code);
    let none = is("needed", false)
        || is("none", true)
        || status.is_some_and(|status| ["none", "not_needed"].contains(&status.as_str()));
    let why = ["reason", "reasons"].iter().filter_map(|name| members.get(*name));
    none && !why.into_iter().any(FactValue::is_answered)
}

/// Whether a record says that its item is not there yet: `{document, complete: false}`,
/// `{document, received_on: null}`, `{part, outcome: deferred}`, `{route, status: null}`.
pub(crate) fn says_no(members: &BTreeMap<FactName, FactValue>) -> bool {
    const SAYING: [&str; 20] = [
        "agreed",
        "approved",
        "attended",
        "complete",
        "completed",
        "confirmed",
        "considered",
        "consulted",
        "covered",
        "decided",
        "done",
        "given",
        "held",
        "met",
        "notified",
        "present",
        "received",
        "sent",
        "signed",
        "uploaded",
    ];
    const DAYS: [(&str, &str); 6] = [
        ("consulted_on", "consulted_at"),
        ("decided_on", "decided_at"),
        ("done_on", "completed_on"),
        ("received_on", "received_at"),
        ("sent_on", "sent_at"),
        ("signed_on", "signed_at"),
    ];
    // An item that does not apply is not required: `{role, consulted: false, status: not_applicable}`.
    let status = members.get("status").and_then(FactValue::as_code);
    if status.is_some_and(|status| *status == "not_applicable") {
        return false;
    }
    let no = |name: &str| match members.get(name) {
        Some(FactValue::Boolean(answer)) => !answer,
        Some(FactValue::None) => true,
        _ => false,
    };
    let not_yet = |name: &str| members.get(name).is_some_and(is_not_yet);
    let no_day = |(one, other): (&str, &str)| {
        let days = [members.get(one), members.get(other)];
        days.contains(&Some(&FactValue::None))
            && days.iter().flatten().all(|day| !day.is_answered())
    };
    let none = |name: &str| members.get(name) == Some(&FactValue::None);
    let dayless = || !members.values().any(|member| member.as_date().is_some());
    SAYING.into_iter().any(no)
        || ["attended", "decision", "outcome", "status"].into_iter().any(not_yet)
        || ["decision", "outcome"].into_iter().any(none)
        || (none("status") && dayless())
        || DAYS.into_iter().any(no_day)
}

fn is_not_yet(value: &FactValue) -> bool {
    value.as_code().is_some_and(|code| NOT_YET.contains(&code.as_str()))
}
