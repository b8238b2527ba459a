//! Finds the panel members who stood down for a child because of a conflict of interest.
//!
//! Standing down at one sitting counts at every other sitting too, until that attendance list is corrected.

use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::Bool;
use futures_util::future::BoxFuture;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_store::ids::{AnyId, BookingId, CaseId, SittingId};
use permanence_store::schema::{attendance, bookings};
use permanence_store::{Conn, Filters as _, Prepared, Row as _, StoreError, load};

use super::store::AttendanceRow;
use crate::records::Attendance;

/// Matches the few attendance entries in which a member stands down. It searches the JSON as text, which both databases can do.
const HAS_INTEREST: &str = "CAST(attendance.details AS TEXT) LIKE '%standsDown%'";

/// A booking with its item, its sitting and its case.
type BookedRow = (BookingId, Option<AnyId>, SittingId, CaseId);

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct StoodDown {
    pub person: String,
    pub case_id: CaseId,
    /// The sitting whose attendance list records that the person stood down.
    pub sitting_id: SittingId,
}

impl StoodDown {
    #[must_use]
    pub fn is_of(&self, person: &str, case_id: CaseId) -> bool {
        self.case_id == case_id && self.person == person
    }
}

/// The children for whom one person, or anyone, stood down, with the siblings who were heard in the same item.
pub fn stood_down<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    person: Option<&'a str>,
) -> BoxFuture<'a, Result<Vec<StoodDown>, StoreError>> {
    Box::pin(async move {
        let mut entries = with_interests(conn, council, person).await?;
        entries.retain(|it| it.person().is_some_and(|own| person.is_none_or(|it| it == own)));
        if entries.is_empty() {
            return Ok(Vec::new());
        }
        let booked = bookings_of(conn, council, &entries).await?;
        let mut all = Vec::new();
        for entry in &entries {
            let Some(person) = entry.person() else { continue };
            // If the details cannot be read, assume that the person stood down for every child of the sitting.
            let is_damaged = entry.read_details().is_err();
            let is_named = |booking: &&BookedRow| {
                entry.stands_down_for(&[booking.0]) || (is_damaged && booking.2 == entry.sitting_id)
            };
            let named: Vec<&BookedRow> = booked.iter().filter(is_named).collect();
            let is_heard_with = |one: &&BookedRow| {
                named.iter().any(|it| it.0 == one.0 || (it.1.is_some() && it.1 == one.1))
            };
            all.extend(booked.iter().filter(is_heard_with).map(|it| StoodDown {
                person: person.clone(),
                case_id: it.3,
                sitting_id: entry.sitting_id,
            }));
        }
        Ok(all.into_iter().unique().collect())
    })
}

/// Loads the attendance entries in which a member stands down. A person who was later taken off the list is found by the id in
/// the entry's details.
async fn with_interests(
    conn: &mut Conn,
    council: &CouncilCode,
    person: Option<&str>,
) -> Result<Vec<Attendance>, StoreError> {
    let rows: Vec<AttendanceRow> = load!(conn, {
        let query = attendance::table
            .filter(attendance::council.eq(council.as_str()))
            .filter(sql::<Bool>(HAS_INTEREST))
            .order(attendance::id.asc())
            .select(AttendanceRow::as_select())
            .into_boxed::<Db>()
            .filter_some(person, |it| {
                attendance::person_ref.eq(it).or(attendance::person_ref.is_null())
            });
        Prepared(query)
    })?;
    Ok(AttendanceRow::records(rows))
}

/// Loads the bookings of the sittings of these attendance entries. If a booking that an entry names has moved, those of its new
/// sitting are loaded too.
async fn bookings_of(
    conn: &mut Conn,
    council: &CouncilCode,
    entries: &[Attendance],
) -> Result<Vec<BookedRow>, StoreError> {
    let ids: Vec<BookingId> = entries.iter().flat_map(Attendance::bookings).unique().collect();
    let of_council = || bookings::table.filter(bookings::council.eq(council.as_str()));
    let named = of_council().filter(bookings::id.eq_any(&ids)).select(bookings::sitting_id);
    let mut sittings: Vec<SittingId> = load!(conn, named)?;
    sittings.extend(entries.iter().map(|it| it.sitting_id));
    let columns = (bookings::id, bookings::item_id, bookings::sitting_id, bookings::case_id);
    load!(conn, of_council().filter(bookings::sitting_id.eq_any(&sittings)).select(columns))
}
