//! Reads an import: first all files once, then the children in batches, so that memory use does not grow with the
//! files.

mod children;
mod deliveries;
mod extract;
mod plausible;

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::io;
use std::path::Path;

use chrono::NaiveDate;
use permanence_core::care::{Coverage, FactSource};

use super::annex_a::USUALLY_FILLED;
use super::cells::reference_key;
use super::dates::{self, DateCell, Order};
use super::delivered::{Deliveries, Piece};
use super::drawn;
use super::files::{self, SourceFile};
use super::format::{Format, Table};
use super::intake::{Column, Draft, Intake, Refusal, lacks_people};
use super::ledger::{Ledger, RowAt};
use super::merge::Child;
use super::onto::Years;
use super::plain::{self, Claimed, HeadingCheck};
use super::records::Row;
use super::references::{self, ReferencedRow};
use super::refresh::Holds;
use super::report::{Action, Issue, Rule, Section};
use super::spool::{self, Spool, StoredRow};
use super::ssd::LastExtract;
use super::years::{self, Doubt, TableDates, Verdict};

/// From this number of rows on, a column without any value does not mean that no child has one.
const MIN_ROWS: u32 = 10;

#[derive(Debug, Clone)]
pub struct Context<'a> {
    pub today: NaiveDate,
    /// The years and days that earlier imports cover.
    pub earlier: &'a Coverage,
    pub scratch: &'a Path,
}

/// An import whose files have been read, and whose children are read in batches.
pub struct ImportReader {
    spool: Spool,
    drafts: Vec<Draft>,
    ledger: Ledger,
    /// Hashes of the references in tables of children or episodes.
    children: HashSet<u64>,
    holds: Holds,
    /// Whether an SSD extract has no usable `ssd_person`.
    lacks_people: bool,
    /// The council's latest large SSD extract after this import, and whether the extract has been unchanged for too long.
    extract: Option<(LastExtract, bool)>,
    deliveries: Deliveries,
    ages: Vec<deliveries::Age>,
    /// The positions of the lists that are older copies of another.
    copies: BTreeSet<usize>,
    /// `None` after the last batch.
    checks: Option<plausible::Checks>,
    coverage: Coverage,
    years: Years,
    plain: Vec<plain::Sheet>,
}

#[derive(Debug, Clone, Default)]
pub struct Batch {
    /// The children, ordered by reference.
    pub children: Vec<Child>,
    /// The issues found so far; the first batch includes those about whole files.
    pub issues: Vec<Issue>,
}

/// Reads all files of one import.
///
/// # Errors
/// If the disk of this machine fails. Faults in the files are reported as issues.
pub fn open(files: &[SourceFile<'_>], context: &Context<'_>) -> io::Result<ImportReader> {
    open_mapped(files, context, &[], Holds::default(), &|_, _, _| Claimed::default())
}

/// As [`open`], after earlier imports and without the tables that a trial holds back. `cases` has the reference and date
/// of birth of each stored case; they show which of the two ids in an SSD extract is the council's reference. It also keeps the
/// [plain tables](ImportReader::take_plain) whose headings are claimed.
pub fn open_mapped(
    files: &[SourceFile<'_>],
    context: &Context<'_>,
    cases: &[(String, Option<NaiveDate>)],
    holds: Holds,
    claim: HeadingCheck<'_>,
) -> io::Result<ImportReader> {
    let mut bytes = 0;
    for file in files {
        bytes += file.content.len()?;
    }
    let mut intake = Intake::new(Spool::new(bytes, context.scratch), context.scratch, claim);
    for file in files {
        intake.stated = file.year;
        files::read(file, &mut intake)?;
    }
    let digest = intake.join(cases, holds.has_legacy_references)?;
    let verdicts = judge(&intake.drafts, context);
    let order = |verdict: &Option<Verdict>| verdict.map_or(Order::DayFirst, |it| it.order);
    let orders: Vec<Order> = verdicts.iter().map(order).collect();
    let year = |verdict: &Option<Verdict>| Some(verdict.as_ref()?.year?.0);
    let years: Vec<_> = verdicts.iter().map(year).collect();
    let stated = drawn::stated(&intake.drafts, &orders, &years, context.today);
    let (drawn, copies) = drawn::days(&intake.drafts, &orders, &stated, context.today);
    let is_ahead = drawn::is_ahead(&intake.drafts, &orders, context.today);
    let mut reader = ImportReader {
        spool: intake.spool,
        drafts: intake.drafts,
        ledger: Ledger {
            issues: intake.issues,
            orders,
            drawn,
            stated,
            is_ahead,
            today: context.today,
            ..Ledger::default()
        },
        children: intake.children,
        holds,
        lacks_people: false,
        extract: None,
        deliveries: Deliveries::new(),
        ages: Vec::new(),
        copies,
        checks: Some(plausible::Checks::after(context.earlier)),
        coverage: Coverage::default(),
        years: Years::new(),
        plain: intake.plain,
    };
    for (place, verdict) in verdicts.into_iter().enumerate() {
        reader.add_section(place, verdict);
        reader.drop_empty_columns(place);
    }
    // A table of people that waits for a confirmation has still linked the ids.
    reader.lacks_people = lacks_people(&reader.drafts, intake.expects_people)
        && !reader.holds.held.contains_key(&Piece::of(Table::SsdPerson));
    if let Some(digest) = digest {
        reader.compare_extract(digest);
    }
    reader.complete(context);
    Ok(reader)
}

/// Determines year and date order for each draft; `None` for tables that are not used anyway.
fn judge(drafts: &[Draft], context: &Context<'_>) -> Vec<Option<Verdict>> {
    let is_judged = |draft: &&Draft| {
        draft.refusal.is_none() && draft.table.is_some_and(|table| Format::get().is_kept(table))
    };
    let parts = drafts.iter().filter(is_judged).filter_map(|draft| {
        let Draft { file, year_cell, stated, survey, .. } = draft;
        Some(TableDates {
            file,
            cell: year_cell.as_deref(),
            stated: *stated,
            table: draft.table?,
            survey,
        })
    });
    let parts: Vec<TableDates<'_>> = parts.collect();
    let mut verdicts = years::judge(&parts, context.today, context.earlier).into_iter();
    let verdict = |draft: &Draft| match draft.table.filter(|_| is_judged(&draft))?.source() {
        FactSource::Ssda903 => verdicts.next(),
        _ => verdicts.next().map(Verdict::without_year),
    };
    drafts.iter().map(verdict).collect()
}

impl ImportReader {
    /// Records how a table is read, or why it is rejected.
    fn add_section(&mut self, place: usize, verdict: Option<Verdict>) {
        let Some(draft) = self.drafts.get_mut(place) else {
            return;
        };
        let doubt = verdict.and_then(|verdict| verdict.doubt);
        if let Some(doubt) = doubt.filter(|doubt| doubt.refuses()) {
            let (row, column) =
                draft.survey.first_in_other_order().filter(|_| doubt == Doubt::OrderMixed).unzip();
            draft.refusal = Some(Refusal { rule: rule(doubt), row, column });
        }
        let year = verdict.and_then(|verdict| verdict.year).map(|(year, _)| year);
        if let Some(refusal) =
            draft.table.and_then(|table| self.holds.held.get(&Piece { table, year }))
        {
            draft.refusal.get_or_insert_with(|| refusal.clone());
        }
        let line = |rule, action| Issue {
            table: draft.table,
            ..Issue::of_file(&draft.file, rule, action)
        };
        let is_kept = draft.table.is_some_and(|table| Format::get().is_kept(table));
        let mut not_used = draft.not_used;
        if let Some(refusal) = &draft.refusal {
            // Rows that were rejected individually already have an issue.
            let rows = draft.read - draft.not_used;
            self.ledger.issues.push(Issue {
                row: refusal.row,
                column: refusal.column.map(str::to_owned),
                rows: Some(rows),
                ..line(refusal.rule, Action::FileNotUsed)
            });
            not_used = draft.read;
        } else if draft.table.is_some() && !is_kept {
            self.ledger.issues.push(Issue {
                rows: Some(draft.read),
                ..line(Rule::TableNotKept, Action::TableNotKept)
            });
            not_used = draft.read;
        } else if doubt == Some(Doubt::NameDiffers) {
            self.ledger.issues.push(line(Rule::YearNameDiffers, Action::KeptAsItStands));
        } else if verdict.is_some_and(|verdict| verdict.year.is_none())
            && draft.table.map(Table::source) == Some(FactSource::Ssda903)
        {
            self.ledger.issues.push(line(Rule::YearUnknown, Action::KeptAsItStands));
        }
        let year = verdict.filter(|_| draft.refusal.is_none()).and_then(|verdict| verdict.year);
        self.ledger.sections.push(Section {
            file: draft.file.clone(),
            table: draft.table,
            year: year.map(|(year, _)| year),
            year_from: year.map(|(_, from)| from),
            read: draft.read,
            not_used,
            columns_not_kept: draft.table.into_iter().flat_map(not_kept).collect(),
            ..Section::default()
        });
    }

    /// Treats a column of list 8 as missing if it is empty for all of many children: the export did not fill it.
    fn drop_empty_columns(&mut self, place: usize) {
        let Some(draft) = self.drafts.get_mut(place).filter(|it| {
            it.table == Some(Table::AnnexAList8) && it.refusal.is_none() && it.read >= MIN_ROWS
        }) else {
            return;
        };
        let filled = &draft.survey.filled;
        let is_empty =
            |it: &mut Column| USUALLY_FILLED.contains(&it.name) && !filled.contains(it.name);
        for column in draft.columns.iter_mut().filter_map(|column| column.take_if(is_empty)) {
            let issue = Issue::of_file(&draft.file, Rule::ColumnEmpty, Action::ColumnNotUsed);
            self.ledger.issues.push(Issue { table: draft.table, ..issue.in_column(column.name) });
        }
    }

    /// The number of children in the tables of children and episodes.
    #[must_use]
    pub fn children(&self) -> u32 {
        u32::try_from(self.children.len()).unwrap_or(u32::MAX)
    }

    /// Whether a table of children or episodes has this reference.
    #[must_use]
    pub fn names(&self, reference: &str) -> bool {
        self.children.contains(&spool::hash(&reference_key(reference)))
    }

    #[must_use]
    pub fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    #[must_use]
    pub fn years(&self) -> &Years {
        &self.years
    }

    /// Hands over the plain tables, in the order of the files.
    pub fn take_plain(&mut self) -> Vec<plain::Sheet> {
        std::mem::take(&mut self.plain)
    }

    /// The next batch of children; `None` after the last one.
    pub fn next_batch(&mut self) -> io::Result<Option<Batch>> {
        let Some(part) = self.spool.next_part()? else {
            self.report_implausible();
            self.leave_out(&self.unusable());
            let issues = std::mem::take(&mut self.ledger.issues);
            let last = Batch { children: Vec::new(), issues };
            return Ok((!last.issues.is_empty()).then_some(last));
        };
        let mut by_key: BTreeMap<&str, Vec<StoredRow<'_>>> = BTreeMap::new();
        for row in spool::rows(&part)? {
            by_key.entry(row.key).or_default().push(row);
        }
        let mut children = Vec::with_capacity(by_key.len());
        for rows in by_key.into_values() {
            self.ledger.refused.clear();
            let is_word = self.is_word(&rows);
            let named = rows.into_iter().filter_map(|row| self.named(row, is_word)).collect();
            for whose in references::apart(named, &mut self.ledger) {
                let child = self.child(whose);
                if !child.places.is_empty() || !child.doubts.is_empty() {
                    children.push(child);
                }
            }
        }
        children.sort_by(|one: &Child, other| one.reference.cmp(&other.reference));
        Ok(Some(Batch { children, issues: std::mem::take(&mut self.ledger.issues) }))
    }

    /// Whether the reference of these rows may be a word, such as "Total": it has no digit, and no row has a date.
    fn is_word(&self, rows: &[StoredRow<'_>]) -> bool {
        let has_date = |row: &StoredRow<'_>| {
            row.cells.iter().any(|(place, text)| {
                let column = self.drafts.get(row.section).and_then(|it| *it.columns.get(*place)?);
                column.is_some_and(Column::is_date)
                    && !matches!(dates::written(text), DateCell::Blank | DateCell::Unusable)
            })
        };
        let key = rows.first().map_or("", |row| row.key);
        !key.bytes().any(|byte| byte.is_ascii_digit())
            && (key.contains("TOTAL") || !rows.iter().any(has_date))
    }

    /// The row with its position. Returns `None` if its table was rejected or its reference is not a reference.
    fn named<'a>(&mut self, row: StoredRow<'a>, is_word: bool) -> Option<ReferencedRow<'a>> {
        let draft = self.drafts.get(row.section)?;
        let table = draft.table.filter(|_| draft.refusal.is_none())?;
        let name = |place: usize| Some(draft.columns.get(place).copied()??.name);
        let cells = row.cells.iter().filter_map(|(place, text)| Some((name(*place)?, *text)));
        // In a list an empty cell says "none", which a missing column does not.
        let is_list = table.source() == permanence_core::care::FactSource::AnnexA
            || table == Table::SsdPermanence;
        let blanks = draft.columns.iter().flatten().filter(|_| is_list).map(|it| (it.name, ""));
        let named = ReferencedRow {
            at: RowAt { section: row.section, row: row.number, child: None },
            table,
            row: Row(cells.chain(blanks).collect()),
        };
        if is_word && draft.survey.numbered >= draft.survey.unnumbered {
            self.ledger.refuse(&named.at, Rule::ChildNoReference, Some("CHILD"));
            return None;
        }
        Some(named)
    }

    /// The result for each table. It is complete after the last batch.
    #[must_use]
    pub fn sections(&self) -> &[Section] {
        &self.ledger.sections
    }

    /// The tables of an SSD extract that lack a row for an episode, each with the number of children. It is complete after the
    /// last batch.
    #[must_use]
    pub fn unlinked(&self) -> &BTreeMap<Table, u32> {
        &self.ledger.unlinked
    }

    /// Each distinct text of a plan in the rows so far.
    #[must_use]
    pub fn plan_texts(&self) -> Vec<crate::PlanText> {
        self.ledger.plans.all()
    }
}

fn rule(doubt: Doubt) -> Rule {
    match doubt {
        Doubt::OrderMixed => Rule::OrderMixed,
        Doubt::OrderUnknown => Rule::OrderUnknown,
        Doubt::YearUnknown => Rule::YearAmbiguous,
        Doubt::NameDiffers => Rule::YearNameDiffers,
    }
}

fn not_kept(table: Table) -> impl Iterator<Item = String> {
    Format::get().columns_not_kept(table).map(str::to_owned)
}
