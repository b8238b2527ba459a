//! Rules that can never act on stored records, because the server does not have their facts when it asks them.

use super::Checker;
use crate::code::{CouncilCode, FactName};
use crate::condition::{Condition, Test};
use crate::contract::never_supplied;
use crate::mechanism::Mechanism;
use crate::rulebook::{Council, Policy, Rule};

pub(super) fn check(found: &mut Checker<'_>) {
    let Ok(code) = CouncilCode::new("any") else { return };
    let council = Council { code, name: String::new(), gss: String::new(), usual_children: None };
    // A rulebook that cannot be used has other mistakes to correct first.
    let Ok(policy) = Policy::new(&council, found.rulebook.clone()) else { return };
    let rules = &policy.rulebook.rules;
    let lacking: Vec<Option<&FactName>> = rules.iter().map(|rule| lacks(rule, &policy)).collect();
    for (index, (rule, fact)) in rules.iter().zip(&lacking).enumerate() {
        let Some(fact) = fact else { continue };
        // A clause can have one rule for stored records and another for questions.
        let mut clauses = rule.clauses.iter().filter_map(|id| policy.clause(id));
        let silent = clauses.find(|clause| {
            let mut own =
                rules.iter().zip(&lacking).filter(|(it, _)| it.clauses.contains(&clause.id));
            clause.only_answers.is_none() && own.all(|(_, fact)| fact.is_some())
        });
        found.at(format!("rule {}", index + 1));
        if let Some(clause) = silent.filter(|_| !found.has_mistake(&found.place)) {
            let text = format!(
                "the rule can never act on stored records, because the server does not have {fact} for a clause with the topic {}. If the clause is about a booking or a decision, say so with about or its topic; otherwise use another fact.",
                clause.topic
            );
            found.about(fact, text);
        }
    }
}

/// A fact that the server never supplies, and without which the rule does nothing.
fn lacks<'a>(rule: &'a Rule, policy: &Policy) -> Option<&'a FactName> {
    let never = never_supplied(policy, rule);
    let is_never = |name: &FactName| match policy.dictionary().derived_from(name.as_str()) {
        Some(from) => !from.is_empty() && from.iter().all(|it| never.contains(it)),
        None => never.contains(name),
    };
    let all_never = |facts: Vec<&'a FactName>| {
        facts.first().copied().filter(|_| facts.iter().all(|it| is_never(it)))
    };
    let mut gates = rule.when.iter().chain(&rule.concerns);
    if let Some(fact) = gates.find_map(|gate| prevents(gate, true, &is_never)) {
        return Some(fact);
    }
    if let Some(each) = &rule.for_each {
        return all_never(each.of.as_slice().iter().collect());
    }
    all_never(match &rule.rule {
        Mechanism::DueDate(it) => it.from.iter().map(|anchor| &anchor.fact).collect(),
        Mechanism::Threshold(it) => vec![&it.anchor],
        Mechanism::TargetSitting(it) => vec![it.earliest.fact()],
        Mechanism::ClosedList(it) => vec![&it.fact],
        Mechanism::CutOff(it) => vec![&it.sitting],
        Mechanism::LatePapers(it) => vec![&it.sitting],
        _ => Vec::new(),
    })
}

/// A fact whose absence keeps a condition from ever having the wanted result.
fn prevents<'a>(
    condition: &'a Condition,
    wanted: bool,
    is_never: &dyn Fn(&FactName) -> bool,
) -> Option<&'a FactName> {
    match condition {
        Condition::Not(not) => prevents(not, !wanted, is_never),
        Condition::All(all) | Condition::Any(all) => {
            let mut facts = all.iter().map(|it| prevents(it, wanted, is_never));
            let needs_each = matches!(condition, Condition::All(_)) == wanted;
            match needs_each {
                true => facts.find_map(|fact| fact),
                false => facts.collect::<Option<Vec<_>>>()?.first().copied(),
            }
        }
        Condition::Fact(name, test) | Condition::Member(name, test) => {
            let holds = matches!(test, Test::Absent(true) | Test::Known(false) | Test::Yes(false));
            (is_never(name) && holds != wanted).then_some(name)
        }
    }
}
