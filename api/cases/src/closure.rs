//! Closing and reopening cases, and what a closed case refuses: new work on the child.
//!
//! Records of the time before the closure can still be added and corrected.

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::care::{CareState, Coverage, SourceState};
use permanence_core::case::Reopening;
use permanence_service::fact_sheet::local_day;
use permanence_service::{Admits, Caller, CouncilContext, ServiceError, Services, Unit};
use permanence_store::Tx;
use permanence_store::ids::CaseId;

use crate::care_history::history::{EPISODE, history};
use crate::care_history::record::CareEvent;
use crate::care_history::store::care_event_list_for_cases;
use crate::facts::absence::dropped_after;
use crate::imported::details_of;
use crate::merged::refuse_merged;
use crate::record::{Case, CaseStatus};
use crate::service::change;
use crate::store::case_lock_in_txn;
use crate::unusual::PREGNANCY;

/// Closes a case. If the child has disappeared from the files or the sync, this also ends the weekly list's question
/// about that.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Invalid`] if the date is in the future;
/// [`ServiceError::Conflict`] if the case is already closed.
pub async fn close(
    context: &CouncilContext,
    id: CaseId,
    admits: Admits,
    closed_on: Option<NaiveDate>,
    reason: String,
) -> Result<Case, ServiceError> {
    let today = context.services.today();
    let closed_on = closed_on.unwrap_or(today);
    if closed_on > today {
        return Err(ServiceError::invalid(
            "/closedOn",
            "in_the_future",
            "The date of closure must not be in the future.",
        ));
    }
    let why = Some(reason.clone());
    // A case can be closed even if its records cannot be read. The child then stays on the list.
    let last_seen = Box::pin(dropped_after(context, id)).await.ok().flatten();
    change(&context.services, &context.caller, id, admits, why, move |case| {
        if case.status == CaseStatus::Closed {
            return Err(ServiceError::Conflict("The case is already closed.".to_owned()));
        }
        if closed_on < today && closed_on.checked_add_months(PREGNANCY) < case.date_of_birth {
            let message = "This day is long before the child's birth. Check the year.";
            return Err(ServiceError::invalid("/closedOn", "out_of_order", message));
        }
        case.status = CaseStatus::Closed;
        case.closed_on = Some(closed_on);
        case.closed_reason = Some(reason);
        if last_seen.is_some() {
            let mut details = details_of(case)?;
            details.imported.closed_as_absent = last_seen;
            details.write(&mut case.details);
        }
        Ok(())
    })
    .await
}

/// Reopens a closed case. The history keeps the closure and its reason.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the case is open.
pub async fn reopen(
    services: &Services,
    caller: &Caller,
    id: CaseId,
    admits: Admits,
    reason: String,
) -> Result<Case, ServiceError> {
    let today = services.today();
    change(services, caller, id, admits, Some(reason), move |case| {
        if case.status == CaseStatus::Open {
            return Err(ServiceError::Conflict("The case is already open.".to_owned()));
        }
        set_open(case, today)
    })
    .await
}

/// Reopens the closed case of a child who had left care, if `event` puts them back. The event is not stored yet.
pub(crate) async fn reopen_for_return(
    unit: &mut Unit<'_>,
    mut case: Case,
    event: &CareEvent,
) -> Result<(), ServiceError> {
    if case.status == CaseStatus::Open || event.kind != EPISODE {
        return Ok(());
    }
    let mut events = care_event_list_for_cases(unit.tx, unit.council, &[case.id]).await?;
    if put_event(&mut case, &mut events, event, local_day(unit.now))? {
        unit.update(case, Some("An episode shows the child in care again.".to_owned())).await?;
    }
    Ok(())
}

/// Adds an event to the others of a case, or replaces it there. Returns whether that has reopened the case.
pub(crate) fn put_event(
    case: &mut Case,
    events: &mut Vec<CareEvent>,
    event: &CareEvent,
    today: NaiveDate,
) -> Result<bool, ServiceError> {
    let state = |events: &[CareEvent]| {
        let episodes = events.iter().filter(|it| it.kind == EPISODE);
        let history = history(case.date_of_birth, episodes, Coverage::default()).0;
        let last_start = history.episodes.last().map(|it| it.started_on);
        SourceState::of_history(&history, last_start.unwrap_or(today).max(today), today).state
    };
    let before = state(events);
    events.retain(|it| it.id != event.id);
    events.push(event.clone());
    let is_back = case.status == CaseStatus::Closed
        && match (before, state(events)) {
            (CareState::Left(_), CareState::ShortBreaks) => event.ended_on.is_none(),
            (CareState::Left(_) | CareState::ShortBreaks, after) => after.may_be_in_care(),
            (CareState::InDoubt(_), after) => after == CareState::InCare,
            _ => false,
        };
    if is_back {
        set_open(case, today)?;
    }
    Ok(is_back)
}

fn set_open(case: &mut Case, today: NaiveDate) -> Result<(), ServiceError> {
    let mut details = details_of(case)?;
    details.reopened = Some(Reopening { on: today, closed_on: case.closed_on });
    details.confirmations.retain(|it| it.left_on.is_none());
    details.write(&mut case.details);
    case.status = CaseStatus::Open;
    case.closed_on = None;
    case.closed_reason = None;
    Ok(())
}

/// Whether a user reopened the case after it was closed on this day or later. The next import then does not close it again
/// for the same reason.
pub fn is_reopened(case: &Case, closed_on: NaiveDate) -> bool {
    let reopened = details_of(case).unwrap_or_default().reopened;
    reopened.is_some_and(|undone| undone.closed_on >= Some(closed_on))
}

/// Rejects new work on a closed case.
///
/// # Errors
/// [`ServiceError::ConflictAt`] with the code `case_closed`.
pub fn refuse_closed(case: &Case) -> Result<(), ServiceError> {
    refuse_merged(case)?;
    if case.status == CaseStatus::Closed { Err(closed()) } else { Ok(()) }
}

/// Rejects a record of the time after the closure. A record without a date, or of the day of the closure, is accepted.
///
/// # Errors
/// [`ServiceError::ConflictAt`] with the member that has the date.
pub fn refuse_after_closure(
    case: &Case,
    pointer: &str,
    day: Option<NaiveDate>,
) -> Result<(), ServiceError> {
    refuse_merged(case)?;
    let after = day.is_some_and(|day| case.closed_on.is_none_or(|closed_on| day > closed_on));
    if case.status == CaseStatus::Open || !after {
        return Ok(());
    }
    let message = "The case was closed before this date. Reopen it first, with a reason.";
    Err(ServiceError::conflict_at(pointer, "case_closed", message))
}

/// Rejects new work on a case that was closed in the meantime, and keeps it open until the end of the transaction.
pub async fn refuse_closed_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: CaseId,
) -> Result<(), ServiceError> {
    match case_lock_in_txn(tx, council, id).await? {
        Some(CaseStatus::Open) => Ok(()),
        Some(CaseStatus::Closed) => Err(closed()),
        None => Err(ServiceError::NotFound),
    }
}

/// The error for new work on a closed case.
pub fn closed() -> ServiceError {
    // The case is in the path of some requests and in the body of others, so no member is named.
    ServiceError::conflict_at(
        "",
        "case_closed",
        "The case is closed. Reopen it first, with a reason.",
    )
}
