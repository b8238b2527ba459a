//! Checks a word against those that are possible, and says which one was probably meant.

use super::Checker;
use crate::code::{ClauseId, Code, FactName};
use crate::facts::closest_word;
use crate::mechanism::Mechanism;

/// After this many mistakes no closest word is searched, because each search reads all names.
const MAX_SUGGESTIONS: usize = 200;

/// Up to this many choices are listed.
const MAX_CHOICES: usize = 25;

/// What a code of a shared list is called.
const NOUNS: [(&str, &str); 13] = [
    ("attendance_modes", "a mode of attendance"),
    ("documents", "a document"),
    ("legal_statuses", "a legal status"),
    ("options", "a permanence option"),
    ("orders", "an order"),
    ("outcomes", "an outcome"),
    ("panels_and_meetings", "a panel or meeting"),
    ("placement_types", "a type of placement"),
    ("provider_types", "a type of provider"),
    ("request_types", "a type of request"),
    ("roles", "a role"),
    ("services_and_teams", "a service"),
    ("sessions", "a session"),
];

/// The lists of those who can receive something or be responsible for it.
pub(super) const PARTIES: [&str; 3] = ["roles", "services_and_teams", "panels_and_meetings"];

/// Shared lists whose codes are also used in the place of those of an open list.
const ALSO: [(&str, &str); 2] =
    [("options", "option_groups"), ("request_types", "gateway_matters")];

impl<'a> Checker<'a> {
    /// Reports a word that is not `what`, such as "a role". `hint` says what to do if the word is not a typing mistake.
    pub fn unknown(
        &mut self,
        word: impl AsRef<str>,
        what: &str,
        choices: &[impl AsRef<str>],
        hint: &str,
    ) {
        let word = word.as_ref();
        if self.found.len() >= MAX_SUGGESTIONS {
            return self.about(word, format!("{word} is not {what}."));
        }
        let mut choices: Vec<&str> = choices.iter().map(AsRef::as_ref).collect();
        choices.sort_unstable();
        choices.dedup();
        let meant = self.closest(word, &choices);
        let advice = match meant {
            Some(meant) if hint.is_empty() || strsim::osa_distance(word, meant) <= 2 => {
                format!(" Did you mean {meant}?")
            }
            Some(meant) => format!(" {hint}, or did you mean {meant}?"),
            None if (1..=MAX_CHOICES).contains(&choices.len()) && !hint.starts_with("Choose") => {
                let hint = if hint.is_empty() { "Choose" } else { &format!("{hint}, or choose") };
                format!(" {hint} from {}.", choices.join(", "))
            }
            None if hint.is_empty() => String::new(),
            None => format!(" {hint}."),
        };
        self.add(Some(word), format!("{word} is not {what}.{advice}"), meant);
    }

    pub(super) fn closest<'b>(&self, word: &str, choices: &[&'b str]) -> Option<&'b str> {
        if self.found.len() >= MAX_SUGGESTIONS {
            return None;
        }
        let slip = choices.iter().copied().find(|known| is_slip(word, known));
        slip.or_else(|| closest_word(word, choices))
    }

    /// The word must be one of the choices. Returns whether it is.
    pub fn among(
        &mut self,
        word: impl AsRef<str>,
        what: &str,
        choices: impl IntoIterator<Item: AsRef<str>>,
        hint: &str,
    ) -> bool {
        let choices: Vec<_> = choices.into_iter().collect();
        let is_known = choices.iter().any(|known| known.as_ref() == word.as_ref());
        if !is_known {
            self.unknown(word, what, &choices, hint);
        }
        is_known
    }

    /// Each word must be one of the choices.
    pub fn all_among(
        &mut self,
        words: impl IntoIterator<Item: AsRef<str>>,
        what: &str,
        choices: impl IntoIterator<Item: AsRef<str>>,
    ) {
        let choices: Vec<_> = choices.into_iter().collect();
        for word in words {
            self.among(word, what, &choices, "");
        }
    }

    /// The entry with a code, which must exist.
    pub fn entry<'b, T>(
        &mut self,
        code: &Code,
        what: &str,
        entries: &'b [T],
        code_of: fn(&T) -> &Code,
    ) -> Option<&'b T> {
        self.among(code, what, entries.iter().map(code_of), "");
        entries.iter().find(|entry| code_of(entry) == code)
    }

    pub fn clause(&mut self, id: &ClauseId) {
        let ids = self.rulebook.clauses.iter().map(|clause| &clause.id);
        self.among(id, "a clause of this edition", ids, "Add it under clauses");
    }

    /// Checks a panel's code. Records outlast a panel, so a panel in the council's code lists is accepted too: it may belong to
    /// another edition.
    pub fn panel(&mut self, code: impl AsRef<str>) {
        let own = self.rulebook.codes.get("panels_and_meetings");
        if own.is_some_and(|list| list.codes.contains_key(code.as_ref())) {
            return;
        }
        let codes = self.rulebook.panels.iter().map(|panel| &panel.code);
        self.among(code, "a panel of this edition", codes, "Add it under panels");
    }

    /// The dictionary must define the fact.
    pub fn fact(&mut self, name: &FactName) {
        self.fact_or(name, &[]);
    }

    /// The name must be that of a fact, or of one of these members.
    pub fn fact_or(&mut self, name: &FactName, members: &[&str]) {
        let dictionary = self.dictionary;
        if dictionary.get(name.as_str()).is_some() || members.contains(&name.as_str()) {
            return;
        }
        if let Some(meant) = members.iter().find(|member| is_slip(name.as_str(), member)) {
            return self.unknown(name, "a fact or a member of the entries", &[meant], "");
        }
        if let Some((meant, _)) = dictionary.by_wire_name(&name.camel()) {
            let text =
                format!("{name} is a name that only questions can use. Did you mean {meant}?");
            return self.about(name, text);
        }
        let searches = self.found.len() < MAX_SUGGESTIONS;
        let meant = searches.then(|| dictionary.closest(name.as_str())).flatten();
        match meant {
            Some(meant) => self.unknown(name, "a fact", &[meant], "Define it under facts"),
            None => self.about(name, format!("{name} is not a fact. Define it under facts.")),
        }
    }

    /// Checks that the code is that of a task.
    pub fn task_code(&mut self, code: impl AsRef<str>) {
        // A panel can set any listed action, and coded rules do not declare the tasks that they create.
        let listed = self.dictionary.vocabulary().lists().get("actions");
        let mut codes: Vec<&Code> = listed.iter().flat_map(|list| list.codes.keys()).collect();
        codes.extend(self.rulebook.duties.iter().map(|duty| &duty.code));
        codes.extend(self.rulebook.filing.iter().flat_map(|it| &it.task));
        for rule in &self.rulebook.rules {
            codes.extend(rule.creates.iter().flat_map(|creates| &creates.code));
            if let Mechanism::CreateActions(it) = &rule.rule {
                codes.extend(it.actions.iter().map(|one| &one.action));
            }
        }
        let hint = "Let a rule create it, or add it to the list actions under codes";
        self.among(code, "a follow-up", codes, hint);
    }

    /// The code list must exist. Returns whether it does.
    pub fn list(&mut self, name: &Code) -> bool {
        let names = self.dictionary.vocabulary().lists().keys();
        self.among(name, "a code list", names, "Add it under codes")
    }

    /// Each word must be a code of the list.
    pub fn listed(&mut self, list: &str, words: impl IntoIterator<Item: AsRef<str>>) {
        for word in words {
            self.in_lists(word.as_ref(), &[list], &[]);
        }
    }

    /// Each word must be a role, a team or a panel.
    pub(super) fn parties(&mut self, words: impl IntoIterator<Item: AsRef<str>>) {
        for word in words {
            self.in_lists(word.as_ref(), &PARTIES, &[]);
        }
    }

    /// The word must be a code of one of the lists, or one of `others`.
    pub(super) fn in_lists(&mut self, word: &str, lists: &[&str], others: &[&str]) {
        let Some(first) = lists.first() else { return };
        let what = NOUNS.iter().find(|(list, _)| list == first).map(|(_, noun)| noun.to_string());
        let what = what.unwrap_or_else(|| format!("in the code list {first}"));
        let mut codes: Vec<&str> = lists.iter().flat_map(|list| self.codes(list)).collect();
        codes.extend(others);
        let hint = format!("Add it to the list {first} under codes");
        self.among(word, &what, codes, &hint);
    }

    /// The codes of a list. Except in the fatal checks, this includes codes whose definition has a mistake, so that the mistake
    /// is reported only once.
    pub(super) fn codes(&self, list: &str) -> Vec<&'a str> {
        let lists = self.dictionary.vocabulary().lists();
        let mut codes: Vec<&Code> = lists.get(list).iter().flat_map(|it| it.codes.keys()).collect();
        if !self.is_fatal {
            let also = ALSO.iter().filter(|(open, _)| *open == list);
            codes.extend(also.filter_map(|(_, it)| lists.get(*it)).flat_map(|it| it.codes.keys()));
            let misnamed = self.rulebook.codes.iter().filter(|(it, _)| is_slip(it.as_str(), list));
            codes.extend(misnamed.flat_map(|(_, it)| it.codes.keys()));
            let sessions = self.rulebook.panels.iter().flat_map(|panel| &panel.sessions);
            codes.extend(sessions.filter(|_| list == "sessions").map(|it| &it.code));
        }
        codes.into_iter().map(Code::as_str).collect()
    }

    /// Where any code is allowed, reports a code that is in no list but looks like a misspelling of a listed one.
    pub(super) fn not_misspelt(&mut self, word: &str, others: &[&str]) {
        let lists = self.dictionary.vocabulary().lists().values();
        let listed = lists.flat_map(|list| list.codes.keys()).map(Code::as_str);
        let mut known = others.iter().copied().chain(listed);
        let is_plural = |code: &str| word.trim_end_matches('s') == code.trim_end_matches('s');
        if word.len() > 6
            && known.clone().all(|code| code != word)
            && let Some(meant) = known.find(|code| is_slip(word, code) && !is_plural(code))
        {
            let text = format!("{word} is in no code list. Did you mean {meant}?");
            self.add(Some(word), text, Some(meant));
        }
    }
}

/// Whether two words differ by one letter, or by the order of two.
pub(super) fn is_slip(word: &str, known: &str) -> bool {
    let is_digit = |letter: &char| letter.is_ascii_digit();
    word.len().abs_diff(known.len()) <= 1
        && word.chars().filter(is_digit).eq(known.chars().filter(is_digit))
        && strsim::osa_distance(word, known) == 1
}
