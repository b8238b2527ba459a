//! Cleans cells: placeholders for empty cells, codes and child references.

use std::borrow::Cow;

use permanence_core::identifier::bare;
pub use permanence_core::identifier::{code, reference};

use crate::dates::{self, DateCell};

/// Placeholders that programs write into empty cells.
const BLANKS: [&str; 14] = [
    "null", "(null)", "<null>", "\\n", "nan", "nat", "none", "n/a", "#n/a", "<na>", "na", "-",
    "--", ".",
];

/// Stands for a workbook cell with an error, a duration or a time of day.
pub(crate) const ERROR: &str = "#ERROR!";
/// Stands for a formula that was saved without its result.
pub(crate) const NO_VALUE: &str = "#FORMULA!";
/// Stands for a cell that is merged with the one on its left.
pub(crate) const MERGED: &str = "#MERGED!";
/// Stands for a cell beyond the end of its row.
pub(crate) const CUT: &str = "#CUT!";

/// Whether a spreadsheet wrote this in place of a value: `#REF!`, `#NAME?`, `#####`, `Err:502`.
pub(crate) fn is_broken(text: &str) -> bool {
    (text.starts_with('#') && text.ends_with(['!', '?', '#']))
        || text.strip_prefix("Err:").is_some_and(is_number)
}

/// Whether a text stands in place of an id: -1 in a data warehouse, or the number of a provision that Ofsted does not inspect.
pub fn is_unknown_id(text: &str) -> bool {
    text == "-1" || text.eq_ignore_ascii_case("XXXXXXX") || is_broken(text)
}

/// Whether a database's client printed this around the rows: the line below the heading, or the number of rows.
pub(crate) fn is_decoration(text: &str) -> bool {
    const COUNTS: [&str; 7] = [
        "rows affected)",
        "row affected)",
        "row(s) affected)",
        "rows)",
        "row)",
        "rows selected.",
        "row selected.",
    ];
    let count = text.trim_start_matches('(').split_once(' ');
    text.chars().all(|c| matches!(c, '-' | '+' | '=' | ' '))
        || text.starts_with("Completion time: ")
        || count.is_some_and(|(number, words)| is_number(number) && COUNTS.contains(&words))
}

/// The text of a cell without the characters that programs add around it; empty if the cell contains only a
/// placeholder.
///
/// Control characters are replaced with spaces, because databases reject some of them.
pub fn clean(text: &str) -> Cow<'_, str> {
    let mut text = Cow::Borrowed(bare(text));
    if text.contains(|c: char| c.is_control()) {
        text = Cow::Owned(text.replace(|c: char| c.is_control(), " "));
    }
    if text.len() <= 6 && BLANKS.iter().any(|blank| text.eq_ignore_ascii_case(blank)) {
        return Cow::Borrowed("");
    }
    text
}

/// Whether a child's reference is valid: up to 50 letters and digits, with `-`, `_`, `/` or `.` between them. A decimal
/// number or a date is not a reference.
pub fn is_reference(text: &str) -> bool {
    let is_plain =
        |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let has_parts = || {
        text.split(['-', '_', '/', '.']).all(is_plain)
            && !text.split('.').all(is_number)
            && (text.matches(['-', '/', '.']).count() != 2
                || dates::written(text) == DateCell::Unusable)
    };
    text.len() <= 50 && (is_plain(text) || has_parts())
}

/// Whether a spreadsheet has shortened a long number to its first digits (`1.23457E+11`).
pub fn is_shortened(text: &str) -> bool {
    text.split_once(['E', 'e']).is_some_and(|(digits, power)| {
        digits.contains('.')
            && digits.bytes().all(|b| b.is_ascii_digit() || b == b'.')
            && power.trim_start_matches('+').bytes().all(|b| b.is_ascii_digit())
    })
}

/// A key that is the same for all spellings of one reference: spreadsheets remove leading zeros, and references that
/// differ only in case belong to the same child.
#[must_use]
pub fn reference_key(text: &str) -> String {
    let upper = reference(text).to_ascii_uppercase();
    if is_number(&upper) {
        let short = upper.trim_start_matches('0');
        return if short.is_empty() { "0" } else { short }.to_owned();
    }
    upper
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_count_as_empty() {
        for text in ["", "  ", "NULL", "nan", "-", "N/A", "\u{a0}null ", "#N/A"] {
            assert_eq!(clean(text), "", "{text}");
        }
        assert_eq!(clean("Nanette"), "Nanette");
        assert_eq!(clean("N1"), "N1");
    }

    #[test]
    fn characters_that_a_spreadsheet_adds_are_removed() {
        for text in ["=\"000731\"", "'000731", " 000731 ", "\u{feff}000731"] {
            assert_eq!(clean(text), "000731", "{text:?}");
        }
        assert_eq!(clean("00\u{0}731"), "00 731");
    }

    #[test]
    fn codes_and_references_stay_text() {
        assert_eq!(code(" pn1 "), "PN1");
        assert_eq!(code("1.0"), "1");
        assert_eq!(reference("732.0"), "732");
        assert_eq!(reference("7.5"), "7.5");
        for text in
            ["00123A", "CH-1045", "45691-2", "P_12/3", "0b9f6c1e-52d1-4c0a-9a57-3f1c2e7d8b44"]
        {
            assert!(is_reference(text), "{text}");
        }
        for text in ["12 3", "", "-1", "1.045", "03/02/2025", "#REF!", &"1".repeat(51)] {
            assert!(!is_reference(text), "{text}");
        }
        assert!(is_shortened("1.23457E+11") && !is_shortened("1E5") && !is_shortened("A1.2"));
    }

    #[test]
    fn all_spellings_of_a_reference_have_the_same_key() {
        assert_eq!(reference_key("000732"), reference_key("732"));
        assert_eq!(reference_key("a12"), reference_key("A12"));
        assert_ne!(reference_key("0A12"), reference_key("A12"));
        assert_eq!(reference_key("000"), "0");
        assert_eq!(reference_key(" 0732.0 "), reference_key("732"));
    }
}
