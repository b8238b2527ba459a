//! Formats codes, dates and values as text for the officers' page, `POLICY.md`.

use chrono::NaiveDate;
use permanence_core::code::snake;
use permanence_core::evaluation::FollowUpKind;
use permanence_core::weekly::long_date;
use permanence_core::{Code, Effect};
use serde_json::Value;

/// Replaces the underscores of a snake-case name with spaces.
pub(super) fn spaced(name: &str) -> String {
    name.replace('_', " ")
}

/// `dueOn` as `due on`.
pub(super) fn uncameled(name: &str) -> String {
    spaced(&snake(name))
}

/// The text with a capital first letter.
pub(super) fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

/// Formats the values of facts and results, with the labels of codes.
pub(super) struct Values<'a>(pub(super) &'a dyn Fn(&Code) -> String);

impl Values<'_> {
    /// A line for a value; for a list of records, a line below it for each record.
    pub(super) fn line(&self, kind: &str, what: &str, value: &Value) -> String {
        let what = capitalised(what);
        match value {
            Value::Array(entries) if entries.iter().any(Value::is_object) => {
                let entries = entries.iter().map(|entry| format!("\n  - {}", self.text(entry)));
                format!("- {kind}: {what}:{}", entries.collect::<String>())
            }
            value => format!("- {kind}: {what}: {}", self.text(value)),
        }
    }

    fn text(&self, value: &Value) -> String {
        match value {
            Value::Null => "none".to_owned(),
            Value::Bool(true) => "yes".to_owned(),
            Value::Bool(false) => "no".to_owned(),
            Value::Number(number) => number.to_string(),
            Value::String(text) => match (text.parse::<NaiveDate>(), Code::new(text.as_str())) {
                (Ok(on), _) => long_date(on),
                (_, Ok(code)) => (self.0)(&code),
                _ => text.clone(),
            },
            Value::Array(entries) if entries.is_empty() => "none".to_owned(),
            Value::Array(entries) => {
                entries.iter().map(|entry| self.text(entry)).collect::<Vec<_>>().join(", ")
            }
            Value::Object(members) => members
                .iter()
                .filter(|(name, value)| !value.is_null() && !is_usual(name, value))
                .map(|(name, value)| format!("{}: {}", uncameled(name), self.text(value)))
                .collect::<Vec<_>>()
                .join("; "),
        }
    }
}

/// Whether a member only says that nothing was assumed.
fn is_usual(name: &str, value: &Value) -> bool {
    name.to_lowercase().ends_with("assumed") && *value == false
}

pub(super) fn effect(effect: Effect) -> &'static str {
    match effect {
        Effect::Flag => "Flagged",
        Effect::Block => "Refused",
        Effect::CreateAction => "To do",
        Effect::Reason => "Reason",
    }
}

/// The name of a kind of task, with its article.
pub(super) fn follow_up(kind: FollowUpKind) -> &'static str {
    match kind {
        FollowUpKind::Action => "an action",
        FollowUpKind::Letter => "a letter",
        FollowUpKind::Record => "a record",
        FollowUpKind::Distribution => "a distribution",
        FollowUpKind::Notice => "a notice",
    }
}

/// What a rule of this mechanism does.
pub(super) fn mechanism(name: &str) -> &'static str {
    match name {
        "due_date" => "the due date, and whether it was met",
        "cut_off" => "the deadline before a sitting",
        "threshold" => "how long something has lasted, and when the limit is reached",
        "must_be_recorded" => "whether a required record exists",
        "checklist" => "what is required, and what is missing",
        "closed_list" => "whether the choice is one that the policy allows",
        "create_actions" => "the next actions, who is responsible for them and when they are due",
        "seats" => "whether the meeting is quorate, and who may chair it",
        "quorum" => "whether the members whom the panel needs are present",
        "same_grade" => "whether each substitute has the same grade as the member",
        "session_of" => "the session for an item, and its chair",
        "sitting_calendar" => "the dates of the panel",
        "every_month" => "whether something happened in each month",
        "target_sitting" => "the sitting at which a case should be heard",
        "slots" => "the time slots of a session",
        "lookup" => "what the policy sets for each situation",
        "recipients" => "who must receive it, and who has not yet",
        "steps" => "the steps in order, and the next one",
        "count" => "how often something happened",
        "requirements" => "whether all conditions are met, with a reason for each that is not",
        "candidates" => "all options that fit the situation",
        "late_papers" => "which papers are late or missing",
        "age_band" => "the child's age group and what applies to it",
        _ => "what the policy requires",
    }
}
