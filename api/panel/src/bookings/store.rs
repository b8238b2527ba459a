//! Stores bookings: one for each case, sitting and type of request.
//!
//! Table `bookings`. A unique index prevents two bookings of the same slot.

use chrono::NaiveDate;
use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::{Code, CouncilCode};
use permanence_store::ids::{BookingId, CaseId, SittingId};
use permanence_store::schema::bookings;
use permanence_store::{
    CaseScope, Conn, Filters as _, Row as _, StoreError, load, page_by_id, row, within_scope,
};

use super::record::{Booking, BookingFilter, BookingStatus};

row! {
    BookingRow(Booking) in bookings {
        key { id }
        fields {
            case_id, sitting_id, session, slot_starts_at, slot_ends_at, request_type, status,
            status_reason, maintained_by_chair, booked_by, booked_on, moved_from, facts, details,
            version, created_at, updated_at, item_id, continues_id,
        }
    }
    create booking_create_in_txn;
    get booking_get(BookingId);
    update booking_update_in_txn;
    list booking_list_of_sitting(sitting_id: SittingId);
    list booking_list_moved_from(moved_from: SittingId);
    of_cases booking_list_of_cases(by id);
}

/// Lists bookings of cases within the scope, oldest first.
pub async fn booking_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &BookingFilter,
    after: Option<BookingId>,
    limit: i64,
) -> Result<Vec<Booking>, StoreError> {
    use bookings::dsl;
    let status: Vec<&str> = filter.status.iter().map(|status| status.as_str()).collect();
    let request_type: Vec<&str> = filter.request_type.iter().map(Code::as_str).collect();
    let rows: Vec<BookingRow> = load!(conn, {
        let mut query = page_by_id!(bookings, BookingRow, council, after, limit);
        within_scope!(query, council, scope, case: dsl::case_id);
        query
            .filter_some(filter.case_id, |id| dsl::case_id.eq(id))
            .filter_some(filter.sitting_id, |id| dsl::sitting_id.eq(id))
            .filter_if(!status.is_empty(), dsl::status.eq_any(&status))
            .filter_if(!request_type.is_empty(), dsl::request_type.eq_any(&request_type))
    })?;
    Ok(BookingRow::records(rows))
}

/// Returns the type of request and the status of each of these bookings.
pub(crate) async fn booking_requests(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[BookingId],
) -> Result<Vec<(BookingId, String, BookingStatus)>, StoreError> {
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    let rows: Vec<(BookingId, String, String)> = load!(
        conn,
        bookings::table
            .filter(bookings::council.eq(council.as_str()))
            .filter(bookings::id.eq_any(ids))
            .select((bookings::id, bookings::request_type, bookings::status))
    )?;
    let read = |(id, kind, status): (BookingId, String, String)| {
        let status = BookingStatus::from_code(&status);
        Ok((id, kind, status.ok_or(StoreError::Corrupt("the status of a booking"))?))
    };
    rows.into_iter().map(read).collect()
}

/// Lists the bookings of a sitting on which the place of a case depends, oldest first: its own, and those that have a slot. With
/// `all_places`, also those that hold a place without a slot.
pub(crate) async fn booking_list_for_place(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting: SittingId,
    case: CaseId,
    all_places: bool,
) -> Result<Vec<Booking>, StoreError> {
    use bookings::dsl;
    let is = |status: BookingStatus| dsl::status.eq(status.as_str());
    let holds_place = is(BookingStatus::Listed).or(is(BookingStatus::Decided));
    let counts = dsl::slot_starts_at.is_not_null().or(all_places.into_sql::<Bool>());
    let found = dsl::bookings
        .filter(dsl::council.eq(council.as_str()))
        .filter(dsl::sitting_id.eq(sitting))
        .filter(dsl::case_id.eq(case).or(holds_place.and(counts)))
        .order(dsl::id.asc());
    let rows: Vec<BookingRow> = load!(conn, found.select(BookingRow::as_select()))?;
    Ok(BookingRow::records(rows))
}

/// The condition that a booking is `listed` or `removed_from_list`.
/// It uses `OR`, because with a list of values the database would plan the query each time.
#[diesel::dsl::auto_type]
pub(crate) fn is_active() -> _ {
    let listed: &'static str = BookingStatus::Listed.as_str();
    let removed: &'static str = BookingStatus::RemovedFromList.as_str();
    bookings::status.eq(listed).or(bookings::status.eq(removed))
}

/// A booking with the panel and the day of its sitting.
#[derive(Debug, Clone)]
pub struct PlacedBooking {
    pub booking: Booking,
    pub panel: String,
    pub held_on: NaiveDate,
}

/// Lists the active bookings (`listed` or `removed_from_list`) with their sittings, oldest first.
/// Only the filter's case and sitting are used. With `only`, the bookings of other cases are left out.
pub async fn booking_list_placed(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &BookingFilter,
    only: Option<&[CaseId]>,
    after: Option<BookingId>,
    limit: i64,
) -> Result<Vec<PlacedBooking>, StoreError> {
    use permanence_store::schema::sittings;
    let own_sitting =
        sittings::council.eq(bookings::council).and(sittings::id.eq(bookings::sitting_id));
    let rows: Vec<(BookingRow, String, NaiveDate)> = load!(
        conn,
        bookings::table
            .inner_join(sittings::table.on(own_sitting))
            .filter(bookings::council.eq(council.as_str()))
            .filter(is_active())
            .order(bookings::id.asc())
            .select((BookingRow::as_select(), sittings::panel, sittings::held_on))
            .limit(limit)
            .into_boxed::<Db>()
            .filter_some(filter.case_id, |id| bookings::case_id.eq(id))
            .filter_some(filter.sitting_id, |id| bookings::sitting_id.eq(id))
            .filter_some(only, |ids| bookings::case_id.eq_any(ids))
            .filter_some(after, |id| bookings::id.gt(id))
    )?;
    let placed = |(BookingRow(booking), panel, held_on)| PlacedBooking { booking, panel, held_on };
    Ok(rows.into_iter().map(placed).collect())
}

pub(crate) async fn booking_list_of_sittings(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[SittingId],
) -> Result<Vec<Booking>, StoreError> {
    let of_council = bookings::table.filter(bookings::council.eq(council.as_str()));
    let named = of_council.filter(bookings::sitting_id.eq_any(ids));
    load!(conn, named.select(BookingRow::as_select())).map(BookingRow::records)
}
