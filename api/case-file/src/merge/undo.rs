//! Undoes a merge, in one transaction: the duplicate gets its records, ids and status back.

use chrono::NaiveDate;
use permanence_cases::merged::{Duplicate, duplicates, merged_into};
use permanence_cases::protections::service::logged;
use permanence_cases::record::Case;
use permanence_cases::service::case_of;
use permanence_service::access::claims::refuse_only_named;
use permanence_service::{Caller, ServiceError, Services, Unit};
use permanence_store::Conn;
use permanence_store::ids::CaseId;

use super::details::{merge_of, separate};
use super::parting::Parting;
use super::record::{Merge, MergeOutcome, RecordKeys};
use super::service::{lock, store};
use super::store::duplicate_link_in_txn;
use super::{choice, moves, protection};
use crate::tables::CaseFile;

/// An undo that has passed its checks.
struct CheckedUndo {
    /// The remaining case.
    case: Case,
    duplicate: Case,
    /// The remaining case's entry for the duplicate, with the references and ids that it took over.
    last: Duplicate,
    merge: Merge,
    /// The records of the remaining case.
    own: CaseFile,
    parting: Parting,
    /// The records that go back to the duplicate.
    back: RecordKeys,
}

/// Gives a duplicate its records, ids and references back.
///
/// # Errors
/// [`ServiceError::NotFound`] if either case is outside the caller's scope; [`ServiceError::ConflictAt`] with the code
/// `not_merged`, `later_merge`, `decided_since`, `changed_since` or `already_used`.
pub async fn undo(
    services: &Services,
    caller: &Caller,
    id: CaseId,
    reason: String,
) -> Result<MergeOutcome, ServiceError> {
    let today = services.today();
    let undone = services.work(caller).write(async move |unit| {
        let into = merged_into(&case_of(unit.tx, unit.caller, id).await?).ok_or_else(not_merged)?;
        lock(unit, [into, id]).await?;
        let plan = plan(unit.tx, unit.caller, [into, id], today).await?;
        undo_in_txn(unit, plan, reason, today).await
    });
    logged(services, &caller.council, undone).await
}

/// Runs the checks of [`undo`] for a remaining case and its duplicate, and changes nothing.
pub(crate) async fn check(
    services: &Services,
    caller: &Caller,
    ids: [CaseId; 2],
) -> Result<(), ServiceError> {
    let today = services.today();
    services
        .work(caller)
        .list(async move |conn, caller| plan(conn, caller, ids, today).await.map(drop))
        .await
}

async fn plan(
    conn: &mut Conn,
    caller: &Caller,
    [into, id]: [CaseId; 2],
    today: NaiveDate,
) -> Result<CheckedUndo, ServiceError> {
    let case = case_of(conn, caller, into).await?;
    refuse_only_named(caller, &case, today)?;
    let duplicate = case_of(conn, caller, id).await?;
    if merged_into(&duplicate) != Some(into) {
        return Err(not_merged());
    }
    let last = duplicates(&case).pop().filter(|it| it.id == id && merged_into(&case).is_none());
    let message = "The remaining case was merged again since. Undo the later merge first.";
    let last = last.ok_or_else(|| conflict("later_merge", message))?;
    let merge = merge_of(&duplicate)?;
    let own = CaseFile::load(conn, &caller.council, into).await?;
    let parting = Parting::of(conn, &caller.council, into, &duplicate, today).await?;
    let back = choice::for_undo(&own, &(&merge.moved | &parting.created(&own)))?;
    Ok(CheckedUndo { case, duplicate, last, merge, own, parting, back })
}

async fn undo_in_txn(
    unit: &mut Unit<'_>,
    plan: CheckedUndo,
    reason: String,
    today: NaiveDate,
) -> Result<MergeOutcome, ServiceError> {
    let CheckedUndo { case, duplicate, last, merge, mut own, parting, back } = plan;
    let (into, id) = (case.id, duplicate.id);
    let other = CaseFile::load(unit.tx, unit.council, id).await?;
    let restored = parting.events(&mut own, &other, &back)?;
    let (merged_name, mut case) = (case.full_name(), parting.case(&case)?);
    let mut duplicate = protection::restrict(unit, duplicate, &case).await?;
    let moved = async {
        moves::records(unit, &own, &duplicate, &back).await?;
        for event in restored {
            unit.update(event, None).await?;
        }
        moves::end_entries(unit, &other, &merge.left, None).await
    };
    moved.await.map_err(|error| match error {
        ServiceError::AlreadyExists(_) => conflict(
            "changed_since",
            "A moved record was changed since, and is now the same as one that the duplicate kept.",
        ),
        other => other,
    })?;
    parting.facts(unit, &own, &other, &back).await?;
    let own = CaseFile::load(unit.tx, unit.council, into).await?;
    let other = CaseFile::load(unit.tx, unit.council, id).await?;
    for hold in
        own.holds.iter().filter(|it| it.is_in_force(today) && parting.is_new(it.id.untyped()))
    {
        protection::hold(unit, id, hold).await?;
    }
    protection::share(unit, &case, &merge.case, &own, &other).await?;
    protection::share(unit, &duplicate, &merge.duplicate, &other, &own).await?;
    separate(&mut case, &mut duplicate, &merge, last)?;
    moves::rename(unit, &merged_name, &case).await?;
    parting.keep_open(&mut case, &own);
    parting.keep_open(&mut duplicate, &other);
    parting.note_missed_imports(unit, [&mut case, &mut duplicate], merge.at).await?;
    duplicate_link_in_txn(unit.tx, unit.council, id, None).await?;
    store(unit, [case, duplicate], reason).await?;
    Ok(MergeOutcome { case_id: into, duplicate_id: id, merge: Merge { moved: back, ..merge } })
}

fn not_merged() -> ServiceError {
    conflict("not_merged", "The case is not merged into another one.")
}

fn conflict(code: &str, message: &str) -> ServiceError {
    ServiceError::conflict_at("", code, message)
}
