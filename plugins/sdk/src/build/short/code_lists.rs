//! Expands the key `codes` of a short-format rulebook: additions to shared code lists, and lists of the council's own.

use permanence_core::Code;
use permanence_core::facts::closest_word;
use permanence_core::vocabulary::Vocabulary;
use serde_json::json;

use super::Expansion;
use crate::build::yaml::{Content, Node};

impl Expansion<'_> {
    /// Adds codes to a list, which may be new. The codes stand directly under its name, or under `codes` beside a `title`.
    pub(super) fn codes(&mut self, name: &Node, list: &Node) {
        let (shared, word) = (Vocabulary::shared(), name.word().unwrap_or_default());
        if let Some(codes) = list.get("codes") {
            let (mut long, entries) = (list.clone(), self.labelled_codes(word, codes));
            if let Some(codes) = long.get_mut("codes") {
                codes.content = Content::Map(entries);
            }
            return self.draft.define("codes", name, &long);
        }
        let entries = self.labelled_codes(word, list);
        if let Some(own) = self.draft.rulebook.codes.get_mut(word) {
            for (code, entry) in &entries {
                let read = self.draft.report.read(code).zip(self.draft.report.read(entry));
                if read.is_some_and(|(code, entry)| own.codes.insert(code, entry).is_some()) {
                    self.draft.report.error(&code.at, format!("this code is in {word} twice."));
                }
            }
            return;
        }
        let head = match shared.lists().get(word) {
            Some(known) => json!({ "title": known.title, "open": known.open }),
            None => {
                if let Some(text) = self.mistake_in_new_list(word, list) {
                    self.draft.report.error(&name.at, text);
                    entries.iter().for_each(|(code, _)| self.draft.report.excuse(Some(code)));
                    return;
                }
                let title = Code::new(word).map(|code| code.label()).unwrap_or_default();
                json!({ "title": title })
            }
        };
        let mut long = Node::from_json(head, &list.at);
        long.set_default("codes", Node { at: list.at.clone(), content: Content::Map(entries) });
        self.draft.define("codes", name, &long);
    }

    /// The codes of a list in the long form, where a label stands under the key `label`.
    fn labelled_codes(&mut self, list: &str, codes: &Node) -> Vec<(Node, Node)> {
        let entries = self.draft.report.entries(list, codes);
        for ((_, label), (code, entry)) in entries.iter().zip(entries.iter().skip(1)) {
            if entry.is_null() && !label.is_null() && label.at == code.at {
                let text = "a comma ends this label, and the rest is read as a code. Put the label in quotes.";
                self.draft.report.warn(&code.at, text);
            }
        }
        let labelled = entries.iter().map(|(code, entry)| {
            let entry = match entry.word().filter(|_| !entry.is_null()) {
                Some(label) => Node::from_json(json!({ "label": label }), &entry.at),
                None => entry.clone(),
            };
            (code.clone(), entry)
        });
        labelled.collect()
    }

    /// Why a new list is refused: it has a title without `codes`, or no fact uses it and its name is like that of a shared list.
    fn mistake_in_new_list(&self, name: &str, list: &Node) -> Option<String> {
        if list.get("title").is_some() {
            return Some(format!("{name} has a title, so put its codes under the key codes."));
        }
        let facts = self.files.iter().filter_map(|file| file.get("facts"));
        if facts.flat_map(Node::all).any(|node| node.word() == Some(name)) {
            return None;
        }
        let shared = Vocabulary::shared();
        let lists: Vec<&str> = shared.lists().keys().map(Code::as_str).collect();
        let meant = closest_word(name, &lists)?;
        Some(format!(
            "{name} is not a shared code list, and no fact uses it. Did you mean {meant}?"
        ))
    }
}
