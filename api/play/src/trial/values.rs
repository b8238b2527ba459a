//! Random values of facts, for the trial of a clause. The codes and numbers that a clause names come up often, so that its rare cases do too.

use chrono::{NaiveDate, NaiveTime, TimeDelta};
use fastrand::Rng;
use itertools::Itertools as _;
use permanence_core::care::{CodedValue as _, LegalStatus, Placement};
use permanence_core::contract::fact;
use permanence_core::facts::{FactType, FactValue};
use permanence_core::rulebook::Policy;
use permanence_core::{Code, FactName};
use serde_json::Value;

pub(super) struct RandomValues<'a> {
    pub policy: &'a Policy,
    pub random: Rng,
    pub as_of: NaiveDate,
    words: Vec<Code>,
    numbers: Vec<i64>,
}

impl<'a> RandomValues<'a> {
    /// `named` is the JSON of the rules whose words are preferred.
    pub fn new(policy: &'a Policy, as_of: NaiveDate, named: &Value) -> Self {
        let (mut words, mut numbers, mut left) = (Vec::new(), vec![1], vec![named]);
        while let Some(value) = left.pop() {
            words.extend(value.as_str().and_then(|word| Code::new(word).ok()));
            numbers.extend(value.as_i64());
            left.extend(value.as_array().into_iter().flatten());
            left.extend(value.as_object().into_iter().flat_map(|it| it.values()));
        }
        // `panel` and `chair` are roles too, but a rule that has these words means the facts.
        words.retain(|word| word != fact::PANEL && word != fact::CHAIR);
        words.sort();
        words.dedup();
        Self { policy, random: Rng::with_seed(0), as_of, words, numbers }
    }

    /// A value of a fact; `None` if it is to be unknown.
    pub fn of(&mut self, name: &FactName) -> Option<FactValue> {
        let fact = self.policy.dictionary().get(name.as_str())?;
        match (name.as_str(), self.random.u8(..8)) {
            (fact::AGE, _) => None,
            (fact::DECIDED_BY, 1..) => self.code(Some("roles")).map(FactValue::Code),
            (_, 0) => None,
            (_, 1) => Some(FactValue::None),
            (_, 2 | 3) if fact.planned && fact.kind == FactType::Date => {
                Some(FactValue::Date(self.as_of + (self.as_of - self.day())))
            }
            _ => self.of_type(&fact.kind),
        }
    }

    fn of_type(&mut self, kind: &FactType) -> Option<FactValue> {
        Some(match kind {
            FactType::Date | FactType::Month | FactType::MonthEnd => FactValue::Date(self.day()),
            FactType::DateTime => FactValue::DateTime(self.day().and_time(self.time()?)),
            FactType::Time => FactValue::Time(self.time()?),
            FactType::Boolean | FactType::Answer => FactValue::Boolean(self.random.bool()),
            FactType::Integer => FactValue::Integer(self.number()?),
            FactType::Text => FactValue::Text(self.code(None)?.to_string()),
            FactType::Code(list) => FactValue::Code(self.code(list.as_ref().map(Code::as_str))?),
            FactType::OneOf(kinds) => {
                return self.random.choice(kinds).and_then(|it| self.of_type(it));
            }
            FactType::Record(members) => {
                let member = |(name, kind): (&FactName, &FactType)| {
                    Some((name.clone(), self.of_type(kind)?))
                };
                FactValue::Record(members.iter().filter_map(member).collect())
            }
            FactType::List(entry) => self.list(entry)?,
            _ => self.list(&FactType::Record(kind.members()))?,
        })
    }

    fn list(&mut self, entry: &FactType) -> Option<FactValue> {
        let length = self.number()?.clamp(0, 12) * self.random.i64(1..4);
        Some(FactValue::List((0..length).filter_map(|_| self.of_type(entry)).collect()))
    }

    /// The codes of a list that the rules name.
    pub fn named(&self, list: Option<&str>) -> Vec<Code> {
        let list = list.and_then(|name| self.policy.dictionary().vocabulary().lists().get(name));
        let is_in_list = |word: &&Code| list.is_none_or(|it| it.codes.contains_key(*word));
        self.words.iter().filter(is_in_list).cloned().collect()
    }

    /// The legal statuses that the rules name.
    pub fn statuses(&self) -> Vec<LegalStatus> {
        let named = LegalStatus::ALL.iter().copied().filter(|it| self.names(it.fact()));
        named.unique_by(|it| it.fact()).collect()
    }

    /// The placements of the kinds that the rules name.
    pub fn placements(&self) -> Vec<Placement> {
        Placement::ALL
            .iter()
            .copied()
            .filter(|it| it.group().fact().is_some_and(|kind| self.names(kind)))
            .collect()
    }

    pub fn names(&self, word: &str) -> bool {
        self.words.iter().any(|it| it == word)
    }

    pub fn code(&mut self, list: Option<&str>) -> Option<Code> {
        let named = self.named(list);
        match list.and_then(|name| self.policy.dictionary().vocabulary().lists().get(name)) {
            Some(all) if named.is_empty() || self.random.u8(..3) == 0 => {
                self.random.choice(all.codes.keys()).cloned()
            }
            _ => self.random.choice(named),
        }
    }

    pub fn number(&mut self) -> Option<i64> {
        Some(self.random.choice(&self.numbers)?.saturating_add(self.random.i64(-1..=1)))
    }

    /// A day of the last days, months or years.
    pub fn day(&mut self) -> NaiveDate {
        let most = 1 << self.random.u8(2..14);
        self.days_ago(most)
    }

    pub fn days_ago(&mut self, most: i64) -> NaiveDate {
        self.as_of - TimeDelta::days(self.random.i64(0..most))
    }

    fn time(&mut self) -> Option<NaiveTime> {
        NaiveTime::from_hms_opt(self.random.u32(8..18), 0, 0)
    }
}

/// A value as an example shows it.
pub(super) fn worded(value: &FactValue) -> String {
    match value {
        _ if !value.is_answered() => "none".to_owned(),
        FactValue::List(entries) => entries.iter().map(worded).join(", "),
        FactValue::Record(members) => match members.get(fact::ROLE).or(members.get(fact::DOCUMENT))
        {
            Some(main) => worded(main),
            None => members.values().map(worded).join(" "),
        },
        _ => value.to_json().to_string().replace('"', ""),
    }
}
