//! Finds the bookings that a sitting adjourned and that have since moved to another sitting.
//!
//! The members of the first sitting keep access to these cases, as they do to the rest of its agenda.

use chrono::NaiveDate;
use permanence_core::panel::Adjournment;
use permanence_store::Document;
use permanence_store::ids::{AnyId, BookingId, CaseId, SittingId};
use serde::Deserialize as _;

use crate::records::RecordIds;

/// A booking with its item, status and case, the status of that case, its present sitting and its details.
pub(super) type MovedRow = (BookingId, Option<AnyId>, String, CaseId, String, SittingId, Document);

/// The query for the [`MovedRow`]s that meet a condition. It searches the JSON as text, which both databases can do.
macro_rules! adjourned_and_moved {
    ($council:expr, $wanted:expr) => {
        permanence_store::Prepared(
            bookings::table
                .inner_join(
                    cases::table.on(cases::council
                        .eq(bookings::council)
                        .and(cases::id.eq(bookings::case_id))),
                )
                .filter(bookings::council.eq($council))
                .filter($wanted)
                .filter(bookings::moved_from.is_not_null())
                .filter(diesel::dsl::sql::<diesel::sql_types::Bool>(
                    "CAST(bookings.details AS TEXT) LIKE '%adjournments%'",
                ))
                .select((
                    bookings::id,
                    bookings::item_id,
                    bookings::status,
                    cases::id,
                    cases::status,
                    bookings::sitting_id,
                    bookings::details,
                )),
        )
    };
}
pub(super) use adjourned_and_moved;

/// The earlier sittings that adjourned a booking, each with its day. Details that cannot be read give no access.
pub(super) fn adjourned_at(booking: &MovedRow) -> Vec<(SittingId, NaiveDate)> {
    let (.., current_sitting, Document(details)) = booking;
    let all = details.get("adjournments").map(Vec::<Adjournment<RecordIds>>::deserialize);
    let all = all.and_then(Result::ok).unwrap_or_default().into_iter();
    let mut earlier: Vec<_> = all
        .filter(|it| it.sitting_id != *current_sitting)
        .map(|it| (it.sitting_id, it.on))
        .collect();
    earlier.dedup_by_key(|it| it.0);
    earlier
}
