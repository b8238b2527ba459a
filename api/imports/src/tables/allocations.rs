//! Imports a council's own table of allocations, which sets a case's team, its social worker and other people, and the child's names.

use chrono::NaiveDate;
use permanence_cases::imported::{Allocated, Imported, details_of};
use permanence_cases::last_sent::Sender;
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Rule, Severity};
use permanence_service::ServiceError;

use super::kinds::{REFERENCE, TableKind};
use super::row::Row;
use super::{ChildChanges, TablesContext};
use crate::edits::is_kept;
use crate::handover::Handover;
use crate::staff::UNKNOWN;

const WORKER: &str = "socialWorker";
const TEAM: &str = "team";
const START: &str = "startedOn";
const END: &str = "endedOn";
const NAMES: [&str; 2] = ["givenName", "familyName"];

pub(super) const KIND: TableKind = TableKind {
    table: Table::Allocations,
    required: &[REFERENCE],
    optional: &[
        WORKER,
        TEAM,
        START,
        END,
        "givenName",
        "familyName",
        "teamManager",
        "reviewingOfficer",
        "lawyer",
        "familyFinder",
        "supervisingSocialWorker",
        "carers",
    ],
    content: &[
        WORKER,
        TEAM,
        END,
        "givenName",
        "familyName",
        "teamManager",
        "reviewingOfficer",
        "lawyer",
        "familyFinder",
        "supervisingSocialWorker",
        "carers",
    ],
    ignored: &[],
};

/// The values of one row. For the worker and the team, `None` is an empty cell and `Some(None)` means that the child has none.
struct AllocationRow {
    worker: Option<Option<String>>,
    team: Option<Option<String>>,
    started_on: Option<NaiveDate>,
    /// The last day of the allocation, if that is in the past.
    ended_on: Option<NaiveDate>,
    names: [Option<String>; 2],
}

pub(super) fn plan(child: &mut ChildChanges<'_>, rows: &mut [Row]) -> Result<(), ServiceError> {
    let mut details = details_of(&child.case)?;
    let read = rows.iter_mut().filter_map(|row| Some((read_row(child, row)?, row)));
    let mut rows: Vec<(AllocationRow, &mut Row)> = read.collect();
    let (run, case, imported) = (child.run, &mut child.case, &mut details.imported);
    let (former, last) = (case.social_worker.clone(), imported.allocated(WORKER));
    follow(run, WORKER, &mut rows, &mut case.social_worker, imported);
    follow(run, TEAM, &mut rows, &mut case.team, imported);
    let names_team = |allocation: &AllocationRow| {
        let is_of_worker = allocation.worker.as_ref().is_none_or(|id| *id == case.social_worker);
        allocation.team.is_some() && allocation.ended_on.is_none() && is_of_worker
    };
    let handover = Handover {
        former: former.as_deref(),
        is_same_source: last.is_some_and(|it| it.table == Table::Allocations),
        names_team: imported.is_synced(TEAM) || rows.iter().any(|(it, _)| names_team(it)),
    };
    if case.social_worker != former && handover.follow(case, imported, &run.staff, run.today) {
        let source = imported.allocated(WORKER);
        imported.set_allocated(TEAM, source.map(|it| Allocated { value: case.team.clone(), ..it }));
    }
    let names = NAMES.into_iter().zip([&mut case.given_name, &mut case.family_name]);
    for (index, (member, name)) in names.enumerate() {
        let mut given = rows
            .iter_mut()
            .filter_map(|(given, row)| Some((given.names.get_mut(index)?.take()?, row)));
        let Some((first, row)) = given.next() else { continue };
        let differs = name.as_ref() != Some(&first);
        if differs && imported.is_synced(member) {
            synced(row, member);
        } else if differs
            && child.history.overrides(case.id.untyped(), member, &first.as_str().into())
        {
            row.keep_correction(member);
            imported.overridden.insert(member.to_owned());
        } else {
            imported.overridden.remove(member);
            *name = Some(first.clone());
        }
        given.filter(|(other, _)| *other != first).for_each(|(_, row)| contradicted(row, member));
    }
    rows.retain(|(given, _)| given.ended_on.is_none() && given.started_on <= Some(run.today));
    rows.sort_by_key(|(given, _)| std::cmp::Reverse(given.started_on));
    let mut current: Vec<_> =
        rows.into_iter().map(|(given, row)| (given.started_on, row)).collect();
    super::people::follow(run, &mut current, case, imported);
    let mut now = details_of(case)?;
    if now.imported != details.imported {
        now.imported = details.imported;
        now.write(&mut case.details);
    }
    Ok(())
}

pub(super) fn synced(row: &mut Row, column: &str) {
    let message = "A system syncs another value, which stays. Correct the table or that system.";
    row.warn(column, "value_synced", message);
}

fn contradicted(row: &mut Row, column: &str) {
    row.warn(column, Rule::RowContradicted.id(), Rule::RowContradicted.text());
}

fn read_row(child: &ChildChanges<'_>, row: &mut Row) -> Option<AllocationRow> {
    let ChildChanges { run, case, .. } = child;
    let (started_on, last) = (row.day(START), row.day(END));
    if started_on.zip(last).is_some_and(|(first, last)| last < first) {
        row.refuse(END, "date_invalid", "The allocation ends before it begins.");
    }
    let ended_on = last.filter(|last| *last < run.today);
    let (mut worker, usual_team) = worker(run, row, ended_on.is_some()).unzip();
    let usual_team = usual_team.flatten().map(Some);
    let mut team = match row.text(TEAM, 200) {
        None if !row.has_column(TEAM) && row.says_none(WORKER) => Some(None),
        None if !row.has_column(TEAM) => usual_team.clone(),
        team => team.map(Some),
    };
    for (column, value) in [(WORKER, &mut worker), (TEAM, &mut team)] {
        if row.says_none(column) {
            *value = Some(None);
        }
    }
    let names = NAMES.map(|column| row.text(column, 200));
    if let Some(sender) = run.sender.as_ref().filter(|it| !it.changes_cases && ended_on.is_none()) {
        let own = std::slice::from_ref(&run.context.caller.actor.id);
        let is_new = worker.as_ref().is_some_and(|it| *it != case.social_worker);
        let team = team.clone().or(usual_team.filter(|_| is_new));
        for (column, new, now, own) in [
            (WORKER, &worker, &case.social_worker, own),
            (TEAM, &team, &case.team, sender.teams.as_slice()),
        ] {
            if new.iter().filter(|new| *new != now).flatten().any(|new| own.contains(new)) {
                let message = "This would allocate the case to you or your team, which needs the permission cases.write for the whole council.";
                row.refuse(column, "permission_missing", message);
            }
        }
    }
    if !row.is_refused() && started_on.is_some_and(|first| first > run.today) {
        let message = "The allocation has not begun. Import the table again when it has.";
        row.warn(START, "allocation_ahead", message);
        (worker, team) = (None, None);
    }
    (!row.is_refused()).then_some(AllocationRow { worker, team, started_on, ended_on, names })
}

/// Reads the worker's cell, and returns that person's user id and team.
fn worker(
    run: &TablesContext,
    row: &mut Row,
    has_ended: bool,
) -> Option<(Option<String>, Option<String>)> {
    let text = row.id(WORKER, 200)?;
    let is_id = !text.contains([' ', '@']);
    match run.staff.find(&text) {
        Ok(person) if person.reference.is_none() => {
            let message = "This person has no user id, so no token would show them the case.";
            row.refuse(WORKER, "person_unknown", message);
        }
        Ok(person) if run.staff.has_left(person) && !has_ended => {
            let message = "This person has left, so the child has no worker.";
            row.warn(WORKER, "person_left", message);
            return Some((None, person.team.clone()));
        }
        Ok(person) => return Some((person.reference.clone(), person.team.clone())),
        // Former workers need not be among the staff.
        Err(UNKNOWN) if has_ended => return Some((Some(text), None)),
        Err(UNKNOWN) if is_id => {
            let message = "No person has this user id. It was stored as it is; only a token with this id shows the case.";
            row.note(WORKER, "person_unknown", message, Severity::Warning, Action::KeptAsItStands);
            return Some((Some(text), None));
        }
        Err(message) => row.refuse(WORKER, "person_unknown", message),
    }
    None
}

/// Sets the worker or the team of a case, as `column` says, from the latest row.
/// A stored value that differs from the last imported one is a user's edit, and may override the row.
fn follow(
    run: &TablesContext,
    column: &str,
    rows: &mut [(AllocationRow, &mut Row)],
    member: &mut Option<String>,
    imported: &mut Imported,
) {
    let offers = rows.iter_mut().filter_map(|(given, row)| {
        let named = if column == WORKER { &given.worker } else { &given.team };
        let Some(ended_on) = given.ended_on else {
            return Some(((true, given.started_on), named.clone()?, row));
        };
        // An end applies to the worker or team that the row names, and to both if it names neither.
        let names_neither = given.worker.is_none() && given.team.is_none();
        let applies = member.is_some() && (names_neither || named.as_ref() == Some(&*member));
        applies.then_some(((false, Some(ended_on)), None, row))
    });
    let mut offers: Vec<_> = offers.collect();
    offers.sort_by_key(|(rank, ..)| std::cmp::Reverse(*rank));
    let mut offers = offers.into_iter();
    let Some((rank @ (_, day), value, row)) = offers.next() else { return };
    for (_, _, row) in offers.filter(|(other, given, _)| *other == rank && *given != value) {
        contradicted(row, column);
    }
    if imported.is_synced(column) {
        if *member != value {
            synced(row, column);
        }
        return;
    }
    let is_unchanged = imported.last_sent.get(Sender::Table, column) == Some(value.as_ref());
    let last = imported.allocated(column);
    let known = last.as_ref().and_then(|it| it.value.clone());
    let other = last.as_ref().filter(|it| it.table != Table::Allocations);
    let is_repeated = other.is_some_and(|it| is_unchanged && day <= Some(it.on));
    let is_older = other
        .is_some_and(|it| it.table != Table::AnnexAList8 && day.is_some_and(|day| day < it.on));
    if (is_repeated || is_older) && value != known {
        let message = "A return or an extract has a later allocation, which stays. To replace it, give a later `startedOn`.";
        return row.warn(column, Rule::RowsOlder.id(), message);
    }
    let given = last.as_ref().map(|it| it.value.as_ref());
    let is_inferred = column == TEAM && imported.is_team_of_worker(member.as_ref());
    match !is_inferred && is_kept(member.as_ref(), given, value.as_ref(), || member.is_some()) {
        true => row.keep_correction(column),
        false => member.clone_from(&value),
    }
    imported.last_sent.note(Sender::Table, column, value.clone());
    if value != known || (other.is_some() && !is_repeated) {
        let same_since = last.as_ref().filter(|_| value == known).map(|it| it.on);
        let on = day.max(same_since).unwrap_or(run.today);
        imported.set_allocated(column, Some(Allocated { value, table: Table::Allocations, on }));
    }
}
