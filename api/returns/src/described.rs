//! Reads a code that is written with its description, or as its description alone.

use permanence_core::care::{CodedValue, LegalStatus};

use crate::format::Format;
use crate::{annex_a, cells};

/// The code of this set that a text is or stands for; `None` if it could be several, or none.
pub(super) fn code(set: &str, text: &str) -> Option<&'static str> {
    let codes = || Format::get().codes(set);
    let whole = cells::code(text);
    if let Some((code, _)) = codes().find(|(code, _)| *code == whole) {
        return Some(code);
    }
    // Codes without a digit are also letters and words, so they count only in capitals.
    let as_code = |word: &str| {
        let has_digit = word.contains(|c: char| c.is_ascii_digit());
        codes()
            .map(|(code, _)| code)
            .find(|code| *code == word || (has_digit && code.eq_ignore_ascii_case(word)))
    };
    let text = match text.split_once(") ") {
        Some((letter, rest)) if matches!(letter.as_bytes(), [b'a'..=b'z']) => rest,
        _ => text,
    };
    let words: Vec<&str> =
        text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let (first, rest) = words.split_first()?;
    let begins_sentence =
        text.strip_prefix("A ").is_some_and(|rest| rest.starts_with(char::is_lowercase));
    if let Some(code) = as_code(first).filter(|_| !begins_sentence) {
        // `U4 or U6` is not a description. Further on, a description may mention other codes.
        let mut others = rest.iter().take(2).filter_map(|word| as_code(word));
        let has_words =
            rest.iter().any(|word| word.len() > 1 && word.contains(char::is_alphabetic));
        return ((has_words || text == code) && others.all(|other| other == code)).then_some(code);
    }
    let last = text
        .strip_suffix(')')
        .and_then(|text| text.rsplit_once(" ("))
        .or_else(|| text.rsplit_once(" - "));
    last.and_then(|(_, word)| as_code(word))
        .or_else(|| {
            codes().find(|(_, label)| label.eq_ignore_ascii_case(text)).map(|(code, _)| code)
        })
        .or_else(|| match set {
            // The SSD can describe a legal status or a placement in words of its own.
            LegalStatus::COLUMN => annex_a::legal_status(text).map(CodedValue::code),
            "MISSING" => (whole == "AWAY").then_some("A"),
            _ => annex_a::code_by_phrases(set, text),
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_found_beside_its_description_or_by_it() {
        for (set, text, expected) in [
            ("RNE", "S - Started to be looked after", "S"),
            ("RNE", "P Change of placement and carer(s) only", "P"),
            ("RNE", "b) Change of legal status only", "L"),
            ("RNE", "CHANGE OF PLACEMENT AND CARER(S)", "P"),
            ("RNE", "Change of placement (but same carer(s)) only", "T"),
            ("RNE", "Change of legal status and placement and carer(s) at the same time", "B"),
            ("RNE", "Change of legal status and change of placement (but same carer(s))", "U"),
            ("REC", "E15: Age assessed as 18 or over, and E5, E6 and E7 do not apply", "E15"),
            ("REC", "Episode ceases, and new episode begins on same day", "X1"),
            ("REC", "Adopted - consent dispensed with", "E12"),
            ("REC", "Returned home, which was not part of the care planning process", "E4B"),
            (
                "REC",
                "Special guardianship order made to former foster carer(s), other than relative(s)",
                "E46",
            ),
            ("LS", "Full care order", "C2"),
            ("LS", "CLA - C1 - Care order (interim)", "C1"),
            ("MISSING", "Away", "A"),
            ("SEX", "1.0", "1"),
            ("PLACE", "Long-term fostering (U4)", "U4"),
            ("PLACE", "f) U6: Foster placement", "U6"),
            ("CIN", "Abuse or Neglect", "N1"),
        ] {
            assert_eq!(code(set, text), Some(expected), "{text}");
        }
    }

    #[test]
    fn a_text_that_allows_several_codes_is_not_guessed() {
        for (set, text) in [
            ("PLACE", "U4 or U6"),
            ("PLACE", "U4?"),
            ("LS", "C1/C2"),
            ("RNE", "Change of placement"),
            ("REC", "Adopted"),
            ("REC", "Carer died"),
            ("MISSING", "A night out"),
            ("SEX", "1.5"),
        ] {
            assert_eq!(code(set, text), None, "{text}");
        }
    }
}
