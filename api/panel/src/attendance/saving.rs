//! The checks that every new attendance list must pass, and the transaction that stores it.

use permanence_core::Capability;
use permanence_core::contract::Quorum;
use permanence_service::ask::refuse_blocked;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{Caller, CouncilContext, Fault, ServiceError, Subject};
use permanence_store::ids::{BookingId, SittingId};
use permanence_store::{Conn, StoreError};

use super::chair::name_deputies;
use super::correction::{Corrected, correct_in_txn, corrected};
use super::quorum::quorum_facts;
use super::record::Attendance;
use super::service::{Attended, of_booking};
use super::store::attendance_replace_in_txn;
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
    refuse_blocked([&answer], "/present")?;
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
) -> Result<Attended, ServiceError> {
    let decisions = corrected(context, &after, &attendance).await?;
    if keeps_quorum && decisions.iter().any(Corrected::loses_quorum) {
        let message = "With this attendance, a decision that is already recorded was made without a quorum. Its chair would have to confirm or withdraw it.";
        return Err(ServiceError::conflict_at("/keepQuorum", "not_quorate", message));
    }
    let (work, id) = (context.work(), after.id);
    let (sitting, attendance, bookings) = work
        .write(async move |unit| {
            sitting_lock_in_txn(unit.tx, unit.council, id).await?;
            let bookings = booking_list_of_sitting(unit.tx, unit.council, id).await?;
            let changed = unit.update(after, why.clone()).await?;
            attendance_replace_in_txn(unit.tx, unit.council, id, &attendance).await?;
            let named: Vec<BookingId> = attendance.iter().flat_map(Attendance::bookings).collect();
            for booking in
                bookings.iter().filter(|one| one.holds_place() || named.contains(&one.id))
            {
                let document = of_booking(id, booking.id, &attendance);
                let subject = Subject {
                    kind: "attendance",
                    id: booking.id.untyped(),
                    version: changed.version,
                    case_id: Some(booking.case_id),
                };
                unit.audit_as(subject, &document, why.clone())?;
            }
            for decision in decisions {
                correct_in_txn(unit, decision, why.clone()).await?;
            }
            Ok((changed, attendance, bookings))
        })
        .await?;
    Attended::new(context, sitting, attendance, &bookings).await
}

/// An error if callers give themselves a seat after the minutes were approved, and would read more with it.
pub(crate) async fn late_seat(
    conn: &mut Conn,
    caller: &Caller,
    id: SittingId,
    stored: &[Attendance],
    new: &[Attendance],
) -> Result<Option<Fault>, StoreError> {
    let is_own = |it: &Attendance| it.person_ref.as_ref() == Some(&caller.actor.id);
    let is_added = |it: &Attendance| {
        is_own(it)
            && !stored.iter().any(|old| {
                is_own(old) && (old.booking_id.is_none() || old.booking_id == it.booking_id)
            })
    };
    let reads_all =
        |role: &Role| caller.rights.has_role(*role) && reach(*role, Right::CasesRead).council;
    let Some(index) = new.iter().position(is_added).filter(|_| !Role::ALL.iter().any(reads_all))
    else {
        return Ok(None);
    };
    let minutes = minutes_list_of_sitting(conn, &caller.council, id).await?;
    let message = "The minutes are approved, so you cannot add yourself to this list. Ask the panel administrator.";
    let fault = Fault::new(format!("/present/{index}/personRef"), "post_not_held", message);
    Ok(minutes.iter().any(|it| it.approved_on.is_some()).then_some(fault))
}
