//! The tests that a condition in a rulebook can apply to one fact, such as `is`, `before` and `at_least`, and how each is decided
//! if the fact is unknown.

use std::cmp::Ordering;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::answers::{has_code, is_numbered, says_yes};
use super::moment::{Moment, When};
use super::subject::Subject;
use crate::calendar::Offset;
use crate::code::{Code, FactName};
use crate::facts::FactValue;

/// A test of one fact.
#[derive(Debug, Clone, PartialEq)]
pub enum Test {
    /// Whether it is known and has a value; an empty list or text has none.
    Known(bool),
    /// Whether nothing is known about it, not even that it is none.
    Absent(bool),
    /// Whether it has an answer other than no: yes, a day, a text, a code.
    Yes(bool),
    /// It equals the value.
    Is(Literal),
    /// It is known and differs from the value.
    IsNot(Literal),
    /// It equals one of the values.
    OneOf(Vec<Literal>),
    /// The list contains this code, alone or as a member of an entry; a record of answers by code has a yes under it.
    Contains(Code),
    /// The list has this number, or an entry with it under `step`: a step identified by its position in the clause.
    Numbered(i64),
    /// The list has an entry with an answer to one of these members, even a no; a single record counts as an entry.
    HasMember(Vec<FactName>),
    /// The list has one entry that contains all these codes, such as a role and its mode of attendance.
    HasEntry(Vec<Code>),
    /// An earlier day or moment; for a list one of its days.
    Before(When),
    /// That day or moment, or an earlier one; for a list one of its days.
    OnOrBefore(When),
    /// A later day or moment; for a list one of its days.
    After(When),
    /// That day or moment, or a later one; for a list one of its days.
    OnOrAfter(When),
    /// A number of at least this much; for a list its length.
    AtLeast(Number),
    /// A number of at most this much; for a list its length.
    AtMost(Number),
    /// A day in the period of this length that ends on the day in question; for a list one of its days.
    WithinLast(Offset),
    /// It equals another fact, or an entry of that list; for a list one of its entries does.
    Among(FactName),
}

/// A value written in a rulebook.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum Literal {
    /// Yes or no.
    Boolean(bool),
    /// A whole number.
    Integer(i64),
    /// A date in ISO form.
    Date(NaiveDate),
    /// A code.
    Code(Code),
    /// A text that is not a code, such as the letter of a section.
    Text(String),
}

/// A number to compare with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum Number {
    /// A fixed number.
    Fixed(i64),
    /// The number of a fact.
    Fact(FactName),
}

impl Test {
    pub(super) fn passes(&self, subject: Subject<'_, '_>) -> bool {
        if let Some(passes) = self.of_range(subject) {
            return passes;
        }
        let context = subject.context;
        let today = FactValue::Date(context.as_of());
        let value = if subject.is_today() { Some(&today) } else { subject.value() };
        let known = value.is_some_and(FactValue::is_answered);
        let compared = |when: &When, passes: fn(Ordering) -> bool| {
            when.moment(context).is_some_and(|other| {
                Moment::all(subject).into_iter().any(|moment| passes(moment.compare(other)))
            })
        };
        match self {
            Self::Known(wanted) => known == *wanted,
            Self::Absent(wanted) => subject.is_absent() == *wanted,
            Self::Yes(wanted) => value.is_some_and(FactValue::is_yes) == *wanted,
            Self::Is(literal) => value.is_some_and(|value| literal.equals(value)),
            Self::IsNot(literal) => known && value.is_some_and(|value| !literal.equals(value)),
            Self::OneOf(literals) => {
                value.is_some_and(|value| literals.iter().any(|literal| literal.equals(value)))
            }
            Self::Contains(code) => match value {
                Some(FactValue::Record(answers)) if answers.contains_key(code.as_str()) => {
                    answers.get(code.as_str()).is_some_and(says_yes)
                }
                _ => subject.entries().into_iter().any(|item| has_code(item, code)),
            },
            Self::HasMember(names) => subject.entries().into_iter().any(|entry| {
                let mut members = names.iter().filter_map(|name| entry.member(name.as_str()));
                members.any(FactValue::is_answered)
            }),
            Self::Numbered(number) => {
                subject.entries().into_iter().any(|entry| is_numbered(entry, *number))
            }
            Self::HasEntry(codes) => subject
                .entries()
                .into_iter()
                .any(|item| codes.iter().all(|code| has_code(item, code))),
            Self::Among(fact) => {
                let others = context.entries(fact);
                subject.entries().into_iter().any(|own| others.iter().any(|it| is_same(own, it)))
            }
            Self::Before(when) => compared(when, Ordering::is_lt),
            Self::OnOrBefore(when) => compared(when, Ordering::is_le),
            Self::After(when) => compared(when, Ordering::is_gt),
            Self::OnOrAfter(when) => compared(when, Ordering::is_ge),
            Self::WithinLast(period) => {
                let before = period.back_from(context.as_of());
                let mut days = Moment::all(subject).into_iter().map(Moment::day);
                days.any(|day| Some(day) > before && day <= context.as_of())
            }
            Self::AtLeast(number) => {
                spans(subject, number).is_some_and(|((least, _), (_, most))| least >= most)
            }
            Self::AtMost(number) => {
                spans(subject, number).is_some_and(|((_, most), (least, _))| most <= least)
            }
        }
    }

    /// The result for a count that is only known as a range, if it is the same for every number in the range.
    fn of_range(&self, subject: Subject<'_, '_>) -> Option<bool> {
        let (least, most) = subject.range().filter(|_| subject.is_absent())?;
        let may_be = |it: &Literal| matches!(it, Literal::Integer(n) if (least..=most).contains(n));
        match self {
            Self::Is(literal) => (!may_be(literal)).then_some(false),
            Self::IsNot(literal) => (!may_be(literal)).then_some(true),
            Self::OneOf(literals) => (!literals.iter().any(may_be)).then_some(false),
            Self::Yes(wanted) => (least > 0).then_some(*wanted),
            _ => None,
        }
    }

    /// Whether a missing fact could change the result. Tests for a missing fact, or for an answer other than yes, are
    /// decided by the absence.
    pub(super) fn is_open(&self, subject: Subject<'_, '_>) -> bool {
        match self {
            Self::Absent(_) | Self::Known(false) | Self::Yes(false) => return false,
            Self::AtLeast(number) => {
                if let Some((own, other)) = spans(subject, number) {
                    return own.0 < other.1 && own.1 >= other.0;
                }
            }
            Self::AtMost(number) => {
                if let Some((own, other)) = spans(subject, number) {
                    return own.1 > other.0 && own.0 <= other.1;
                }
            }
            _ if self.of_range(subject).is_some() => return false,
            _ => {}
        }
        // If a derived list may lack entries, a further entry can turn a failure into a pass, but not the reverse.
        let may_grow = |it: Subject<'_, '_>| it.range().is_some() && !self.passes(subject);
        self.subjects(subject).any(|it| it.is_unknown() || may_grow(it))
    }

    /// The subject, and what it is compared with.
    pub(super) fn subjects<'c, 'a>(
        &'c self,
        subject: Subject<'c, 'a>,
    ) -> impl Iterator<Item = Subject<'c, 'a>> {
        let other = self.compared_with().map(|(name, is_member)| {
            let of = if is_member { Subject::member } else { Subject::fact };
            of(name, subject.context)
        });
        std::iter::once(subject).chain(other)
    }

    /// The name of the fact or member that the subject is compared with, and whether it is a member.
    pub(super) fn compared_with(&self) -> Option<(&FactName, bool)> {
        match self {
            Self::Before(when)
            | Self::OnOrBefore(when)
            | Self::After(when)
            | Self::OnOrAfter(when) => {
                when.fact().map(|fact| (fact, false)).or(when.member().map(|name| (name, true)))
            }
            Self::AtLeast(Number::Fact(fact))
            | Self::AtMost(Number::Fact(fact))
            | Self::Among(fact) => Some((fact, false)),
            _ => None,
        }
    }
}

/// The least and the greatest value of a number or a list's length, and of the number that it is compared with.
fn spans(subject: Subject<'_, '_>, with: &Number) -> Option<((i64, i64), (i64, i64))> {
    let other = match with {
        Number::Fixed(number) => (*number, *number),
        Number::Fact(fact) => Subject::fact(fact, subject.context).span()?,
    };
    Some((subject.span()?, other))
}

/// Whether two values are equal. A text equals a code of the same letters, in capitals too.
fn is_same(one: &FactValue, other: &FactValue) -> bool {
    fn words(value: &FactValue) -> Option<&str> {
        match value {
            FactValue::Text(text) => Some(text.trim()),
            other => other.as_code().map(Code::as_str),
        }
    }
    let letters = |text| str::chars(text).flat_map(char::to_lowercase);
    match (words(one), words(other)) {
        (Some(one), Some(other)) => letters(one).eq(letters(other)),
        _ => one == other,
    }
}

impl Literal {
    pub(crate) fn value(&self) -> FactValue {
        match self {
            Self::Boolean(answer) => FactValue::Boolean(*answer),
            Self::Integer(number) => FactValue::Integer(*number),
            Self::Date(day) => FactValue::Date(*day),
            Self::Code(code) => FactValue::Code(code.clone()),
            Self::Text(text) => FactValue::Text(text.clone()),
        }
    }

    fn equals(&self, value: &FactValue) -> bool {
        match (self, value) {
            (Self::Boolean(one), FactValue::Boolean(two)) => one == two,
            (Self::Integer(one), FactValue::Integer(two)) => one == two,
            (Self::Date(one), FactValue::Date(two)) => one == two,
            (Self::Code(one), FactValue::Code(two)) => one == two,
            (Self::Code(one), FactValue::Text(two)) => one.as_str() == two,
            (Self::Text(one), FactValue::Text(two)) => one == two,
            _ => false,
        }
    }
}
