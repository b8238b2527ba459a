//! The records that staff would enter to meet a clause. The trial adds them to an invented child.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use itertools::iproduct;
use permanence_cases::facts::child::Child;
use permanence_core::contract::code::is_unfavourable;
use permanence_core::contract::record::RecordKind;
use permanence_core::contract::{fact, origin};
use permanence_core::facts::FactType;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{Policy, Rule};
use permanence_core::{Code, FactName};
use serde_json::json;

use super::is_technical;
use super::items::allowed;
use super::records::{add_event, add_hearing, decision, set_fact};

/// A record that gives a fact.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum StaffEntry<'a> {
    /// A care event of this kind.
    Event(&'static str),
    /// A panel, a type of request and an outcome.
    Hearing(&'a Code, &'a Code, &'a Code),
    Entry(&'a FactName, &'a FactType),
}

impl<'a> StaffEntry<'a> {
    pub const REVIEW: Self = Self::Event("review");

    /// The entry that gives a fact. `None` for a fact that follows from the child's history, or from a record that cannot be invented.
    pub fn for_fact(policy: &'a Policy, name: &'a FactName) -> Option<Self> {
        let dictionary = policy.dictionary();
        let mut recorded =
            dictionary.recorded().iter().filter(|it| it.from == RecordKind::Decision);
        if let Some(entry) = recorded.find(|it| it.fact.as_ref() == Some(name)) {
            let day = NaiveDate::default();
            let panels = policy.rulebook.panels.iter();
            let panels = panels
                .filter(|it| entry.only.get(fact::PANEL).is_none_or(|own| own == it.code.as_str()));
            let mut all = panels.flat_map(|panel| {
                iproduct!(
                    [&panel.code],
                    allowed(policy, panel, fact::OUTCOME),
                    allowed(policy, panel, fact::REQUEST_TYPE)
                )
            });
            let (panel, outcome, request) = all.find(|(panel, outcome, request)| {
                entry.selects(&decision(panel, request, outcome, day), dictionary, day)
            })?;
            return Some(Self::Hearing(panel, request, outcome));
        }
        match name.as_str() {
            fact::PLANNING_MEETINGS => Some(Self::Event("planning_meeting")),
            fact::REVIEWS => Some(Self::REVIEW),
            own if origin(policy, name).is_by_hand() || own.ends_with("_completed_on") => {
                Some(Self::Entry(name, &dictionary.get(own)?.kind))
            }
            _ => None,
        }
    }

    /// The same hearing with a refusal, if this entry is a hearing and its panel can refuse.
    pub fn refused(self, policy: &'a Policy) -> Option<Self> {
        let Self::Hearing(code, request, _) = self else { return None };
        let outcomes = allowed(policy, policy.panel(Some(code.as_str()))?, fact::OUTCOME);
        let outcome = outcomes.into_iter().find(|it| is_unfavourable(policy.dictionary(), it))?;
        Some(Self::Hearing(code, request, outcome))
    }

    pub fn take(self, child: &mut Child, day: NaiveDate) {
        match self {
            Self::Event(kind) => add_event(child, kind, Some(day), None, json!({})),
            Self::Hearing(panel, request, outcome) => {
                add_hearing(child, decision(panel, request, outcome, day))
            }
            Self::Entry(name, FactType::Boolean) => set_fact(child, name, json!(true), day),
            Self::Entry(name, FactType::List(_)) => set_fact(child, name, json!([day]), day),
            Self::Entry(name, _) => set_fact(child, name, json!(day), day),
        }
    }
}

/// The facts that would meet a deadline or a requirement, as its author named them.
pub(super) fn facts_that_meet(policy: &Policy, rule: &Rule) -> BTreeSet<FactName> {
    let (mut left, mut named) = (BTreeSet::new(), BTreeSet::new());
    match &rule.rule {
        Mechanism::MustBeRecorded(it) => it.requires.facts(&mut left),
        Mechanism::DueDate(it) => left.extend(it.met_by.clone()),
        _ => {}
    }
    while let Some(name) = left.pop_first() {
        match policy.rulebook.derived.get(&name) {
            _ if !is_technical(&name) => _ = named.insert(name),
            Some(derived) if derived.lists().is_empty() => {
                left.extend(derived.named_facts().next().cloned())
            }
            Some(derived) => left.extend(derived.lists().iter().cloned()),
            None => {}
        }
    }
    named
}
