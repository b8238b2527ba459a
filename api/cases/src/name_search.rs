//! Matches a child's names with what staff type: any word, with or without accents, hyphens and apostrophes.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// The names of a search. A child must match each that is given.
#[derive(Debug, Clone)]
pub(crate) struct NameSearch {
    /// Words of either name.
    any: Option<SearchedName>,
    given: Option<SearchedName>,
    family: Option<SearchedName>,
}

/// A typed name: its parts between spaces, each with its words.
#[derive(Debug, Clone)]
struct SearchedName(Vec<Vec<String>>);

impl NameSearch {
    /// `None` if no name is given.
    pub(crate) fn new(
        any: Option<&str>,
        given: Option<&str>,
        family: Option<&str>,
    ) -> Option<Self> {
        any.or(given).or(family)?;
        let [any, given, family] = [any, given, family].map(|it| it.map(SearchedName::new));
        Some(Self { any, given, family })
    }

    pub(crate) fn matches(&self, given: Option<&str>, family: Option<&str>) -> bool {
        let [given, family] = [given, family].map(|it| words(it.unwrap_or_default()));
        self.given.as_ref().is_none_or(|it| it.is_in(&given))
            && self.family.as_ref().is_none_or(|it| it.is_in(&family))
            && self.any.as_ref().is_none_or(|it| it.is_in(&[given, family].concat()))
    }
}

impl SearchedName {
    fn new(text: &str) -> Self {
        Self(text.split_whitespace().map(words).filter(|it| !it.is_empty()).collect())
    }

    /// Words may be joined on one side and apart on the other, as in `OBrien` and `O'Brien`.
    fn is_in(&self, name: &[String]) -> bool {
        let begins_a_word = |typed: &str| {
            let mut tails = (0..name.len()).filter_map(|start| name.get(start..));
            tails.any(|tail| tail.concat().starts_with(typed))
        };
        let is_found = |part: &Vec<String>| {
            begins_a_word(&part.concat()) || part.iter().all(|word| begins_a_word(word))
        };
        !self.0.is_empty()
            && (self.0.iter().all(is_found) || begins_a_word(&self.0.concat().concat()))
    }
}

/// The words of a name, in lower case and without accents.
fn words(name: &str) -> Vec<String> {
    let mut plain = String::new();
    for letter in name.nfkd().flat_map(char::to_lowercase).filter(|it| !is_combining_mark(*it)) {
        match letter {
            // Unicode does not split these into a letter and an accent.
            'ø' => plain.push('o'),
            'ł' => plain.push('l'),
            'đ' | 'ð' => plain.push('d'),
            'ħ' => plain.push('h'),
            'ı' => plain.push('i'),
            'ß' => plain.push_str("ss"),
            'æ' => plain.push_str("ae"),
            'œ' => plain.push_str("oe"),
            'þ' => plain.push_str("th"),
            // Unicode counts these apostrophes as letters.
            '\u{2b9}'..='\u{2bf}' => plain.push(' '),
            _ => plain.push(if letter.is_alphanumeric() { letter } else { ' ' }),
        }
    }
    plain.split_whitespace().map(str::to_owned).collect()
}
