//! What version 2.0 adds to the responses about decisions and minutes, and the words that it changes there.

use regex::Regex;
use serde_json::{Value, json};

use crate::support::text;

/// Leaves in a released response and in today's what must be equal.
pub(super) fn align_decisions(path: &str, then: &mut Value, now: &mut Value) {
    without_additions(now);
    let title =
        ["Date of the decision, if after the sitting", "Date of the decision, if it was not today"];
    *then = serde_json::from_str(&then.to_string().replace(title[0], title[1])).unwrap();
    if path.starts_with("/minutes/") {
        // The tag of a draft also covers its text.
        for pointer in ["/etag", "/minutes/etag"] {
            if let Some(Value::String(tag)) = now.pointer_mut(pointer)
                && let Some((version, _)) = tag.split_once('-')
            {
                *tag = format!("{version}\"");
            }
        }
    }
    if then["caseNote"].is_object() {
        align_note(&mut then["caseNote"], &mut now["caseNote"]);
    }
}

/// Takes the new operations, findings and entries out of a response.
fn without_additions(now: &mut Value) {
    let is_new = |it: &Value| {
        let operation = it.get("operation").unwrap_or(it);
        ["setBookingCarers", "sendMinutesBack", "withdrawExceptionReport"]
            .iter()
            .any(|name| operation == name)
            || it["code"] == "carers_not_named"
            || it["kind"] == "earlier_decision"
    };
    match now {
        Value::Array(all) => {
            all.retain(|it| !is_new(it));
            all.iter_mut().for_each(without_additions);
        }
        Value::Object(members) => members.values_mut().for_each(without_additions),
        _ => {}
    }
}

/// The head of a note has other sentences, and no reason for a withdrawal. Its days, its title and its body stay.
fn align_note(then: &mut Value, now: &mut Value) {
    // No panel has ratified an urgent decision when it is made.
    if text(&then["text"]).contains("Decided outside panel") {
        for name in ["title", "outcomeLabel"] {
            then[name] = json!(text(&then[name]).replace("Ratified", "Agreed"));
        }
    }
    let day = Regex::new(r"on \d+ \w+ \d{4}").unwrap();
    for note in [then, now] {
        let whole = text(&note["text"]);
        let (head, body) = whole.split_once("\n\n").unwrap();
        let days: Vec<&str> = day.find_iter(head).map(|it| it.as_str()).collect();
        note["text"] = json!(format!("{days:?} {body}"));
    }
}
