//! The checks that every new attendance list must pass, and the transaction that stores it.

use permanence_core::Capability;
use permanence_core::contract::Quorum;
use permanence_service::ask::refuse_blocked;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, Fault, ServiceError, Subject, Unit};
use permanence_store::ids::BookingId;
use permanence_store::{Conn, StoreError};

use super::chair::name_deputies;
use super::correction::{CorrectedQuorum, correct_in_txn, corrected};
use super::quorum::quorum_facts;
use super::record::Attendance;
use super::service::{SittingAttendance, of_booking};
use super::store::attendance_replace_in_txn;
use crate::bookings::record::Booking;
use crate::bookings::store::booking_list_of_sitting;
use crate::minutes::store::minutes_list_of_sitting;
use crate::sittings::record::{Sitting, SittingStatus};
use crate::sittings::store::sitting_lock_in_txn;

/// Rejects substitutes whom the policy does not allow, and gives the sitting the chairs and the status that follow from the list.
pub(crate) async fn admit(
    context: &CouncilContext,
    sitting: &mut Sitting,
    attendance: &[Attendance],
) -> Result<(), ServiceError> {
    let today = context.services.today();
    name_deputies(context.policy(sitting.held_on)?, sitting, attendance)
        .map_err(StoreError::from)?;
    let there: Vec<&Attendance> = attendance.iter().collect();
    let asked = quorum_facts(sitting, None, &there).into_facts();
    let as_of = sitting.held_on.min(today);
    let mut answer = context.ask(Capability::Quorum, as_of, asked).await?;
    let policy = context.policy(as_of)?;
    answer.findings.retain(|finding| Quorum::forbids_attendance(policy, finding));
    refuse_blocked(policy, [&answer], "/present")?;
    if sitting.held_on <= today {
        sitting.status = SittingStatus::Held;
    }
    Ok(())
}

/// Stores the list if the sitting has not changed, and corrects the quorum of its decisions.
pub(crate) async fn save(
    context: &CouncilContext,
    after: Sitting,
    attendance: Vec<Attendance>,
    why: Option<String>,
    keeps_quorum: bool,
) -> Result<SittingAttendance, ServiceError> {
    let decisions = corrected(context, &after, &attendance).await?;
    if keeps_quorum && decisions.iter().any(CorrectedQuorum::loses_quorum) {
        let message = "With this attendance, a decision that is already recorded was made without a quorum. Its chair would have to confirm or withdraw it.";
        return Err(ServiceError::conflict_at("/keepQuorum", "not_quorate", message));
    }
    let write = context.work().write(async move |unit| {
        let (sitting, bookings) = store_in_txn(unit, after, &attendance, why.clone()).await?;
        for decision in decisions {
            correct_in_txn(unit, decision, why.clone()).await?;
        }
        Ok((sitting, attendance, bookings))
    });
    let (sitting, attendance, bookings) = write.await?;
    SittingAttendance::new(context, sitting, attendance, &bookings).await
}

/// Stores a sitting with its list, and an audit event for each child. Returns the sitting and its bookings.
pub(super) async fn store_in_txn(
    unit: &mut Unit<'_>,
    after: Sitting,
    attendance: &[Attendance],
    why: Option<String>,
) -> Result<(Sitting, Vec<Booking>), ServiceError> {
    let id = after.id;
    sitting_lock_in_txn(unit.tx, unit.council, id).await?;
    let bookings = booking_list_of_sitting(unit.tx, unit.council, id).await?;
    let changed = unit.update(after, why.clone()).await?;
    attendance_replace_in_txn(unit.tx, unit.council, id, attendance).await?;
    let named: Vec<BookingId> = attendance.iter().flat_map(Attendance::bookings).collect();
    for booking in bookings.iter().filter(|one| one.holds_place() || named.contains(&one.id)) {
        let document = of_booking(id, booking.id, attendance);
        let subject = Subject {
            kind: "attendance",
            id: booking.id.untyped(),
            version: changed.version,
            case_id: Some(booking.case_id),
        };
        unit.audit_as(subject, &document, why.clone())?;
    }
    Ok((changed, bookings))
}

/// Returns an error if a caller adds themselves to the list too late, and would gain access to children by it.
pub(crate) async fn late_seat(
    conn: &mut Conn,
    context: &CouncilContext,
    sitting: &Sitting,
    stored: &[Attendance],
    new: &[Attendance],
) -> Result<Option<Fault>, ServiceError> {
    let caller = &context.caller;
    let refusal = |index: usize, message: &str| {
        Fault::new(format!("/present/{index}/personRef"), "post_not_held", message)
    };
    let is_own = |it: &&Attendance| it.person_ref.as_ref() == Some(&caller.actor.id);
    // The caller's stored entries that already cover the items of a new entry.
    let before = |new: &Attendance| {
        let id = new.booking_id;
        stored
            .iter()
            .filter(is_own)
            .filter(move |it| it.booking_id.is_none() || it.booking_id == id)
    };
    let mut own = new.iter().enumerate().filter(|it| is_own(&it.1));
    let reads_all =
        |role: &Role| caller.rights.has_role(*role) && reach(*role, Right::CasesRead).council;
    let added = own.find(|it| before(it.1).next().is_none());
    let Some((index, _)) = added.filter(|_| !Role::ALL.iter().any(reads_all)) else {
        return Ok(None);
    };
    let is_deputy =
        caller.access.chairing.as_ref().is_some_and(|it| !it.is_appointed_to(&sitting.panel));
    if is_deputy && stored.iter().any(|it| is_own(&it)) {
        let message = "You are listed only for some items of this sitting, so you cannot add yourself to others. Ask the panel administrator.";
        return Ok(Some(refusal(index, message)));
    }
    let minutes = minutes_list_of_sitting(conn, &caller.council, sitting.id).await?;
    let message = "The minutes are approved, so you cannot add yourself to this list. Ask the panel administrator.";
    Ok(minutes.iter().any(|it| it.approved_on.is_some()).then(|| refusal(index, message)))
}
