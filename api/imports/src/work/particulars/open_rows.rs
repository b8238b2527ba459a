//! Chooses a child's social worker or reviewing officer when several people have an allocation row without an end date.
//! The present holder keeps the post until their own row ends, because a second open row is often a mistake.

use std::collections::BTreeSet;
use std::iter::once;

use itertools::Itertools as _;
use permanence_cases::imported::{Imported, OpenRows};
use permanence_cases::record::CaseStatus;
use permanence_returns::Allocation;

use super::WORKER;
use crate::report::open_rows;
use crate::work::changes::CaseUpdate;

/// The allocation row that was chosen from a table.
pub(in crate::work) struct Choice<'a> {
    pub(in crate::work) row: &'a Allocation,
    /// The people with an open row who have not left.
    people: BTreeSet<String>,
}

impl Choice<'_> {
    pub(in crate::work) fn is_in_doubt(&self) -> bool {
        self.people.len() > 1
    }
}

impl CaseUpdate<'_> {
    /// Chooses the row of the first of `holders` who has one.
    /// Otherwise the earliest row of a known person is chosen, which is what importing the table every night would have given.
    pub(in crate::work) fn choose<'a>(
        &self,
        latest: &'a Allocation,
        holders: [Option<&str>; 2],
    ) -> Choice<'a> {
        if latest.also_open.is_empty() {
            return Choice { row: latest, people: BTreeSet::new() };
        }
        let staff = &self.context.staff;
        let rows: Vec<(&str, &'a Allocation)> = once(latest)
            .chain(&latest.also_open)
            .filter_map(|row| Some((staff.id_or(row.worker.as_ref()?), row)))
            .filter(|(id, _)| !staff.find(id).is_ok_and(|it| staff.has_left(it)))
            .unique_by(|(id, _)| *id)
            .collect();
        let of_holder = |holder: &str| rows.iter().find(|(id, _)| *id == staff.id_or(holder));
        let chosen = holders
            .into_iter()
            .flatten()
            .find_map(of_holder)
            .or_else(|| rows.iter().rfind(|(id, _)| !staff.lacks(id)))
            .or(rows.last());
        let people = rows.iter().map(|(id, _)| (*id).to_owned()).collect();
        Choice { row: chosen.map_or(latest, |(_, row)| *row), people }
    }

    /// Reports several open rows of workers, and notes them for the manager's task.
    pub(super) fn note_open_rows(
        &mut self,
        choices: &[&Choice<'_>],
        former: Option<&str>,
        imported: &mut Imported,
    ) {
        let (staff, noted) = (&self.context.staff, imported.open_rows.take());
        let in_doubt = choices.iter().rfind(|it| it.is_in_doubt());
        let Some(Choice { row, people }) = in_doubt.copied() else {
            let is_delivered = |it: &OpenRows| choices.iter().any(|new| new.row.table == it.table);
            imported.open_rows = noted.filter(|it| !is_delivered(it));
            return;
        };
        if self.case.status == CaseStatus::Open {
            self.changes.lines.push(open_rows(&self.child.reference, WORKER));
        }
        let worker = self.case.social_worker.as_deref();
        // The manager is asked again only if there is a further worker or a handover.
        // Ids are resolved again, because the staff may have been imported since.
        let is_same = |open_rows: &OpenRows| {
            let asked: BTreeSet<&str> =
                open_rows.workers.iter().map(|id| staff.id_or(id)).collect();
            former.map(|id| staff.id_or(id)) == worker
                && people.iter().all(|id| asked.contains(id.as_str()))
        };
        let question = match noted.filter(is_same) {
            Some(it) => Some((it.since, staff.id_or(&it.kept).to_owned())),
            None => row.worker.as_ref().map(|it| (self.context.today, staff.id_or(it).to_owned())),
        };
        imported.open_rows = question.map(|(since, kept)| OpenRows {
            table: row.table,
            since,
            kept,
            workers: people.clone(),
        });
    }
}
