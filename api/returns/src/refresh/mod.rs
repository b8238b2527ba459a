//! Merges the files of an import with the stored data of one child.
//!
//! The files replace only the data that they contain. If a row of the child was refused, or the child is missing, the
//! stored records and their last known day are kept.

mod complete;
mod earlier;
mod extracts;
mod families;
mod in_care;
mod losses;
mod missing_plans;
mod optional;
mod plan_history;
mod returns;
mod trial;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::care::{CareHistory, Coverage, Episode, FactSource};

pub use complete::Declared;
pub use earlier::{LastRow, carry_history};
pub use families::Openness;
pub use in_care::IN_CARE;
pub(crate) use losses::Losses;
pub use losses::{is_majority, is_many};
pub use missing_plans::PlanDoubt;
pub(crate) use missing_plans::in_care_since;
pub use plan_history::SsdPlan;
pub use trial::{Holds, Trial, is_unusual};

use self::families::Families;
use crate::allocation::Allocation;
use crate::delivered::{Behind, Deliveries, Piece};
use crate::episodes;
use crate::format::Table;
use crate::merge::Child;
use crate::report::{Action, Issue, Rule};

/// What one import replaces in the stored data: its tables with their last days, and what its sender declared.
#[derive(Debug, Clone, Default)]
pub struct Refresh {
    pub earlier: Coverage,
    pub after: Coverage,
    pub(crate) deliveries: Deliveries,
    /// Tables with refused rows whose child is not known.
    pub(crate) faulty: BTreeSet<Piece>,
    pub(crate) confirmed: bool,
    pub(crate) declared: Declared,
    /// Why a complete extract cannot show a missing plan.
    pub(crate) plan_doubt: Option<PlanDoubt>,
    pub(crate) families: Arc<Families>,
    /// Whether a complete extract cannot show a missing assessment.
    pub(crate) are_assessments_cut: bool,
    /// See [`Self::hide_new_cases`].
    pub(crate) are_new_cases_hidden: bool,
}

/// The merge of one child's rows with that child's stored data.
#[derive(Debug)]
pub struct Merging<'a> {
    refresh: &'a Refresh,
    child: &'a Child,
    before: &'a Behind,
    /// The child's last day in each table that concerns it.
    days: BTreeMap<Piece, NaiveDate>,
    /// Tables whose rows about the child were not used.
    unused: BTreeSet<Table>,
    /// Tables of which all of the child's rows are stored.
    complete: BTreeSet<Table>,
    /// See [`Self::set_plans_rewritten`].
    are_plans_rewritten: bool,
    issues: Vec<Issue>,
}

impl Refresh {
    /// For records that come from no file.
    #[must_use]
    pub fn without_files(confirmed: bool) -> Self {
        Self { confirmed, ..Self::default() }
    }

    /// Starts on a child. For a child who is not in the files, pass one that has only the reference.
    #[must_use]
    pub fn child<'a>(&'a self, child: &'a Child, before: &'a Behind) -> Merging<'a> {
        Merging {
            refresh: self,
            child,
            before,
            days: BTreeMap::new(),
            unused: BTreeSet::new(),
            complete: BTreeSet::new(),
            are_plans_rewritten: false,
            issues: Vec::new(),
        }
    }

    /// Whether the sender accepts changes that would otherwise be held back.
    #[must_use]
    pub const fn is_confirmed(&self) -> bool {
        self.confirmed
    }

    /// Whether the import has the return's episodes of any year.
    #[must_use]
    pub fn has_episodes(&self) -> bool {
        self.deliveries.keys().any(|piece| piece.table == Table::Episodes)
    }
}

impl Merging<'_> {
    /// The child's history according to one source, after the import.
    pub fn history(&mut self, source: FactSource, stored: CareHistory) -> CareHistory {
        let mut new = self.child.history_of(source).cloned().unwrap_or_default();
        for episode in &mut new.episodes {
            self.fill(source, episode, &stored.episodes);
        }
        match source {
            FactSource::Ssda903 => self.returned(stored, new),
            _ => self.extracted(source, stored, new),
        }
    }

    /// The allocations that can be trusted. Call it after the histories and the lists.
    #[must_use]
    pub fn allocations(&self) -> Vec<Allocation> {
        self.child.allocations.iter().filter(|it| self.is_trusted(it)).cloned().collect()
    }

    /// Like [`Self::allocations`], for the reviewing officer. The officer is in the field `worker`.
    #[must_use]
    pub fn officer(&self) -> Option<Allocation> {
        self.child.officer.clone().filter(|it| self.is_trusted(it))
    }

    fn is_trusted(&self, it: &Allocation) -> bool {
        let piece = Piece { table: it.table, year: it.year };
        !(self.unused.contains(&it.table) || it.has_ended && self.child.doubts.contains(&piece))
    }

    /// The tables in which the child is behind after the import. Call it after the histories and the lists.
    #[must_use]
    pub fn behind(&self) -> Behind {
        let mut behind = self.before.clone();
        for (piece, day) in &self.days {
            if piece.last_day(&self.refresh.after).is_some_and(|council| *day < council) {
                behind.0.insert(piece.name(), *day);
            } else {
                behind.0.remove(&piece.name());
            }
        }
        behind
    }

    /// The issues about the child.
    #[must_use]
    pub fn finish(self) -> Vec<Issue> {
        self.issues
    }

    fn known_to(&mut self, piece: Piece, day: NaiveDate) {
        let known = self.days.entry(piece).or_insert(day);
        *known = day.max(*known);
    }

    /// Whether a refused row of the table is, or may be, about this child.
    fn is_in_doubt(&self, piece: Piece, has_fewer: bool) -> bool {
        self.child.doubts.contains(&piece) || (has_fewer && self.refresh.faulty.contains(&piece))
    }

    /// Whether the stored episodes stay in place of the new ones.
    fn breaks_off(&mut self, table: Table, stored: &[Episode], new: &[Episode]) -> bool {
        let is_refused = self.child.may_have_episode_after(table, new.last());
        let breaks_off = (is_refused || !self.refresh.confirmed)
            && episodes::breaks_off(stored, new, is_refused);
        if breaks_off {
            self.line(table, Rule::CareBreaksOff, Action::HeldBack);
        }
        breaks_off
    }

    /// Puts back the stored episodes without which the history would have a hole.
    fn close_holes(&mut self, table: Table, stored: Vec<Episode>, after: &mut Vec<Episode>) {
        let last = after.last().map(|episode| episode.started_on);
        let is_missed = |old: &Episode| {
            Some(old.started_on) < last && !after.iter().any(|new| episodes::replaces(new, old))
        };
        let missed: Vec<Episode> = stored.into_iter().filter(is_missed).collect();
        if !missed.is_empty() && !self.refresh.confirmed {
            after.extend(missed);
            after.sort_by_key(|episode| episode.started_on);
            self.line(table, Rule::RecordAbsent, Action::StoredDataKept);
        }
    }

    /// Adds an issue about the child, once for each rule.
    fn line(&mut self, table: Table, rule: Rule, action: Action) {
        if self.issues.iter().all(|issue| issue.rule != rule) {
            let child = Some(self.child.reference.clone());
            self.issues.push(Issue {
                table: Some(table),
                child,
                ..Issue::of_file("", rule, action)
            });
        }
    }
}
