//! Reads `england.yaml`, the built-in knowledge of the short format: the templates of statutory panels, and what a deadline may
//! assume about a child in care.

use std::path::Path;
use std::sync::LazyLock;

use permanence_core::FactName;
use permanence_core::condition::Condition;

use crate::build::yaml::{At, Content, Node};

fn entry(key: &str) -> Option<&'static Node> {
    // The parsed `england.yaml`. A test of this crate reads every entry.
    static FILE: LazyLock<Option<Node>> =
        LazyLock::new(|| Node::parse(Path::new("england.yaml"), include_str!("england.yaml")).ok());
    FILE.as_ref()?.get(key)
}

pub(super) fn template_names() -> Vec<&'static str> {
    entry("panels")
        .into_iter()
        .flat_map(Node::entries)
        .filter_map(|(name, _)| name.word())
        .collect()
}

/// A panel's template, as if it were written on this line.
pub(super) fn template(name: &str, at: &At) -> Option<Node> {
    Some(Node::from_json(entry("panels")?.get(name)?.typed().ok()?, at))
}

/// Adds a template to a panel: lists are joined, and a value of the panel replaces the template's.
pub(super) fn merge(own: &mut Node, template: &Node) {
    for (key, base) in template.entries() {
        let key = key.word().unwrap_or_default();
        match own.get_mut(key) {
            None => own.set_default(key, base.clone()),
            Some(own) if own.is_null() => *own = base.clone(),
            Some(own) if base.items().is_empty() => merge(own, base),
            Some(own) => {
                let added = match &own.content {
                    Content::List(items) => items.clone(),
                    _ => vec![own.clone()],
                };
                own.content = Content::List([base.items(), &added].concat());
            }
        }
    }
}

/// The condition under which this date must exist.
pub(super) fn started_when(date: &FactName) -> Option<Condition> {
    entry("started_when")?.get(date.as_str())?.typed().ok()
}

/// The derived fact with the last lawful day for this date.
pub(super) fn at_the_latest(date: &FactName) -> Option<FactName> {
    entry("at_the_latest")?.get(date.as_str())?.typed().ok()
}

/// The definitions of the derived facts with the last lawful days.
pub(super) fn last_lawful_days() -> &'static [(Node, Node)] {
    entry("last_lawful_days").map(Node::entries).unwrap_or_default()
}

/// For a fact that shows less than its name suggests: the fact that completes it, and the advice.
pub(super) fn partial(fact: &str) -> Option<(&'static str, &'static str)> {
    let entry = entry("partial")?.get(fact)?;
    entry.get("with")?.word().zip(entry.get("because")?.word())
}

/// What to write in place of a fact that cannot meet a deadline.
pub(super) fn instead_of(fact: &FactName) -> Option<&'static str> {
    entry("instead")?.get(fact.as_str())?.word()
}

/// Advice on how to get a shared fact from records, if the server does not supply it by itself.
pub(super) fn supplied_as(fact: &str) -> Option<&'static str> {
    entry("supplied_as")?.get(fact)?.word()
}

/// The condition that a child has left care.
pub(super) fn left_care() -> Option<Condition> {
    entry("left_care")?.typed().ok()
}

/// The condition that a child has no plan.
pub(super) fn no_plan() -> Option<Condition> {
    entry("no_plan")?.typed().ok()
}

/// Whether a fact is about the time before or after care.
pub(super) fn is_outside_care(fact: &FactName) -> bool {
    entry("outside_care")
        .into_iter()
        .flat_map(Node::items)
        .any(|it| it.word() == Some(fact.as_str()))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::collections::BTreeSet;

    use permanence_core::vocabulary::Vocabulary;

    use super::*;

    #[test]
    fn every_entry_can_be_read_and_names_shared_facts() {
        assert_eq!(template_names(), ["england.fostering_panel", "england.adoption_panel"]);
        let mut facts = BTreeSet::new();
        left_care().unwrap().facts(&mut facts);
        no_plan().unwrap().facts(&mut facts);
        for (date, _) in entry("started_when").unwrap().entries() {
            let date: FactName = date.typed().unwrap();
            started_when(&date).unwrap().facts(&mut facts);
            facts.insert(date);
        }
        facts.extend(entry("outside_care").unwrap().typed::<Vec<FactName>>().unwrap());
        facts.retain(|fact| !Vocabulary::shared().facts().contains_key(fact));
        assert_eq!(facts, BTreeSet::new());
    }
}
