//! The bookings that a sitting began to hear, and that have since moved. Those who heard them keep them like the rest of its agenda.

use chrono::NaiveDate;
use permanence_core::panel::Adjournment;
use permanence_store::Document;
use permanence_store::ids::{AnyId, BookingId, CaseId, SittingId};
use serde::Deserialize as _;

use crate::records::RecordIds;

/// A booking with its item, status and case, the status of that case, its present sitting and its details.
pub(super) type MovedRow = (BookingId, Option<AnyId>, String, CaseId, String, SittingId, Document);

/// The query of those [`MovedRow`]s that meet a condition. Both databases can search JSON as text.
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
pub(super) fn adjourned_at((.., now, Document(details)): &MovedRow) -> Vec<(SittingId, NaiveDate)> {
    let all = details.get("adjournments").map(Vec::<Adjournment<RecordIds>>::deserialize);
    let all = all.and_then(Result::ok).unwrap_or_default().into_iter();
    let mut earlier: Vec<_> =
        all.filter(|it| it.sitting_id != *now).map(|it| (it.sitting_id, it.on)).collect();
    earlier.dedup_by_key(|it| it.0);
    earlier
}
