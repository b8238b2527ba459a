//! Reads the records that belong to several bookings, in one statement.

use diesel::pg::Pg;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::BookingId;
use permanence_store::schema::{follow_ups, legal_advice, paperwork};
use permanence_store::{Conn, Row as _, StoreError, among, load_together};

use crate::legal_advice::record::LegalAdvice;
use crate::papers::record::Paper;
use crate::tasks::record::Task;
use crate::tasks::store::TaskRow;

/// The papers, legal advice and tasks of these bookings, oldest first for each booking. Withdrawn papers are left out.
pub(super) async fn records_of_bookings(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[BookingId],
) -> Result<(Vec<Paper>, Vec<LegalAdvice>, Vec<Task>), StoreError> {
    macro_rules! rows {
        ($row:ident in $table:ident) => {
            $table::table
                .filter($table::council.eq(council.as_str()))
                .filter(among!($table::booking_id, ids))
                .order(($table::booking_id, $table::id))
                .select(<$row as Selectable<Pg>>::construct_selection())
        };
    }
    load_together! { conn, among ids;
        papers: Paper = rows!(Paper in paperwork).filter(paperwork::withdrawn_on.is_null());
        advice: LegalAdvice = rows!(LegalAdvice in legal_advice);
        tasks: TaskRow = rows!(TaskRow in follow_ups);
    }
    Ok((papers, advice, TaskRow::records(tasks)))
}
