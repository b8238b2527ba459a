//! Recording the decisions of a panel: checked against the council's policy, and stored in one transaction with their
//! follow-ups.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::record::Case;
use permanence_cases::store::case_get;
use permanence_core::Code;
use permanence_core::life_cycle::BookingMove;
use permanence_service::pages::page_of_cases;
use permanence_service::rights::Right;
use permanence_service::{
    Admits, Audited, Caller, CouncilContext, Creation, Fault, Idempotent, ServiceError,
};
use permanence_store::ids::{BookingId, DecisionId, SittingId};
use permanence_store::{Conn, StoreError, Tx};
use serde_json::{Map, Value};

use super::judgement::{Planned, judge_item};
use super::record::{Decision, DecisionCursor, DecisionFilter, DecisionPage, MemberView};
use super::store::{decision_create_in_txn, decision_get};
use super::store_list::decision_list;
use crate::attendance::record::Attendance;
use crate::attendance::store::attendance_list_of_sitting;
use crate::bookings::record::Booking;
use crate::bookings::service::load;
use crate::bookings::store::{booking_get, booking_update_in_txn};
use crate::follow_ups::record::FollowUp;
use crate::follow_ups::service::{Draft, Origin};
use crate::follow_ups::store::{follow_up_create_in_txn, follow_up_list_of_decision};
use crate::sittings::record::SittingStatus;
use crate::sittings::store::{sitting_get, sitting_lock_in_txn, sitting_update_in_txn};

/// A new decision.
#[derive(Debug, Clone, PartialEq)]
pub struct NewDecision {
    /// Outcome.
    pub outcome: Code,
    /// Reasons for the decision.
    pub rationale: String,
    /// Conditions of the decision.
    pub conditions: Vec<String>,
    /// Timescale, as text.
    pub timescale: Option<String>,
    /// Whether the members agreed.
    pub consensus: Option<bool>,
    /// Views of the members.
    pub member_views: Vec<MemberView>,
    /// Decision of the chair, if the members did not agree.
    pub chair_decision: Option<Code>,
    /// Role that decided. Default: as in the policy.
    pub decided_by: Option<Code>,
    /// Date of the decision. Default: the date of the sitting.
    pub decided_on: Option<NaiveDate>,
    /// Actions set by the panel.
    pub actions: Vec<NewAction>,
    /// Further facts, by their API names.
    pub facts: Map<String, Value>,
    /// Name of the person who decided, if the caller records the decision for them.
    pub on_behalf_of: Option<String>,
    /// Date on which the decision is reviewed.
    pub review_on: Option<NaiveDate>,
    /// Whether it also applies to the siblings who are heard as one item with the child.
    pub for_siblings: bool,
}

/// An action set by the panel, in addition to those required by the policy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewAction {
    /// Action, a code.
    pub action: Code,
    /// Description, as text.
    pub description: Option<String>,
    /// Role responsible for the action. Default: as in the policy.
    pub responsible_role: Option<Code>,
    /// Role that carries out the action, if different.
    pub assigned_to: Option<Code>,
    /// Due date.
    pub due_on: Option<NaiveDate>,
}

/// A decision with its follow-ups.
#[derive(Debug, Clone, PartialEq)]
pub struct Decided {
    /// The decision.
    pub decision: Decision,
    /// Follow-ups of the decision.
    pub follow_ups: Vec<FollowUp>,
    /// The child's case.
    pub case: Case,
}

/// Records the decision on an item.
///
/// If the policy has a quorum and the panel is not quorate, only a deferral is accepted. Without a quorum rule,
/// decisions are recorded and missing members are flagged.
///
/// # Errors
/// [`ServiceError::Refused`] with the clauses; [`ServiceError::NotFound`]; [`ServiceError::Stale`];
/// [`ServiceError::Conflict`] if the item is not on the agenda or is already decided; [`ServiceError::Invalid`], also if the
/// sitting has not taken place or the date is before it.
pub async fn record_decision(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    new: NewDecision,
    once: Idempotent<Decided>,
) -> Result<Creation<Decided>, ServiceError> {
    let now = context.services.now();
    // Errors are returned only after the idempotency check: a repeated request must get its first response, although
    // the item is already decided.
    let planned = plan(context, id, &admits, &new).await;
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| {
            let (own, siblings) = planned?;
            let decided = write_in_txn(tx, &caller, own).await?;
            for sibling in siblings {
                write_in_txn(tx, &caller, sibling).await?;
            }
            Ok(decided)
        })
        .await
    };
    context.services.store.write(work).await
}

/// Stores a decision and its follow-ups if the item has not changed since it was assessed.
pub(crate) async fn write_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    (item, decision, drafts): Planned,
) -> Result<Decided, ServiceError> {
    let (id, now) = (item.booking.id, decision.created_at);
    let (sitting_id, case) = (item.sitting.id, item.child.case);
    sitting_lock_in_txn(tx, &caller.council, sitting_id).await?;
    let mut booking = booking_get(tx, &caller.council, id).await?.ok_or(ServiceError::NotFound)?;
    if booking.version != item.booking.version {
        return Err(ServiceError::Stale);
    }
    same_people(
        &item.attendance,
        &attendance_list_of_sitting(tx, &caller.council, sitting_id).await?,
    )?;
    decision_create_in_txn(tx, &caller.council, &decision).await.map_err(decided_already)?;
    booking.status = booking.after(BookingMove::Decide)?;
    booking.status_reason = Some(decision.outcome.to_string());
    booking.updated_at = now;
    let booking =
        booking_update_in_txn(tx, &caller.council, booking).await?.ok_or(ServiceError::Stale)?;
    caller.record(tx, now, &decision, None)?;
    caller.record(tx, now, &booking, None)?;
    held_in_txn(tx, caller, sitting_id, now).await?;
    let origin = Origin {
        case_id: Some(decision.case_id),
        booking_id: Some(id),
        sitting_id: Some(sitting_id),
        decision_id: Some(decision.id),
    };
    keep(tx, caller, origin, (decision, case), drafts).await
}

/// Marks a sitting as held, because the panel decided or recommended something.
pub(super) async fn held_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    id: SittingId,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    let found = sitting_get(tx, &caller.council, id).await?;
    let mut sitting = found.ok_or(ServiceError::NotFound)?;
    if sitting.status == SittingStatus::Scheduled {
        sitting.status = SittingStatus::Held;
        sitting.updated_at = now;
        let sitting = sitting_update_in_txn(tx, &caller.council, sitting)
            .await?
            .ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &sitting, None)?;
    }
    Ok(())
}

/// Returns what is to be stored for the item, and for its siblings if the decision applies to them.
async fn plan(
    context: &CouncilContext,
    id: BookingId,
    admits: &Admits,
    new: &NewDecision,
) -> Result<(Planned, Vec<Planned>), ServiceError> {
    let item = load(context, id).await?;
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    decided_by_whom(context, new)?;
    let heard_together = |other: &&Booking| {
        new.for_siblings && other.is_listed() && other.is_heard_with(&item.booking)
    };
    let siblings: Vec<BookingId> =
        item.others.iter().filter(heard_together).map(|other| other.id).collect();
    let own = judge_item(context, item, new).await?;
    let mut planned = Vec::new();
    for id in siblings {
        let sibling = match load(context, id).await {
            // A sibling outside the caller's scope looks like one that does not exist.
            Err(ServiceError::NotFound) => continue,
            loaded => loaded,
        };
        let of_sibling = async { judge_item(context, sibling?, new).await };
        planned.push(of_sibling.await.map_err(|error| about_sibling(error, id))?);
    }
    Ok((own, planned))
}

/// Rejects a decision that the caller cannot make, unless it names the person who made it.
pub(super) fn decided_by_whom(
    context: &CouncilContext,
    new: &NewDecision,
) -> Result<(), ServiceError> {
    let given = new.on_behalf_of.as_deref().is_some_and(|name| !name.trim().is_empty());
    if given || context.caller.rights.has(Right::PanelDecide) {
        return Ok(());
    }
    let message = "You record this decision for someone else, so their name is required.";
    Err(ServiceError::invalid("/onBehalfOf", "required", message))
}

/// Says which booking an error is about.
fn about_sibling(error: ServiceError, id: BookingId) -> ServiceError {
    let named = |faults: Vec<Fault>| {
        let named = |fault: Fault| Fault {
            pointer: "/forSiblings".into(),
            message: format!("Booking {id}: {}", fault.message),
            ..fault
        };
        faults.into_iter().map(named).collect()
    };
    match error {
        ServiceError::Invalid(faults) => ServiceError::Invalid(named(faults)),
        ServiceError::Refused(faults) => ServiceError::Refused(named(faults)),
        ServiceError::Conflict(reason) => {
            ServiceError::conflict_at("/forSiblings", "conflict", format!("Booking {id}: {reason}"))
        }
        other => other,
    }
}

/// Stores the follow-ups of a decision.
pub(crate) async fn keep(
    tx: &mut Tx,
    caller: &Caller,
    origin: Origin,
    (decision, case): (Decision, Case),
    drafts: Vec<Draft>,
) -> Result<Decided, ServiceError> {
    let now = decision.created_at;
    let follow_ups: Vec<FollowUp> =
        drafts.into_iter().map(|draft| draft.into_follow_up(origin, now)).collect();
    follow_up_create_in_txn(tx, &caller.council, &follow_ups).await?;
    for follow_up in &follow_ups {
        caller.record(tx, now, follow_up, None)?;
    }
    Ok(Decided { decision, follow_ups, case })
}

fn decided_already(fault: StoreError) -> ServiceError {
    match fault {
        StoreError::Duplicate(_) => {
            ServiceError::Conflict("The booking is already decided.".into())
        }
        other => other.into(),
    }
}

/// Rejects the decision if the attendance has changed since the policy assessed it.
fn same_people(judged: &[Attendance], now: &[Attendance]) -> Result<(), ServiceError> {
    let same =
        judged.len() == now.len() && judged.iter().zip(now).all(|(one, other)| one.id == other.id);
    if same {
        Ok(())
    } else {
        Err(ServiceError::Conflict(
            "The attendance list was changed in the meantime. Send the decision again.".into(),
        ))
    }
}

/// Returns a decision with its follow-ups.
///
/// # Errors
/// [`ServiceError::NotFound`] if the decision does not exist or its case is outside the caller's scope.
pub async fn get(context: &CouncilContext, id: DecisionId) -> Result<Decided, ServiceError> {
    let (council, scope) = (&context.caller.council, &context.caller.scope);
    let found = context
        .services
        .store
        .read(async |conn: &mut Conn| {
            let Some(decision) = decision_get(conn, council, id).await? else {
                return Ok(None);
            };
            let case = case_get(conn, council, scope, decision.case_id).await?;
            let follow_ups = follow_up_list_of_decision(conn, council, id).await?;
            Ok::<_, ServiceError>(case.map(|case| Decided { decision, follow_ups, case }))
        })
        .await?;
    found.ok_or(ServiceError::NotFound)
}

/// Lists decisions in date order. Also returns the cursor of the next page, if there is one.
pub async fn list(
    context: &CouncilContext,
    filter: DecisionFilter,
    descending: bool,
    after: Option<DecisionCursor>,
    limit: u16,
) -> Result<(Vec<Decision>, Option<DecisionCursor>), ServiceError> {
    let rows = async move |conn: &mut Conn, caller: &Caller, rows: i64| {
        let page = DecisionPage { descending, after: after.as_ref(), limit: rows };
        decision_list(conn, &caller.council, &caller.scope, &filter, page).await
    };
    let key = |decision: &Decision| (decision.decided_on, decision.id);
    page_of_cases(context, limit, rows, key).await
}
