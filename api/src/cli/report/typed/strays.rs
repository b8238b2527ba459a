//! Finds text that someone has typed where the report reads none: on any sheet, beside a table or over its cells.
//!
//! A workbook remembers a digest of each text that the report wrote, with the heading of its column. People can therefore sort,
//! filter and copy these texts freely.

use std::collections::BTreeSet;

use calamine::{Data, Range};
use permanence_drift::weekly::sheet::KNOWN_AS;
use permanence_pages::{Cell, Sheet};
use sha2::{Digest as _, Sha256};

use super::cells::{Row, TYPED, text};
use super::{FACT, REFERENCE};
use crate::cli::report::memory::{MEMORY, MEMORY_HEAD};

/// The columns whose texts get no digest. A digest would let someone guess the names after their column was deleted. And the
/// sheet that stores the digests cannot have digests of itself.
const UNCHECKED: [&str; 2] = [KNOWN_AS, MEMORY_HEAD];

/// The digests of the texts that a report wrote. It is empty for a workbook of version 1.3 or earlier.
#[derive(Default)]
pub(in crate::cli::report) struct OwnTexts(pub BTreeSet<String>);

pub(in crate::cli::report) struct Stray {
    /// The text's sheet and row, for messages.
    pub(super) place: String,
    /// The child's reference; empty if the row is not about a child.
    pub(super) reference: String,
    pub(super) text: String,
}

impl OwnTexts {
    pub(in crate::cli::report) fn of(sheets: &[Sheet]) -> Self {
        let headings = sheets.iter().flat_map(|it| &it.head).chain(&UNCHECKED);
        let mut all: BTreeSet<String> = headings.map(|it| digest("", it)).collect();
        for sheet in sheets {
            for (heading, cell) in sheet.rows.iter().flat_map(|row| sheet.head.iter().zip(row)) {
                if let Cell::Text(it) | Cell::Value(it) = cell
                    && !UNCHECKED.contains(heading)
                {
                    all.insert(digest(heading, &text(&Data::String(it.clone()))));
                }
            }
        }
        Self(all)
    }

    /// The texts of a sheet that the report did not write, apart from those in `read`: the rows in which people are meant to
    /// type.
    pub(in crate::cli::report) fn strays(
        &self,
        name: &str,
        sheet: &Range<Data>,
        read: &[Row],
    ) -> Vec<Stray> {
        if self.0.is_empty() {
            return Vec::new();
        }
        let headings = |row: &[Data]| row.iter().filter(|it| self.is_heading(&text(it))).count();
        let rows = || sheet.rows().zip(sheet.start().map_or(0, |(row, _)| row) + 1..);
        let found = rows().map(|(row, number)| (headings(row), std::cmp::Reverse(number), row));
        // Only the sheet of remembered rows has a single heading.
        let found =
            found.filter(|it| it.0 > usize::from(name != MEMORY)).max_by_key(|it| (it.0, it.1));
        let (head_row, head): (u32, Vec<String>) =
            found.map(|it| (it.1.0, it.2.iter().map(text).collect())).unwrap_or_default();
        let mut all = Vec::new();
        for (row, number) in rows().filter(|it| it.1 != head_row) {
            let typed = read.binary_search_by_key(&number, |it| it.number).ok();
            let typed = typed.and_then(|at| read.get(at));
            let heading =
                |at: usize| head.get(at).filter(|_| number > head_row).map_or("", |it| it);
            let cells = || row.iter().enumerate().map(|(at, cell)| (heading(at), cell));
            let reference = cells().find(|it| it.0 == REFERENCE).map(|it| text(it.1));
            let reference = reference.filter(|it| self.has(REFERENCE, it)).unwrap_or_default();
            for (heading, cell) in cells().filter(|it| self.is_stray(it.0, it.1)) {
                let text = text(cell);
                if !typed.is_some_and(|row| is_read(row, heading, &text)) {
                    let place = format!("sheet {name}, row {number}");
                    all.push(Stray { place, reference: reference.clone(), text });
                }
            }
        }
        all
    }

    fn is_stray(&self, heading: &str, cell: &Data) -> bool {
        let text = text(cell);
        // Spreadsheets differ in how they save the report's numbers and dates.
        let is_figure = !matches!(cell, Data::String(_)) || !text.contains(char::is_alphabetic);
        let is_own = self.is_heading(heading) && (is_figure || UNCHECKED.contains(&heading));
        !(text.is_empty() || is_own || self.has(heading, &text) || text == heading)
    }

    fn is_heading(&self, text: &str) -> bool {
        self.has("", text)
    }

    fn has(&self, heading: &str, text: &str) -> bool {
        self.0.contains(&digest(heading, text))
    }
}

/// Whether a cell is already used or named as a part of its row.
fn is_read(row: &Row, heading: &str, text: &String) -> bool {
    let is_among = |all: &[&str]| all.iter().any(|it| it.eq_ignore_ascii_case(heading));
    is_among(&TYPED)
        || row.added.contains(text)
        || (is_among(&[REFERENCE, FACT]) && row.texts().any(|it| !it.is_empty()))
}

/// Spaces and capitals make no difference.
fn digest(heading: &str, text: &str) -> String {
    let mut both = format!("{heading}|{text}").to_lowercase();
    both.retain(|it| !it.is_whitespace() && !it.is_control());
    hex::encode(Sha256::digest(both)).chars().take(8).collect()
}
