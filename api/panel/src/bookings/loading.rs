//! Loads agenda items: bookings with their child, papers, legal advice and notices.
//! A whole agenda takes the same number of queries as one item.

use permanence_cases::facts::child::children_load;
use permanence_cases::store::case_list_by_ids;
use permanence_core::CouncilCode;
use permanence_core::contract::code::task::OBTAIN_DECISION;
use permanence_core::panel::Target;
use permanence_service::access::is_in_scope;
use permanence_store::ids::{BookingId, SittingId};
use permanence_store::of_cases::distinct;
use permanence_store::{CaseScope, Conn, StoreError};
use serde::de::Error as _;

use super::item::Item;
use super::lists::decisions_of;
use super::record::Booking;
use super::siblings::attendance_for;
use super::store::{booking_get, booking_list_of_sitting};
use super::store_items::records_of_bookings;
use crate::attendance::record::Attendance;
use crate::attendance::store::attendance_list_of_sitting;
use crate::sittings::record::{Sitting, SittingStatus};
use crate::sittings::store::sitting_get;
use crate::tasks::record::{FollowUpKind, Task};

/// The records that all items of a sitting share.
pub(super) struct SittingRecords {
    pub(super) sitting: Sitting,
    pub(super) bookings: Vec<Booking>,
    pub(super) attendance: Vec<Attendance>,
}

/// Loads an item if its case is within the scope.
pub async fn item_load(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    id: BookingId,
) -> Result<Option<Item>, StoreError> {
    let Some(booking) = booking_get(conn, council, id).await? else { return Ok(None) };
    let shared = SittingRecords::load(conn, council, booking.sitting_id).await?;
    let shared = shared.ok_or(StoreError::Corrupt("a booking without its sitting"))?;
    Ok(shared.items(conn, council, scope, vec![booking]).await?.pop())
}

impl SittingRecords {
    pub(super) async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        id: SittingId,
    ) -> Result<Option<Self>, StoreError> {
        let sitting = async |conn: &mut Conn| sitting_get(conn, council, id).await;
        let bookings = async |conn: &mut Conn| booking_list_of_sitting(conn, council, id).await;
        let attendance =
            async |conn: &mut Conn| attendance_list_of_sitting(conn, council, id).await;
        let lists = async |conn: &mut Conn| conn.both(bookings, attendance).await;
        let (sitting, (bookings, attendance)) = conn.both(sitting, lists).await?;
        Ok(sitting.map(|sitting| Self { sitting, bookings, attendance }))
    }

    /// Loads an item for each of these bookings whose case is within the scope.
    pub(super) async fn items(
        &self,
        conn: &mut Conn,
        council: &CouncilCode,
        scope: &CaseScope,
        mut bookings: Vec<Booking>,
    ) -> Result<Vec<Item>, StoreError> {
        let mut cases = Vec::new();
        for case in
            case_list_by_ids(conn, council, &distinct(bookings.iter().map(|it| it.case_id))).await?
        {
            if is_in_scope(scope, &case) {
                cases.push(case);
            }
        }
        bookings.retain(|it| cases.iter().any(|case| case.id == it.case_id));
        let ids: Vec<BookingId> = bookings.iter().map(|it| it.id).collect();
        let children = async |conn: &mut Conn| children_load(conn, council, cases).await;
        let records = async |conn: &mut Conn| records_of_bookings(conn, council, &ids).await;
        let (children, (mut papers, mut advice, mut tasks)) = conn.both(children, records).await?;
        let mut decisions = decisions_of(conn, council, &bookings).await?;
        let mut items = Vec::new();
        for mut booking in bookings {
            let (id, decision_id) = (booking.id, decisions.remove(&booking.id));
            // Checked here and not in the row, so that one damaged booking does not stop the due work of the council.
            if booking.details.is_damaged {
                let fault = serde_json::Error::custom("a member of its details has another format");
                return Err(StoreError::from(fault).in_row("bookings", id));
            }
            follow_target(conn, council, &mut booking).await?;
            let child = children.iter().find(|it| it.case.id == booking.case_id).cloned();
            let mut child = child.ok_or(StoreError::Corrupt("a booking without its case"))?;
            child.focus_on(id);
            let others: Vec<Booking> =
                self.bookings.iter().filter(|it| it.id != id).cloned().collect();
            let all = self.attendance.clone();
            let attendance =
                attendance_for(conn, council, &booking, &child.case, &others, all).await?;
            let mut notices: Vec<Task> =
                tasks.extract_if(.., |it| it.booking_id == Some(id)).collect();
            let is_awaited = |task: &&Task| {
                task.code == *OBTAIN_DECISION
                    && decision_id.is_some()
                    && task.decision_id == decision_id
            };
            let awaited = notices.iter().find(is_awaited).cloned();
            notices.retain(|task| task.kind == FollowUpKind::Notice);
            items.push(Item {
                booking,
                decision_id,
                sitting: self.sitting.clone(),
                child,
                papers: papers.extract_if(.., |it| it.booking_id == id).collect(),
                advice: advice.extract_if(.., |it| it.booking_id == Some(id)).collect(),
                attendance,
                others,
                notices,
                awaited,
            });
        }
        Ok(items)
    }
}

/// Updates the target of a deferred booking, because the sitting that it should move to can itself be moved or cancelled.
async fn follow_target(
    conn: &mut Conn,
    council: &CouncilCode,
    booking: &mut Booking,
) -> Result<(), StoreError> {
    let Some(id) = booking.details.target.as_ref().and_then(|it| it.sitting_id) else {
        return Ok(());
    };
    let sitting = sitting_get(conn, council, id).await?;
    let sitting = sitting.filter(|sitting| sitting.status != SittingStatus::Cancelled);
    booking.details.target =
        sitting.map(|sitting| Target { on: sitting.held_on, sitting_id: Some(id) });
    Ok(())
}
