//! Limits for all files of an import together, on everything that stays in memory or on the disk while they are read.
//!
//! Sizes in memory are upper estimates. They include the name of the file, because each issue has a copy.

use std::collections::HashMap;
use std::io;

use super::limits::{Exceeded, exceeded};
use crate::intake::{Draft, Intake, Refusal};
use crate::report::{Action, Issue, Rule};

/// Maximum unpacked size of all archives and workbooks.
const MAX_UNPACKED_BYTES: u64 = 4 << 30;
/// Maximum number of tables; each year in a column for the year is one.
pub(super) const MAX_TABLES: usize = 10_000;
/// Maximum number of issues before the first child is read.
const MAX_ISSUES: usize = 200_000;
const MAX_CHILDREN: usize = 500_000;
const MAX_ROWS_OF_CHILD: u32 = 10_000;
/// Maximum memory for the ids that link the tables of an SSD extract.
const MAX_LINKED_BYTES: usize = 128 << 20;
/// Maximum size of the temporary file for the rows that wait for those links.
const MAX_WAITING_BYTES: usize = 1 << 30;
/// Maximum memory for one part of the spool (the temporary storage of rows), assuming that each of its cells has an issue.
const MAX_PART_BYTES: usize = 128 << 20;
/// Maximum memory for the rows of plain tables.
const MAX_PLAIN_BYTES: usize = 128 << 20;
/// The memory of a row, an issue or a link, without its texts.
const RECORD_BYTES: usize = 128;

/// How much of each limit an import has used.
#[derive(Debug, Default)]
pub(crate) struct Budget {
    unpacked: u64,
    tables: Tally,
    issues: Tally,
    linked: usize,
    waiting: usize,
    plain: usize,
    /// The number of rows, by the hash of the child's reference.
    children: HashMap<u64, u32>,
    /// The memory for each part of the spool.
    parts: Vec<usize>,
}

/// The total weight of a growing list.
#[derive(Debug, Default)]
struct Tally {
    counted: usize,
    weight: usize,
}

/// The number of tables and issues before a file was read.
#[derive(Debug, Clone, Copy)]
pub(super) struct Mark {
    tables: usize,
    issues: usize,
    plain: usize,
}

impl Tally {
    fn of<T>(&mut self, list: &[T], weight: impl Fn(&T) -> usize) -> usize {
        self.weight += list.iter().skip(self.counted).map(weight).sum::<usize>();
        self.counted = list.len();
        self.weight
    }
}

impl Budget {
    /// Reserves the unpacked size of an archive or a workbook.
    pub(super) fn unpack(&mut self, bytes: u64) -> io::Result<()> {
        let total = self.unpacked.saturating_add(bytes);
        within(total <= MAX_UNPACKED_BYTES, Rule::ArchiveTooLarge)?;
        self.unpacked = total;
        Ok(())
    }

    /// Reserves memory for a link from one id to another.
    pub(crate) fn link(&mut self, from: &str, to: &str) -> io::Result<()> {
        self.linked = self.linked.saturating_add(RECORD_BYTES + from.len() + to.len());
        within(self.linked <= MAX_LINKED_BYTES, Rule::ImportTooLarge)
    }

    /// Counts the bytes of a row that waits for other tables.
    pub(crate) fn wait(&mut self, bytes: usize) -> io::Result<()> {
        self.waiting = self.waiting.saturating_add(bytes);
        within(self.waiting <= MAX_WAITING_BYTES, Rule::ImportTooLarge)
    }

    /// Reserves memory for a row of a plain table.
    pub(crate) fn plain<'c>(&mut self, cells: impl Iterator<Item = &'c str>) -> io::Result<()> {
        let bytes: usize = cells.map(|text| size_of::<String>() + text.len()).sum();
        self.plain = self.plain.saturating_add(RECORD_BYTES + bytes);
        within(self.plain <= MAX_PLAIN_BYTES, Rule::ImportTooLarge)
    }

    /// Reserves memory for a row of the child with this hash, in this part of the spool.
    pub(crate) fn row<'c>(
        &mut self,
        file: &str,
        child: u64,
        part: usize,
        cells: impl Iterator<Item = &'c str>,
    ) -> io::Result<()> {
        let has_room = self.children.len() < MAX_CHILDREN || self.children.contains_key(&child);
        within(has_room, Rule::TooManyChildren)?;
        let rows = self.children.entry(child).or_default();
        *rows += 1;
        if *rows > MAX_ROWS_OF_CHILD {
            // The file is rejected, so its rows do not count against the files after it.
            *rows = 0;
            return Err(exceeded(Rule::ChildTooLarge, None));
        }
        self.parts.resize(self.parts.len().max(part + 1), 0);
        let Some(bytes) = self.parts.get_mut(part) else { return Ok(()) };
        *bytes += cells.map(|text| RECORD_BYTES + file.len() + text.len()).sum::<usize>();
        within(*bytes <= MAX_PART_BYTES, Rule::ImportTooLarge)
    }
}

impl Intake<'_> {
    /// Fails if there are too many tables or issues. A table or issue with long texts or many columns counts several times.
    pub(crate) fn check_budget(&mut self) -> io::Result<()> {
        let length = |text: &Option<String>| text.as_ref().map_or(0, String::len);
        let tables = self.budget.tables.of(&self.drafts, |table| {
            let columns = size_of_val(table.columns.as_slice());
            1 + (table.file.len() + length(&table.year_cell) + columns) / 4_096
        });
        within(tables <= MAX_TABLES, Rule::TooManyTables)?;
        let weight = |issue: &Issue| 1 + (issue.file.len() + length(&issue.column)) / 256;
        within(self.budget.issues.of(&self.issues, weight) <= MAX_ISSUES, Rule::TooManyIssues)
    }

    pub(super) fn mark(&self) -> Mark {
        Mark { tables: self.drafts.len(), issues: self.issues.len(), plain: self.plain.len() }
    }

    /// If the error is about a limit, rejects everything that was read from the file; its other issues are dropped.
    pub(super) fn refuse_since(
        &mut self,
        mark: Mark,
        file: &str,
        error: io::Error,
    ) -> io::Result<()> {
        let limit = Exceeded::of(&error).ok_or(error)?;
        self.issues.truncate(mark.issues);
        self.plain.truncate(mark.plain);
        self.budget.issues = Tally::default();
        for table in self.drafts.iter_mut().skip(mark.tables) {
            table.not_used = 0;
            refuse(table, limit);
        }
        if self.drafts.len() == mark.tables {
            let issue = Issue::of_file(file, limit.rule, Action::FileNotUsed);
            self.issues.push(Issue { row: limit.row, ..issue });
        }
        Ok(())
    }

    /// If the error is about a limit, rejects this table.
    pub(crate) fn refuse_oversize(&mut self, section: usize, error: io::Error) -> io::Result<()> {
        let limit = Exceeded::of(&error).ok_or(error)?;
        self.drafts.get_mut(section).into_iter().for_each(|table| refuse(table, limit));
        Ok(())
    }
}

fn refuse(table: &mut Draft, limit: Exceeded) {
    table.refusal = Some(Refusal { rule: limit.rule, row: limit.row, column: None });
}

fn within(is_within: bool, rule: Rule) -> io::Result<()> {
    if is_within { Ok(()) } else { Err(exceeded(rule, None)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The number of calls that succeed, and the rule of the first that does not.
    fn until_refused(mut add: impl FnMut(u64) -> io::Result<()>) -> Option<(u64, Rule)> {
        (0..2_000_000).find_map(|count| Some((count, Exceeded::of(&add(count).err()?)?.rule)))
    }

    #[test]
    fn the_number_of_references_is_limited() {
        let mut budget = Budget::default();
        let refused = until_refused(|child| budget.row("", child, 0, std::iter::empty()));
        assert_eq!(refused, Some((500_000, Rule::TooManyChildren)));
    }

    #[test]
    fn the_rows_that_are_in_memory_together_are_limited() {
        let (mut budget, text) = (Budget::default(), "x".repeat(1 << 20));
        let refused = until_refused(|child| budget.row("", child, 3, std::iter::once(&*text)));
        assert_eq!(refused, Some((127, Rule::ImportTooLarge)));
    }

    #[test]
    fn the_links_and_the_waiting_rows_of_an_extract_are_limited() {
        let mut budget = Budget::default();
        let refused = until_refused(|_| budget.link("12345678", "87654321"));
        assert_eq!(refused, Some((932_067, Rule::ImportTooLarge)));
        assert_eq!(until_refused(|_| budget.wait(1 << 20)), Some((1_024, Rule::ImportTooLarge)));
    }

    #[test]
    fn the_unpacked_size_of_all_files_is_limited() {
        let mut budget = Budget::default();
        assert_eq!(until_refused(|_| budget.unpack(1 << 30)), Some((4, Rule::ArchiveTooLarge)));
    }
}
