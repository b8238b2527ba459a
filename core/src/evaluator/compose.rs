//! Combines the answers of several rules into one.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::map::Entry;
use serde_json::{Map, Value};

use super::follow_ups::RequiredTasks;
use super::{Extent, RuleAnswer};
use crate::code::{ClauseId, FactName};
use crate::contract::Output;
use crate::evaluation::{Answer, Capability, Question};
use crate::lists::add_new;
use crate::mechanism::Combined;
use crate::rulebook::{OLDER_NAMES_OF_DUE_ON, Policy, Silence};

const QUORATE: &str = Output::Quorate.name();

/// Combines the answers of the rules into one, with the clauses behind each result.
pub(super) fn compose(
    policy: &Policy,
    capability: Option<Capability>,
    question: &Question,
    mut rule_answers: Vec<RuleAnswer<'_>>,
    extent: Extent,
) -> Answer {
    let whole = extent == Extent::Whole;
    if extent != Extent::Findings {
        rule_answers.iter_mut().for_each(|rule_answer| add_due_on(&mut rule_answer.answer.results));
    }
    let created = whole.then(|| RequiredTasks::by(&rule_answers));
    let doubts = |rule_answer: &RuleAnswer<'_>| {
        rule_answer.applies && rule_answer.answer.results.get(QUORATE) == Some(&Value::Null)
    };
    let is_quorum_in_doubt = rule_answers.iter().any(doubts);
    let findings = rule_answers
        .iter_mut()
        .flat_map(|rule_answer| rule_answer.answer.findings.drain(..))
        .collect();
    if extent == Extent::Findings {
        rule_answers.clear();
    }
    let mut results = Map::with_capacity(
        rule_answers.iter().map(|rule_answer| rule_answer.answer.results.len()).sum(),
    );
    let mut because: BTreeMap<String, Vec<ClauseId>> = BTreeMap::new();
    let mut conflicts: BTreeSet<String> = BTreeSet::new();
    for RuleAnswer { clauses, answer: own, .. } in &rule_answers {
        for (name, value) in &own.results {
            if whole {
                add_new(because.entry(name.clone()).or_default(), clauses.iter().cloned());
            }
            match results.entry(name) {
                Entry::Vacant(new) => {
                    new.insert(value.clone());
                }
                Entry::Occupied(mut known) => {
                    if !merge(policy, name, known.get_mut(), value.clone()) {
                        conflicts.insert(name.clone());
                    }
                }
            }
        }
    }
    for name in &conflicts {
        results.remove(name);
    }
    // One rule's "quorate" does not count if another rule cannot tell.
    if let Some(quorate @ Value::Bool(true)) =
        results.get_mut(QUORATE).filter(|_| is_quorum_in_doubt)
    {
        *quorate = Value::Null;
    }
    if (whole || !conflicts.is_empty())
        && let Some(by_clause) = by_clause(&rule_answers, |name| whole || conflicts.contains(name))
    {
        results.insert("byClause".into(), Value::Object(by_clause));
    }
    let mut answer = Answer {
        council: policy.council.code.clone(),
        edition: policy.rulebook.edition.id.clone(),
        as_of: question.as_of,
        unused_facts: Vec::new(),
        outcomes: Vec::new(),
        results,
        because,
        findings,
        silent: if whole { silent(policy, capability) } else { Vec::new() },
        statute: BTreeMap::new(),
        follow_ups: Vec::new(),
    };
    if let Some(created) = created {
        answer.follow_ups = created.with_details(&answer);
    }
    answer
}

/// Adds `dueOn`, the name that findings use for the last day in time, to results that have that day under `due` or `dueDate`. A
/// `due` that is a yes or no is skipped.
fn add_due_on(results: &mut Map<String, Value>) {
    let due = OLDER_NAMES_OF_DUE_ON.iter().find_map(|name| {
        let name = FactName::known(name);
        results.iter().find(|(own, _)| name.is_camel(own)).map(|(_, value)| value.clone())
    });
    if let Some(due) = due.filter(|due| !due.is_boolean() && !results.contains_key("dueOn")) {
        results.insert("dueOn".into(), due);
    }
}

/// The results with the wanted names by clause; `None` if no more than one clause has results.
fn by_clause(
    rule_answers: &[RuleAnswer<'_>],
    wanted: impl Fn(&str) -> bool,
) -> Option<Map<String, Value>> {
    let giving =
        || rule_answers.iter().filter(|rule_answer| !rule_answer.answer.results.is_empty());
    let first = giving().next()?.clauses.first()?;
    if giving().all(|rule_answer| rule_answer.clauses.iter().all(|clause| clause == first)) {
        return None;
    }
    let mut by_clause: Map<String, Value> = Map::new();
    for rule_answer in giving() {
        let results = || rule_answer.answer.results.iter().filter(|(name, _)| wanted(name));
        for clause in rule_answer.clauses.iter().filter(|_| results().next().is_some()) {
            let new = || Value::Object(Map::with_capacity(rule_answer.answer.results.len()));
            let Value::Object(own) = by_clause.entry(clause.as_str()).or_insert_with(new) else {
                continue;
            };
            for (name, value) in results() {
                let known = own.entry(name).or_insert(Value::Null);
                // A rule of the same clause that does not apply returns null, which must not replace another rule's value.
                if !value.is_null() {
                    known.clone_from(value);
                }
            }
        }
    }
    Some(by_clause)
}

/// The topics on which the policy says nothing. A capability without any rule is listed too, because an empty answer
/// would look like consent.
fn silent(policy: &Policy, capability: Option<Capability>) -> Vec<String> {
    let no_rule = capability.filter(|it| policy.rules(*it).next().is_none());
    let applies = |silence: &&Silence| {
        silence.capabilities.is_empty()
            || capability.is_some_and(|it| silence.capabilities.contains(&it))
    };
    let topics = policy.rulebook.silent.iter().filter(applies).map(|silence| silence.topic.clone());
    no_rule.map(|it| it.to_string()).into_iter().chain(topics).collect()
}

/// Merges two values of one name: a value overrides null, lists are joined, a yes and a no are combined as
/// the policy defines. Returns false if the values conflict.
fn merge(policy: &Policy, name: &str, known: &mut Value, value: Value) -> bool {
    match (&mut *known, value) {
        (known, value) if *known == value => true,
        (Value::Null, value) => {
            *known = value;
            true
        }
        (_, Value::Null) => true,
        (Value::Array(list), Value::Array(more)) => {
            add_new(list, more);
            true
        }
        // They differ, so one of them is a yes and the other a no.
        (Value::Bool(known), Value::Bool(_)) => match combined(policy, name) {
            Some(how) => {
                *known = how == Combined::Any;
                true
            }
            None => false,
        },
        (Value::String(_), Value::String(_)) if name == "error" => true,
        _ => false,
    }
}

/// How the yes of one rule and the no of another are combined; `None` if they conflict.
fn combined(policy: &Policy, name: &str) -> Option<Combined> {
    if name == "accepted" || name == QUORATE {
        return Some(Combined::All);
    }
    policy.combined(name)
}
