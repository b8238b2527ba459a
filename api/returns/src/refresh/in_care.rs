//! Detects children who are missing from a table that should have all children in care: Annex A list 8, or the episodes of a
//! return or an SSD extract.

use chrono::NaiveDate;
use permanence_core::care::{Delivery, FactSource};

use super::{Merging, Refresh};
use crate::delivered::Piece;
use crate::format::Table;
use crate::merge::Child;
use crate::report::{Action, Rule};

/// The entry of [`Coverage::tables`](permanence_core::care::Coverage::tables) with the last day on which the files had every
/// child in care.
pub const IN_CARE: &str = "children_in_care";

/// Two tables of children in care count as equally new if their days are at most this far apart.
const SAME_WITHIN_DAYS: i64 = 28;

impl Refresh {
    /// The day of the council's newest complete table of children in care.
    #[must_use]
    pub fn in_care_to(&self) -> Option<NaiveDate> {
        self.tables_in_care().filter_map(|piece| self.complete_to(piece)).max()
    }

    /// The result of [`Self::in_care_to`], but only if this import brings that table and knows the child of each row.
    #[must_use]
    pub fn brings_in_care_to(&self) -> Option<NaiveDate> {
        let newest = self.in_care_to()?;
        let is_whole = |piece: Piece| {
            self.brings_complete(piece).is_some_and(|it| it.to == newest)
                && (self.confirmed || !self.faulty.contains(&piece))
        };
        self.tables_in_care().any(is_whole).then_some(newest)
    }

    /// Whether one of the newest tables has the child.
    #[must_use]
    pub fn lists_in_care(&self, child: &Child) -> bool {
        let newest = self.in_care_to().unwrap_or_default();
        let is_new = |day: NaiveDate| (newest - day).num_days() <= SAME_WITHIN_DAYS;
        self.tables_in_care()
            .any(|piece| piece.last_day(&self.after).is_some_and(is_new) && has(piece, child))
    }

    fn tables_in_care(&self) -> impl Iterator<Item = Piece> + use<> {
        let year = self.after.episodes.iter().max().copied();
        let returned = Piece { table: Table::Episodes, year };
        [Piece::of(Table::AnnexAList8), returned, Piece::of(Table::SsdClaEpisodes)].into_iter()
    }

    /// An SSD extract has every child only if the sender says so.
    fn brings_complete(&self, piece: Piece) -> Option<&Delivery> {
        let is_complete = self.declared.complete || piece.table.source() != FactSource::Ssd;
        self.deliveries.get(&piece).filter(|_| is_complete)
    }

    fn complete_to(&self, piece: Piece) -> Option<NaiveDate> {
        let last = piece.last_day(&self.after);
        if piece.table.source() == FactSource::Ssd && self.brings_complete(piece).is_none() {
            return last.min(self.earlier.tables.get(IN_CARE).map(|it| it.to));
        }
        last
    }
}

impl Merging<'_> {
    /// Reports a child whom a source has in care, if this import brings that source's table without them.
    pub fn report_absence(&mut self, source: FactSource) {
        let mut tables = self.refresh.tables_in_care();
        let Some(piece) = tables.find(|it| it.table.source() == source) else { return };
        let is_reported = (self.issues.iter())
            .any(|it| it.rule == Rule::RecordAbsent && it.table == Some(piece.table));
        if self.refresh.deliveries.contains_key(&piece) && !has(piece, self.child) && !is_reported {
            self.line(piece.table, Rule::ChildAbsent, Action::StoredDataKept);
        }
    }
}

/// Whether the table has a row of the child, even one that was refused.
fn has(piece: Piece, child: &Child) -> bool {
    let has_row = match piece.table {
        Table::AnnexAList8 => child.is_in_newest_list,
        _ => child.pieces.contains_key(&piece),
    };
    has_row || child.doubts.contains(&piece)
}
