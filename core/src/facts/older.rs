//! Translates a fact that a client sends in an older form into its documented form, so that rules see only one form.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{FactType, FactValue};
use crate::code::{Code, FactName};
use crate::condition::says_yes;

/// Older forms in which questions may still give a fact. They are translated when the fact is read, so rules only see
/// the documented form.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct OlderForms {
    /// Older names of members of its records, by the documented name. If a record has several of them, the first with a
    /// value is used.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub members: BTreeMap<FactName, Vec<FactName>>,
    /// Older types of the fact.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub types: Vec<FactType>,
    /// Older types of members of its records, by the documented name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub member_types: BTreeMap<FactName, Vec<FactType>>,
}

/// If several members of an entry can hold a plain answer, these are tried first: the mode of attendance, the outcome,
/// the status and the day.
pub(super) const FOR_A_PLAIN_ANSWER: [&str; 7] =
    ["mode", "attendance_mode", "attendance_type", "outcome", "status", "received_on", "done_on"];

impl OlderForms {
    /// The documented member for an older name, if the record has that member, and the position of the name in the list of older
    /// names.
    pub(super) fn member(
        &self,
        wire: &str,
        has: impl Fn(&FactName) -> bool,
    ) -> Option<(&FactName, usize)> {
        self.members.iter().filter(|(documented, _)| has(documented)).find_map(
            |(documented, older)| {
                let place = older.iter().position(|name| *name == *wire || name.is_camel(wire))?;
                Some((documented, place + 1))
            },
        )
    }
}

/// Translates a value of an older form into the documented type; a value without a counterpart stays unchanged.
pub(super) fn translate(value: FactValue, kind: &FactType) -> FactValue {
    match (kind, value) {
        (_, FactValue::None) => FactValue::None,
        (FactType::Date, FactValue::DateTime(moment)) => FactValue::Date(moment.date()),
        (FactType::Time, FactValue::DateTime(moment)) => FactValue::Time(moment.time()),
        // If a record is sent for a date, the day in the record is used.
        (FactType::Date, FactValue::Record(members)) => members
            .into_values()
            .find(|member| member.as_date().is_some())
            .unwrap_or(FactValue::None),
        // A list of codes means a yes for each of them.
        (FactType::Record(members), FactValue::List(codes))
            if codes.iter().all(|code| code.as_code().is_some()) =>
        {
            let given = || codes.iter().filter_map(FactValue::as_code);
            let is_there = |name: &FactName| given().any(|code| code == name.as_str());
            let there = members.keys().filter(|name| is_there(name));
            FactValue::Record(there.map(|name| (name.clone(), FactValue::Boolean(true))).collect())
        }
        (FactType::OneOf(kinds), value) => {
            let list = kinds.iter().find(|kind| kind.is_list());
            match list.filter(|_| !kinds.iter().any(|kind| holds(kind, &value))) {
                Some(list) => translate(value, list),
                None => value,
            }
        }
        (FactType::List(of), FactValue::List(items)) => {
            FactValue::List(items.into_iter().map(|item| translate(item, of)).collect())
        }
        // Answers by code, `{"a": true, "b": false}`, are the codes answered with yes.
        (FactType::List(of), FactValue::Record(answers)) if matches!(**of, FactType::Code(_)) => {
            FactValue::List(answered(answers).map(|(code, _)| FactValue::Code(code)).collect())
        }
        (FactType::List(of), single) if single.is_answered() => {
            FactValue::List(vec![translate(single, of)])
        }
        (FactType::List(_), _) => FactValue::List(Vec::new()),
        (
            FactType::Entries { key, members, .. }
            | FactType::Dated { key, members }
            | FactType::Keyed { key, members, .. },
            value,
        ) => FactValue::List(entries(value, key, members)),
        (_, value) => value,
    }
}

/// A list of entries, also from a single entry or from answers by code, `{"a": true, "b": false}`.
fn entries(
    value: FactValue,
    key: &FactName,
    members: &BTreeMap<FactName, FactType>,
) -> Vec<FactValue> {
    let is_entry = |record: &BTreeMap<FactName, FactValue>| {
        record.contains_key(key) || record.keys().any(|name| members.contains_key(name))
    };
    match value {
        FactValue::List(items) => items.into_iter().map(|item| keyed(item, key)).collect(),
        FactValue::Record(answers) if !is_entry(&answers) => answered(answers)
            .map(|(code, answer)| {
                let mut entry = BTreeMap::from([(key.clone(), FactValue::Code(code))]);
                let first = FOR_A_PLAIN_ANSWER.iter();
                let first = first.filter_map(|name| members.get_key_value(*name));
                let member = first.chain(members).find(|(_, kind)| holds(kind, &answer));
                if let Some((name, _)) = member.filter(|_| answer != FactValue::Boolean(true)) {
                    entry.insert(name.clone(), answer);
                }
                FactValue::Record(entry)
            })
            .collect(),
        single => vec![keyed(single, key)],
    }
}

/// Wraps a plain entry in a record, under the key.
fn keyed(item: FactValue, key: &FactName) -> FactValue {
    match item {
        FactValue::Record(record) => FactValue::Record(record),
        plain => FactValue::Record(BTreeMap::from([(key.clone(), plain)])),
    }
}

/// The codes that are answered with yes, with their answers.
fn answered(answers: BTreeMap<FactName, FactValue>) -> impl Iterator<Item = (Code, FactValue)> {
    let yes = answers.into_iter().filter(|(_, answer)| says_yes(answer));
    yes.filter_map(|(name, answer)| Some((Code::new(name.as_str()).ok()?, answer)))
}

fn holds(kind: &FactType, value: &FactValue) -> bool {
    match (kind, value) {
        (FactType::OneOf(kinds), value) => kinds.iter().any(|kind| holds(kind, value)),
        (FactType::Date, FactValue::Date(_))
        | (FactType::DateTime, FactValue::DateTime(_))
        | (FactType::Boolean, FactValue::Boolean(_))
        | (FactType::Integer, FactValue::Integer(_))
        | (FactType::Text, FactValue::Text(_))
        | (FactType::Code(_), FactValue::Code(_))
        | (FactType::Answer, _) => true,
        (kind, FactValue::List(_)) => kind.is_list(),
        _ => false,
    }
}
