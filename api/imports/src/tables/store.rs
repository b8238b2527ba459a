//! Loads the decisions and tasks that plain tables may have created, for the check of row ids in `ids`.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::contract::code::OTHER_ACTION;
use permanence_panel::tasks::record::TaskState;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::schema::{decisions, follow_ups};
use permanence_store::{Conn, Document, StoreError, load};

/// The case, the id and the details of some records.
type Details<C> = Vec<(C, AnyId, Document)>;

/// The decisions without a booking that are not withdrawn, and the free-text tasks that are not cancelled.
pub(super) async fn unbooked_details(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<(Details<CaseId>, Details<Option<CaseId>>), StoreError> {
    let decided = decisions::table
        .filter(decisions::council.eq(council.as_str()))
        .filter(decisions::booking_id.is_null())
        .filter(decisions::withdrawn_on.is_null())
        .select((decisions::case_id, decisions::id, decisions::details));
    let tasks = follow_ups::table
        .filter(follow_ups::council.eq(council.as_str()))
        .filter(follow_ups::code.eq(OTHER_ACTION))
        .filter(follow_ups::status.ne(TaskState::Cancelled.as_str()))
        .select((follow_ups::case_id, follow_ups::id, follow_ups::details));
    Ok((load!(conn, decided)?, load!(conn, tasks)?))
}
