//! Stores holds.
//!
//! Table `holds`. A hold that has ended is kept.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::in_force;
use permanence_store::ids::{CaseId, HoldId};
use permanence_store::schema::holds;
use permanence_store::{Conn, Filters as _, StoreError, load, page_by_id, row};

use super::record::{Hold, HoldFilter};

row! {
    Hold in holds {
        key { id }
        fields {
            case_id, reason, until_on, placed_by, released_by, released_at, version, created_at,
            updated_at,
        }
    }
    create hold_create_in_txn;
    get hold_get(HoldId);
    update hold_update_in_txn;
}

/// Lists holds, oldest first, without those on hidden cases.
pub async fn hold_list(
    conn: &mut Conn,
    council: &CouncilCode,
    hidden: &[CaseId],
    filter: &HoldFilter,
    after: Option<HoldId>,
    limit: i64,
) -> Result<Vec<Hold>, StoreError> {
    let of_council = holds::case_id.is_null();
    load!(
        conn,
        page_by_id!(holds, Hold, council, after, limit)
            .filter_some(filter.cases.as_ref(), |ids| of_council.or(holds::case_id.eq_any(ids)))
            .filter_some(filter.in_force_on, |day| in_force!(day))
            .filter_if(!hidden.is_empty(), of_council.or(holds::case_id.ne_all(hidden)))
    )
}

/// A hold on the council or on one of these cases. Name a case together with its duplicates.
pub async fn hold_in_force(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    today: NaiveDate,
) -> Result<Option<HoldId>, StoreError> {
    let filter = HoldFilter { cases: Some(cases.to_vec()), in_force_on: Some(today) };
    Ok(hold_list(conn, council, &[], &filter, None, 1).await?.first().map(|hold| hold.id))
}
