//! Reads the bookings and tasks of a period, for reports.

use diesel::{BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_core::calendar::Period;
use permanence_core::contract::code::task::{AGREE_APOLOGIES, CHECK_ATTENDANCE};
use permanence_core::contract::code::task::{APPOINT_CHAIR, CHECK_CARERS_STAFF, GIVE_ADVICE};
use permanence_core::contract::code::task::{
    APPROVE_MINUTES, CHASING, CHECK_BOOKING, FOR_EACH_POST, SUBMIT_PAPERS,
};
use permanence_panel::bookings::record::BookingStatus;
use permanence_panel::tasks::record::{ABOUT_ACCESS, ABOUT_RESTRICTIONS};
use permanence_store::ids::CaseId;
use permanence_store::schema::{bookings, follow_ups, sittings};
use permanence_store::{Conn, StoreError, load};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BookedCase {
    pub case_id: CaseId,
    pub status: BookingStatus,
}

/// A task that was due in the period.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DueTask {
    pub case_id: Option<CaseId>,
    /// Whether the task was completed late; `None` if it was not completed by the end of the period.
    pub late: Option<bool>,
}

pub async fn report_booking_list(
    conn: &mut Conn,
    council: &CouncilCode,
    period: Period,
) -> Result<Vec<BookedCase>, StoreError> {
    let of_booking =
        sittings::council.eq(bookings::council).and(sittings::id.eq(bookings::sitting_id));
    let rows: Vec<(CaseId, String)> = load!(
        conn,
        bookings::table
            .inner_join(sittings::table.on(of_booking))
            .filter(bookings::council.eq(council.as_str()))
            .filter(sittings::held_on.ge(period.from))
            .filter(sittings::held_on.le(period.to))
            .order(bookings::id.asc())
            .select((bookings::case_id, bookings::status))
    )?;
    let read = |(case_id, status): (CaseId, String)| {
        let status = BookingStatus::from_code(&status);
        Ok(BookedCase {
            case_id,
            status: status.ok_or(StoreError::Corrupt("the status of a booking"))?,
        })
    };
    rows.into_iter().map(read).collect()
}

/// Lists the tasks of the kind `task` that were due in a period, except cancelled ones, reminders and administrative tasks.
pub async fn report_task_list(
    conn: &mut Conn,
    council: &CouncilCode,
    period: Period,
) -> Result<Vec<DueTask>, StoreError> {
    type Row = (Option<CaseId>, chrono::NaiveDate, Option<chrono::NaiveDate>);
    let rows: Vec<Row> = load!(
        conn,
        follow_ups::table
            .filter(follow_ups::council.eq(council.as_str()))
            .filter(follow_ups::kind.eq("action"))
            .filter(follow_ups::status.ne("cancelled"))
            .filter(follow_ups::code.ne_all(CHASING))
            .filter(follow_ups::code.ne_all([
                APPROVE_MINUTES,
                SUBMIT_PAPERS,
                GIVE_ADVICE,
                APPOINT_CHAIR,
                CHECK_BOOKING,
                CHECK_CARERS_STAFF
            ]))
            .filter(follow_ups::code.ne_all(FOR_EACH_POST))
            .filter(follow_ups::code.ne_all([AGREE_APOLOGIES, CHECK_ATTENDANCE]))
            .filter(follow_ups::code.ne_all(ABOUT_ACCESS))
            .filter(follow_ups::code.ne_all(ABOUT_RESTRICTIONS))
            .filter(follow_ups::code.ne(permanence_panel::tasks::record::RESTORE_SYNC))
            .filter(follow_ups::code.ne(permanence_panel::tasks::record::CHECK_RESTORED))
            .filter(follow_ups::code.ne(permanence_panel::mail::CORRECT_ADDRESS))
            .filter(follow_ups::code.ne(permanence_panel::mail::CASE_HIDDEN))
            .filter(follow_ups::code.ne(permanence_panel::mail::outage::RESTORE_MAIL))
            .filter(follow_ups::due_key.ge(period.from))
            .filter(follow_ups::due_key.le(period.to))
            .order(follow_ups::id.asc())
            .select((follow_ups::case_id, follow_ups::due_key, follow_ups::completed_on))
    )?;
    let read = |(case_id, due, done): Row| {
        let done = done.filter(|done| *done <= period.to);
        DueTask { case_id, late: done.map(|done| done > due) }
    };
    Ok(rows.into_iter().map(read).collect())
}
