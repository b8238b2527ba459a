//! The first pass over an import's files. It finds the heading of each table, writes the rows to the spool (temporary storage,
//! grouped by child), and collects the dates that show each table's year.

use std::borrow::Cow;
use std::collections::HashSet;
use std::io;
use std::path::Path;

use permanence_core::care::{CollectionYear, FactSource};

use super::cells;
use super::dates;
use super::files::Budget;
use super::format::{Format, Role, Table};
use super::ledger::RowAt;
use super::linked::Linked;
use super::plain::{self, HeadingCheck};
use super::report::{Action, Issue, Rule};
use super::spool::{self, Spool};
use super::survey::Survey;
use crate::child_names::is_name;
use crate::ssd::{ESTIMATED_BIRTH, PERSON_ID};

mod join;
mod sheet;

pub(super) use join::{is_of_people, lacks_people};
pub(super) use sheet::SheetIntake;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Next {
    Row,
    /// The file is rejected.
    Stop,
}

/// A table of a file after the first pass, before its year and its date order are known.
#[derive(Debug, Default)]
pub(super) struct Draft {
    pub(super) file: String,
    pub(super) table: Option<Table>,
    pub(super) stated: Option<CollectionYear>,
    /// The text in the table's column for the collection year.
    pub(super) year_cell: Option<String>,
    pub(super) columns: Vec<Option<Column>>,
    pub(super) read: u32,
    pub(super) not_used: u32,
    pub(super) survey: Survey,
    pub(super) refusal: Option<Refusal>,
}

/// Why a table is not used, and which row and column show it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Refusal {
    pub(super) rule: Rule,
    pub(super) row: Option<u32>,
    pub(super) column: Option<&'static str>,
}

impl Draft {
    /// Rows that belong to no known table.
    fn unknown(file: String, rows: u32) -> Self {
        Self { file, read: rows, not_used: rows, ..Self::default() }
    }
}

impl From<Rule> for Refusal {
    fn from(rule: Rule) -> Self {
        Self { rule, row: None, column: None }
    }
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Column {
    pub(super) name: &'static str,
    /// Whether later steps use any of its values.
    is_wanted: bool,
    is_date: bool,
    role: Option<Role>,
}

/// Columns that are read although their values are not stored: they identify the child, or show whether two placements
/// are the same. Names are read too, and stored only on request.
const COMPARED: [&str; 5] = ["CHILD", "DOB", "PERS_LEGACY_ID", PERSON_ID, "PL_POST"];
/// Dates that do not depend on the collection year.
const OTHER_DATES: [&str; 5] = ["DOB", "MC_DOB", "DUC", "DATE_PERM", ESTIMATED_BIRTH];

impl Column {
    pub(super) fn is_read(self) -> bool {
        self.is_wanted || self.is_date
    }

    pub(super) fn is_date(self) -> bool {
        self.is_date
    }

    fn new(table: Table, name: &'static str) -> Self {
        let format = Format::get();
        let role = format.role(table, name);
        Self {
            name,
            is_wanted: format.keeps(table, name)
                || COMPARED.contains(&name)
                || is_name(Some(table), name),
            is_date: role.is_some() || OTHER_DATES.contains(&name),
            role,
        }
    }
}

/// The first text that a row has in any of these columns; empty if there is none.
pub(super) fn text_in<'c>(
    names: &[&str],
    cells: &'c [(usize, Cow<'_, str>)],
    column: impl Fn(&usize) -> Option<Column>,
) -> &'c str {
    let is_named = |place| column(place).is_some_and(|it| names.contains(&it.name));
    cells.iter().find(|(place, _)| is_named(place)).map_or("", |(_, text)| text)
}

/// The state of the first pass, for all files of an import.
pub(super) struct Intake<'a> {
    pub(super) scratch: &'a Path,
    /// The year that the sender states for the current file.
    pub(super) stated: Option<CollectionYear>,
    pub(super) spool: Spool,
    pub(super) drafts: Vec<Draft>,
    pub(super) issues: Vec<Issue>,
    /// Hashes of the references in tables of children or episodes.
    pub(super) children: HashSet<u64>,
    pub(super) budget: Budget,
    /// The rows that are held back; `None` once all files are read.
    linked: Option<Linked>,
    /// Whether an SSD extract must have `ssd_person`.
    pub(super) expects_people: bool,
    pub(super) claim: HeadingCheck<'a>,
    /// The sheets that the caller claimed as the council's own tables; see [`plain`].
    pub(super) plain: Vec<plain::Sheet>,
}

impl<'a> Intake<'a> {
    pub(super) fn new(spool: Spool, scratch: &'a Path, claim: HeadingCheck<'a>) -> Self {
        Self {
            scratch,
            stated: None,
            spool,
            drafts: Vec::new(),
            issues: Vec::new(),
            children: HashSet::new(),
            budget: Budget::default(),
            linked: Some(Linked::default()),
            expects_people: false,
            claim,
            plain: Vec::new(),
        }
    }

    pub(super) fn refuse_file(&mut self, name: &str, rule: Rule) {
        self.issues.push(Issue::of_file(name, rule, Action::FileNotUsed));
    }

    pub(super) fn note_file(&mut self, name: &str, rule: Rule) {
        self.issues.push(Issue::of_file(name, rule, Action::KeptAsItStands));
    }

    pub(super) fn sheet<'b>(&'b mut self, file: &str, sheet: Option<&str>) -> SheetIntake<'b, 'a> {
        self.expects_people |= sheet.is_some_and(is_of_people);
        let name = sheet.map(str::to_owned);
        SheetIntake::new(self, plain::Sheet { file: file.to_owned(), name, ..Default::default() })
    }

    /// Adds a table whose columns are known, and returns its index.
    pub(super) fn open(
        &mut self,
        file: &str,
        table: Table,
        columns: &[Option<&'static str>],
        year: Option<&str>,
    ) -> usize {
        let column = |name: &Option<&'static str>| name.map(|name| Column::new(table, name));
        self.drafts.push(Draft {
            file: file.to_owned(),
            table: Some(table),
            stated: self.stated,
            year_cell: year.map(str::to_owned),
            columns: columns.iter().map(column).collect(),
            ..Draft::default()
        });
        self.drafts.len() - 1
    }

    /// Adds one row of a table: its non-empty cells, cleaned, each with the index of its column.
    pub(super) fn record(
        &mut self,
        section: usize,
        number: u32,
        cells: &[(usize, Cow<'_, str>)],
    ) -> io::Result<()> {
        let Some(draft) = self.drafts.get_mut(section) else {
            return Ok(());
        };
        draft.read += 1;
        let is_kept = |table: &Table| Format::get().is_kept(*table);
        let Some(table) = draft.table.filter(is_kept) else {
            return Ok(());
        };
        if draft.refusal.is_some() {
            return Ok(());
        }
        let column = |place: &usize| draft.columns.get(*place).copied().flatten();
        let reference = cells::reference(text_in(&["CHILD"], cells, column));
        if let Some(linked) = &mut self.linked {
            if table.source() == FactSource::Ssd {
                let at = RowAt { section, row: number, child: None };
                return linked.hold(&at, table, cells, column, &mut self.budget, self.scratch);
            } else if table.opens_case() {
                linked.ids.add_known(reference, dates::written(text_in(&["DOB"], cells, column)));
            }
        }
        let refusal = if reference.is_empty() {
            Some(Rule::ChildMissing)
        } else if cells::is_shortened(reference) {
            Some(Rule::ChildShortened)
        } else if !cells::is_reference(reference) {
            Some(Rule::ChildUnusable)
        } else {
            None
        };
        if let Some(rule) = refusal {
            draft.not_used += 1;
            let issue = Issue::of_row(&draft.file, Some(table), number, rule, Action::RowNotUsed);
            self.issues.push(issue.in_column("CHILD"));
            return self.check_budget();
        }
        let kept = cells.iter().filter_map(|(place, text)| {
            let column = column(place)?;
            let text = if column.name == "CHILD" { reference } else { text };
            Some((*place, text, column))
        });
        for (_, text, column) in kept.clone().filter(|(.., column)| column.is_date) {
            draft.survey.note(dates::written(text), column.role, column.name.contains("REVIEW"));
            draft.survey.locate(number, column.name);
        }
        if table == Table::AnnexAList8 {
            draft.survey.filled.extend(kept.clone().map(|(.., column)| column.name));
        }
        if reference.bytes().any(|byte| byte.is_ascii_digit()) {
            draft.survey.numbered += 1;
        } else {
            draft.survey.unnumbered += 1;
        }
        let key = cells::reference_key(reference);
        let child = spool::hash(&key);
        let wanted =
            kept.filter(|(.., column)| column.is_wanted).map(|(place, text, _)| (place, text));
        let texts = wanted.clone().map(|(_, text)| text);
        self.budget.row(&draft.file, child, self.spool.part_of(child), texts)?;
        if table.opens_case() {
            self.children.insert(child);
        }
        if table.source() == FactSource::AnnexA {
            draft.survey.children.insert(child);
        }
        self.spool.add(&key, section, number, wanted)
    }

    /// Counts rows that do not belong to a known table.
    pub(super) fn pass_over(&mut self, name: String, rule: Rule, rows: u32) {
        let issue = Issue::of_file(&name, rule, Action::FileNotUsed);
        self.issues.push(Issue { rows: Some(rows), ..issue });
        self.drafts.push(Draft::unknown(name, rows));
    }

    /// Rejects a table that was started. Its rows are still counted, and skipped when the spool is read.
    pub(super) fn refuse_section(&mut self, section: usize, refusal: Refusal) {
        if let Some(draft) = self.drafts.get_mut(section) {
            draft.refusal.get_or_insert(refusal);
        }
    }
}
