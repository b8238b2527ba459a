//! Normalises references, ids and codes in the same way, whether a user, a sync or a file gives them.
//!
//! A value is stored in its normalised form. Earlier versions stored some values as they were sent, so stored values are
//! normalised too before they are compared.

/// The characters that programs add around a value: white space, zero-width spaces and byte order marks.
pub const PADDING: &str = " \t\n\u{b}\u{c}\r\u{85}\u{a0}\u{1680}\u{2000}\u{2001}\u{2002}\u{2003}\u{2004}\u{2005}\u{2006}\
    \u{2007}\u{2008}\u{2009}\u{200a}\u{200b}\u{2028}\u{2029}\u{202f}\u{205f}\u{3000}\u{feff}";

/// A text without its padding, which may leave nothing. To keep leading zeros, spreadsheets also write a number as the formula
/// `="000731"` or put an apostrophe before it.
#[must_use]
pub fn bare(mut text: &str) -> &str {
    loop {
        text = text
            .trim_matches(|c: char| c == '\0' || (!c.is_ascii_graphic() && PADDING.contains(c)));
        let formula = text.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
        match formula.or_else(|| text.strip_prefix('\'')) {
            Some(inner) => text = inner,
            None => return text,
        }
    }
}

/// Normalises the id of a record, a person or a team, or a code of the council. A text that is only padding stays as it is.
#[must_use]
pub fn id(text: &str) -> &str {
    Some(bare(text)).filter(|it| !it.is_empty()).unwrap_or(text)
}

/// Like [`id`], but returns an owned text for storing.
#[must_use]
pub fn owned_id(text: impl AsRef<str>) -> String {
    id(text.as_ref()).to_owned()
}

/// A child's reference: an [`id`] without the decimals that spreadsheets add to numbers.
#[must_use]
pub fn reference(text: &str) -> &str {
    let text = id(text);
    let is_all = |part: &str, is_it: fn(u8) -> bool| !part.is_empty() && part.bytes().all(is_it);
    match text.split_once('.') {
        Some((number, zeros))
            if is_all(number, |it| it.is_ascii_digit()) && is_all(zeros, |it| it == b'0') =>
        {
            number
        }
        _ => text,
    }
}

/// A code of the statutory return, as the return writes it.
#[must_use]
pub fn code(text: &str) -> String {
    reference(bare(text)).to_ascii_uppercase()
}

/// Whether two texts are the same [`id`] once normalised.
#[must_use]
pub fn is_same_id(one: &str, other: &str) -> bool {
    id(one) == id(other)
}

/// Whether two texts are the same [`reference()`] once normalised.
#[must_use]
pub fn is_same_reference(one: &str, other: &str) -> bool {
    reference(one) == reference(other)
}

/// The values of a filter, each both as it was sent and normalised.
#[must_use]
pub fn spellings(sent: &[String]) -> Vec<String> {
    let read = sent.iter().filter(|it| id(it) != *it).map(owned_id);
    sent.iter().cloned().chain(read).collect()
}

/// Chooses among records whose values are equal once normalised: the one that is spelled as it was sent, or else the one with the
/// least padding.
pub fn closest<T>(
    sent: &str,
    alike: impl IntoIterator<Item = T>,
    value: impl Fn(&T) -> &str,
) -> Option<T> {
    alike.into_iter().min_by(|one, other| {
        let [one, other] = [value(one), value(other)].map(|it| (it != sent, it.len(), it));
        one.cmp(&other)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn padding_is_removed_and_never_leaves_an_empty_id() {
        for text in ["000731  ", "\t000731\r\n", "\u{feff}000731\u{a0}", "=\"000731\"", "' 000731"]
        {
            assert_eq!([bare(text), id(text), reference(text)], ["000731"; 3], "{text:?}");
        }
        assert_eq!([bare("  "), id("  "), id("north team")], ["", "  ", "north team"]);
        assert!((char::MIN..=char::MAX).filter(|c| c.is_whitespace()).all(|c| PADDING.contains(c)));
    }

    #[test]
    fn only_references_and_codes_lose_the_decimals_of_a_spreadsheet() {
        assert_eq!([reference("732.0 "), reference("7.5"), id("732.0")], ["732", "7.5", "732.0"]);
        assert_eq!([code(" pn1 "), code("1.0"), code(" ")], ["PN1", "1", ""]);
    }

    #[test]
    fn the_spelling_that_was_sent_comes_before_the_shortest() {
        let choose = |sent| closest(sent, ["7  ", "7", "7 "], |it| it);
        assert_eq!([choose("7  "), choose(" 7")], [Some("7  "), Some("7")]);
    }
}
