//! Shortens the texts of an overview, so that everything before its first page break fits on one sheet of A4.
//!
//! An HTML page without scripts cannot measure itself, so each text gets a fixed number of lines, and its width is estimated
//! here. The measures are in points, and must match the print styles of `overview.css`.

use super::model::{Run, Text};

pub(crate) const STYLE: &str = include_str!("overview.css");

const WIDTH: f32 = 538.0;
const FONT: f32 = 8.0;
const BOLD: f32 = 1.07;
/// What padding takes from the width of a cell.
const GUTTER: f32 = 7.0;
/// The widths of a table with three columns, as shares of the sheet.
const COLUMNS: [f32; 3] = [0.24, 0.51, 0.25];
const CUT: &str = "…";

/// A paragraph of the first sheet, cut to this many lines.
#[must_use]
pub fn paragraph_within(text: Text, lines: u8) -> Text {
    within(text, lines, WIDTH)
}

/// A row of a table on the first sheet, with each cell cut to this many lines. `ending` follows the middle cell, and is never cut.
#[must_use]
pub fn row_within(cells: [Text; 3], ending: &str, lines: u8) -> Vec<Text> {
    let ([first, middle, last], [left, centre, right]) =
        (cells, COLUMNS.map(|share| WIDTH * share - GUTTER));
    let middle = ending_with(middle, ending, lines, centre);
    vec![within(first, lines, left), middle, within(last, lines, right)]
}

/// Appends `ending` to a text, and shortens the text's last plain part to make room. If that is not enough, the result has more
/// lines than asked for.
fn ending_with(Text(mut runs): Text, ending: &str, lines: u8, width: f32) -> Text {
    let words = match runs.pop_if(|it| matches!(it, Run::Plain(_))) {
        Some(Run::Plain(words)) => words,
        _ => String::new(),
    };
    let with = |words: &str| {
        let last = Run::Plain(format!("{words}{ending}"));
        Text(runs.iter().cloned().chain([last]).collect())
    };
    let shorter = words.trim_end().rmatch_indices(' ').filter_map(|(at, _)| words.get(..at));
    let shorter = shorter.map(|it| with(&format!("{it} {CUT} ")));
    let mut all = std::iter::once(with(&words)).chain(shorter);
    all.find(|it| within(it.clone(), lines, width) == *it).unwrap_or_else(|| with(""))
}

/// Cuts a text to this many lines. Lines break between words, and inside a word that is longer than a line.
fn within(text: Text, lines: u8, width: f32) -> Text {
    let mut place = TextCursor { line: 1, used: 0.0, lines, width };
    let mut kept = Vec::new();
    for mut run in text.0 {
        let fits = match &mut run {
            Run::Plain(text) | Run::Link { text, .. } => place.take(text, FONT),
            Run::Bold(text) => place.take(text, FONT * BOLD),
            Run::Break => place.next_line(),
            Run::Anchor(_) | Run::Timeline(_) => true,
        };
        let is_empty = Text(vec![run.clone()]).plain().trim().is_empty();
        kept.extend((fits || !is_empty).then_some(run));
        if !fits {
            kept.push(Run::Plain(CUT.to_owned()));
            break;
        }
    }
    Text(kept)
}

/// The position of the next character in the lines of a text.
struct TextCursor {
    line: u8,
    used: f32,
    lines: u8,
    width: f32,
}

impl TextCursor {
    /// Shortens a text to what fits, and returns whether that is all of it.
    fn take(&mut self, text: &mut String, size: f32) -> bool {
        let length = |part: &str| part.chars().map(advance).sum::<f32>() * size;
        let is_long = |word: &str| length(word.trim_end()) > self.width;
        let parts: Vec<&str> = text
            .split_inclusive(' ')
            .flat_map(|word| match is_long(word) {
                // A word that is longer than a line is split into characters. The empty first part makes it begin on a new line.
                true => std::iter::once("").chain(word.split_inclusive(|_| true)).collect(),
                false => vec![word],
            })
            .collect();
        let fitting = parts.into_iter().take_while(|part| {
            // The last line keeps room for the ellipsis.
            let room = self.width - if self.line == self.lines { FONT } else { 0.0 };
            let has_room = self.used == 0.0
                || (!part.is_empty() && self.used + length(part.trim_end()) <= room);
            let fits = has_room || self.next_line();
            self.used += length(part);
            fits
        });
        let end: usize = fitting.map(str::len).sum();
        let is_whole = end == text.len();
        text.truncate(end);
        is_whole
    }

    fn next_line(&mut self) -> bool {
        (self.line, self.used) = (self.line.saturating_add(1), 0.0);
        self.line <= self.lines
    }
}

/// An upper bound on the width of a character in Arial, as a share of the font size.
const fn advance(c: char) -> f32 {
    match c {
        'i' | 'j' | 'l' | '\'' => 0.23,
        ' ' | '.' | ',' | ':' | ';' | '/' | 'f' | 't' | 'I' => 0.28,
        'r' | '(' | ')' | '-' => 0.34,
        'c' | 'k' | 's' | 'v' | 'x' | 'y' | 'z' => 0.5,
        'm' | 'M' => 0.84,
        'G' | 'O' | 'Q' => 0.78,
        'w' | 'C' | 'D' | 'H' | 'N' | 'R' | 'U' => 0.73,
        'W' => 0.95,
        _ if c.is_ascii_uppercase() => 0.67,
        _ if c.is_ascii_lowercase() || c.is_ascii_digit() => 0.56,
        _ => 1.05,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_cut_between_words_and_only_if_it_is_too_long() {
        let cut = |text: &str| within(text.into(), 2, 45.0).plain();
        assert_eq!(cut("Ask the aunt."), "Ask the aunt.");
        assert_eq!(cut("Ask the aunt and the uncle on Monday."), "Ask the aunt and the …");
        assert_eq!(cut("One\nTwo\nThree"), "One\nTwo…");
        assert!(cut(&"é".repeat(500)).chars().count() < 12);
    }

    #[test]
    fn an_ending_is_never_cut() {
        let text = Text(vec![Run::Plain("It is far too late. ".to_owned())]);
        let cut = |ending: &str| ending_with(text.clone(), ending, 2, 60.0).plain();
        assert_eq!(cut("Ask."), "It is far too late. Ask.");
        let endings = (1..12).map(|words| format!("Ask{}.", " her".repeat(words)));
        let all: Vec<(String, String)> = endings.map(|it| (cut(&it), it)).collect();
        assert!(all.iter().all(|(text, ending)| text.ends_with(ending)), "{all:?}");
        assert!(all.iter().any(|(text, _)| text.starts_with("It is") && text.contains(" … Ask")));
        let long = "Ask the aunt and the uncle on Monday, and then the school.";
        assert_eq!(cut(long), long);
    }
}
