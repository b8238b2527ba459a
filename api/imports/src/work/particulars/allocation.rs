//! Sets the team and the social worker of a case from the allocations in returns and extracts.
//! If several tables name them, the latest allocation wins. A sync or a user's edit can override it.

use permanence_cases::imported::{Allocated, Imported, UnusedWorker};
use permanence_cases::last_sent::Sender;
use permanence_cases::record::CaseStatus;
use permanence_core::care::CollectionYear;
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Rule};
use permanence_returns::{Allocation, Behind};

use super::WORKER;
use crate::edits::is_kept;
use crate::handover::Handover;
use crate::report::unknown_worker;
use crate::staff::{is_user_id, name_key};
use crate::work::changes::CaseUpdate;
use crate::work::extract::Unmatched;

const TEAM: &str = "team";

impl CaseUpdate<'_> {
    /// Takes the team and the worker from the source with the latest day.
    pub(in crate::work) fn allocate(
        &mut self,
        allocations: &[Allocation],
        latest: Option<CollectionYear>,
        imported: &mut Imported,
    ) {
        let (former, last) = (self.case.social_worker.clone(), imported.allocated(WORKER));
        let holders = [former.as_deref(), last.as_ref().and_then(|it| it.value.as_deref())];
        let rows: Vec<_> = allocations.iter().map(|it| self.choose(it, holders)).collect();
        let chosen: Vec<&Allocation> = rows.iter().map(|it| it.row).collect();
        self.follow_rows(&chosen, latest, imported);
        if imported.is_synced(WORKER) {
            return;
        }
        let current = rows.iter().filter(|it| is_current(it.row, latest));
        self.note_open_rows(&current.collect::<Vec<_>>(), former.as_deref(), imported);
        self.note_successor(former.as_deref(), imported);
        let (staff, case) = (&self.context.staff, &mut self.case);
        let Some(source) = imported.allocated(WORKER) else { return };
        let is_of_worker = |allocation: &Allocation| {
            allocation.worker.as_ref().is_none_or(|text| {
                allocation.table == source.table
                    || Some(staff.id_or(text)) == case.social_worker.as_deref()
            })
        };
        let handover = Handover {
            former: former.as_deref(),
            is_same_source: last.is_some_and(|it| it.table == source.table),
            names_team: imported.is_synced(TEAM)
                || chosen.iter().any(|it| it.team.is_some() && is_of_worker(it)),
        };
        if handover.follow(case, imported, staff, self.context.today) {
            // Otherwise an older row of another table would bring back the former team.
            imported.set_allocated(TEAM, Some(Allocated { value: case.team.clone(), ..source }));
        }
    }

    /// Applies the allocations, of which `rows` has one for each table.
    fn follow_rows(
        &mut self,
        rows: &[&Allocation],
        latest: Option<CollectionYear>,
        imported: &mut Imported,
    ) {
        let (mut team, mut worker) = (imported.allocated(TEAM), imported.allocated(WORKER));
        let (mut names_team, mut names_worker, mut is_unknown) = (false, false, false);
        let (mut unmatched, staff) = (None, &self.context.staff);
        for allocation in rows {
            let Allocation { table, on, has_ended, .. } = **allocation;
            let is_current = is_current(allocation, latest);
            let offer = |known: &mut Option<Allocated>, value| {
                self.offer(known, Allocated { value, table, on }, is_current, &imported.known_to);
            };
            // Annex A list 8 would win every week by its date, and has its own names for teams.
            // So it never replaces a team from the allocations table.
            let is_of_table = team
                .as_ref()
                .is_some_and(|it| it.table == Table::Allocations && it.value.is_some());
            // If a sync has changed the worker, a file that still names the former worker also has the former team.
            let is_behind = imported.is_synced(WORKER)
                && imported.is_team_of_worker(self.case.team.as_ref())
                && allocation.worker.as_deref().map(|it| staff.id_or(it))
                    != self.case.social_worker.as_deref();
            let has_team = allocation.team.is_some() && !is_behind;
            if has_team && !(is_of_table && table == Table::AnnexAList8) {
                offer(&mut team, allocation.team.clone());
            }
            names_team |= has_team;
            let Some(text) = &allocation.worker else { continue };
            let user_id = staff.find(text).ok().and_then(|it| it.reference.clone());
            let is_ignored = user_id.is_none()
                && self.keeps_worker(text, table, worker.as_ref())
                && !(is_current && self.shows_handover(text, table, worker.as_ref(), imported));
            let is_of_ssd = table == Table::SsdInvolvements;
            is_unknown |= is_ignored
                || (user_id.is_none()
                    && !is_of_ssd
                    && !is_user_id(text)
                    && !has_ended
                    && !staff.is_empty());
            if !is_ignored {
                let id = user_id.unwrap_or_else(|| text.clone());
                if is_of_ssd && staff.lacks(text) {
                    unmatched = Some((id.clone(), text.clone()));
                }
                offer(&mut worker, (!has_ended).then_some(id));
                names_worker = true;
            }
            if is_current && is_ignored {
                let (text, kept) = (text.clone(), self.case.social_worker.clone());
                imported.unused_workers.insert(table, UnusedWorker { text, kept });
            } else if is_current {
                imported.unused_workers.remove(&table);
            }
        }
        if is_unknown && self.case.status == CaseStatus::Open && !imported.is_synced(WORKER) {
            self.changes.lines.push(unknown_worker(&self.child.reference));
        }
        for (name, new, is_named) in [(TEAM, team, names_team), (WORKER, worker, names_worker)] {
            if !is_named || imported.is_synced(name) {
                continue;
            }
            let member =
                if name == WORKER { &mut self.case.social_worker } else { &mut self.case.team };
            let value = new.as_ref().and_then(|it| it.value.clone());
            let is_edited = is_edited(imported, name, member.as_ref(), value.as_ref());
            imported.set_allocated(name, new);
            match is_edited {
                true => self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some(name)),
                false => *member = value,
            }
        }
        if let Some((_, id)) =
            unmatched.filter(|it| self.case.social_worker.as_ref() == Some(&it.0))
        {
            self.changes.unmatched.push(Unmatched { case: self.case.id, post: WORKER, id });
        }
    }

    /// Whether the case keeps its worker although a file has a `text` that matches no person.
    /// The text may be another spelling of that worker, and under a name or registration number no one could see the case.
    fn keeps_worker(&self, text: &str, table: Table, last: Option<&Allocated>) -> bool {
        let Some(worker) = self.case.social_worker.as_deref().filter(|it| *it != text) else {
            return false;
        };
        let is_of_table = last.is_some_and(|it| it.table == Table::Allocations);
        let is_known = is_of_table || is_user_id(worker) || self.context.staff.find(worker).is_ok();
        is_known && (!is_user_id(text) || (is_of_table && table == Table::AnnexAList8))
    }

    /// Whether this table named the case's worker by a different text before, which shows that the worker has really changed.
    fn shows_handover(
        &self,
        text: &str,
        table: Table,
        last: Option<&Allocated>,
        imported: &Imported,
    ) -> bool {
        let worker = &self.case.social_worker;
        let is_own = |it: &Allocated| it.value == *worker || table == Table::SsdInvolvements;
        let is_replaced =
            |it: &UnusedWorker| it.kept == *worker && name_key(&it.text) != name_key(text);
        last.is_some_and(|it| it.table == table && is_own(it))
            || imported.unused_workers.get(&table).is_some_and(is_replaced)
    }

    /// Records that the child's new worker is not among the staff and so cannot see the case. The manager then gets a task.
    fn note_successor(&self, former: Option<&str>, imported: &mut Imported) {
        let staff = &self.context.staff;
        let is_unknown = |id: &str| staff.find(id).is_err() && (!is_user_id(id) || staff.lacks(id));
        let noted = imported.unknown_successor.take();
        let had_worker = former.is_some_and(|it| !is_unknown(it) || noted.as_deref() == Some(it));
        imported.unknown_successor = self
            .case
            .social_worker
            .clone()
            .filter(|it| had_worker && is_unknown(it))
            .filter(|it| former != Some(it.as_str()) || noted.is_some());
    }

    fn offer(
        &self,
        known: &mut Option<Allocated>,
        new: Allocated,
        is_current: bool,
        behind: &Behind,
    ) {
        let rank = |allocated: &Allocated| match allocated.table {
            Table::AnnexAList8 => (
                behind.known_on(allocated.table.name(), allocated.on, &self.context.refresh.after),
                true,
                allocated.table,
            ),
            table => (allocated.on, false, table),
        };
        let is_news = known.as_ref().is_none_or(|known| match known.table == new.table {
            true => known.value != new.value && (is_current || new.on >= known.on),
            false => rank(&new) > rank(known),
        });
        if is_news {
            *known = Some(new);
        }
    }
}

/// Whether an allocation is current, as opposed to coming from the return of an earlier year.
fn is_current(allocation: &Allocation, latest: Option<CollectionYear>) -> bool {
    allocation.year.is_none() || allocation.year >= latest
}

/// Whether a user's edit of a case's team, worker or officer overrides the value in the files.
pub(in crate::work) fn is_edited(
    imported: &Imported,
    member: &str,
    stored: Option<&String>,
    new: Option<&String>,
) -> bool {
    let sent = |system: &String| imported.last_sent.get(Sender::System(system), member).flatten();
    let is_of_stopped_sync = imported.synced.keys().any(|it| sent(it) == stored);
    // The first file to send a value does not replace a stored one, because it often has a name in place of the user id.
    let last = imported.last_sent.get(Sender::Files, member);
    let is_inferred = member == TEAM && imported.is_team_of_worker(stored);
    !is_of_stopped_sync && !is_inferred && is_kept(stored, last, new, || stored.is_some())
}

/// Builds the end of a worker's or officer's allocation that came from `ssd_involvements`, if that table has lost all its rows for the child.
pub(in crate::work) fn deleted_involvement(
    member: &str,
    allocations: &[Allocation],
    imported: &Imported,
) -> Option<Allocation> {
    let table = Table::SsdInvolvements;
    let last = imported.allocated(member).filter(|it| it.table == table)?;
    allocations.iter().all(|it| it.table != table).then_some(Allocation {
        table,
        year: None,
        on: last.on,
        has_ended: true,
        team: None,
        worker: last.value,
        also_open: Vec::new(),
    })
}
