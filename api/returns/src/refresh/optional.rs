//! Merges one child's rows from the two optional tables of an SSD extract, assessments and families, with the rows that
//! earlier extracts stored. These tables are stored only for a child in care.

use chrono::{Months, NaiveDate};
use permanence_core::care::FactSource;
use permanence_core::contract::fact;

use super::missing_plans::in_care_since;
use super::{Merging, Refresh};
use crate::delivered::Piece;
use crate::format::Table;
use crate::list_facts::{Facts, SourceFact, SourceFacts};
use crate::merge::Child;
use crate::ssd::{self, SsdPeriod};

pub(super) const ASSESSMENTS: Table = Table::SsdCinAssessments;

/// If no child has had an assessment for this long before an extract, its table is taken to lack the recent ones. The published
/// query for the case system Mosaic has this fault: it covers one fixed year.
const MAX_PAUSE: Months = Months::new(3);

impl Table {
    /// The tables of an SSD extract whose rows are stored as [periods](SsdPeriod).
    pub const OF_PERIODS: [Self; 2] = [Self::SsdCinAssessments, Self::SsdFamily];
}

impl Child {
    /// Whether one of these tables has a value for the child.
    pub(super) fn has_value_in(&self, table: Table) -> bool {
        if table == ASSESSMENTS { !self.assessments.is_empty() } else { !self.families.is_empty() }
    }
}

impl Refresh {
    /// Notes that the cases which the import creates will be restricted, so that no sibling's record may show them.
    pub const fn hide_new_cases(&mut self) {
        self.are_new_cases_hidden = true;
    }

    /// Whether an extract was declared complete although its table of assessments ends too early. `latest` is the day of the
    /// table's latest assessment.
    pub(super) fn lacks_recent_assessments(&self, latest: Option<NaiveDate>) -> bool {
        let table = self.deliveries.get(&Piece::of(ASSESSMENTS)).filter(|_| self.declared.complete);
        table.is_some_and(|it| latest < it.to.checked_sub_months(MAX_PAUSE))
    }
}

impl Merging<'_> {
    /// The child's new row for the table of assessments or of families; `None` if the stored row stays. `delivered` is the day of
    /// the new extract, and `stored` is the stored row with the day on which it was written. An extract that is older than the
    /// stored row replaces it only if the sender has confirmed the import.
    pub(super) fn list_of_periods(
        &mut self,
        table: Table,
        delivered: NaiveDate,
        stored: Option<(NaiveDate, &[SourceFact])>,
    ) -> Option<SourceFacts> {
        let (written, old) = stored.unzip();
        let (piece, old) = (Piece::of(table), old.unwrap_or_default());
        let stored_known_to =
            written.map(|day| self.before.known_on(table.name(), day, &self.refresh.earlier));
        let facts = match table {
            _ if stored_known_to > Some(delivered) && !self.refresh.confirmed => None,
            ASSESSMENTS => self.assessments(old, delivered),
            _ => self.family(),
        };
        let Some(facts) = facts else {
            self.days.extend(stored_known_to.map(|day| (piece, day)));
            return None;
        };
        self.known_to(piece, delivered);
        let is_news = facts != old || Some(delivered) < written;
        is_news.then(|| SourceFacts { facts, ..SourceFacts::empty(table, delivered) })
    }

    /// The assessments of the present time in care; `None` if the stored row stays.
    fn assessments(&self, old: &[SourceFact], delivered: NaiveDate) -> Option<Vec<SourceFact>> {
        let (since, new) = (in_care_since(self.child)?, &self.child.assessments);
        let is_whole = self.has_all_rows(ASSESSMENTS) && !self.refresh.are_assessments_cut;
        let covered_from = ssd::complete_from(delivered);
        let replaced_from = match is_whole {
            true => Some(covered_from),
            false if self.child.doubts.contains(&Piece::of(ASSESSMENTS)) => None,
            false => new.iter().filter_map(|it| it.ended_on).min(),
        };
        let mut all = SsdPeriod::all_of(old);
        let had_any = !all.is_empty();
        all.retain(|it| replaced_from.is_none() || it.ended_on < replaced_from);
        all.extend(new);
        all.retain(|it| it.ended_on >= Some(since));
        let mut facts = Facts::default();
        match all.iter().filter_map(|it| it.ended_on).max() {
            Some(day) => facts.day(fact::SINGLE_ASSESSMENT_COMPLETED_ON, day),
            None if is_whole && since >= covered_from => {
                facts.none(Some(since), &[fact::SINGLE_ASSESSMENT_COMPLETED_ON]);
            }
            None if is_whole || had_any => {}
            None => return None,
        }
        facts.known.extend(SsdPeriod::entry(all));
        Some(facts.known)
    }

    /// The child's group of siblings, and the times with them; `None` if the stored row stays.
    fn family(&self) -> Option<Vec<SourceFact>> {
        let (child, refresh) = (self.child, self.refresh);
        child.history_of(FactSource::Ssd)?.episodes.last()?;
        let has_none = in_care_since(child).is_none()
            || !child.families.is_empty()
            || self.has_all_rows(Table::SsdFamily);
        let row = refresh.families.row(&child.reference, refresh.are_new_cases_hidden);
        row.or_else(|| has_none.then(Vec::new))
    }
}
