//! Decides for which children and tables a missing row of an SSD extract means that there is no such record.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::care::{Episode, FactSource};
use serde::{Deserialize, Serialize};

use super::{Merging, Refresh};
use crate::dated::Dated;
use crate::delivered::Piece;
use crate::format::Table;
use crate::merge::Child;
use crate::{episodes, ssd};

/// Tables whose rows find their child, or are stored, only through the episodes.
const WITH_EPISODES: [Table; 3] =
    [Table::SsdClaReviews, Table::SsdLegalStatus, Table::SsdClaPlacement];
/// Tables whose rows become facts. Any row of a child replaces all of them.
pub(super) const OF_FACTS: [Table; 2] = [Table::SsdPermanence, Table::SsdClaCarePlan];

/// What the sender declares about an SSD extract.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Declared {
    /// Whether its tables have all that the case system holds on the children in it, for the last six years.
    pub complete: bool,
    /// Whether the names in `ssd_person` are stored.
    pub store_names: bool,
}

impl Refresh {
    /// Whether the import has all of the child's rows of a table.
    ///
    /// A child without any episode would leave the weekly list, so that needs a confirmation.
    pub(super) fn is_complete(&self, table: Table, child: &Child) -> bool {
        let episodes = Piece::of(Table::SsdClaEpisodes);
        let is_covered = match self.deliveries.contains_key(&episodes) {
            true => self.confirmed || child.pieces.contains_key(&episodes),
            false => !WITH_EPISODES.contains(&table),
        };
        self.declared.complete
            && is_covered
            && table.source() == FactSource::Ssd
            && self.deliveries.contains_key(&Piece::of(table))
            && child.is_in(FactSource::Ssd)
    }

    /// Whether a value that the child's rows of a table lack was deleted, as far as these rows show.
    pub(super) fn proves_absence(&self, table: Table, child: &Child) -> bool {
        let piece = Piece::of(table);
        let is_replaced = OF_FACTS.contains(&table) && child.pieces.contains_key(&piece);
        (is_replaced || self.is_complete(table, child))
            && !child.doubts.contains(&piece)
            && !child.unread.contains(&table)
    }

    /// Whether a stored record is older than the period of an SSD extract, whose lack of it then proves nothing.
    pub(super) fn is_too_old(&self, table: Table, stored: &Dated<'_>) -> bool {
        self.complete_from(table).is_some_and(|from| stored.ended_before(from))
    }

    fn complete_from(&self, table: Table) -> Option<NaiveDate> {
        let delivery = self.deliveries.get(&Piece::of(table)).filter(|_| self.declared.complete)?;
        (table.source() == FactSource::Ssd).then(|| ssd::complete_from(delivery.to))
    }

    /// Whether the child's rows of a table replace a stored record. `first` is from [`first_replaced`].
    pub(super) fn replaces(
        &self,
        table: Table,
        child: &Child,
        first: Option<NaiveDate>,
        stored: &Dated<'_>,
    ) -> bool {
        (stored.from >= first && !self.is_too_old(table, stored))
            || child.has_row(table, stored.source)
    }
}

/// The first day from which the new records of a table replace the stored ones; `None` if there is no such limit.
pub(super) fn first_replaced(new: &[Dated<'_>], is_complete: bool) -> Option<NaiveDate> {
    let first = new.iter().map(|it| it.from).min().unwrap_or(Some(NaiveDate::MAX));
    first.filter(|_| !is_complete)
}

impl Merging<'_> {
    /// Sets the tables of which earlier imports had all of the child's rows.
    pub fn set_complete_tables(&mut self, tables: BTreeSet<Table>) {
        self.complete = tables;
    }

    /// The tables of which all of the child's rows are stored, up to the child's last day in each. Call it after the histories.
    #[must_use]
    pub fn complete_tables(&self) -> BTreeSet<Table> {
        self.complete.clone()
    }

    /// Whether the import has this table, and it is not older than the child's stored data.
    #[must_use]
    pub fn is_current(&self, table: Table) -> bool {
        let piece = Piece::of(table);
        let before = self.before.last_day(piece, &self.refresh.earlier);
        let delivery = self.refresh.deliveries.get(&piece);
        delivery.is_some_and(|it| self.refresh.confirmed || Some(it.to) >= before)
    }

    /// Whether the child's rows of a table are all that the case system holds now.
    #[must_use]
    pub fn has_all_rows(&self, table: Table) -> bool {
        self.refresh.proves_absence(table, self.child)
            && self.is_current(table)
            && !self.refresh.faulty.contains(&Piece::of(table))
    }

    /// Whether a complete extract gives the child's current date of birth.
    #[must_use]
    pub fn corrects_birth(&self) -> bool {
        let table = Table::SsdPerson;
        self.refresh.is_complete(table, self.child)
            && self.is_current(table)
            && self.child.facts.iter().any(|it| it.list == table.name())
    }

    /// Notes that the new rows have replaced the stored ones. `has_gap` if they begin after the child's last day.
    pub(super) fn note_replaced(&mut self, table: Table, is_complete: bool, has_gap: bool) {
        // Rules draw conclusions only from a missing review or adoption decision.
        if is_complete && [Table::SsdClaReviews, Table::SsdPermanence].contains(&table) {
            self.complete.insert(table);
        } else if has_gap {
            self.complete.remove(&table);
        }
    }

    /// Gives an episode the stored values that its rows lack, except those whose rows were deleted.
    pub(super) fn fill(&self, source: FactSource, episode: &mut Episode, stored: &[Episode]) {
        let (status, placement, provider) =
            (episode.legal_status, episode.placement, episode.provider);
        stored.iter().for_each(|earlier| episodes::fill(episode, earlier));
        // The row that gave an old episode its value may have ended before the period of the extract.
        let started_on = Some(episode.started_on);
        let is_deleted = |table| {
            source == FactSource::Ssd
                && self.has_all_rows(table)
                && started_on >= self.refresh.complete_from(table)
        };
        if is_deleted(Table::SsdLegalStatus) {
            episode.legal_status = status;
        }
        if is_deleted(Table::SsdClaPlacement) {
            (episode.placement, episode.provider) = (placement, provider);
        }
    }
}
