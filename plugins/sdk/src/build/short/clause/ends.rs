//! Expands the keys of a short-format clause that say when it stops applying: `until`, the end of care, and time limits that
//! began before the clause came into force.

use permanence_core::FactName;
use permanence_core::condition::{Condition, Test, When};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Due, Expansion, Per, ShortClause, Subject, read_by};
use crate::build::short::england;

/// Which dates start a dated clause.
#[derive(Clone, Copy, PartialEq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum Clocks {
    /// Those from its first day on.
    New,
    /// Earlier ones too.
    All,
}

impl ShortClause {
    /// The fact from which the clause's time limit counts.
    pub(super) fn clock(&self) -> Option<&FactName> {
        self.due.as_ref().and_then(Due::anchor).or_else(|| self.task.as_ref()?.of.as_ref())
    }

    /// The condition that the clause's time limit began before the clause came into force.
    fn began_earlier(&self) -> Option<Condition> {
        let first = self.effective_from.filter(|_| self.clocks == Some(Clocks::New))?;
        let before = |fact: FactName| Condition::Fact(fact, Test::Before(When::Day(first)));
        let clock = self.clock()?;
        let is_undated = Condition::Fact(clock.clone(), Test::Known(false));
        let lawful = self.due.as_ref().and_then(Due::at_the_latest);
        let lawful = lawful.map(|day| Condition::All(vec![is_undated, before(day)]));
        Some(Condition::Any([before(clock.clone())].into_iter().chain(lawful).collect()))
    }
}

impl Expansion<'_> {
    /// The conditions of the clause's rules: its `when`, and that the clause has not ended.
    pub(super) fn conditions(&self, clause: &ShortClause) -> Vec<Value> {
        let ends =
            self.ends(clause).into_iter().map(|ended| json!({ "not": known_to_hold(&ended) }));
        clause.when.iter().map(|when| json!(when)).chain(ends).collect()
    }

    /// The conditions of which any one ends the clause.
    pub(super) fn ends(&self, clause: &ShortClause) -> Vec<Condition> {
        let mut reads = read_by(clause.when.iter().chain(&clause.until).chain(&clause.requires));
        reads.extend(clause.due.as_ref().and_then(Due::anchor).cloned());
        reads.extend(clause.task.as_ref().and_then(|task| task.of.clone()));
        reads.extend(
            clause.per.or(clause.coded.as_ref().map(|_| Per::TimeInCare)).and_then(Per::start),
        );
        let is_own = |fact: &FactName| self.entered_fact(fact.as_str()).is_some();
        let goes_on = clause.after_care.unwrap_or_else(|| {
            clause.about != Subject::Child
                || reads.iter().all(|it| is_own(it) || it == "age" || it == "date_of_birth")
                || reads.iter().any(england::is_outside_care)
        });
        let until = clause.until.iter().map(|until| not_by_absence(until, false));
        until
            .chain(england::left_care().filter(|_| !goes_on))
            .chain(england::no_plan().filter(|_| {
                clause.per == Some(Per::Plan) && clause.clock() != Per::Plan.start().as_ref()
            }))
            .chain(clause.began_earlier())
            .collect()
    }
}

/// Rewrites a condition so that a `not` does not hold merely because a fact is missing.
fn not_by_absence(condition: &Condition, is_negated: bool) -> Condition {
    let each = |all: &[Condition]| all.iter().map(|it| not_by_absence(it, is_negated)).collect();
    match condition {
        Condition::All(all) => Condition::All(each(all)),
        Condition::Any(any) => Condition::Any(each(any)),
        Condition::Not(not) => Condition::Not(Box::new(not_by_absence(not, !is_negated))),
        _ if !is_negated || asks_for_absence(condition) => condition.clone(),
        _ => Condition::Any(with_absence(condition, true)),
    }
}

/// Rewrites a condition so that it is false, and not unknown, if a fact is missing.
fn known_to_hold(condition: &Condition) -> Condition {
    match condition {
        Condition::All(all) => Condition::All(all.iter().map(known_to_hold).collect()),
        Condition::Any(any) => Condition::Any(any.iter().map(known_to_hold).collect()),
        Condition::Not(not) => Condition::Not(Box::new(known_to_hold(not))),
        _ if asks_for_absence(condition) => condition.clone(),
        _ => Condition::All(with_absence(condition, false)),
    }
}

fn asks_for_absence(test: &Condition) -> bool {
    matches!(test, Condition::Fact(_, Test::Absent(_) | Test::Known(false) | Test::Yes(false)))
}

/// The test, and for each of its facts a test of whether that fact is absent.
fn with_absence(test: &Condition, is_absent: bool) -> Vec<Condition> {
    let facts = read_by([test]).into_iter().map(|it| Condition::Fact(it, Test::Absent(is_absent)));
    facts.chain([test.clone()]).collect()
}
