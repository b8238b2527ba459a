//! Warns of tables that are doubtful in themselves, without any stored data to compare them with.

use std::collections::{BTreeMap, BTreeSet};

use permanence_core::care::{CareHistory, Coverage};

use super::ImportReader;
use crate::complete;
use crate::delivered::Piece;
use crate::format::Table;
use crate::merge::Child;
use crate::refresh::Losses;
use crate::report::{Action, Issue, Rule, Severity};
use crate::survey::Tally;

/// With fewer reviews to expect, a table can be short by chance.
const MIN_EXPECTED: i64 = 12;
/// With fewer children, a list can have two rows for most of them by chance.
const MIN_STACKED: u32 = 5;

pub(super) struct Checks {
    /// The children who leave care, by table. `None` after the first import: the comparison with the stored data then counts
    /// them.
    leaving: Option<BTreeMap<Piece, Losses>>,
}

impl Checks {
    pub(super) fn after(earlier: &Coverage) -> Self {
        Self { leaving: (*earlier == Coverage::default()).then(BTreeMap::new) }
    }
}

impl ImportReader {
    /// Counts a child, who has rows in these sections.
    pub(super) fn count(&mut self, child: &Child, sections: &BTreeSet<usize>) {
        for place in sections {
            if let Some(section) = self.ledger.sections.get_mut(*place) {
                section.children += 1;
            }
        }
        let Some(Checks { leaving: Some(leaving) }) = &mut self.checks else { return };
        let newest = self.coverage.episodes.iter().max().copied();
        for piece in child.pieces.keys().filter(|it| it.table.is_like(Table::Episodes)) {
            // For an earlier year, only the children who left care in that year are counted.
            let history = child.history_of(piece.table.source());
            if let Some(history) = history.filter(|_| piece.year.is_none() || piece.year == newest)
            {
                let histories = [&CareHistory::default(), history];
                leaving.entry(*piece).or_default().episodes(*piece, histories, None);
            }
        }
        for row in child.facts.iter().filter(|it| it.list == Table::AnnexAList8.name()) {
            leaving.entry(Piece::of(Table::AnnexAList8)).or_default().row(row, None, true);
        }
    }

    /// Adds at most one warning for each table that the import delivers. Call it after the last child.
    pub(super) fn report_implausible(&mut self) {
        let Some(checks) = self.checks.take() else { return };
        let leaving = checks.leaving.unwrap_or_default();
        for (place, section) in self.ledger.sections.iter().enumerate() {
            // A table in which no role is known has no usable row, and so no last day.
            let is_read = section.table == Some(Table::SsdInvolvements)
                && self.drafts.get(place).is_some_and(|it| it.refusal.is_none());
            let is_judged = is_read || section.last_day.is_some();
            let Some(piece) = self.ledger.piece(place).filter(|_| is_judged) else {
                continue;
            };
            let is_stacked = piece.table == Table::AnnexAList8
                && section.used >= MIN_STACKED
                && section.read >= section.children * 2 - section.children / 4;
            let rule = if self.copies.contains(&place) || is_stacked {
                Rule::ListOlder
            } else if piece.table == Table::SsdInvolvements
                && section.read > 1
                && !(self.ledger.has_involved_worker && self.has_used(piece.table))
            {
                Rule::RoleNotAllocated
            } else if section.read > 1 && section.used == 0 {
                Rule::TableUnused
            } else if leaving.get(&piece).is_some_and(|it| it.reason(piece.table).is_some()) {
                Rule::LeaversImplausible
            } else if (piece.table == Table::Reviews && self.lacks_reviews(piece))
                || (piece.table == Table::AnnexAList8 && self.list_lacks_reviews(place))
            {
                Rule::ReviewsFew
            } else if piece.table == Table::AnnexAList8
                && self.list_stops_early(place) == Some(true)
            {
                Rule::ListStale
            } else {
                continue;
            };
            let issue = Issue::of_file(&section.file, rule, Action::KeptAsItStands);
            self.ledger.issues.push(Issue {
                table: section.table,
                severity: Severity::Warning,
                ..issue
            });
        }
    }

    fn has_used(&self, table: Table) -> bool {
        self.ledger.sections.iter().any(|it| it.table == Some(table) && it.used > 0)
    }

    /// Whether the dates of a list stop long before the day in its name.
    fn list_stops_early(&self, place: usize) -> Option<bool> {
        let (survey, order) = (&self.drafts.get(place)?.survey, *self.ledger.orders.get(place)?);
        let named = (*self.ledger.stated.get(place)?)?;
        Some(survey.stops(order, survey.latest_past(order, named)?, named))
    }

    /// Whether over a third of the rows of a list have no review. A column that is empty throughout is not used at all.
    fn list_lacks_reviews(&self, place: usize) -> bool {
        self.drafts.get(place).is_some_and(|it| {
            let held = it.survey.reviews;
            i64::from(it.read) >= MIN_EXPECTED && held > 0 && held * 3 < it.read * 2
        })
    }

    /// Whether the reviews of a year are under a quarter of those to expect, or end long before its last day.
    fn lacks_reviews(&self, piece: Piece) -> bool {
        let Some((year, delivery)) = piece.year.zip(self.deliveries.get(&piece)) else {
            return false;
        };
        let mut tally = Tally::default();
        for (place, (draft, order)) in self.drafts.iter().zip(&self.ledger.orders).enumerate() {
            if self.ledger.piece(place) == Some(piece) {
                tally.add(&draft.survey.tally(*order, year, delivery.to));
            }
        }
        let (held, expected) = (i64::from(tally.within), self.expected_reviews(year, delivery.to));
        let own_last_day = complete::last_day(year, &tally, Some(delivery.to), self.ledger.today);
        match expected {
            ..3 => false,
            3..MIN_EXPECTED => held == 0,
            _ => held * 4 < expected || own_last_day < delivery.to,
        }
    }
}
