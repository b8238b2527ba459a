//! Finds texts that state a different period from the one that their rule applies.

use std::collections::BTreeSet;

use serde::Serialize;
use serde_json::Value;

use super::Checker;
use crate::calendar::{Offset, Pattern, Unit};
use crate::mechanism::Mechanism;
use crate::rulebook::{Clause, Derived, Rule, Rulebook};

const SMALL: [&str; 19] = [
    "one",
    "two",
    "three",
    "four",
    "five",
    "six",
    "seven",
    "eight",
    "nine",
    "ten",
    "eleven",
    "twelve",
    "thirteen",
    "fourteen",
    "fifteen",
    "sixteen",
    "seventeen",
    "eighteen",
    "nineteen",
];
const TENS: [&str; 8] =
    ["twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"];

/// A period in a text.
struct PeriodInText<'a> {
    words: &'a str,
    offset: Offset,
    /// Whether it says "days" alone, which can be calendar days or working days.
    is_vague: bool,
}

/// The periods that a text names in digits or words, such as "ten working days". Days are calendar days unless the text says
/// otherwise. An age is not a period.
#[must_use]
pub fn periods_in(text: &str) -> Vec<Offset> {
    named_in(text).into_iter().map(|named| named.offset).collect()
}

fn named_in(text: &str) -> Vec<PeriodInText<'_>> {
    // Each word in small letters, with its start and end.
    let mut words: Vec<(String, usize, usize)> = Vec::new();
    let mut start = 0;
    for part in text.split_inclusive([' ', '-', '\n', '_']) {
        let word = part.trim_matches(|letter: char| !letter.is_alphanumeric());
        let from = start + part.find(word).unwrap_or(0);
        words.push((word.to_lowercase(), from, from + word.len()));
        start += part.len();
    }
    let word = |at: usize| words.get(at).map_or("", |(word, ..)| word.as_str());
    let mut found = Vec::new();
    let mut at = 0;
    while at < words.len() {
        let first = at;
        at += 1;
        let Some(mut amount) = number(word(first)) else { continue };
        if TENS.contains(&word(first))
            && let Some(ones) = number(word(at)).filter(|ones| *ones < 10)
        {
            (amount, at) = (amount + ones, at + 1);
        }
        let kind = word(at);
        let last = at + usize::from(["working", "business", "calendar", "clear"].contains(&kind));
        let unit = match word(last) {
            "day" | "days" if ["working", "business"].contains(&kind) => Unit::WorkingDays,
            "day" | "days" => Unit::CalendarDays,
            "week" | "weeks" | "weekly" => Unit::Weeks,
            "month" | "months" | "monthly" => Unit::CalendarMonths,
            "year" | "years" => Unit::Years,
            _ => continue,
        };
        let before = first.checked_sub(1).map_or("", word);
        let is_age = before == "aged"
            || (before == "under" && unit == Unit::Years)
            || ["old", "olds"].contains(&word(last + 1))
            || (word(last + 1), word(last + 2)) == ("of", "age");
        let span = words.get(first).zip(words.get(last));
        if let Some(words) =
            span.and_then(|(first, last)| text.get(first.1..last.2)).filter(|_| !is_age)
        {
            let is_vague = unit == Unit::CalendarDays && kind != "calendar";
            found.push(PeriodInText { words, offset: Offset { amount, unit }, is_vague });
        }
    }
    found
}

fn number(word: &str) -> Option<i32> {
    let small = SMALL.iter().zip(1..).chain(TENS.iter().zip((20..).step_by(10)));
    let named = small.into_iter().find(|(known, _)| **known == word).map(|(_, number)| number);
    named.or_else(|| word.parse().ok()).filter(|number| (1..=10_000).contains(number))
}

/// The length of a period in the smallest unit that it can be written in, whether it runs forwards or backwards.
fn length(offset: Offset) -> (i64, Unit) {
    let amount = i64::from(offset.amount).abs();
    match offset.unit {
        Unit::Weeks => (amount * 7, Unit::CalendarDays),
        Unit::Years => (amount * 12, Unit::CalendarMonths),
        unit => (amount, unit),
    }
}

impl PeriodInText<'_> {
    fn is(&self, offset: Offset) -> bool {
        let (amount, unit) = length(offset);
        length(self.offset) == (amount, unit)
            || (self.is_vague && unit == Unit::WorkingDays && length(self.offset).0 == amount)
    }
}

/// Adds the periods in a part of a rulebook: `10 working_days`, or a record with a number and a `unit`.
fn collect(part: &impl Serialize, into: &mut Vec<Offset>) {
    let value = serde_json::to_value(part).unwrap_or_default();
    let mut left = vec![&value];
    while let Some(value) = left.pop() {
        match value {
            Value::String(text) => into.extend(text.parse::<Offset>()),
            Value::Array(items) => left.extend(items),
            Value::Object(members) => {
                let unit = members.get("unit").and_then(Value::as_str).unwrap_or_default();
                let numbers = members.values().filter_map(Value::as_i64);
                into.extend(numbers.filter_map(|it| format!("{it} {unit}").parse::<Offset>().ok()));
                left.extend(members.values());
            }
            _ => {}
        }
    }
    into.retain(|offset| offset.amount != 0);
}

/// The periods of some clauses.
#[derive(Default)]
struct Periods {
    /// The periods that their rules apply.
    applied: Vec<Offset>,
    /// The periods that a panel or a coded rule may apply.
    others: Vec<Offset>,
    /// The periods among their `values`.
    values: Vec<Offset>,
}

impl Periods {
    /// A period in the text that no rule applies, and an applied period that the text does not name.
    fn differing<'a>(&self, text: &'a str) -> Option<(PeriodInText<'a>, Offset)> {
        let named = named_in(text);
        // A coded rule takes its periods from the values.
        let applied = if self.applied.is_empty() { &self.values } else { &self.applied };
        let unnamed = applied.iter().copied().filter(|it| !named.iter().any(|one| one.is(*it)));
        let unnamed: Vec<Offset> = unnamed.collect();
        named.into_iter().find_map(|one| {
            let is_in = |periods: &[Offset]| periods.iter().any(|it| one.is(*it));
            if is_in(applied) || is_in(&self.others) {
                return None;
            }
            // A value that agrees with the text does not excuse it if the rule applies a period that is not among the values.
            let is_value =
                |it: Offset| self.values.iter().any(|value| length(*value) == length(it));
            let rivals =
                unnamed.iter().copied().filter(|it| !is_in(&self.values) || !is_value(*it));
            let rival = rivals.min_by_key(|it| length(*it).1 != length(one.offset).1)?;
            Some((one, rival))
        })
    }
}

pub(super) fn check(found: &mut Checker<'_>) {
    let rulebook = found.rulebook;
    let mut stale = BTreeSet::new();
    for clause in rulebook.clauses.iter().filter(|it| !named_in(&it.says).is_empty()) {
        found.at(format!("clause {}", clause.id));
        if report(&clause.says, &periods(&[clause], found), found) {
            stale.insert(&clause.id);
        }
    }
    for (index, rule) in rulebook.rules.iter().enumerate() {
        let texts = rule.message.iter().chain(&rule.next_step);
        let mut texts = texts.filter(|text| !named_in(text).is_empty()).peekable();
        if texts.peek().is_none() || rule.clauses.iter().any(|id| stale.contains(id)) {
            continue;
        }
        found.at(format!("rule {}", index + 1));
        let clauses = rulebook.clauses.iter().filter(|it| rule.clauses.contains(&it.id));
        let periods = periods(&clauses.collect::<Vec<_>>(), found);
        texts.any(|text| report(text, &periods, found));
    }
}

fn periods(clauses: &[&Clause], found: &Checker<'_>) -> Periods {
    let rulebook = found.rulebook;
    let cites = |ids: &[crate::ClauseId]| clauses.iter().any(|clause| ids.contains(&clause.id));
    let mut periods = Periods::default();
    for rule in rulebook.rules.iter().filter(|rule| cites(&rule.clauses)) {
        collect(&Rule { message: None, next_step: None, ..rule.clone() }, &mut periods.applied);
        of_derived(rule, rulebook, &mut periods.applied);
        if let Mechanism::LatePapers(_) = rule.rule {
            let panels = rulebook.panels.iter().filter(|it| !rule.is_for_other_panels(&it.code));
            panels.for_each(|panel| collect(&panel.papers, &mut periods.applied));
        }
        if rule.rule.coded().is_some() {
            clauses.iter().for_each(|clause| collect(&clause.values, &mut periods.others));
        }
    }
    let duties = rulebook.duties.iter().filter(|duty| cites(&duty.clauses));
    periods.applied.extend(duties.map(|duty| duty.every));
    let filing = rulebook.filing.iter().filter(|entry| cites(&entry.clauses));
    periods.applied.extend(filing.filter_map(|entry| entry.within));
    let reports = rulebook.reports.iter().filter(|report| cites(&report.clauses));
    periods.applied.extend(reports.filter_map(|report| report.every));
    for panel in rulebook.panels.iter().filter(|panel| cites(&panel.clauses)) {
        collect(&panel.papers, &mut periods.others);
        if let Pattern::EveryDays { days, .. } = panel.sits {
            let amount = i32::try_from(days).unwrap_or(i32::MAX);
            periods.applied.push(Offset { amount, unit: Unit::CalendarDays });
        }
    }
    let recommending = rulebook.panels.iter().filter_map(|panel| panel.recommends.as_ref());
    periods.applied.extend(recommending.filter(|it| cites(&it.clauses)).filter_map(|it| it.within));
    clauses.iter().for_each(|clause| collect(&clause.values, &mut periods.values));
    periods
}

/// Adds the periods of the derived facts that a rule reads, also through others.
fn of_derived(rule: &Rule, rulebook: &Rulebook, into: &mut Vec<Offset>) {
    let (mut left, mut seen) = (BTreeSet::new(), BTreeSet::new());
    rule.named_facts(&mut left);
    while let Some(name) = left.pop_first() {
        if let Some(derived) = rulebook.derived.get(&name).filter(|_| seen.insert(name.clone())) {
            collect(&Derived { means: String::new(), ..derived.clone() }, into);
            left.extend(derived.named_facts().cloned());
        }
    }
}

/// Reports a text whose period differs from the rules', and returns whether it does.
fn report(text: &str, periods: &Periods, found: &mut Checker<'_>) -> bool {
    let Some((PeriodInText { words, .. }, applied)) = periods.differing(text) else { return false };
    let applied = Offset { amount: applied.amount.abs(), ..applied }.to_string().replace('_', " ");
    found.about(
        words,
        format!("the text says {words}, but the rule does not. Did you mean {applied}?"),
    );
    true
}
