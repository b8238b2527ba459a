//! Determines which tables an import delivers, and up to which day each is complete.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::care::{CollectionYear, Coverage, Delivery, FactSource};

use super::{Context, ImportReader};
use crate::child_names::is_name;
use crate::delivered::{self, Behind, COMPLETE, Piece};
use crate::format::{Format, Table};
use crate::intake::Draft;
use crate::refresh::Refresh;
use crate::report::{Action, Issue, Rule};
use crate::survey::{DAYS_PER_REVIEW, Tally};
use crate::{complete, drawn};

impl ImportReader {
    /// Builds the [`Refresh`] that merges this import with the stored data. `confirmed` means that the sender accepts that the
    /// files are older or remove records.
    #[must_use]
    pub fn refresh(&self, earlier: &Coverage, confirmed: bool) -> Refresh {
        Refresh {
            earlier: earlier.clone(),
            after: delivered::covered(earlier, &self.deliveries, confirmed),
            deliveries: self.deliveries.clone(),
            faulty: self.holds.faulty.clone(),
            confirmed,
            declared: self.holds.declared,
            plan_doubt: self.holds.plan_doubt,
            families: Arc::clone(&self.holds.families),
            are_assessments_cut: self.holds.are_assessments_cut,
            are_new_cases_hidden: false,
        }
    }

    /// Records up to which day each table is complete.
    pub(super) fn complete(&mut self, context: &Context<'_>) {
        let mut years: BTreeMap<CollectionYear, Tally> = BTreeMap::new();
        let mut folders = BTreeMap::new();
        let read = self.drafts.iter().zip(&self.ledger.sections).zip(&self.ledger.orders);
        for (place, ((draft, section), order)) in read.enumerate() {
            if let Some(year) = section.year {
                let tally = draft.survey.tally(*order, year, self.ledger.last_possible_day(place));
                years.entry(year).or_default().add(&tally);
                let last = folders.entry((year, drawn::together(&draft.file))).or_insert(None);
                *last = tally.last.max(*last);
            }
        }
        for (place, draft) in self.drafts.iter().enumerate() {
            let piece = self
                .ledger
                .piece(place)
                .filter(|piece| draft.refusal.is_none() && Format::get().is_kept(piece.table));
            let drawn_on = self.ledger.stated.get(place).copied().flatten();
            let (last, delivery) = match piece.map(|piece| piece.year) {
                Some(Some(year)) => {
                    let last =
                        folders.get(&(year, drawn::together(&draft.file))).copied().flatten();
                    let tally = years.get(&year).copied().unwrap_or_default();
                    let to = complete::last_day(year, &tally, drawn_on, context.today);
                    let doubt = match drawn_on {
                        Some(day) if to < day.min(year.last_day()) => Some(Rule::LastDayEarlier),
                        None if complete::is_assumed(year, &tally, to) => {
                            Some(Rule::LastDayAssumed)
                        }
                        _ => None,
                    };
                    if let Some(rule) = doubt.filter(|_| draft.table == Some(Table::Episodes)) {
                        let issue = Issue::of_file(&draft.file, rule, Action::KeptAsItStands);
                        self.ledger.issues.push(Issue { table: draft.table, ..issue });
                    }
                    let dates = (tally.within + tally.starts).max(1);
                    (drawn_on.or(last), Some(Delivery { to, drawn_on, dates }))
                }
                Some(None) => {
                    let to = self.ledger.drawn.get(place).copied().flatten();
                    let drawn_on = drawn_on.filter(|day| Some(*day) <= to);
                    (to, to.map(|to| Delivery { to, drawn_on, dates: 0 }))
                }
                None => (None, None),
            };
            if let Some(section) = self.ledger.sections.get_mut(place) {
                section.last_day = delivery.map(|it| it.to);
            }
            self.ages.push((last, delivery.and_then(|it| it.drawn_on)));
            if let Some((piece, delivery)) = piece.zip(delivery) {
                let known = self.deliveries.entry(piece).or_insert(delivery);
                *known = delivery.max(*known);
            }
        }
        let pieces = self.deliveries.iter();
        let failed = pieces.filter(|(piece, it)| self.has_failed(**piece, it.to, context.earlier));
        let failed = failed.map(|(piece, _)| *piece).chain(self.holds.unusable.clone()).collect();
        self.leave_out(&failed);
        self.report_lagging(context.earlier);
        self.report_declared();
        self.report_optional_tables();
    }

    /// Whether a table has only its heading, and this cannot mean that nothing happened.
    fn has_failed(&self, piece: Piece, to: NaiveDate, earlier: &Coverage) -> bool {
        if self.rows(piece).0 > 0 {
            return false;
        }
        let Some(year) = piece.year else {
            // The trial judges an empty table of a complete extract.
            let is_complete =
                self.holds.declared.complete && piece.table.source() == FactSource::Ssd;
            return !is_complete || piece.table == Table::SsdClaEpisodes;
        };
        let (episodes, _) = self.rows(Piece { table: Table::Episodes, ..piece });
        let had_reviews = earlier.reviews.contains(&year.previous())
            || self.rows(Piece { year: Some(year.previous()), ..piece }).0 > 0;
        let too_many = if had_reviews { 3 } else { 40 };
        let expected = self.expected_reviews(year, to);
        match piece.table {
            Table::Episodes => true,
            Table::Reviews if episodes > 0 => expected >= too_many,
            Table::Reviews => earlier.reviews.contains(&year),
            _ => false,
        }
    }

    /// About how many reviews the episodes of a year need up to a day.
    pub(super) fn expected_reviews(&self, year: CollectionYear, to: NaiveDate) -> i64 {
        let (episodes, _) = self.rows(Piece { table: Table::Episodes, year: Some(year) });
        i64::from(episodes) * (to - year.first_day()).num_days() / DAYS_PER_REVIEW
    }

    /// Takes tables out of what the import delivers.
    pub(super) fn leave_out(&mut self, pieces: &BTreeSet<Piece>) {
        for section in &mut self.ledger.sections {
            let piece = section.table.map(|table| Piece { table, year: section.year });
            let Some(piece) = piece.filter(|it| pieces.contains(it)) else { continue };
            section.last_day = None;
            if self.deliveries.remove(&piece).is_none() {
                continue;
            }
            // Rows that were not used have issues of their own, and other tables are often empty.
            let is_needed = piece.table == Table::AnnexAList8
                || [Table::Episodes, Table::Reviews].iter().any(|it| piece.table.is_like(*it));
            if section.read == 0 && is_needed {
                let issue = Issue::of_file(&section.file, Rule::TableEmpty, Action::FileNotUsed);
                self.ledger.issues.push(Issue { table: section.table, ..issue });
            }
        }
        let covered = delivered::covered(&Coverage::default(), &self.deliveries, false);
        self.coverage = Behind::default().coverage(&covered);
        self.years.clear();
        for Piece { table, year } in self.deliveries.keys() {
            if let Some(year) = year {
                self.years.entry(*table).or_default().insert(*year);
            }
        }
    }

    /// Reports the tables that this import lacks, if they keep their collection year from counting as more complete.
    fn report_lagging(&mut self, earlier: &Coverage) {
        for (piece, delivery) in self.deliveries.iter().filter(|it| it.0.table == Table::Episodes) {
            for table in COMPLETE {
                let other = Piece { table, ..*piece };
                if !self.deliveries.contains_key(&other)
                    && other.last_day(earlier).is_some_and(|day| day < delivery.to)
                {
                    let issue = Issue::of_file("", Rule::TableLags, Action::StoredDataKept);
                    self.ledger.issues.push(Issue { table: Some(table), ..issue });
                }
            }
        }
    }

    /// Reports an option of the sender, such as "complete", that applies to none of the files.
    fn report_declared(&mut self) {
        let declared = self.holds.declared;
        let is_ssd = |it: &Draft| it.table.is_some_and(|table| table.source() == FactSource::Ssd);
        let has_name =
            |file: &Draft| file.columns.iter().flatten().any(|it| is_name(file.table, it.name));
        for (is_unused, rule) in [
            (declared.complete && !self.drafts.iter().any(is_ssd), Rule::CompleteNotUsed),
            (declared.store_names && !self.drafts.iter().any(has_name), Rule::NamesAbsent),
        ] {
            self.ledger
                .issues
                .extend(is_unused.then(|| Issue::of_file("", rule, Action::KeptAsItStands)));
        }
        if declared.store_names {
            for section in &mut self.ledger.sections {
                section.columns_not_kept.retain(|name| !is_name(section.table, name));
            }
        }
    }

    /// Why the extract cannot show a missing plan, with the file of the plans if there is one.
    #[must_use]
    pub fn plan_doubt(&self) -> Option<(crate::PlanDoubt, &str)> {
        let table = Table::SsdClaCarePlan;
        // A table that is held back has an issue already.
        let is_held = self.holds.held.contains_key(&Piece::of(table));
        let plans = self.drafts.iter().find(|it| it.table == Some(table));
        Some((self.holds.plan_doubt.filter(|_| !is_held)?, plans.map_or("", |it| it.file.as_str())))
    }

    /// The numbers of rows of a table that were read and used.
    pub(crate) fn rows(&self, piece: Piece) -> (u32, u32) {
        let sections = self.ledger.sections.iter();
        let own = sections.filter(|it| (it.table, it.year) == (Some(piece.table), piece.year));
        own.fold((0, 0), |(read, used), section| (read + section.read, used + section.used))
    }

    /// The tables that have rows, but none that was used. It is right after the last batch.
    pub(crate) fn unusable(&self) -> BTreeSet<Piece> {
        let pieces = (0..self.drafts.len()).filter_map(|place| self.ledger.piece(place));
        pieces.filter(|piece| matches!(self.rows(*piece), (1.., 0))).collect()
    }

    /// The tables with refused rows whose child is not known, and a table of plans that is cut off.
    pub(crate) fn faulty(&self) -> BTreeSet<Piece> {
        let nameless = self.drafts.iter().enumerate().filter(|(_, draft)| draft.not_used > 0);
        let places = nameless.map(|(place, _)| place).chain(self.ledger.faulty.iter().copied());
        let cut = self.ledger.last_plans.iter().filter(|(_, (_, is_cut))| *is_cut);
        let places = places.chain(cut.map(|(place, _)| *place));
        places.filter_map(|place| self.ledger.piece(place)).collect()
    }
}

/// The day of the extract that a table belongs to, and the day that its name states.
pub(super) type Age = (Option<NaiveDate>, Option<NaiveDate>);
