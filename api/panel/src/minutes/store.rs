//! Stores the minutes of sittings, with all their revisions.
//!
//! Table `minutes`. A unique index prevents two revisions with the same number.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{MinutesId, SittingId};
use permanence_store::schema::minutes;
use permanence_store::{Conn, Document, Moment, StoreError, code_fields, load, row};

use super::record::{Minutes, MinutesDetails, MinutesStatus, Revision};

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

/// The revisions of the minutes of these sittings, the first one first.
pub(crate) async fn revisions_of_sittings(
    conn: &mut Conn,
    council: &CouncilCode,
    sittings: &[SittingId],
) -> Result<Vec<Revision>, StoreError> {
    use minutes::dsl;
    type Row = (
        MinutesId,
        SittingId,
        i64,
        String,
        Option<NaiveDate>,
        Option<NaiveDate>,
        Document,
        i64,
        Moment,
    );
    let all = dsl::minutes
        .filter(dsl::council.eq(council.as_str()))
        .filter(dsl::sitting_id.eq_any(sittings))
        .order((dsl::sitting_id, dsl::revision))
        .select((
            dsl::id,
            dsl::sitting_id,
            dsl::revision,
            dsl::status,
            dsl::approved_on,
            dsl::distributed_on,
            dsl::details,
            dsl::version,
            dsl::created_at,
        ));
    let rows: Vec<Row> = load!(conn, all)?;
    // Damaged details are ignored here, so that they do not break the list of all tasks.
    // Reading the minutes themselves reports them.
    let read = |(
        id,
        sitting_id,
        number,
        status,
        approved_on,
        distributed_on,
        details,
        version,
        at,
    ): Row| {
        let status = MinutesStatus::from_code(&status)
            .ok_or(StoreError::Corrupt("the status of minutes"))?;
        let MinutesDetails { sent_to, sent_back, .. } = details.read().unwrap_or_default();
        Ok(Revision {
            id,
            sitting_id,
            number,
            status,
            approved_on,
            distributed_on,
            sent_to,
            comment: sent_back.map(|it| it.comment),
            version,
            created_at: at.utc(),
        })
    };
    rows.into_iter().map(read).collect()
}
