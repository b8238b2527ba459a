//! Stores bookings: one for each case, sitting and type of request.
//!
//! Table `bookings`. A unique index prevents two bookings of the same slot.

use chrono::NaiveDate;
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, OptionalExtension as _,
    QueryDsl as _, SelectableHelper as _,
};
use permanence_core::{Code, CouncilCode};

use super::record::{Booking, BookingFilter, BookingStatus};
use crate::cases::record::CaseScope;
use crate::cases::store_scope::{own_cases, own_seats};
use crate::store::columns::{code, time, time_text};
use crate::store::conn::on;
use crate::store::ids::{BookingId, CaseId, ItemId, SittingId};
use crate::store::keyed::{keep_changed, page_by_id, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::{attendance, bookings, cases};
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = bookings, treat_none_as_null = true, primary_key(council, id))]
struct BookingRow {
    council: String,
    id: BookingId,
    case_id: CaseId,
    sitting_id: SittingId,
    session: Option<String>,
    slot_starts_at: Option<String>,
    slot_ends_at: Option<String>,
    request_type: String,
    status: String,
    status_reason: Option<String>,
    maintained_by_chair: bool,
    booked_by: String,
    booked_on: NaiveDate,
    moved_from: Option<SittingId>,
    facts: Document,
    details: Document,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    item_id: Option<ItemId>,
    continues_id: Option<BookingId>,
}

/// Inserts a new booking.
///
/// # Errors
/// [`StoreError::Duplicate`] if the slot is taken, or any database error.
pub async fn booking_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    booking: &Booking,
) -> Result<(), StoreError> {
    let row = BookingRow::of(council, booking)?;
    on!(tx, execute(Prepared(diesel::insert_into(bookings::table).values(&row))))?;
    Ok(())
}

/// Returns the booking with this id.
pub async fn booking_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: BookingId,
) -> Result<Option<Booking>, StoreError> {
    let row = row_by_id!(conn, bookings, BookingRow, council, id);
    row.map(Booking::try_from).transpose()
}

/// Updates a booking if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
pub async fn booking_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    booking: Booking,
) -> Result<Option<Booking>, StoreError> {
    let kept = keep_changed!(tx, bookings, council, booking => BookingRow::of(council, &booking)?);
    Ok(kept)
}

/// Lists all bookings of a sitting, oldest first.
pub async fn booking_list_of_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting_id: SittingId,
) -> Result<Vec<Booking>, StoreError> {
    let rows: Vec<BookingRow> = on!(
        conn,
        load(
            bookings::table
                .filter(bookings::council.eq(council.as_str()))
                .filter(bookings::sitting_id.eq(sitting_id))
                .order(bookings::id.asc())
                .select(BookingRow::as_select())
        )
    )?;
    rows.into_iter().map(Booking::try_from).collect()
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
    let rows: Vec<BookingRow> = on!(
        conn,
        load({
            let mut query = page_by_id!(bookings, BookingRow, council, after, limit);
            if !scope.all {
                let own = own_cases!(council, scope).select(cases::id);
                let seated = own_seats!(council, scope).select(attendance::sitting_id);
                query = query.filter(dsl::case_id.eq_any(own).or(dsl::sitting_id.eq_any(seated)));
            }
            if !scope.hidden.is_empty() {
                query = query.filter(dsl::case_id.ne_all(&scope.hidden));
            }
            if let Some(case_id) = filter.case_id {
                query = query.filter(dsl::case_id.eq(case_id));
            }
            if let Some(sitting_id) = filter.sitting_id {
                query = query.filter(dsl::sitting_id.eq(sitting_id));
            }
            if !status.is_empty() {
                query = query.filter(dsl::status.eq_any(&status));
            }
            if !request_type.is_empty() {
                query = query.filter(dsl::request_type.eq_any(&request_type));
            }
            query
        })
    )?;
    rows.into_iter().map(Booking::try_from).collect()
}

/// A booking with the panel and the day of its sitting.
#[derive(Debug, Clone)]
pub struct Placed {
    /// The booking.
    pub booking: Booking,
    /// Panel.
    pub panel: String,
    /// Date of the sitting.
    pub held_on: NaiveDate,
}

/// Lists the active bookings (`listed` or `removed_from_list`) to which the case and the sitting of a filter apply, oldest
/// first, with their sittings.
pub async fn booking_list_placed(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &BookingFilter,
    after: Option<BookingId>,
    limit: i64,
) -> Result<Vec<Placed>, StoreError> {
    use crate::store::schema::sittings;
    let active = [BookingStatus::Listed.as_str(), BookingStatus::RemovedFromList.as_str()];
    let rows: Vec<(BookingRow, String, NaiveDate)> = on!(
        conn,
        load({
            let mut query = bookings::table
                .inner_join(
                    sittings::table.on(sittings::council
                        .eq(bookings::council)
                        .and(sittings::id.eq(bookings::sitting_id))),
                )
                .filter(bookings::council.eq(council.as_str()))
                .filter(bookings::status.eq_any(active))
                .order(bookings::id.asc())
                .select((BookingRow::as_select(), sittings::panel, sittings::held_on))
                .limit(limit)
                .into_boxed::<Db>();
            if let Some(case_id) = filter.case_id {
                query = query.filter(bookings::case_id.eq(case_id));
            }
            if let Some(sitting_id) = filter.sitting_id {
                query = query.filter(bookings::sitting_id.eq(sitting_id));
            }
            if let Some(after) = after {
                query = query.filter(bookings::id.gt(after));
            }
            query
        })
    )?;
    let placed = |(row, panel, held_on): (BookingRow, _, _)| {
        Ok(Placed { booking: Booking::try_from(row)?, panel, held_on })
    };
    rows.into_iter().map(placed).collect()
}

impl BookingRow {
    fn of(council: &CouncilCode, booking: &Booking) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: booking.id,
            case_id: booking.case_id,
            sitting_id: booking.sitting_id,
            session: booking.session.as_ref().map(Code::to_string),
            slot_starts_at: booking.slot_starts_at.map(time_text),
            slot_ends_at: booking.slot_ends_at.map(time_text),
            request_type: booking.request_type.to_string(),
            status: booking.status.as_str().to_owned(),
            status_reason: booking.status_reason.clone(),
            maintained_by_chair: booking.maintained_by_chair,
            booked_by: booking.booked_by.clone(),
            booked_on: booking.booked_on,
            moved_from: booking.moved_from,
            facts: Document::of(&booking.facts)?,
            details: Document::of(&booking.details)?,
            version: booking.version,
            created_at: Moment::new(booking.created_at),
            updated_at: Moment::new(booking.updated_at),
            item_id: booking.item_id,
            continues_id: booking.continues_id,
        })
    }
}

impl TryFrom<BookingRow> for Booking {
    type Error = StoreError;

    fn try_from(row: BookingRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            case_id: row.case_id,
            sitting_id: row.sitting_id,
            session: row.session.map(code).transpose()?,
            slot_starts_at: row.slot_starts_at.map(|text| time(&text)).transpose()?,
            slot_ends_at: row.slot_ends_at.map(|text| time(&text)).transpose()?,
            request_type: code(row.request_type)?,
            status: BookingStatus::from_code(&row.status)
                .ok_or(StoreError::Corrupt("a booking's status"))?,
            status_reason: row.status_reason,
            maintained_by_chair: row.maintained_by_chair,
            booked_by: row.booked_by,
            booked_on: row.booked_on,
            moved_from: row.moved_from,
            facts: row.facts.read()?,
            details: row.details.read()?,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
            item_id: row.item_id,
            continues_id: row.continues_id,
        })
    }
}
