//! Reads coded values as councils write them: by the SSDA903 code if the text contains one, otherwise by its words.

use std::sync::OnceLock;

use itertools::Itertools as _;
use permanence_core::PermanenceOption;
use permanence_core::care::{
    CodedValue, EndReason, LegalStatus, Placement, PlacementGroup, Provider,
};
use serde::Deserialize;

/// A text matches this entry, and is read as `is`, if it contains a phrase from each line of `has` and none from `not`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    is: String,
    long_term: Option<bool>,
    has: Vec<String>,
    #[serde(default)]
    not: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct Words {
    legal_status: Vec<Entry>,
    legal_words: String,
    placement: Vec<Entry>,
    provider: Vec<Entry>,
    episode_start: Vec<Entry>,
    episode_end: Vec<Entry>,
    reason_ceased: Vec<Entry>,
}

/// A placement, as far as the text describes it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Home {
    pub(super) group: PlacementGroup,
    /// Whether the fostering is long-term, if the text says so.
    pub(super) long_term: Option<bool>,
}

/// How a period of care ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    /// The period did not end: another episode followed.
    NextEpisode,
    /// With an order, identified by the name of its fact.
    Order(&'static str),
    /// Without an order.
    Other,
    /// The text is not a reason for leaving care.
    NotStated,
}

pub(crate) fn legal_status(text: &str) -> Option<LegalStatus> {
    code(text).or_else(|| LegalStatus::parse(&entry(text, &words().legal_status)?.is).ok())
}

/// Whether the text of a legal status has no code, so that it is read by its words.
pub(crate) fn is_worded(text: &str) -> bool {
    !text.is_empty() && code::<LegalStatus>(text).is_none()
}

/// The text of a legal status, safe to quote in a report: each unusual word, which could be a name, becomes `…`.
pub(crate) fn quotable(text: &str) -> String {
    let phrases = words().legal_status.iter().flat_map(|it| it.has.iter().chain([&it.not]));
    let usual = phrases.chain([&words().legal_words]).flat_map(|it| it.split(['|', ' ', '\n']));
    let is_usual = |word: &str| {
        // The number of a section, a list letter, or both.
        let number = word.strip_prefix(|c: char| c.is_ascii_alphabetic()).unwrap_or(word);
        (number.len() <= 2 && number.bytes().all(|byte| byte.is_ascii_digit()))
            || usual.clone().any(|it| it.eq_ignore_ascii_case(word))
    };
    let runs = text.chars().chunk_by(|c| c.is_alphanumeric());
    let runs = runs.into_iter().map(|(is_word, run)| (is_word, run.collect::<String>()));
    let shown = runs.map(|(is_word, run)| match is_word && !is_usual(&run) {
        true => "…".to_owned(),
        false => run,
    });
    shown.collect()
}

/// The code in one of the return's code sets that a description stands for.
pub(crate) fn code_by_phrases(set: &str, text: &str) -> Option<&'static str> {
    let entries = match set {
        "RNE" => &words().episode_start,
        "REC" => &words().episode_end,
        "LS" => &words().legal_status,
        "PLACE_PROVIDER" => &words().provider,
        _ => return None,
    };
    entry(text, entries).map(|entry| entry.is.as_str())
}

pub(super) fn provider(text: &str) -> Option<Provider> {
    code(text).or_else(|| Provider::parse(&entry(text, &words().provider)?.is).ok())
}

pub(super) fn placement(text: &str) -> Option<Home> {
    if let Some(placement) = code::<Placement>(text) {
        return Some(Home {
            group: placement.group(),
            long_term: placement.is_long_term_fostering(),
        });
    }
    let entry = entry(text, &words().placement)?;
    Some(Home { group: group(&entry.is)?, long_term: entry.long_term })
}

/// The placement group with this name: the placement type as policies name it, or `temporary`.
fn group(name: &str) -> Option<PlacementGroup> {
    let mut groups = Placement::ALL.iter().map(|placement| placement.group());
    groups.find(|group| group.fact().unwrap_or("temporary") == name)
}

/// The reason for leaving, if the text is its code or its usual wording.
pub(super) fn end_reason(text: &str) -> Option<EndReason> {
    code(text).or_else(|| EndReason::parse(code_by_phrases(EndReason::COLUMN, text)?).ok())
}

pub(super) fn ending(text: &str) -> Ending {
    if let Some(reason) = code::<EndReason>(text) {
        let order = PermanenceOption::ordered_at(reason).and_then(PermanenceOption::order_fact);
        let otherwise = if reason.ends_care() { Ending::Other } else { Ending::NextEpisode };
        return order.map_or(otherwise, Ending::Order);
    }
    let found = entry(text, &words().reason_ceased).map_or("", |entry| &entry.is);
    match found {
        "next_episode" => return Ending::NextEpisode,
        "" if text.eq_ignore_ascii_case("other") => return Ending::Other,
        "" => return Ending::NotStated,
        _ => {}
    }
    let order = PermanenceOption::order_facts().into_iter().find(|order| *order == found);
    order.map_or(Ending::Other, Ending::Order)
}

/// The code at the beginning of a text, after an optional list letter (`f) U6: …`), or the only code in the text.
fn code<T: CodedValue + PartialEq>(text: &str) -> Option<T> {
    let mut parts =
        text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|part| !part.is_empty()).peekable();
    if parts.peek().is_some_and(|part| part.len() == 1) {
        parts.next();
    }
    coded(parts.next()?).or_else(|| parts.filter_map(coded).all_equal_value().ok())
}

/// A code, with or without the suffix for a placement inside or outside the council's area (`U6A`, `A4OUT`).
fn coded<T: CodedValue>(part: &str) -> Option<T> {
    T::parse(part).ok().or_else(|| {
        let upper = part.to_ascii_uppercase();
        let marks = ["OUT", "IN", "A", "B"].into_iter();
        marks.filter_map(|mark| upper.strip_suffix(mark)).find_map(|code| T::parse(code).ok())
    })
}

fn entry<'a>(text: &str, entries: &'a [Entry]) -> Option<&'a Entry> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let plain = format!(" {} ", words.format(" ")).to_ascii_lowercase();
    // The rest of the text from each word on, because a phrase matches only whole words.
    let rests = plain.match_indices(' ').filter_map(|(at, _)| plain.get(at + 1..)).collect_vec();
    let has_phrase = |phrase: &str| {
        rests.iter().filter_map(|rest| rest.strip_prefix(phrase)).any(|it| it.starts_with(' '))
    };
    let has = |phrases: &str| phrases.split('|').filter(|it| !it.is_empty()).any(has_phrase);
    entries.iter().find(|entry| entry.has.iter().all(|line| has(line)) && !has(&entry.not))
}

/// The built-in phrases. A test parses them, so the default is never used in a tested build.
fn words() -> &'static Words {
    static WORDS: OnceLock<Words> = OnceLock::new();
    WORDS.get_or_init(|| read().unwrap_or_default())
}

fn read() -> Result<Words, toml::de::Error> {
    toml::from_str(include_str!("words.toml"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn the_phrases_parse_and_name_existing_codes() {
        let words = read().unwrap();
        for entry in &words.legal_status {
            assert!(LegalStatus::parse(&entry.is).is_ok(), "{}", entry.is);
        }
        for entry in &words.episode_end {
            assert!(EndReason::parse(&entry.is).is_ok(), "{}", entry.is);
        }
        for entry in &words.placement {
            assert!(group(&entry.is).is_some(), "{}", entry.is);
        }
        for entry in &words.provider {
            assert!(Provider::parse(&entry.is).is_ok(), "{}", entry.is);
        }
    }

    #[test]
    fn a_code_in_the_text_comes_first() {
        for (text, expected) in [
            ("C2: FCO", Some("C2")),
            ("d) E1 - Placement order granted", Some("E1")),
            ("CLA - E1 - Placement Order and C2 - Full Care Order", Some("E1")),
            ("Accommodated under Section 20 (single)", Some("V2")),
            ("Interim Care Order", Some("C1")),
            ("b) Full care orders", Some("C2")),
            ("Special Guardianship Order", None),
            ("Ward of Court", None),
            ("regular occ. acc. by LA S.20(1) CA under 16", Some("V4")),
            ("Regular occ. acc by LA S20(3) CA 16 & over", Some("V4")),
            ("S20 - Respite care", Some("V4")),
            ("Section 20 (short break)", Some("V4")),
            ("Series of short-term breaks, individual episodes recorded", Some("V3")),
            ("Single placement acc. by LA S20(1) CA under 16", Some("V2")),
            ("Section 20, not short breaks", Some("V2")),
            ("Short breaks under section 17", None),
            ("Care order, with respite", Some("C2")),
            ("C.O. Extended S40(5) CA", Some("C2")),
            ("P.A.C.E Interview (CYP)", Some("J2")),
        ] {
            let found = legal_status(text).map(CodedValue::code);
            assert_eq!(found, expected, "{text}");
        }
    }

    #[test]
    fn a_placement_is_read_no_more_precisely_than_its_text() {
        let home = |text: &str| placement(text).map(|home| (home.group.fact(), home.long_term));
        let found = |kind, long_term| Some((Some(kind), long_term));
        for (text, expected) in [
            (
                "a) U1: Foster placement - relatives - long term",
                found("connected_person", Some(true)),
            ),
            (
                "Placement with other foster carer - not long term or FFA",
                found("foster_placement", Some(false)),
            ),
            ("Placement with other foster carer", found("foster_placement", None)),
            ("U6B Placement with other foster carer", found("foster_placement", Some(false))),
            ("A4OUT - Placed for Adoption with consent", found("adoptive_placement", None)),
            ("Temporary periods in hospital", Some((None, None))),
            // This may be with a relative or with other carers.
            ("a) Foster placement", None),
        ] {
            assert_eq!(home(text), expected, "{text}");
        }
    }

    #[test]
    fn a_reason_for_leaving_care_identifies_the_order() {
        for (text, expected) in [
            ("E45 SGO to former carers", Ending::Order("special_guardianship_order_on")),
            ("Adopted - application unopposed", Ending::Order("adoption_order_on")),
            ("Return home, not under a special guardianship order", Ending::Other),
            ("Age assessment: E5, E6 and E7 do not apply", Ending::Other),
            ("X1 new episode", Ending::NextEpisode),
            ("Moved to Indep Liv without formal support", Ending::Other),
            ("Transferred to services of another LA", Ending::Other),
            ("", Ending::NotStated),
            ("TBC", Ending::NotStated),
            ("Still looked after, with parents", Ending::NotStated),
            ("Change of placement", Ending::NotStated),
        ] {
            assert_eq!(ending(text), expected, "{text}");
        }
    }
}
