//! Detects children in care who are missing from an import's files, and tables that contradict a child's open episode.
//! Each case records since when its child is missing. If too many are missing, the files are treated as a filtered export.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_cases::imported::{Absence, IN_CARE, Imported};
use permanence_cases::record::CaseStatus;
use permanence_core::care::{Delivery, SourceState};
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Issue, Rule};
use permanence_returns::{Merging, Refresh, is_unusual};
use permanence_store::ids::CaseId;

use super::changes::CaseUpdate;
use super::standing::{is_in_care, known_to};
use crate::report::Line;

/// For about this many days, Annex A list 8 still includes a child who has left care.
const LEAVERS_LISTED: i64 = 180;

/// Whether the files of an import have lost a child who is in care according to earlier files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Presence {
    /// The files have the child, or an earlier import has already shown that they do not.
    NoNews,
    /// The child is missing, but was in earlier files of this kind or in recent files of any kind.
    Dropped,
    /// The child is missing, but was only in old files of another kind, and may have left care long ago.
    Gone,
}

impl CaseUpdate<'_> {
    /// Records in the case since when its child is missing from files that should have every child in care.
    /// Call it once the case has its status.
    pub(super) fn note_absence(
        &mut self,
        imported: &mut Imported,
        source_states: &[SourceState],
        issues: &[Issue],
    ) {
        imported.absence = self.absence(imported.absence, source_states);
        if self.case.status != CaseStatus::Open || !is_in_care(source_states) {
            return;
        }
        let accepted_to = self.context.refresh.earlier.tables.get(IN_CARE).map(|it| it.to);
        let presence = match imported.absence {
            Some(it) if Some(it.since) <= accepted_to => Presence::NoNews,
            _ if issues.iter().any(|it| it.rule == Rule::ChildAbsent) => Presence::Dropped,
            Some(it) if (it.since - it.last_seen).num_days() < LEAVERS_LISTED => Presence::Dropped,
            Some(_) => Presence::Gone,
            None => Presence::NoNews,
        };
        self.changes.presence.push((self.case.id, presence));
    }

    fn absence(&self, before: Option<Absence>, source_states: &[SourceState]) -> Option<Absence> {
        let refresh = &self.context.refresh;
        let last_seen = known_to(source_states).filter(|_| is_in_care(source_states))?;
        if refresh.lists_in_care(self.child) {
            return None;
        }
        let is_checked = refresh.brings_in_care_to().is_some() || self.is_new;
        let new = refresh.in_care_to().filter(|_| is_checked);
        let mut days = before.map(|it| it.since).into_iter().chain(new);
        Some(Absence { since: days.find(|since| *since > last_seen)?, last_seen })
    }
}

/// Notes the tables of an SSD extract that contradict the child's open episode, until a later extract shows that they agree.
pub(super) fn note_contradictions(merging: &Merging<'_>, imported: &mut Imported) {
    for table in [Table::SsdLegalStatus, Table::SsdClaPlacement] {
        match merging.compare_with_episode(table) {
            Some((day, true)) => drop(imported.ahead_of_episode.entry(table).or_insert(day)),
            Some((_, false)) => drop(imported.ahead_of_episode.remove(&table)),
            None => {}
        }
    }
}

/// Decides whether the files count as having every child in care.
/// If too many children are missing, they do not, and the issue for the report is returned.
pub(super) fn judge(children: &HashMap<CaseId, Presence>, refresh: &mut Refresh) -> Option<Line> {
    let count = |presence| children.values().filter(|it| **it == presence).count();
    let (dropped, all) = (count(Presence::Dropped), children.len());
    let lacking = dropped + count(Presence::Gone);
    // Up to a quarter of the children leave between a finished return and a list.
    let is_filtered = is_unusual(dropped, all) || (lacking > 1 && lacking * 4 > all);
    if is_filtered && !refresh.is_confirmed() {
        return Some(Issue::of_file("", Rule::ManyAbsent, Action::HeldBack).into());
    }
    let delivery = |to: NaiveDate| (IN_CARE.to_owned(), Delivery { to, drawn_on: None, dates: 0 });
    let accepted = refresh.brings_in_care_to().map(delivery);
    refresh.after.tables.extend(accepted);
    None
}
