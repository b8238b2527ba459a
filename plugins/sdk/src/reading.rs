//! Functions with which a coded rule reads a question: facts by name, entries of lists, and members of entries.
//!
//! Clients use different names for the same member, so most functions accept several names and use the first that has an answer.
//! An invalid name is treated as an unknown fact.

use chrono::NaiveDate;
use permanence_core::calendar::Offset;
use permanence_core::facts::FactValue;
use permanence_core::mechanism::Context;
use permanence_core::rulebook::Rule;
use serde_json::Value;

use crate::CodedError;

/// A fact as it was on the `as_of` date.
#[must_use]
pub fn value<'a>(context: &Context<'a>, name: &str) -> Option<&'a FactValue> {
    context.value(name)
}

/// The date of a fact, as it was on the `as_of` date.
#[must_use]
pub fn day(context: &Context<'_>, name: &str) -> Option<NaiveDate> {
    value(context, name).and_then(FactValue::as_date)
}

/// Whether a fact is a date in the future.
#[must_use]
pub fn to_come(context: &Context<'_>, name: &str) -> bool {
    let day = context.facts().date(name);
    day.is_some_and(|day| day > context.as_of())
}

/// The date on which papers are due for the sitting in the question.
#[must_use]
pub fn papers_due_on(context: &Context<'_>) -> Option<NaiveDate> {
    let sitting = context.facts().date("panel_date")?;
    context.panel()?.papers_due_on(sitting)
}

/// The entries of a list that exist on the `as_of` date.
#[must_use]
pub fn entries<'a>(context: &Context<'a>, name: &str) -> Vec<&'a FactValue> {
    context.entries(name)
}

/// Whether a fact is this code, or a list that contains it.
#[must_use]
pub fn contains(context: &Context<'_>, name: &str, code: &str) -> bool {
    let entries = entries(context, name);
    entries.into_iter().any(|entry| text(entry) == Some(code))
}

/// The text of a code or a text; a text may be a code that is in no list.
#[must_use]
pub fn text(value: &FactValue) -> Option<&str> {
    match value {
        FactValue::Code(code) => Some(code.as_str()),
        FactValue::Text(text) => Some(text),
        _ => None,
    }
}

/// An integer.
#[must_use]
pub fn integer(value: &FactValue) -> Option<i64> {
    match value {
        FactValue::Integer(number) => Some(*number),
        _ => None,
    }
}

/// The first of these members of a record that has an answer.
#[must_use]
pub fn member<'a>(entry: &'a FactValue, names: &[&str]) -> Option<&'a FactValue> {
    names.iter().filter_map(|name| entry.member(name)).find(|value| value.is_answered())
}

/// The first of these members that is a date.
#[must_use]
pub fn member_day(entry: &FactValue, names: &[&str]) -> Option<NaiveDate> {
    names.iter().find_map(|name| entry.member(name)?.as_date())
}

/// Who or what an entry of a list is: the entry itself or, for a record, the first of these members that has an answer.
#[must_use]
pub fn named(entry: &FactValue, names: &[&str]) -> Option<Value> {
    match entry {
        FactValue::Record(_) => member(entry, names).map(FactValue::to_json),
        other => Some(other.to_json()),
    }
}

/// A period under `values` of the rule's clauses, so that an officer can change it without changing code.
///
/// It is written as `4 calendar_months` or as `{ offset: 4, unit: calendar_months }`. A dot in the name leads into a record.
///
/// # Errors
/// [`CodedError::Failed`] if no clause of the rule has such a period.
pub fn period(context: &Context<'_>, rule: &Rule, name: &str) -> Result<Offset, CodedError> {
    stated(context, rule, name, "a period", |value| match value.as_str() {
        Some(text) => text.parse().ok(),
        None => format!("{} {}", value.get("offset")?, value.get("unit")?.as_str()?).parse().ok(),
    })
}

/// A whole number under `values` of the rule's clauses, such as `slot_minutes.staying_put`.
///
/// # Errors
/// [`CodedError::Failed`] if no clause of the rule has such a number.
pub fn number(context: &Context<'_>, rule: &Rule, name: &str) -> Result<i64, CodedError> {
    stated(context, rule, name, "a whole number", Value::as_i64)
}

fn stated<T>(
    context: &Context<'_>,
    rule: &Rule,
    name: &str,
    what: &str,
    read: impl Fn(&Value) -> Option<T>,
) -> Result<T, CodedError> {
    let mut clauses = rule.clauses.iter().filter_map(|id| context.policy().clause(id));
    let found = clauses.find_map(|clause| {
        let mut path = name.split('.');
        let value = clause.values.get(path.next()?)?;
        read(path.try_fold(value, |value, member| value.get(member))?)
    });
    found.ok_or_else(|| {
        CodedError::Failed(format!("no clause of the rule has {what} under values.{name}"))
    })
}
