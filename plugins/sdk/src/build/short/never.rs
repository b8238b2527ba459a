//! Finds clauses in a short-format rulebook that could never be met, such as one that needs a hearing which no panel could give.
//! Trying such a clause would not show the cause.

use permanence_core::Code;
use permanence_core::vocabulary::Vocabulary;

use super::Expansion;
use crate::build::yaml::Node;

impl Expansion<'_> {
    pub(super) fn check_hearing(
        &mut self,
        panel: &Code,
        is_agreed: bool,
        types: &[Code],
        source: &Node,
    ) {
        for request in types {
            self.check_heard(panel, request, source);
        }
        let known = Vocabulary::shared().with_lists(&self.draft.rulebook.codes);
        // A misspelt outcome is reported elsewhere.
        let may_be_yes = |code: &&str| {
            let entry = known.lists().get("outcomes").and_then(|list| list.codes.get(*code));
            entry.is_none_or(|it| it.group.as_ref().is_some_and(|group| group == "favourable"))
        };
        if is_agreed
            && self.listed(panel, "outcomes").is_some_and(|all| !all.iter().any(may_be_yes))
        {
            let text = format!(
                "no outcome of {panel} counts as agreed. Give one of them group: favourable under codes."
            );
            self.draft.report.error(source.line_of(Some(panel.as_str())), text);
        }
    }

    fn check_heard(&mut self, panel: &Code, code: &Code, source: &Node) {
        let known = Vocabulary::shared().with_lists(&self.draft.rulebook.codes);
        let is_known = |word: &str| {
            known.lists().get("request_types").is_some_and(|it| it.codes.contains_key(word))
        };
        let closest = |all: &[&str]| {
            permanence_core::facts::closest_word(code.as_str(), all).is_some_and(|it| !is_known(it))
        };
        // A misspelt code, here or at the panel, is reported elsewhere.
        if is_known(code.as_str())
            && self
                .listed(panel, "hears")
                .is_some_and(|all| !all.contains(&code.as_str()) && !closest(&all))
        {
            let text = format!("{panel} never hears {code}: see its hears.");
            self.draft.report.error(source.line_of(Some(code.as_str())), text);
            self.draft.report.excused.insert(code.to_string());
        }
    }

    /// The words under a key of a panel; `None` if it has no such limit.
    fn listed(&self, panel: &Code, key: &str) -> Option<Vec<&str>> {
        let list =
            self.files.iter().find_map(|it| it.get("panels")?.get(panel.as_str())?.get(key))?;
        let words: Vec<&str> = list.all().into_iter().filter_map(Node::word).collect();
        (!words.is_empty()).then_some(words)
    }

    /// Reports a condition under `where` that tests the child's fact, although the entries have a member of that name.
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
