//! Checks that concern an SSD extract as a whole, such as whether it has stopped changing or lacks a table.

use std::collections::BTreeMap;

use permanence_core::care::{FactSource, LegalStatus};

use super::ImportReader;
use crate::delivered::Piece;
use crate::format::Table;
use crate::merge::Child;
use crate::report::{Action, Issue, Rule};
use crate::ssd::{LastExtract, Wording};

impl ImportReader {
    /// Compares the extract with the last one. If it has been unchanged for too long, it keeps the last day on which it counted
    /// as current.
    pub(super) fn compare_extract(&mut self, digest: String) {
        let is_ssd =
            self.drafts.iter().map(|it| it.table.map(Table::source) == Some(FactSource::Ssd));
        let days = self.ledger.drawn.iter_mut().zip(&mut self.ledger.stated).zip(is_ssd);
        let days: Vec<_> = days.filter_map(|(days, is_ssd)| is_ssd.then_some(days)).collect();
        let Some(day) = days.iter().filter_map(|(drawn, _)| **drawn).max() else { return };
        let (extract, is_stale) = LastExtract::after(self.holds.last_extract.take(), digest, day);
        if is_stale {
            for day in days.into_iter().flat_map(|(drawn, stated)| [drawn, stated]).flatten() {
                *day = extract.counts_to().min(*day);
            }
        }
        self.extract = Some((extract, is_stale));
    }

    /// Reports what the trial found in the tables of assessments and families.
    pub(super) fn report_optional_tables(&mut self) {
        for (table, is_faulty, rule) in [
            (Table::SsdCinAssessments, self.holds.are_assessments_cut, Rule::AssessmentsCut),
            (Table::SsdFamily, self.holds.families.has_placeholder, Rule::FamilyTooLarge),
        ] {
            let is_used = self.deliveries.contains_key(&Piece::of(table));
            let draft = self.drafts.iter().find(|it| it.table == Some(table));
            if let Some(draft) = draft.filter(|_| is_faulty && is_used) {
                let issue = Issue::of_file(&draft.file, rule, Action::KeptAsItStands);
                self.ledger.issues.push(Issue { table: Some(table), ..issue });
            }
        }
    }

    /// Whether the child has a placement order, and the extract should therefore have a row of `ssd_permanence`.
    pub(super) fn needs_permanence(&self, child: &Child) -> bool {
        let last = child.history_of(FactSource::Ssd).and_then(|it| it.episodes.last());
        let status = last.filter(|it| it.ended_on.is_none()).and_then(|it| it.legal_status);
        // A refused table has an issue already.
        let table = self.drafts.iter().find(|it| it.table == Some(Table::SsdPermanence));
        status == Some(LegalStatus::PlacementOrder)
            && table.map_or(self.holds.declared.complete, |it| it.refusal.is_none())
    }
}

impl ImportReader {
    /// The council's latest large extract, if the import has one, and whether that has been the same for too long.
    #[must_use]
    pub fn extract(&self) -> Option<(&LastExtract, bool)> {
        self.extract.as_ref().map(|(extract, is_stale)| (extract, *is_stale))
    }

    /// Whether the files have `ssd_family`. Only a trial sees all children before the first is stored, so it finds the siblings.
    #[must_use]
    pub fn has_families(&self) -> bool {
        self.ledger.has(Table::SsdFamily)
    }

    /// Whether `ssd_person` is empty or refused, or is absent although the references depend on it.
    #[must_use]
    pub const fn lacks_people(&self) -> bool {
        self.lacks_people
    }

    /// Each wording of a legal status with its code, and its number of rows. It is complete after the last batch.
    #[must_use]
    pub fn wordings(&self) -> BTreeMap<Wording, u32> {
        self.ledger.wordings.quotable()
    }
}
