//! Finds the mistakes in a rulebook, each once, with the word that is wrong and the word that was probably meant.
//!
//! `check.rs` finds the mistakes that make a rulebook unusable. The mistakes in this folder would only make a rule act wrongly,
//! or never.

mod conditions;
mod entries;
mod mechanisms;
mod panels;
mod periods;
mod quorum;
mod records;
mod types;
mod words;

use std::collections::BTreeSet;

pub(super) use panels::hours;
pub use periods::periods_in;

use super::{Problem, Rulebook, check, unstated};
use crate::code::FactName;
use crate::facts::Dictionary;
use crate::vocabulary::Vocabulary;

/// A mistake in a rulebook.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mistake {
    /// The entry, such as `clause ANY-PLAN-01`, `rule 3` or `panel permanence_panel`. Numbers count from 1.
    pub place: String,
    /// The wrong word as it is written, if the mistake is in one.
    pub word: Option<String>,
    /// What is wrong and how to correct it, for an officer.
    pub text: String,
    /// Whether [`CouncilPolicy::new`](super::CouncilPolicy::new) refuses the rulebook because of it.
    pub is_fatal: bool,
}

/// The mistakes in one edition, the fatal ones first.
#[must_use]
pub fn mistakes(rulebook: &Rulebook) -> Vec<Mistake> {
    let mut dictionary = rulebook.dictionary();
    let mut found = check::fatal(rulebook, &mut dictionary);
    for (place, text) in unstated::mistakes(rulebook) {
        found.at(place);
        found.report(text);
    }
    found.is_fatal = false;
    entries::check(&mut found);
    panels::check(&mut found);
    records::check(&mut found);
    for (index, rule) in rulebook.rules.iter().enumerate() {
        found.at(format!("rule {}", index + 1));
        mechanisms::check(rule, &mut found);
    }
    periods::check(&mut found);
    found.mistakes()
}

/// Collects the mistakes of one edition.
pub(super) struct Checker<'a> {
    pub rulebook: &'a Rulebook,
    pub dictionary: &'a Dictionary,
    /// The entry that is being checked. Details can follow after a comma or in brackets.
    place: String,
    /// The lists of `for_each` in the rule that is being checked. The members of their entries are facts.
    each: &'a [FactName],
    is_fatal: bool,
    /// Each mistake, and the word that was probably meant.
    found: Vec<(Mistake, Option<String>)>,
    /// The words that were reported, with their entries.
    reported: BTreeSet<(String, String)>,
}

impl<'a> Checker<'a> {
    pub fn new(rulebook: &'a Rulebook, dictionary: &'a Dictionary) -> Self {
        let (place, found, reported) = Default::default();
        Self { rulebook, dictionary, place, each: &[], is_fatal: true, found, reported }
    }

    /// Names the entry that the next mistakes are in.
    pub fn at(&mut self, place: String) {
        self.place = place;
    }

    /// Reports a mistake in the entry as a whole.
    pub fn report(&mut self, text: impl Into<String>) {
        self.add(None, text.into(), None);
    }

    /// Reports a mistake in a word.
    pub fn about(&mut self, word: impl AsRef<str>, text: impl Into<String>) {
        self.add(Some(word.as_ref()), text.into(), None);
    }

    /// Reports a mistake, unless its word was reported in this entry.
    pub fn add(&mut self, word: Option<&str>, text: String, meant: Option<&str>) {
        let key = (entry(&self.place).to_owned(), word.unwrap_or(&text).to_owned());
        if self.reported.insert(key) {
            let (place, word) = (self.place.clone(), word.map(str::to_owned));
            let mistake = Mistake { place, word, text, is_fatal: self.is_fatal };
            self.found.push((mistake, meant.map(str::to_owned)));
        }
    }

    /// Whether a mistake was found in an entry, so that its consequences need no report.
    fn has_mistake(&self, place: &str) -> bool {
        let mut from = self.reported.range((place.to_owned(), String::new())..);
        from.next().is_some_and(|(entry, _)| entry == place)
    }

    pub fn problems(self) -> Vec<Problem> {
        let edition = &self.rulebook.edition.id;
        let problem = |(Mistake { place, text, .. }, _)| Problem {
            place: format!("edition {edition}, {place}"),
            text,
        };
        self.found.into_iter().map(problem).collect()
    }

    fn mistakes(self) -> Vec<Mistake> {
        // If a word is misspelt where it is defined, every correct use of it looks wrong too.
        let words = self.found.iter().filter_map(|(it, meant)| it.word.clone().zip(meant.clone()));
        let misspelt: BTreeSet<(String, String)> = words.collect();
        let listed = Vocabulary::shared().with_lists(&self.rulebook.codes);
        let is_known =
            |word: &String| listed.lists().values().any(|it| it.codes.contains_key(&**word));
        let mut fatal = BTreeSet::new();
        let mut all = Vec::new();
        for (mistake, meant) in &self.found {
            let cause = meant.clone().zip(mistake.word.clone());
            match cause
                .filter(|pair| misspelt.contains(pair) && is_known(&pair.1) && !is_known(&pair.0))
            {
                Some((word, _)) => fatal.extend(mistake.is_fatal.then_some(word)),
                None => all.push(mistake.clone()),
            }
        }
        for mistake in &mut all {
            mistake.is_fatal |= mistake.word.as_ref().is_some_and(|word| fatal.contains(word));
            mistake.place = entry(&mistake.place).to_owned();
            mistake.text = sentence(&mistake.text, mistake.word.as_deref());
        }
        all.sort_by_key(|mistake| !mistake.is_fatal);
        all
    }
}

/// The entry of a place, without its details.
fn entry(place: &str) -> &str {
    place.split([',', '(']).next().unwrap_or_default().trim_end()
}

/// A text with a capital and a full stop. A word of the rulebook stays as it is written.
fn sentence(text: &str, word: Option<&str>) -> String {
    let first = text.split([' ', ':']).next().unwrap_or_default();
    let mut text = text.to_owned();
    if word != Some(first)
        && !first.contains('_')
        && let Some(letter) = text.get_mut(..1)
    {
        letter.make_ascii_uppercase();
    }
    if !text.ends_with(['.', '?']) {
        text.push('.');
    }
    text
}
