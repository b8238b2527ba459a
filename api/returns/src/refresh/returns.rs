//! Decides which years and tables of the return an import replaces for one child.

use chrono::NaiveDate;
use permanence_core::care::CareHistory;

use super::Merging;
use crate::delivered::{COMPLETE, Piece};
use crate::episodes::left_care_on;
use crate::format::Table;
use crate::onto::{Years, onto};
use crate::report::{Action, Rule};
use crate::{checks, dated};

impl Merging<'_> {
    pub(super) fn returned(&mut self, stored: CareHistory, mut new: CareHistory) -> CareHistory {
        let breaks_off = self.breaks_off(Table::Episodes, &stored.episodes, &new.episodes);
        let mut years = Years::new();
        for piece in self.refresh.deliveries.keys() {
            if let Some(year) = piece.year
                && self.is_replaced(*piece, &stored, &new, breaks_off)
            {
                years.entry(piece.table).or_default().insert(year);
            }
        }
        if breaks_off {
            new.episodes.clear();
        }
        let before = stored.episodes.clone();
        let (mut after, issues) = onto(&self.child.reference, stored, new, &years);
        self.issues.extend(issues);
        if before.is_empty() || breaks_off || !self.refresh.has_episodes() {
            return after;
        }
        self.close_holes(Table::Episodes, before, &mut after.episodes);
        after.coverage.episodes.clone_from(&self.refresh.after.episodes);
        let (reference, alone) = (&self.child.reference, &self.child.history);
        self.issues.extend(checks::across(reference, &after, alone));
        after
    }

    /// Whether the files replace the child's records of a table. Also notes the child's last day in it.
    fn is_replaced(
        &mut self,
        piece: Piece,
        stored: &CareHistory,
        new: &CareHistory,
        breaks_off: bool,
    ) -> bool {
        let (had, has) = (dated::of(stored, piece).len(), dated::of(new, piece).len());
        let episodes = Piece { table: Table::Episodes, ..piece };
        let is_missing = has == 0
            && if self.refresh.deliveries.contains_key(&episodes) {
                !self.child.pieces.contains_key(&episodes)
                    && (had > 0 || !dated::of(stored, episodes).is_empty())
            } else {
                had > 0 && !self.child.pieces.contains_key(&piece)
            };
        let is_in_doubt = self.is_in_doubt(piece, has < had);
        // Without the decision the child would no longer be waiting for adoption.
        let lacks_decision = piece.table == Table::PlacedForAdoption && has < had;
        let is_kept = is_in_doubt || (!self.refresh.confirmed && (is_missing || lacks_decision));
        if is_missing && had > 0 {
            let action = if is_kept { Action::StoredDataKept } else { Action::RecordsWithdrawn };
            self.line(piece.table, Rule::ChildAbsent, action);
        } else if is_kept && has < had {
            self.line(piece.table, Rule::RecordAbsent, Action::StoredDataKept);
        }
        let has_left = stored.episodes.last().and_then(left_care_on).is_some();
        let is_behind = match piece.table {
            Table::Episodes => had > 0 && !has_left && (breaks_off || (is_kept && has == 0)),
            _ => is_in_doubt || (is_kept && is_missing && !has_left),
        };
        if COMPLETE.contains(&piece.table) {
            self.note_day(piece, is_behind);
        }
        !(is_kept || (breaks_off && piece == episodes))
    }

    fn note_day(&mut self, piece: Piece, is_behind: bool) {
        // An import can have two copies of a return, and only the older one has this child.
        let drawn_on = self.child.pieces.get(&Piece { table: Table::Episodes, ..piece });
        let day = match is_behind {
            true => self
                .before
                .last_day(piece, &self.refresh.earlier)
                .or_else(|| piece.year?.first_day().pred_opt()),
            false => drawn_on.copied().flatten(),
        };
        if day.is_some() || !self.before.is_empty() {
            self.known_to(piece, day.unwrap_or(NaiveDate::MAX));
        }
    }
}
