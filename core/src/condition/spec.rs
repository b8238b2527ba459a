//! The keys of a condition in a rulebook. Short-form keys are converted to long-form tests, and only the long form is
//! serialised.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Condition, Literal, Number, Test, When};
use crate::calendar::Offset;
use crate::code::{Code, FactName};

/// A condition as it is written.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Spec {
    /// All of these hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    all: Option<Vec<Condition>>,
    /// At least one of these holds.
    #[serde(skip_serializing_if = "Option::is_none")]
    any: Option<Vec<Condition>>,
    /// This does not hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    not: Option<Box<Condition>>,
    /// The fact to test, or `as_of` for today. Of a list of facts, one must pass.
    #[serde(skip_serializing_if = "Option::is_none")]
    fact: Option<OneOrMore<FactName>>,
    /// In place of `fact`, under `where` or with `for_each`: a member of the entry. A plain value is the member `entry`.
    #[serde(skip_serializing_if = "Option::is_none")]
    member: Option<FactName>,
    /// Long form: whether nothing is known about it, not even that there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    absent: Option<bool>,
    /// Long form: `true` is `none: false`, and `false` is `recorded: false`.
    #[serde(skip_serializing_if = "Option::is_none")]
    known: Option<bool>,
    /// Long form: whether it has an answer other than no: yes, a day, a text or a code. A later day is not a yes.
    #[serde(skip_serializing_if = "Option::is_none")]
    yes: Option<bool>,
    /// It has this value, or one of these.
    #[serde(skip_serializing_if = "Option::is_none")]
    is: Option<OneOrMore<Literal>>,
    /// Long form: it has a value, and not this one. Unlike `not` with `is`, it fails if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    is_not: Option<Literal>,
    /// Long form: `is` with a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    one_of: Option<Vec<Literal>>,
    /// The list has this code, or one of these.
    #[serde(skip_serializing_if = "Option::is_none")]
    has: Option<OneOrMore<Code>>,
    /// The list has each of these codes.
    #[serde(skip_serializing_if = "Option::is_none")]
    has_all: Option<Vec<Code>>,
    /// Whether a value is on record. This is never unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<bool>,
    /// Whether it is known that there is none. Without any record this is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    none: Option<bool>,
    /// Long form: `has` with one code.
    #[serde(skip_serializing_if = "Option::is_none")]
    contains: Option<Code>,
    /// Long form: one single entry of the list has all these codes, such as a role and its mode of attendance.
    #[serde(skip_serializing_if = "Option::is_none")]
    has_entry: Option<Vec<Code>>,
    /// Long form: the list has this number, or an entry with it under `step`.
    #[serde(skip_serializing_if = "Option::is_none")]
    numbered: Option<i64>,
    /// Long form: an entry of the list has an answer to one of these members, even a no.
    #[serde(skip_serializing_if = "Option::is_none")]
    has_member: Option<Vec<FactName>>,
    /// It is earlier than this day or fact. Of a list, one date must pass.
    #[serde(skip_serializing_if = "Option::is_none")]
    before: Option<When>,
    /// It is that day or earlier.
    #[serde(skip_serializing_if = "Option::is_none")]
    on_or_before: Option<When>,
    /// It is later than that day.
    #[serde(skip_serializing_if = "Option::is_none")]
    after: Option<When>,
    /// It is that day or later.
    #[serde(skip_serializing_if = "Option::is_none")]
    on_or_after: Option<When>,
    /// The number, or the length of the list, is this or more.
    #[serde(skip_serializing_if = "Option::is_none")]
    at_least: Option<Number>,
    /// It is this or less.
    #[serde(skip_serializing_if = "Option::is_none")]
    at_most: Option<Number>,
    /// It is in this period up to today. On 15 June, twelve months begin on 16 June.
    #[serde(skip_serializing_if = "Option::is_none")]
    within_last: Option<Offset>,
    /// Long form: it equals another fact or one of its entries. Capitals make no difference.
    #[serde(skip_serializing_if = "Option::is_none")]
    among: Option<FactName>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(
    untagged,
    expecting = "expected one word in small letters with underscores, or a list such as [one, two]"
)]
#[schemars(inline)]
enum OneOrMore<T> {
    One(T),
    More(Vec<T>),
}

impl<T: Clone> OneOrMore<T> {
    /// A condition that holds if `passes` holds for any of the values.
    fn any(&self, passes: impl Fn(T) -> Condition) -> Condition {
        match self {
            Self::One(one) => passes(one.clone()),
            Self::More(all) => Condition::Any(all.iter().cloned().map(passes).collect()),
        }
    }
}

impl Spec {
    /// Its tests of one fact or member; an empty `all` if it has none.
    fn tests(self, leaf: impl Fn(Test) -> Condition) -> Condition {
        let plain = [
            self.absent.map(Test::Absent),
            self.known.map(Test::Known),
            self.yes.map(Test::Yes),
            self.is.map(|is| match is {
                OneOrMore::One(value) => Test::Is(value),
                OneOrMore::More(values) => Test::OneOf(values),
            }),
            self.is_not.map(Test::IsNot),
            self.one_of.map(Test::OneOf),
            self.contains.map(Test::Contains),
            self.has_entry.map(Test::HasEntry),
            self.numbered.map(Test::Numbered),
            self.has_member.map(Test::HasMember),
            self.before.map(Test::Before),
            self.on_or_before.map(Test::OnOrBefore),
            self.after.map(Test::After),
            self.on_or_after.map(Test::OnOrAfter),
            self.at_least.map(Test::AtLeast),
            self.at_most.map(Test::AtMost),
            self.within_last.map(Test::WithinLast),
            self.among.map(Test::Among),
        ];
        let has = |code: Code| leaf(Test::Contains(code));
        let negated_if = |is_negated: bool, test: Test| match is_negated {
            true => Condition::Not(Box::new(leaf(test))),
            false => leaf(test),
        };
        let mut all: Vec<Condition> = plain.into_iter().flatten().map(&leaf).collect();
        all.extend(self.has.map(|codes| codes.any(has)));
        all.extend(self.has_all.into_iter().flatten().map(has));
        all.extend(self.recorded.map(|is| negated_if(is, Test::Known(false))));
        all.extend(self.none.map(|is| negated_if(is, Test::Known(true))));
        <[Condition; 1]>::try_from(all).map_or_else(Condition::All, |[one]| one)
    }
}

impl TryFrom<Spec> for Condition {
    type Error = &'static str;

    fn try_from(mut spec: Spec) -> Result<Self, Self::Error> {
        if spec.within_last.is_some_and(|period| period.amount <= 0) {
            return Err("within_last needs a period above zero, such as 12 calendar_months");
        }
        if spec.fact.is_some() && spec.member.is_some() {
            return Err("a condition tests either a fact or a member");
        }
        let leaf = if spec.member.is_some() { Self::Member } else { Self::Fact };
        let names = spec.fact.take().or(spec.member.take().map(OneOrMore::One));
        let parts = (spec.all.take(), spec.any.take(), spec.not.take(), names);
        let has_tests = spec != Spec::default();
        match parts {
            (Some(all), None, None, None) if !has_tests => Ok(Self::All(all)),
            (None, Some(any), None, None) if !has_tests => Ok(Self::Any(any)),
            (None, None, Some(not), None) if !has_tests => Ok(Self::Not(not)),
            (None, None, None, Some(names)) if has_tests => {
                Ok(names.any(|name| spec.clone().tests(|test| leaf(name.clone(), test))))
            }
            (None, None, None, Some(_)) => {
                Err("a condition on a fact needs a test such as is, has, recorded or before")
            }
            _ => Err("a condition is one of all, any, not, or a fact with a test"),
        }
    }
}

impl From<Condition> for Spec {
    fn from(condition: Condition) -> Self {
        let mut spec = Self::default();
        let is_member = matches!(condition, Condition::Member(..));
        match condition {
            Condition::All(all) => spec.all = Some(all),
            Condition::Any(any) => spec.any = Some(any),
            Condition::Not(not) => spec.not = Some(not),
            Condition::Fact(name, test) | Condition::Member(name, test) => {
                match is_member {
                    true => spec.member = Some(name),
                    false => spec.fact = Some(OneOrMore::One(name)),
                }
                match test {
                    Test::Absent(absent) => spec.absent = Some(absent),
                    Test::Known(known) => spec.known = Some(known),
                    Test::Yes(yes) => spec.yes = Some(yes),
                    Test::Is(value) => spec.is = Some(OneOrMore::One(value)),
                    Test::IsNot(value) => spec.is_not = Some(value),
                    Test::OneOf(values) => spec.one_of = Some(values),
                    Test::Contains(code) => spec.contains = Some(code),
                    Test::HasEntry(codes) => spec.has_entry = Some(codes),
                    Test::Numbered(number) => spec.numbered = Some(number),
                    Test::HasMember(names) => spec.has_member = Some(names),
                    Test::Before(when) => spec.before = Some(when),
                    Test::OnOrBefore(when) => spec.on_or_before = Some(when),
                    Test::After(when) => spec.after = Some(when),
                    Test::OnOrAfter(when) => spec.on_or_after = Some(when),
                    Test::AtLeast(number) => spec.at_least = Some(number),
                    Test::AtMost(number) => spec.at_most = Some(number),
                    Test::WithinLast(period) => spec.within_last = Some(period),
                    Test::Among(fact) => spec.among = Some(fact),
                }
            }
        }
        spec
    }
}
