//! Clauses that are well formed, but could never take effect.

use permanence_core::condition::{Condition, Literal, Number, Test};
use permanence_core::vocabulary::Vocabulary;
use permanence_core::{Code, FactName};

use super::Expansion;
use crate::build::yaml::Node;

/// The tests that must all pass for a condition to hold.
fn required(condition: &Condition) -> Vec<(&FactName, &Test)> {
    match condition {
        Condition::All(all) => all.iter().flat_map(required).collect(),
        Condition::Fact(fact, test) => vec![(fact, test)],
        _ => Vec::new(),
    }
}

fn exclude_each_other(one: &Test, other: &Test) -> bool {
    match (one, other) {
        (Test::Is(one), Test::Is(other)) => one != other,
        (Test::AtLeast(Number::Fixed(least)), Test::AtMost(Number::Fixed(most))) => least > most,
        _ => false,
    }
}

impl Expansion<'_> {
    pub(super) fn check_when(&mut self, when: &Condition, panel: Option<&Code>, source: &Node) {
        let tests = required(when);
        for (fact, test) in &tests {
            if tests.iter().any(|(same, other)| same == fact && exclude_each_other(test, other)) {
                let text = format!(
                    "{fact} can never pass all these tests. For one of several codes write one_of."
                );
                return self.draft.report.error(source.line_of(Some(fact.as_str())), text);
            }
            let (key, list, verb) = match fact.as_str() {
                "outcome" => ("outcomes", "outcomes", "has the outcome"),
                "request_type" => ("hears", "request_types", "hears"),
                _ => continue,
            };
            if let Test::Is(Literal::Code(code)) = test {
                self.check_listed(panel, (key, list, verb), code, source);
            }
        }
    }

    pub(super) fn check_hearing(
        &mut self,
        panel: &Code,
        is_agreed: bool,
        types: &[Code],
        source: &Node,
    ) {
        for request in types {
            self.check_listed(Some(panel), ("hears", "request_types", "hears"), request, source);
        }
        let known = Vocabulary::shared().with_lists(&self.draft.rulebook.codes);
        // A misspelt outcome is another mistake.
        let may_be_yes = |code: &&str| {
            let entry = known.lists().get("outcomes").and_then(|list| list.codes.get(*code));
            entry.is_none_or(|it| it.group.as_ref().is_some_and(|group| group == "favourable"))
        };
        if is_agreed
            && self.listed(Some(panel), "outcomes").is_some_and(|all| !all.iter().any(may_be_yes))
        {
            let text = format!(
                "no outcome of {panel} counts as agreed. Give one of them group: favourable under codes."
            );
            self.draft.report.error(source.line_of(Some(panel.as_str())), text);
        }
    }

    fn check_listed(
        &mut self,
        panel: Option<&Code>,
        (key, list, verb): (&str, &str, &str),
        code: &Code,
        source: &Node,
    ) {
        let known = Vocabulary::shared().with_lists(&self.draft.rulebook.codes);
        let is_known =
            |word: &str| known.lists().get(list).is_some_and(|it| it.codes.contains_key(word));
        let closest = |all: &[&str]| {
            permanence_core::facts::closest_word(code.as_str(), all).is_some_and(|it| !is_known(it))
        };
        // A misspelt code, here or at the panel, is another mistake.
        if is_known(code.as_str())
            && self
                .listed(panel, key)
                .is_some_and(|all| !all.contains(&code.as_str()) && !closest(&all))
        {
            let text = match panel {
                Some(panel) => format!("{panel} never {verb} {code}: see its {key}."),
                None => format!("no panel {verb} {code}: see their {key}."),
            };
            self.draft.report.error(source.line_of(Some(code.as_str())), text);
            self.draft.report.excused.insert(code.to_string());
        }
    }

    /// The words under a key of a panel, or of all panels; `None` if one of them has no such limit.
    fn listed(&self, panel: Option<&Code>, key: &str) -> Option<Vec<&str>> {
        let panels =
            self.files.iter().filter_map(|file| file.get("panels")).flat_map(Node::entries);
        let panels = panels
            .filter(|(code, _)| panel.is_none_or(|panel| code.word() == Some(panel.as_str())));
        let lists: Vec<&Node> = panels.map(|(_, panel)| panel.get(key)).collect::<Option<_>>()?;
        let words: Vec<&str> =
            lists.into_iter().flat_map(Node::all).filter_map(Node::word).collect();
        (!words.is_empty()).then_some(words)
    }

    /// A condition under `where` that tests the child's fact, although the entries have a member of that name.
    pub(super) fn check_where(&mut self, derived: &Node) {
        let list = ["of", "count", "entries"].into_iter().find_map(|key| derived.get(key)?.word());
        let members =
            list.and_then(|list| self.type_of(list)).map(|kind| kind.members()).unwrap_or_default();
        let tested = derived.get("where").map(Node::all).unwrap_or_default();
        for fact in tested
            .into_iter()
            .filter_map(|test| test.get("fact").filter(|_| test.get("offset").is_none()))
        {
            if let Some(name) = fact.word().filter(|name| members.contains_key(*name)) {
                let text = format!(
                    "this tests the fact {name}, and not each entry. Did you mean member: {name}?"
                );
                self.draft.report.error(&fact.at, text);
            }
        }
    }
}
