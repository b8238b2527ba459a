//! Accounts for every row of an import: each is either used or reported, and the totals must agree.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::care::{CollectionYear, Source};

use super::dates::Order;
use super::delivered::Piece;
use super::format::Table;
use super::plans::PlanTexts;
use super::report::{Action, Issue, Rule, Section, Severity};
use super::ssd::Wordings;

/// The position of a row in the files of an import.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct RowAt {
    pub(super) section: usize,
    /// The row number in its file.
    pub(super) row: u32,
    /// The child that the row is about, once that is known.
    pub(super) child: Option<String>,
}

/// The sections and issues of a report while it is being created.
#[derive(Debug, Default)]
pub(super) struct Ledger {
    pub(super) sections: Vec<Section>,
    /// The order of day and month in each section.
    pub(super) orders: Vec<Order>,
    /// The day on which each section was produced, if it is a list as of one day.
    pub(super) drawn: Vec<Option<NaiveDate>>,
    /// The day that the name of each section states, if its dates agree.
    pub(super) stated: Vec<Option<NaiveDate>>,
    pub(super) issues: Vec<Issue>,
    pub(super) plans: PlanTexts,
    pub(super) wordings: Wordings,
    pub(super) today: NaiveDate,
    /// Whether the episodes reach beyond today.
    pub(super) is_ahead: bool,
    /// The rows with the current reference that were refused because of an error.
    pub(super) refused: Vec<RowAt>,
    /// The sections and rows of the current child that were counted as used and then excluded.
    pub(super) taken_back: BTreeSet<(usize, u32)>,
    /// Sections with a refused row that may be about any child.
    pub(super) faulty: BTreeSet<usize>,
    /// For each section of care plans, its last row so far, and whether that stops short or was refused.
    pub(super) last_plans: BTreeMap<usize, (u32, bool)>,
    /// Whether a row of `ssd_involvements` is about a social worker.
    pub(super) has_involved_worker: bool,
    /// The number of children with an episode for which a table of an SSD extract has no row.
    pub(super) unlinked: BTreeMap<Table, u32>,
    /// The tables of an SSD extract with a change that the open episode of the current child lacks.
    pub(super) outdated: BTreeSet<Table>,
}

impl Ledger {
    pub(super) fn line(&mut self, at: &RowAt, rule: Rule, action: Action, column: Option<&str>) {
        let Some(section) = self.sections.get(at.section) else {
            return;
        };
        let issue = Issue::of_row(&section.file, section.table, at.row, rule, action);
        self.issues.push(Issue {
            column: column.map(str::to_owned),
            child: at.child.clone(),
            ..issue
        });
    }

    /// Excludes a row that has not been counted yet.
    pub(super) fn refuse(&mut self, at: &RowAt, rule: Rule, column: Option<&str>) {
        if let Some(section) = self.sections.get_mut(at.section) {
            section.not_used += 1;
        }
        if rule.severity() == Severity::Error {
            self.refused.push(at.clone());
        }
        if rule == Rule::ChildOther {
            self.faulty.insert(at.section);
        }
        self.line(at, rule, Action::RowNotUsed, column);
    }

    /// Whether the files have a table.
    pub(super) fn has(&self, table: Table) -> bool {
        self.sections.iter().any(|it| it.table == Some(table))
    }

    /// Counts a child whose episodes need a row of this table.
    pub(super) fn note_unlinked(&mut self, table: Table) {
        *self.unlinked.entry(table).or_default() += 1;
    }

    pub(super) fn accept(&mut self, at: &RowAt) {
        if let Some(section) = self.sections.get_mut(at.section) {
            section.used += 1;
        }
    }

    /// Excludes a row that was already counted as used.
    pub(super) fn take_back(&mut self, at: &RowAt, rule: Rule) {
        if let Some(section) = self.sections.get_mut(at.section) {
            section.used = section.used.saturating_sub(1);
            section.not_used += 1;
        }
        self.taken_back.insert((at.section, at.row));
        self.line(at, rule, Action::RowNotUsed, None);
    }

    pub(super) fn piece(&self, section: usize) -> Option<Piece> {
        let section = self.sections.get(section)?;
        Some(Piece { table: section.table?, year: section.year })
    }

    pub(super) fn table(&self, at: &RowAt) -> Option<Table> {
        self.sections.get(at.section)?.table
    }

    pub(super) fn year(&self, at: &RowAt) -> Option<CollectionYear> {
        self.sections.get(at.section)?.year
    }

    /// The day on which the list that contains the row was produced.
    pub(super) fn drawn_on(&self, at: &RowAt) -> Option<NaiveDate> {
        self.drawn.get(at.section).copied().flatten()
    }

    /// The last day on which anything in a section can have happened.
    pub(super) fn last_possible_day(&self, section: usize) -> NaiveDate {
        self.stated.get(section).copied().flatten().unwrap_or(self.today)
    }

    /// Whether a review of this day is only booked.
    pub(super) fn is_booked(&self, at: &RowAt, day: NaiveDate) -> bool {
        let stated = self.stated.get(at.section).copied().flatten();
        stated.map_or(day > self.today && !self.is_ahead, |stated| day > stated)
    }

    pub(super) fn order(&self, at: &RowAt) -> Order {
        let order = self.orders.get(at.section).copied();
        order.unwrap_or(Order::DayFirst)
    }

    /// The name of the end column in the row's table, for the tables of periods.
    pub(super) fn end_column(&self, at: &RowAt) -> &'static str {
        match self.sections.get(at.section).and_then(|section| section.table) {
            Some(Table::SocialWorkers) => "SW_DEC",
            Some(Table::LibertyOrders) => "DOLO_END",
            _ => "MIS_END",
        }
    }

    pub(super) fn source(&self, at: &RowAt) -> Source {
        Source {
            file: self.sections.get(at.section).map(|section| section.file.clone()),
            row: Some(at.row),
            years: self.year(at).into_iter().collect(),
            known_on: self.drawn_on(at),
            id: None,
        }
    }
}
