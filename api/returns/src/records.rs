//! Converts rows into dated records, one row at a time. A row that cannot be used is reported; a value that cannot be
//! used is reported and counts as unknown.

use chrono::NaiveDate;
use permanence_core::care::{
    CodedValue, CollectionYear, FactSource, LegalStatus, PartialDate, Source,
};

use super::annex_a;
use super::cells;
use super::csc;
use super::dates::{self, DateCell};
use super::described;
use super::format::{Format, Standing, Table};
use super::ledger::{Ledger, RowAt};
use super::list_facts::Facts;
use super::parts::RowContent;
use super::plans::PlanReading;
use super::report::{Action, Rule, Severity};
use super::ssd;
use super::unread::Unread;

mod faults;
mod ssda903;

/// A header row: it identifies the child.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Header {
    pub(super) date_of_birth: Option<NaiveDate>,
    pub(super) sex: Option<String>,
}

/// What a row adds to the history of its source, and its facts.
pub(super) type Record = (RowContent, Facts);

/// One row: its non-empty cells, by column.
#[derive(Debug, Clone, Default)]
pub(super) struct Row<'a>(pub(super) Vec<(&'static str, &'a str)>);

impl<'a> Row<'a> {
    /// The text of a cell; empty if there is none.
    pub(super) fn text(&self, column: &str) -> &'a str {
        let cell = self.0.iter().find(|(name, _)| *name == column);
        cell.map_or("", |(_, text)| text)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cell<T> {
    Blank,
    Unusable,
    Value(T),
}

impl<T> Cell<T> {
    pub(super) fn value(self) -> Option<T> {
        match self {
            Self::Value(value) => Some(value),
            Self::Blank | Self::Unusable => None,
        }
    }
}

/// Reads a row of a stored table. Returns `None` if the row cannot be used; the report then has an issue for it.
pub(super) fn read(table: Table, row: &Row<'_>, at: &RowAt, ledger: &mut Ledger) -> Option<Record> {
    let mut cells = Cells { row, at, ledger, unread: Vec::new() };
    cells.check(table)?;
    let (part, mut facts) = match table {
        Table::AnnexAList8 => (RowContent::Nothing, annex_a::looked_after(&mut cells)?),
        Table::AnnexAList10 => (RowContent::Nothing, annex_a::adoption(&mut cells)?),
        Table::SsdClaEpisodes => ssd::episode(&mut cells)?,
        Table::SsdPerson => ssd::person(&mut cells)?,
        Table::SsdPermanence => ssd::permanence(&mut cells)?,
        Table::SsdClaCarePlan => (RowContent::Nothing, ssd::care_plan(&mut cells)?),
        Table::CscChildren => csc::child(&mut cells)?,
        Table::CscAdoptions => csc::adoption(&mut cells)?,
        _ => (read_part(table, &mut cells)?, Facts::default()),
    };
    facts.unread = Unread::of(table, |column| cells.is_unread(table, column));
    ledger.accept(at);
    Some((part, facts))
}

/// Reads a row of a table that gives no facts.
fn read_part(table: Table, cells: &mut Cells<'_>) -> Option<RowContent> {
    match table {
        Table::Header => Some(RowContent::Header(cells.header())),
        Table::Episodes => Some(RowContent::Episode(cells.episode()?, None)),
        Table::Reviews => cells.review().map(RowContent::Review),
        Table::Uasc => {
            Some(RowContent::AsylumEnd(cells.day_or_none("DUC", Rule::AsylumEndInvalid)))
        }
        Table::Ad1 => Some(RowContent::Adoption(cells.adoption())),
        Table::PlacedForAdoption => cells.adoption_decision().map(RowContent::AdoptionDecision),
        Table::PreviousPermanence => {
            let previous = cells.previous_permanence();
            Some(previous.map_or(RowContent::NoPreviousPermanence, RowContent::PreviousPermanence))
        }
        Table::Missing => cells.missing().map(RowContent::Missing),
        Table::SocialWorkers => cells.social_worker().map(RowContent::SocialWorker),
        Table::LibertyOrders => cells.liberty_order().map(RowContent::LibertyOrder),
        Table::SsdLegalStatus => ssd::status(cells),
        Table::SsdClaPlacement => ssd::placement(cells),
        Table::SsdClaReviews => ssd::review(cells),
        Table::SsdClaPreviousPermanence => ssd::previous_permanence(cells),
        Table::SsdMissing => ssd::missing(cells),
        Table::SsdInvolvements => super::allocation::involvement(cells),
        Table::SsdCinAssessments => ssd::assessment(cells),
        Table::SsdFamily => Some(ssd::family(cells)),
        Table::CscPlacements => csc::placement(cells),
        Table::CscWorkers => csc::worker(cells),
        // These tables are not stored.
        _ => None,
    }
}

/// The cells of one row, with the ledger to report problems.
pub(super) struct Cells<'a> {
    row: &'a Row<'a>,
    at: &'a RowAt,
    ledger: &'a mut Ledger,
    /// The columns whose values were not used.
    unread: Vec<String>,
}

impl Cells<'_> {
    fn year(&self) -> Option<CollectionYear> {
        self.ledger.year(self.at)
    }

    pub(super) fn text(&self, column: &str) -> &str {
        self.row.text(column)
    }

    /// Whether an Annex A list or the SSD table of permanence has this column, and the cell is empty.
    pub(super) fn is_left_empty(&self, column: &str) -> bool {
        self.text(column).is_empty() && self.has_column(column)
    }

    /// Whether the value was not used, or an Annex A list lacks the column.
    fn is_unread(&self, table: Table, column: &str) -> bool {
        self.unread.iter().any(|name| name == column)
            || (table.source() == FactSource::AnnexA && !self.has_column(column))
    }

    fn has_column(&self, column: &str) -> bool {
        self.row.0.iter().any(|(name, _)| *name == column)
    }

    pub(super) fn drawn_on(&self) -> Option<NaiveDate> {
        self.ledger.drawn_on(self.at)
    }

    pub(super) fn refuse<T>(&mut self, rule: Rule, column: &str) -> Option<T> {
        self.ledger.refuse(self.at, rule, Some(column));
        None
    }

    pub(super) fn note(&mut self, rule: Rule, action: Action, column: &str) {
        if action == Action::ValueNotUsed {
            self.unread.push(column.to_owned());
        }
        self.ledger.line(self.at, rule, action, Some(column));
    }

    /// A permanence plan. An option that is read from a phrase gets a notice, and a text that is not understood a warning.
    pub(super) fn plan(&mut self, column: &str) -> PlanReading {
        let text = self.row.text(column);
        if text.is_empty() {
            return PlanReading::Silent;
        }
        let (reading, is_published) = self.ledger.plans.read(text);
        match reading {
            PlanReading::NotUnderstood => {
                self.note(Rule::ListPlanUnknown, Action::ValueNotUsed, column)
            }
            PlanReading::Option(_) | PlanReading::OrderForCarers if !is_published => {
                self.note(Rule::ListPlanUnknown, Action::KeptAsItStands, column);
                if let Some(issue) = self.ledger.issues.last_mut() {
                    issue.severity = Severity::Notice;
                }
            }
            _ => {}
        }
        reading
    }

    /// The legal status in a cell of an SSD extract. Its wording is noted for the report.
    pub(super) fn legal_status(&mut self, column: &str) -> Option<LegalStatus> {
        let text = self.row.text(column);
        let status = annex_a::legal_status(text);
        self.ledger.wordings.add(text, status);
        status
    }

    fn is_after_year(&self, day: NaiveDate) -> bool {
        self.year().is_some_and(|year| day > year.last_day())
    }

    fn is_end(&self, column: &str) -> bool {
        self.ledger.table(self.at).is_some_and(|table| Format::get().is_end(table, column))
    }

    /// A date, in the date order of the file.
    pub(super) fn day(&self, column: &str) -> Cell<NaiveDate> {
        match dates::written(self.row.text(column)) {
            DateCell::Blank => Cell::Blank,
            written if written.is_placeholder() && self.is_end(column) => Cell::Blank,
            written => written.day(self.ledger.order(self.at)).map_or(Cell::Unusable, Cell::Value),
        }
    }

    /// A date. Returns `None` and reports the cell if it is not one.
    pub(super) fn day_or_none(&mut self, column: &str, rule: Rule) -> Option<NaiveDate> {
        let cell = self.day(column);
        if cell == Cell::Unusable {
            self.note(rule, Action::ValueNotUsed, column);
        }
        cell.value()
    }

    /// A date that every row needs. Returns `None` if the row was rejected because of it.
    pub(super) fn required_day(&mut self, column: &str, rule: Rule) -> Option<NaiveDate> {
        self.day(column).value().or_else(|| self.refuse(rule, column))
    }

    /// Like [`Self::required_day`], with one rule for an empty cell and another for an invalid date.
    pub(super) fn given_day(
        &mut self,
        column: &str,
        blank: Rule,
        invalid: Rule,
    ) -> Option<NaiveDate> {
        let cell = self.day(column);
        let rule = if cell == Cell::Blank { blank } else { invalid };
        cell.value().or_else(|| self.refuse(rule, column))
    }

    /// The end of a period, if it has one. Returns `None` if the row was rejected because of it.
    pub(super) fn end_of(
        &mut self,
        column: &str,
        started_on: NaiveDate,
        invalid: Rule,
        too_early: Rule,
    ) -> Option<Option<NaiveDate>> {
        match self.day(column) {
            Cell::Unusable => self.refuse(invalid, column),
            Cell::Value(end) if end < started_on => self.refuse(too_early, column),
            cell => Some(cell.value()),
        }
    }

    /// A code as the return writes it. Returns `None` and reports the cell if there is no such code.
    fn code(&mut self, column: &str, rule: Rule, required: bool) -> Option<String> {
        self.code_in(column, column, rule, required)
    }

    /// A code from one of the return's code sets, in a column of another source.
    pub(super) fn code_of(&mut self, set: &str, column: &str, rule: Rule) -> Option<String> {
        self.code_in(set, column, rule, false)
    }

    /// As [`Self::code_of`], converted to its type.
    pub(super) fn coded_in<T: CodedValue>(&mut self, column: &str, rule: Rule) -> Option<T> {
        let code = self.code_of(T::COLUMN, column, rule)?;
        T::parse(&code).ok()
    }

    /// A name or number that links rows of different tables.
    pub(super) fn named(&self, column: &str) -> Option<String> {
        let text = self.text(column).to_ascii_uppercase();
        (!text.is_empty() && !cells::is_broken(self.text(column))).then_some(text)
    }

    /// The id of a referral, unchanged.
    pub(super) fn referral(&self, column: &str) -> Option<String> {
        let id = self.text(column);
        let is_id = (1..=200).contains(&id.len()) && !cells::is_unknown_id(id);
        is_id.then(|| id.to_owned())
    }

    /// A date of which parts may be unknown.
    pub(super) fn partial_day(&mut self, column: &str, rule: Rule) -> Option<PartialDate> {
        let day = dates::partial(self.row.text(column), self.ledger.order(self.at));
        if day.is_err() {
            self.note(rule, Action::ValueNotUsed, column);
        }
        day.ok().flatten()
    }

    pub(super) fn source(&self) -> Source {
        let id = self.ledger.table(self.at).and_then(|table| ssd::row_id(table, self.row));
        Source { id: id.map(str::to_owned), ..self.ledger.source(self.at) }
    }

    fn code_in(&mut self, set: &str, column: &str, rule: Rule, required: bool) -> Option<String> {
        let text = self.row.text(column);
        let Some(code) = described::code(set, text) else {
            if required || !cells::code(text).is_empty() {
                self.note(rule, Action::ValueNotUsed, column);
            }
            return None;
        };
        if Format::get().standing(set, code, self.year()) == Standing::NotThatYear {
            self.note(Rule::CodeNotThatYear, Action::KeptAsItStands, column);
        }
        Some(code.to_owned())
    }

    fn coded<T: CodedValue>(&mut self, rule: Rule, required: bool) -> Option<T> {
        self.code(T::COLUMN, rule, required).and_then(|code| T::parse(&code).ok())
    }
}
