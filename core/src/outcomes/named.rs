//! The codes that the rules name for a fact, such as the outcomes and the posts that decide.

use super::needs::{Capabilities, rules};
use crate::code::Code;
use crate::condition::{Condition, Literal, Test};
use crate::lists::distinct;
use crate::mechanism::Mechanism;
use crate::rulebook::Policy;

/// The codes that the rules on decisions name as values of a fact.
#[derive(Debug, Default)]
pub(super) struct NamedCodes {
    /// The codes that closed lists allow.
    listed: Vec<Code>,
    /// The codes that conditions test for.
    pub(super) tested: Vec<Code>,
}

impl NamedCodes {
    pub(super) fn all(self) -> Vec<Code> {
        distinct(self.listed.into_iter().chain(self.tested))
    }
}

pub(super) fn named_codes(
    policy: &Policy,
    capabilities: Capabilities,
    panel: Option<&Code>,
    fact: &str,
) -> NamedCodes {
    let mut named = NamedCodes::default();
    for rule in rules(policy, capabilities)
        .filter(|rule| panel.is_none_or(|it| !rule.is_for_other_panels(it)))
    {
        let mut conditions: Vec<&Condition> = rule.when.iter().chain(&rule.concerns).collect();
        match &rule.rule {
            Mechanism::ClosedList(list) if list.fact == fact => {
                let by = list.allowed_by.iter().flat_map(|by| by.lists.values().flatten());
                named.listed.extend(list.allowed.iter().chain(by).cloned());
            }
            Mechanism::MustBeRecorded(it) => conditions.push(&it.requires),
            Mechanism::Requirements(it) => {
                conditions.extend(it.all.iter().map(|one| &one.requires));
            }
            _ => {}
        }
        for condition in conditions {
            tested(condition, fact, &mut named.tested);
        }
    }
    named
}

fn tested(condition: &Condition, fact: &str, into: &mut Vec<Code>) {
    let values: &[Literal] = match condition {
        Condition::All(all) | Condition::Any(all) => {
            return all.iter().for_each(|it| tested(it, fact, into));
        }
        Condition::Not(not) => return tested(not, fact, into),
        Condition::Fact(name, Test::Is(value)) if *name == fact => std::slice::from_ref(value),
        Condition::Fact(name, Test::OneOf(values)) if *name == fact => values,
        Condition::Fact(..) | Condition::Member(..) => &[],
    };
    for value in values {
        if let Literal::Code(code) = value {
            into.push(code.clone());
        }
    }
}
