//! Moves records from one case to another, for a merge or its undo. Each move has an event in the audit logs of both cases.
//!
//! Only the audit log, holds, redactions and the issues of imports keep the duplicate's id.

use chrono::NaiveDate;
use permanence_cases::facts::record::CaseFact;
use permanence_cases::imported::details_of;
use permanence_cases::merged::merged_into;
use permanence_cases::record::Case;
use permanence_panel::trackers::record::TrackerEntry;
use permanence_service::{Audited, ServiceError, Subject, Unit};
use permanence_store::ids::CaseId;
use permanence_store::keyed::Update;

use super::record::{RecordKey, RecordKeys};
use super::store::minutes_of_case;
use crate::tables::CaseFile;

/// Moves the chosen records, except facts and lists, and with each booking its items in minutes.
pub(super) async fn records(
    unit: &mut Unit<'_>,
    from: &CaseFile,
    to: &Case,
    chosen: &RecordKeys,
) -> Result<(), ServiceError> {
    macro_rules! give {
        ($($list:ident),+) => {
            // The pattern has no `..`, so that a new kind of record cannot be forgotten. Facts and lists are copied by `facts`.
            let CaseFile { $($list,)+ facts: _, lists: _, holds: _, case_id: _ } = from;
            $(for record in $list.iter().filter(|it| chosen.contains(&RecordKey::of(*it))) {
                let mut record = record.clone();
                record.case_id = to.id.into();
                store(unit, record, from.case_id).await?;
            })+
        };
    }
    give!(access, events, bookings, papers, advice, decisions, tasks, forms, entries, reports);

    let bookings: Vec<_> = from
        .bookings
        .iter()
        .filter(|it| chosen.contains(&RecordKey::of(*it)))
        .map(|it| it.id)
        .collect();
    if bookings.is_empty() {
        return Ok(());
    }
    for before in minutes_of_case(unit.tx, unit.council, from.case_id).await? {
        let mut minutes = before.clone();
        for item in minutes.content.items.iter_mut().filter(|it| bookings.contains(&it.booking_id))
        {
            item.case_id = to.id;
            // The text of minutes stays as approved, except that an undo removes the other child's name and reference.
            if merged_into(to).is_some()
                && item.reference != to.reference
                && !details_of(to)?.imported.former_references.contains(&item.reference)
            {
                (item.reference, item.child_name) = (to.reference.clone(), to.full_name());
            }
        }
        if minutes != before {
            unit.update(minutes, None).await?;
        }
    }
    Ok(())
}

/// Corrects the child's name in minutes after an undo, if the remaining case had that name only through the merge.
pub(super) async fn rename(
    unit: &mut Unit<'_>,
    merged_name: &str,
    case: &Case,
) -> Result<(), ServiceError> {
    for before in minutes_of_case(unit.tx, unit.council, case.id).await? {
        let mut minutes = before.clone();
        let items = minutes.content.items.iter_mut();
        for item in items.filter(|it| it.case_id == case.id && it.child_name == merged_name) {
            item.child_name = case.full_name();
        }
        if minutes != before {
            unit.update(minutes, None).await?;
        }
    }
    Ok(())
}

async fn store<R, T: Audited + Update<R>>(
    unit: &mut Unit<'_>,
    record: T,
    from: CaseId,
) -> Result<(), ServiceError> {
    let stored = record.update(unit.tx, unit.council, unit.now).await?;
    let record = stored.ok_or(ServiceError::Stale)?;
    unit.audit_as(Subject { case_id: Some(from), ..record.subject() }, &record, None)?;
    unit.audit(&record, None)
}

/// Gives the chosen facts and lists to the remaining case. The duplicate keeps their values for the undo.
pub(super) async fn facts(
    unit: &mut Unit<'_>,
    own: &CaseFile,
    duplicate: &CaseFile,
    chosen: &RecordKeys,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    for fact in duplicate.facts.iter().filter(|it| chosen.contains(&RecordKey::of_fact(it))) {
        unit.update(CaseFact { withdrawn_on: Some(today), ..fact.clone() }, None).await?;
        unit.update(own.copy_of_fact(fact), None).await?;
    }
    for list in duplicate.lists.iter().filter(|it| chosen.contains(&RecordKey::of_list(it))) {
        unit.update(own.copy_of_list(list), None).await?;
    }
    Ok(())
}

/// Ends the remaining case's untouched tracker entries where the duplicate has an entry that staff have edited, which then replaces them.
pub(super) async fn end_replaced_entries(
    unit: &mut Unit<'_>,
    own: &mut CaseFile,
    duplicate: &CaseFile,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    for entry in own.entries.iter_mut().filter(|it| it.left_on.is_none() && it.is_untouched()) {
        let mut open = duplicate.entries.iter().filter(|it| it.left_on.is_none());
        if open.any(|it| it.tracker == entry.tracker && !it.is_untouched()) {
            let ended = TrackerEntry { left_on: Some(today), ..entry.clone() };
            *entry = unit.update(ended, None).await?;
        }
    }
    Ok(())
}

/// Ends the duplicate's tracker entries that did not move, as of the day `on`. With `None`, it reopens them for an undo.
pub(super) async fn end_entries(
    unit: &mut Unit<'_>,
    duplicate: &CaseFile,
    left: &RecordKeys,
    on: Option<NaiveDate>,
) -> Result<(), ServiceError> {
    for entry in duplicate.entries.iter().filter(|it| left.contains(&RecordKey::of(*it))) {
        unit.update(TrackerEntry { left_on: on, ..entry.clone() }, None).await?;
    }
    Ok(())
}
