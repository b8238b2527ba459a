//! Finds the known name that was probably meant by an unknown one.

use super::Dictionary;
use crate::code::FactName;

/// Minimum similarity: names below it are unrelated.
const MIN_SIMILARITY: f64 = 0.65;

/// Maximum length of a name; a longer text is not a misspelt name.
const MAX_NAME_BYTES: usize = 80;

impl Dictionary {
    /// The fact whose name, or one of whose older names, is most similar to an unknown name.
    pub fn closest(&self, unknown: &str) -> Option<&FactName> {
        let names = self.iter().flat_map(|(name, fact)| {
            std::iter::once(name).chain(&fact.aliases).map(move |known| (known, name))
        });
        closest(unknown, names)
    }
}

/// The known word that was probably meant by an unknown one.
pub fn closest_word<'a>(unknown: &str, known: &[&'a str]) -> Option<&'a str> {
    closest(unknown, known.iter().map(|word| (*word, *word)))
}

/// The value of the known name that is most similar to the unknown one; of equally similar names the first.
pub(super) fn closest<N: AsRef<str>, T>(
    unknown: &str,
    known: impl IntoIterator<Item = (N, T)>,
) -> Option<T> {
    if unknown.len() > MAX_NAME_BYTES {
        return None;
    }
    let unknown = Words::of(unknown);
    let mut best: Option<(f64, T)> = None;
    for (name, of) in known {
        let alike = unknown.alike(&Words::of(name.as_ref()));
        if alike >= best.as_ref().map_or(MIN_SIMILARITY, |(known, _)| known + f64::EPSILON) {
            best = Some((alike, of));
        }
    }
    best.map(|(_, of)| of)
}

/// The words of a name, in their order and sorted.
struct Words {
    written: String,
    sorted: Vec<String>,
}

impl Words {
    /// Words begin with a capital, or after anything that is neither a letter nor a digit.
    fn of(name: &str) -> Self {
        let mut words = vec![String::new()];
        let mut after_small = false;
        for letter in name.chars() {
            if !letter.is_alphanumeric() || (letter.is_uppercase() && after_small) {
                words.push(String::new());
            }
            after_small = letter.is_lowercase() || letter.is_ascii_digit();
            if let Some(word) = words.last_mut().filter(|_| letter.is_alphanumeric()) {
                word.extend(letter.to_lowercase());
            }
        }
        words.retain(|word| !word.is_empty());
        let written = words.concat();
        words.sort_unstable();
        Self { written, sorted: words }
    }

    /// Similarity from 0 (nothing in common) to 1 (the same words, in any order).
    fn alike(&self, other: &Self) -> f64 {
        alike(&self.written, &other.written, MIN_SIMILARITY).max(self.words_in_common(other))
    }

    /// The share of words that both have, allowing for a different letter.
    fn words_in_common(&self, other: &Self) -> f64 {
        let mut left: Vec<&String> = other.sorted.iter().collect();
        let mut common = 0.0;
        for word in &self.sorted {
            let near = left.iter().enumerate().map(|(at, other)| (at, alike(word, other, 0.75)));
            let nearest = near.max_by(|(_, one), (_, other)| one.total_cmp(other));
            if let Some((at, alike)) = nearest.filter(|(_, alike)| *alike > 0.0) {
                common += alike;
                left.remove(at);
            }
        }
        let all = self.sorted.len() + other.sorted.len();
        2.0 * common / f64::from(u32::try_from(all).unwrap_or(u32::MAX))
    }
}

/// Similarity of two words from 0 to 1; 0 if it is less than `least`.
fn alike(one: &str, other: &str, least: f64) -> f64 {
    let length = |text: &str| f64::from(u32::try_from(text.len()).unwrap_or(u32::MAX));
    let (one_length, other_length) = (length(one), length(other));
    // Words of very different lengths need not be compared letter by letter.
    if one_length.min(other_length) < least * one_length.max(other_length) {
        return 0.0;
    }
    let alike = strsim::normalized_damerau_levenshtein(one, other);
    if alike < least { 0.0 } else { alike }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::collections::BTreeMap;

    use super::*;
    use crate::vocabulary::Vocabulary;

    #[test]
    fn the_closest_fact_is_found_for_a_name_that_is_nearly_right() {
        let dictionary = Dictionary::new(Vocabulary::shared(), &BTreeMap::new());
        for (unknown, closest) in [
            ("panelDat", Some("panel_date")),
            ("datePanel", Some("panel_date")),
            ("panel_date", Some("panel_date")),
            ("PanelDate", Some("panel_date")),
            ("becameLookedAfter", Some("became_looked_after_on")),
            ("lookedAfterBecameOn", Some("became_looked_after_on")),
            ("dateOfbirth", Some("date_of_birth")),
            ("birthDate", Some("date_of_birth")),
            ("hasPlanPermanence", Some("has_permanence_plan")),
            // An older name leads to the current one.
            ("minuteApprovedOn", Some("approved_by_chair_on")),
            ("zaphod", None),
            ("", None),
            ("💚", None),
        ] {
            let found = dictionary.closest(unknown).map(FactName::as_str);
            assert_eq!(found, closest, "{unknown}");
        }
        assert_eq!(dictionary.closest(&"panelDate".repeat(9)), None);
    }
}
