//! Finds the parts of an English line that are read from right to left.
//!
//! The Unicode bidirectional algorithm would draw a date after an Arabic name into the name, and show it on the name's left.
//! So every format isolates these parts.

use std::ops::Range;

use unicode_bidi::{BidiClass, bidi_class};

/// Limits the nesting of brackets, so that a text with many unclosed ones is not scanned again and again.
const MAX_DEPTH: usize = 4;

/// The parts of a line that are read from right to left, in order.
pub(crate) fn right_to_left(line: &str) -> Vec<Range<usize>> {
    let mut parts = Vec::new();
    let mut end = 0;
    while let Some(offset) = line.get(end..).and_then(|rest| rest.find(is_right_to_left)) {
        let start = end + offset;
        end = start + length(line.get(start..).unwrap_or_default());
        let is_sentence = start == 0 && matches!(line.get(end..), Some("." | "!" | "?" | ":"));
        if is_sentence {
            end = line.len();
        }
        parts.push(start..end);
    }
    parts
}

/// Whether a character sets the direction of the text after it, which would reach beyond the text that it was typed in.
pub(crate) fn is_direction_control(c: char) -> bool {
    matches!(c, '\u{202A}'..='\u{202E}' | '\u{2066}'..='\u{2069}')
}

fn is_right_to_left(c: char) -> bool {
    !c.is_ascii() && matches!(bidi_class(c), BidiClass::R | BidiClass::AL)
}

/// The length of the right-to-left part at the start of a text. It ends with the last right-to-left letter before a left-to-right
/// one, and never splits a pair of brackets.
fn length(text: &str) -> usize {
    let (mut end, mut last_letter, mut depth) = (0, 0, 0);
    for (at, c) in text.char_indices() {
        match (c, bidi_class(c)) {
            (_, BidiClass::L) => break,
            ('(' | '[' | '«', _) if depth == MAX_DEPTH => break,
            ('(' | '[' | '«', _) => depth += 1,
            (')' | ']' | '»', _) if depth == 0 => break,
            (')' | ']' | '»', _) => {
                depth -= 1;
                if last_letter > end {
                    last_letter = at + c.len_utf8();
                }
            }
            // Persian digits and the Arabic comma have no direction of their own.
            ('\u{600}'..='\u{6FF}', _) | (_, BidiClass::R | BidiClass::AL) => {
                last_letter = at + c.len_utf8();
            }
            (_, BidiClass::NSM | BidiClass::BN) if at == last_letter => last_letter += c.len_utf8(),
            _ => {}
        }
        if depth == 0 {
            end = last_letter;
        }
    }
    end
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_isolated_from_the_dates_and_brackets_around_it() {
        let cases: [(&str, &[&str]); 8] = [
            ("Wren Finch, 12 March", &[]),
            ("Child: نور مثال, 12 March 2026", &["نور مثال"]),
            ("نور (12/03/2026)", &["نور"]),
            ("نور (مثال) 3", &["نور (مثال)"]),
            ("(نور) مثال", &["نور", "مثال"]),
            ("نور (مثال or Mithal)", &["نور", "مثال"]),
            ("She said نورٌ.", &["نورٌ"]),
            ("عمرها 12 سنة.", &["عمرها 12 سنة."]),
        ];
        for (line, expected) in cases {
            let parts = right_to_left(line).into_iter().filter_map(|part| line.get(part));
            assert_eq!(parts.collect::<Vec<_>>(), expected, "{line}");
        }
    }
}
