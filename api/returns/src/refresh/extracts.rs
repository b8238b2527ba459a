//! Decides what the lists and extracts of other sources replace for one child.
//!
//! A list replaces its earlier version. An extract replaces the records of a table from the first date that it has for
//! the child, because it does not state which period it covers, and earlier ones that have the id of a row. An extract
//! that is declared complete replaces all of them, except those that ended before its period of six years.

use chrono::NaiveDate;
use permanence_core::care::{CareHistory, FactSource};

use super::Merging;
use super::complete::{OF_FACTS, first_replaced};
use super::losses::watched;
use super::missing_plans::{PLANS, says_none};
use super::plan_history::History;
use crate::dated::{self, Dated};
use crate::delivered::Piece;
use crate::episodes;
use crate::format::Table;
use crate::list_facts::{self, SourceFact, SourceFacts};
use crate::onto::{Years, onto};
use crate::report::{Action, Issue, Rule};
use crate::unread::column_of;

impl Merging<'_> {
    pub(super) fn extracted(
        &mut self,
        source: FactSource,
        mut stored: CareHistory,
        mut new: CareHistory,
    ) -> CareHistory {
        let before = stored.episodes.clone();
        for piece in self.refresh.deliveries.keys().filter(|it| it.table.source() == source) {
            self.table(*piece, &mut stored, &mut new);
        }
        // An extract may differ from the one before it, so differences are not issues.
        let (mut after, _) = onto(&self.child.reference, stored, new, &Years::new());
        if let Some(table) = Table::Episodes.in_source(source)
            && !self.refresh.is_complete(table, self.child)
        {
            self.close_holes(table, before, &mut after.episodes);
        }
        after
    }

    /// Removes the stored records that a table replaces, or the new ones if they are not used.
    fn table(&mut self, piece: Piece, stored: &mut CareHistory, new: &mut CareHistory) {
        let (table, child) = (piece.table, self.child);
        let is_episodes = table.is_like(Table::Episodes);
        let is_complete = self.refresh.is_complete(table, child)
            && table.has_records()
            && !self.unused.contains(&Table::SsdClaEpisodes);
        let (had, has) = (dated::of(stored, piece), dated::of(new, piece));
        let written = had.iter().filter_map(|it| it.source.known_on).max();
        let before = match written {
            Some(day) => Some(self.known_before(table, day)),
            None if self.complete.contains(&table) => {
                self.before.last_day(piece, &self.refresh.earlier)
            }
            None => None,
        };
        let first = first_replaced(&has, is_complete);
        let has_row = |it: &Dated<'_>| child.has_row(table, it.source);
        let refresh = self.refresh;
        let is_replaced = |it: &Dated<'_>| refresh.replaces(table, child, first, it);
        let has_recent = had.iter().any(|it| !refresh.is_too_old(table, it));
        let had: Vec<_> = had.into_iter().filter(is_replaced).collect();
        // Without a new record the table can still show that the stored ones were deleted or cancelled.
        let is_shown = (!had.is_empty() || (is_complete && self.is_current(table)))
            && !child.doubts.contains(&piece);
        let delivered = self.refresh.deliveries.get(&piece).filter(|_| is_shown).map(|it| it.to);
        let Some(drawn_on) = has.iter().filter_map(|it| it.source.known_on).max().or(delivered)
        else {
            let is_listed = self.refresh.declared.complete && child.is_in(FactSource::Ssd);
            self.keep(piece, before);
            if is_episodes && is_listed && has_recent {
                self.line(table, Rule::RecordAbsent, Action::StoredDataKept);
            }
            return;
        };
        let last = has.iter().filter_map(|it| it.from).max();
        let has_fewer = has.len() < had.len() && !had.iter().all(has_row);
        let is_in_doubt = self.is_in_doubt(piece, has_fewer);
        let lacks_decision = table.is_like(Table::PlacedForAdoption) && has_fewer && !is_complete;
        let is_older = !self.refresh.confirmed && before > Some(drawn_on);
        if is_older
            && had.iter().map(|it| (it.from, it.to)).ne(has.iter().map(|it| (it.from, it.to)))
        {
            self.line(table, Rule::RowsOlder, Action::HeldBack);
        }
        let has_left = new.episodes.last().and_then(episodes::left_care_on).is_some();
        let may_break_off = is_episodes && !(is_complete && has_left && !is_in_doubt);
        if is_older || (may_break_off && self.breaks_off(table, &stored.episodes, &new.episodes)) {
            dated::retain(new, |it| !table.is_like(it.kind));
            self.keep(piece, before);
        } else if is_in_doubt || (lacks_decision && !self.refresh.confirmed) {
            dated::retain(stored, |it| !(table.is_like(it.kind) && has_row(&it)));
            let day = if is_episodes { None } else { before.or(last) };
            self.known_to(piece, day.unwrap_or(drawn_on));
            if lacks_decision || (is_complete && has_fewer) {
                self.line(table, Rule::RecordAbsent, Action::StoredDataKept);
            }
        } else {
            dated::retain(stored, |it| !(table.is_like(it.kind) && is_replaced(&it)));
            if is_episodes {
                let new = &new.episodes;
                stored.episodes.retain(|old| !new.iter().any(|new| episodes::replaces(new, old)));
            }
            self.known_to(piece, drawn_on);
            self.note_replaced(table, is_complete, first > before);
        }
    }

    /// The child's row of a list, if it has to be written. `stored` is the stored row, with its day.
    pub fn list(
        &mut self,
        name: &str,
        stored: Option<(NaiveDate, &[SourceFact])>,
    ) -> Option<SourceFacts> {
        let piece = Piece { table: Table::named(name)?, year: None };
        let delivered = self.refresh.deliveries.get(&piece)?.to;
        if Table::OF_PERIODS.contains(&piece.table) {
            return self.list_of_periods(piece.table, delivered, stored);
        }
        let no_plan = (piece.table == PLANS).then(|| self.missing_plan()).flatten();
        let new = self.child.facts.iter().find(|list| list.list == name).or(no_plan.as_ref());
        let Some((written, facts)) = stored else {
            // The start of a care plan that names no option shows later whether its row is new.
            let has_row = piece.table == PLANS && self.child.plan_started_on.is_some();
            let empty = || has_row.then(|| SourceFacts::empty(PLANS, delivered));
            let mut new = new.cloned().or_else(empty)?;
            if piece.table == PLANS {
                self.follow_plans(&mut new, None);
            }
            self.known_to(piece, new.known_on);
            return Some(new);
        };
        let before = self.known_before(piece.table, written);
        if piece.table == PLANS && self.awaits_option(facts, before, delivered) {
            self.line(PLANS, Rule::RecordAbsent, Action::StoredDataKept);
            self.keep(piece, Some(before));
            return None;
        }
        let changed_on = self.are_plans_rewritten.then_some(written);
        let history = || History::of(facts, before, changed_on);
        let in_care_since = list_facts::looked_after(facts, true);
        let Some(new) = new else {
            // A table that cannot show a missing plan does not take one back either.
            let still_lacks_plan = says_none(facts) && !self.child.has_temporary_plan;
            if OF_FACTS.contains(&piece.table)
                && self.has_all_rows(piece.table)
                && !still_lacks_plan
            {
                self.known_to(piece, delivered);
                if list_facts::has_facts(facts) {
                    self.line(piece.table, Rule::RecordWithdrawn, Action::RecordsWithdrawn);
                }
                let mut empty = SourceFacts::empty(piece.table, delivered);
                if piece.table == PLANS {
                    self.follow_plans(&mut empty, Some(history()));
                }
                return (empty.facts != facts).then_some(empty);
            }
            self.keep(piece, Some(before));
            return None;
        };
        if no_plan.is_some() && list_facts::has_facts(facts) && !says_none(facts) {
            self.line(piece.table, Rule::RecordWithdrawn, Action::RecordsWithdrawn);
        }
        let mut new = new.clone();
        if !self.refresh.confirmed {
            new.unread.fill(&mut new.facts, facts, before);
        }
        if piece.table == Table::AnnexAList8 {
            super::earlier::carry_history(&mut new.facts, new.known_on, facts, before);
        } else if piece.table == PLANS {
            self.follow_plans(&mut new, Some(history()));
        }
        let is_same = list_facts::is_same(written, facts, &new);
        // A child who returned to care has two rows, and the later one may be the one that is lacking.
        let left = list_facts::looked_after(&new.facts, false).zip(in_care_since);
        let breaks_off = left.is_some_and(|(left, since)| {
            self.is_in_doubt(piece, false) || (left < since && !self.refresh.confirmed)
        });
        if breaks_off || (new.known_on < before && !self.refresh.confirmed) {
            if !is_same {
                let rule = if breaks_off { Rule::CareBreaksOff } else { Rule::RowsOlder };
                self.line(piece.table, rule, Action::HeldBack);
            }
            self.keep(piece, Some(before));
            return None;
        }
        if in_care_since.is_some() && list_facts::looked_after(&new.facts, true) > in_care_since {
            self.line(piece.table, Rule::CareStartMoved, Action::KeptAsItStands);
        }
        for (fact, _) in
            watched(&new.facts, facts, before).into_iter().filter(|(_, is_lost)| *is_lost)
        {
            self.issues.push(Issue {
                child: Some(self.child.reference.clone()),
                column: column_of(piece.table, fact).map(str::to_owned),
                ..Issue::of_file("", Rule::ValueRemoved, Action::KeptAsItStands)
            });
        }
        self.known_to(piece, new.known_on);
        (!is_same || new.known_on < written).then_some(new)
    }

    /// The day of an SSD table, and whether it has a change that the child's open episode lacks. `None` if this import cannot
    /// show that. Call it after the histories.
    #[must_use]
    pub fn compare_with_episode(&self, table: Table) -> Option<(NaiveDate, bool)> {
        let (episodes, child) = (Table::SsdClaEpisodes, self.child);
        let day = self.refresh.deliveries.get(&Piece::of(table))?.to;
        let is_ahead = child.outdated.contains(&table);
        let is_doubtful = |it: Table| child.doubts.contains(&Piece::of(it));
        let is_shown = child.pieces.contains_key(&Piece::of(episodes))
            && self.is_current(episodes)
            && !self.unused.contains(&episodes)
            && (is_ahead || !(is_doubtful(episodes) || is_doubtful(table)));
        is_shown.then_some((day, is_ahead))
    }

    fn known_before(&self, table: Table, written: NaiveDate) -> NaiveDate {
        self.before.known_on(table.name(), written, &self.refresh.earlier)
    }

    /// Leaves what is stored from a table as it is, with its day.
    fn keep(&mut self, piece: Piece, before: Option<NaiveDate>) {
        let Some(day) = before else { return };
        self.known_to(piece, day);
        self.unused.insert(piece.table);
    }
}
