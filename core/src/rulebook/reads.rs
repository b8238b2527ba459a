//! Collects the facts that a rulebook's rules read, including those read through another rule, so that the server works out only
//! the facts that are needed.

use std::collections::{BTreeMap, BTreeSet};

use super::{Rule, Rulebook};
use crate::code::FactName;
use crate::contract::fact;
use crate::evaluation::Capability;
use crate::mechanism::{CutOffRule, Mechanism};
use crate::option::PermanenceOption;

/// The facts that the rules of each capability read; `rules` has the indexes of the rules.
pub(super) fn by_capability(
    rulebook: &Rulebook,
    rules: &BTreeMap<Capability, Vec<usize>>,
) -> BTreeMap<Capability, BTreeSet<FactName>> {
    let read = |places: &Vec<usize>| {
        let mut facts = BTreeSet::new();
        for rule in places.iter().filter_map(|place| rulebook.rules.get(*place)) {
            rule.facts(&mut facts);
            facts.extend(of_its_papers(rulebook, rule));
        }
        facts
    };
    rules.iter().map(|(capability, places)| (*capability, read(places))).collect()
}

/// The facts that are worked out on demand for a rulebook: those that it reads, unless it declares them or names their records.
pub(super) fn on_demand(rulebook: &Rulebook) -> BTreeSet<FactName> {
    let mut read = rulebook.facts_of_tracker_conditions();
    for rule in &rulebook.rules {
        rule.facts(&mut read);
        read.extend(rule.creates.as_ref().and_then(|creates| creates.occasion.clone()));
    }
    read.extend(rulebook.derived.values().flat_map(|it| it.named_facts()).cloned());
    read.extend(rulebook.recorded.iter().filter_map(|entry| entry.since.clone()));
    let lists = [
        (fact::PLACEMENT_MOVES, fact::PLACEMENT_MOVES_KNOWN_FROM),
        (fact::PLACEMENTS, fact::PLACEMENTS_KNOWN_FROM),
    ];
    let is_own = |name: &str| {
        rulebook.facts.contains_key(name)
            || rulebook.recorded.iter().any(|it| it.fact.as_ref().is_some_and(|it| it == name))
    };
    for (list, known_from) in lists {
        if is_own(list) {
            read.remove(known_from);
        } else if read.contains(list) {
            read.extend(FactName::new(known_from).ok());
        }
    }
    read.retain(|name| {
        let name = name.as_str();
        [fact::ON_DEMAND, &fact::ALSO_ON_DEMAND, fact::OF_TIMELINE]
            .iter()
            .any(|it| it.contains(&name))
            && !is_own(name)
            && !rulebook.derived.contains_key(name)
    });
    // Only a rule that reports unknown facts needs to be told that a child without a plan has no option.
    let mut reported = BTreeSet::new();
    let reporting =
        rulebook.rules.iter().filter(|rule| rule.if_unknown == super::IfUnknown::Report);
    reporting.for_each(|rule| rule.facts(&mut reported));
    read.extend(reported.take(fact::OPTION));
    if rulebook.derived.values().any(|it| it.reads_member(fact::FOLLOWS_BREAKDOWN)) {
        read.extend(FactName::new(fact::FOLLOWS_BREAKDOWN).ok());
    }
    read
}

/// The facts of the rules that begin with the end of care, such as support after a special guardianship order.
pub(super) fn after_care(rulebook: &Rulebook) -> BTreeSet<FactName> {
    let ends_care = |name: &FactName| {
        name == "left_care_on" || PermanenceOption::order_facts().contains(&name.as_str())
    };
    let mut read = BTreeSet::new();
    for rule in &rulebook.rules {
        let starts: Vec<&FactName> = match &rule.rule {
            Mechanism::DueDate(it) => it.from.iter().map(|anchor| &anchor.fact).collect(),
            Mechanism::Threshold(it) => vec![&it.anchor],
            Mechanism::MustBeRecorded(it) => it.since.iter().collect(),
            _ => Vec::new(),
        };
        if rule.creates.iter().flat_map(|it| &it.occasion).chain(starts).any(ends_care) {
            rule.facts(&mut read);
        }
    }
    read
}

/// For a rule about the papers of a list, the facts that show whether all of them are present: those of the checklist
/// of these papers.
pub(super) fn of_its_papers(rulebook: &Rulebook, rule: &Rule) -> BTreeSet<FactName> {
    let mut facts = rulebook.named_for_papers(rule);
    // The rule's `plan` already lists the facts that these derived facts come from.
    facts.retain(|name| !rulebook.derived.contains_key(name));
    facts
}

impl Rulebook {
    /// The facts that the checklist of a rule's papers names, derived ones included.
    pub(crate) fn named_for_papers(&self, rule: &Rule) -> BTreeSet<FactName> {
        let is_asked = |other: &Rule| match (&rule.rule, &other.rule) {
            (
                Mechanism::CutOff(CutOffRule { submitted_in: Some(papers), .. }),
                Mechanism::Checklist(list),
            ) => list.required_by.is_some() && list.given.contains(papers),
            (Mechanism::LatePapers(late), Mechanism::Checklist(_)) => {
                other.clauses.iter().any(|clause| late.required_by.contains(clause))
            }
            _ => false,
        };
        let mut facts = BTreeSet::new();
        for other in self.rules.iter().filter(|other| is_asked(other)) {
            other.rule.works().facts(&mut facts);
            // Papers can only be missing from a checklist that applies, so its conditions are read too.
            if let Mechanism::LatePapers(_) = rule.rule {
                other.named_facts(&mut facts);
            }
        }
        facts
    }
}
