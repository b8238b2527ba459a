//! Stores the minutes of sittings, with all their revisions.
//!
//! Table `minutes`. A unique index prevents two revisions with the same number.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{MinutesId, SittingId};
use permanence_store::schema::minutes;
use permanence_store::{Conn, StoreError, code_fields, load, row};

use super::record::{Minutes, MinutesStatus};

row! {
    Minutes in minutes {
        key { id }
        fields {
            sitting_id, revision, status, content, approved_on, approved_by, distributed_on,
            details, version, created_at, updated_at,
        }
    }
    create minutes_create_in_txn;
    get minutes_get(MinutesId);
    update minutes_update_in_txn;
}

code_fields!(MinutesStatus);

/// Lists the minutes of a sitting, the first revision first.
pub async fn minutes_list_of_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting_id: SittingId,
) -> Result<Vec<Minutes>, StoreError> {
    load!(
        conn,
        minutes::table
            .filter(minutes::council.eq(council.as_str()))
            .filter(minutes::sitting_id.eq(sitting_id))
            .order(minutes::revision.asc())
            .select(Minutes::as_select())
    )
}

/// Those of these sittings whose minutes have a draft.
pub(super) async fn sittings_with_draft(
    conn: &mut Conn,
    council: &CouncilCode,
    sittings: &[SittingId],
) -> Result<Vec<SittingId>, StoreError> {
    let drafts = minutes::table
        .filter(minutes::council.eq(council.as_str()))
        .filter(minutes::sitting_id.eq_any(sittings))
        .filter(minutes::status.eq(MinutesStatus::Draft.as_str()));
    load!(conn, drafts.select(minutes::sitting_id))
}
