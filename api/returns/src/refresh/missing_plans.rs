//! Decides when a complete SSD extract shows that a child in care has no plan for permanence.
//!
//! The table of plans has no row that says so: the child lacks a present plan, or none of its options is ticked. A faulty
//! table looks the same, so the table as a whole is judged first.

use chrono::{Months, NaiveDate};
use permanence_core::care::{FactSource, LegalStatus};
use permanence_core::contract::fact;

use super::losses::MANY;
use super::{Merging, Refresh, is_majority};
use crate::delivered::Piece;
use crate::episodes::left_care_on;
use crate::format::Table;
use crate::list_facts::{Facts, SourceFact, SourceFacts};
use crate::merge::Child;
use crate::plans::PlanReading;
use crate::reader::ImportReader;
use crate::unread::find;

pub(super) const PLANS: Table = Table::SsdClaCarePlan;

/// About when the second review is due, and with it the plan.
pub(super) const PLAN_DUE: Months = Months::new(4);

/// Why the table of plans in a complete extract cannot show a missing plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlanDoubt {
    Absent,
    Incomplete,
    Implausible,
}

/// How many of the children who should have a plan lack one in the table.
#[derive(Debug, Default)]
pub(super) struct MissingPlans {
    due: usize,
    /// The children who newly lack a plan. A lack that an earlier import has accepted does not count.
    newly_missing: usize,
}

impl MissingPlans {
    /// Adds a child of the files, with the facts that are stored from the table.
    pub(super) fn add(&mut self, refresh: &Refresh, child: &Child, stored: &[SourceFact]) {
        let due_on = in_care_since(child).and_then(|on| on.checked_add_months(PLAN_DUE));
        if due_on.zip(refresh.day_of_plans()).is_some_and(|(due_on, day)| due_on < day) {
            self.due += 1;
            self.newly_missing += usize::from(refresh.lacks_plan(child) && !says_none(stored));
        }
    }

    /// Why the table of a complete extract cannot show a missing plan.
    pub(super) fn doubt(&self, refresh: &Refresh, reader: &ImportReader) -> Option<PlanDoubt> {
        let has_episodes = refresh.deliveries.contains_key(&Piece::of(Table::SsdClaEpisodes));
        let (missing, piece) = (self.newly_missing, Piece::of(PLANS));
        let is_implausible =
            is_majority(missing, self.due) || (missing >= MANY && missing * 4 > self.due);
        if !refresh.declared.complete || !has_episodes {
            None
        } else if refresh.day_of_plans().is_none() || reader.rows(piece).1 == 0 {
            Some(PlanDoubt::Absent)
        } else if reader.faulty().contains(&piece) {
            Some(PlanDoubt::Incomplete)
        } else {
            (is_implausible && !refresh.confirmed).then_some(PlanDoubt::Implausible)
        }
    }
}

impl Refresh {
    fn day_of_plans(&self) -> Option<NaiveDate> {
        Some(self.deliveries.get(&Piece::of(PLANS))?.to)
    }

    /// Whether all of the child's rows were understood, and none is a present plan.
    fn lacks_plan(&self, child: &Child) -> bool {
        self.is_complete(PLANS, child)
            && self.proves_absence(PLANS, child)
            && !child.has_temporary_plan
            && child.facts.iter().all(|it| it.list != PLANS.name())
    }
}

impl Merging<'_> {
    /// The row that the table would have if it could say "no plan".
    pub(super) fn missing_plan(&self) -> Option<SourceFacts> {
        let is_shown = self.refresh.plan_doubt.is_none()
            && self.has_all_rows(PLANS)
            && self.refresh.lacks_plan(self.child)
            && in_care_since(self.child).is_some();
        let known_on = self.refresh.day_of_plans().filter(|_| is_shown)?;
        let mut facts = Facts::default();
        PlanReading::NoPlan.add_to(&mut facts, None);
        Some(SourceFacts { facts: facts.known, ..SourceFacts::empty(PLANS, known_on) })
    }
}

/// Whether these facts say that the child has no plan.
pub(super) fn says_none(facts: &[SourceFact]) -> bool {
    find(facts, fact::HAS_PERMANENCE_PLAN).is_some_and(|it| it.value == false)
}

/// The first day in the extract of a time in care that has not ended. Short breaks need no plan.
pub(crate) fn in_care_since(child: &Child) -> Option<NaiveDate> {
    let latest_first = child.history_of(FactSource::Ssd)?.episodes.iter().rev();
    let present = latest_first.take_while(|it| {
        left_care_on(it).is_none() && !it.legal_status.is_some_and(LegalStatus::is_short_breaks)
    });
    present.map(|it| it.started_on).min()
}
