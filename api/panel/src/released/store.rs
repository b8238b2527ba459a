//! Queries that only released paths need.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::BookingId;
use permanence_store::schema::paperwork;
use permanence_store::{Conn, StoreError, load};

use crate::papers::record::Paper;

/// Lists all papers of several bookings, grouped by booking.
pub async fn paper_list_for_bookings(
    conn: &mut Conn,
    council: &CouncilCode,
    bookings: &[BookingId],
) -> Result<Vec<Paper>, StoreError> {
    let mut papers = Vec::new();
    for chunk in bookings.chunks(1_000) {
        let rows: Vec<Paper> = load!(
            conn,
            paperwork::table
                .filter(paperwork::council.eq(council.as_str()))
                .filter(paperwork::booking_id.eq_any(chunk))
                .filter(paperwork::withdrawn_on.is_null())
                .order((paperwork::booking_id.asc(), paperwork::id.asc()))
                .select(Paper::as_select())
        )?;
        papers.extend(rows);
    }
    Ok(papers)
}
