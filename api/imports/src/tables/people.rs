//! Reads the columns of the allocations table that name a child's other people, such as the reviewing officer and the carers.
//! An invalid cell is skipped, and the rest of its row is used.

use chrono::NaiveDate;
use permanence_cases::imported::Imported;
use permanence_cases::last_sent::Sender;
use permanence_cases::record::Case;
use permanence_service::case_people::{COLUMNS, SEPARATOR, set_text, text_of, tidy};

use super::TablesContext;
use super::allocations::synced;
use super::row::Row;
use crate::carers::CARERS;
use crate::edits::is_kept;

/// Sets the other people of a case from the rows of its current allocations. Each row comes with its first day, the latest first.
pub(super) fn follow(
    run: &TablesContext,
    rows: &mut [(Option<NaiveDate>, &mut Row)],
    case: &mut Case,
    imported: &mut Imported,
) {
    for (column, role) in COLUMNS {
        let mut cells = rows.iter_mut().filter(|(_, row)| row.has(column) || row.says_none(column));
        let Some((from, row)) = cells.next() else { continue };
        let Some(new) = named(run, row, column) else { continue };
        let stored = text_of(case, role, run.today);
        if imported.is_synced(column) {
            if stored != new {
                synced(row, column);
            }
            continue;
        }
        let last = imported.last_sent.get(Sender::Table, column);
        let was_sent = last.is_some();
        let is_edited = is_kept(stored.as_ref(), last, new.as_ref(), || false);
        imported.last_sent.note(Sender::Table, column, new.clone());
        if is_edited {
            row.keep_correction(column);
        } else if stored != new {
            // A worker's allocation can be older than the placement, so its first day is not used for the carers.
            let from = from.filter(|_| column != CARERS);
            set_text(case, role, new.as_deref(), from.unwrap_or(run.today), was_sent);
        }
        if column == CARERS {
            run.staff.carers.link(case);
        }
    }
}

/// Reads the people in a cell: staff as user ids, and carers as references.
/// Returns `None` if the cell cannot be used, and `Some(None)` if it says `none`.
fn named(run: &TablesContext, row: &mut Row, column: &str) -> Option<Option<String>> {
    if row.says_none(column) {
        return Some(None);
    }
    let text = tidy(&row.optional_text(column)?)?;
    if column == CARERS {
        let (carers, has_unknown) = run.staff.carers.read(None, &text);
        if has_unknown {
            let message =
                "No carer has this id. Write the name, or create the carer's person record first.";
            row.warn(column, "person_unknown", message);
        }
        return (!has_unknown).then_some(Some(carers));
    }
    let is_limited = run.sender.as_ref().is_some_and(|sender| !sender.changes_cases);
    let user_id = |text: &str| {
        let person = run.staff.find(text).map_err(|message| ("person_unknown", message))?;
        match &person.reference {
            None => Err((
                "person_unknown",
                "This person has no user id, so no token would show them the case.",
            )),
            Some(_) if run.staff.has_left(person) => Err(("person_left", "This person has left.")),
            Some(id) if is_limited && *id == run.context.caller.actor.id => Err((
                "permission_missing",
                "This would give the case to you, which needs the permission cases.write for the whole council.",
            )),
            Some(id) => Ok(id.as_str()),
        }
    };
    let ids: Result<Vec<&str>, _> = text.split(SEPARATOR).map(user_id).collect();
    let ids = ids.map_err(|(rule, message)| row.warn(column, rule, message)).ok()?;
    Some(Some(ids.join(SEPARATOR)))
}
