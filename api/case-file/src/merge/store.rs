//! Finds the minutes of a case, and notes which case a duplicate belongs to.

use diesel::prelude::*;
use diesel::sql_types::{Bool, Text};
use permanence_core::CouncilCode;
use permanence_panel::minutes::record::Minutes;
use permanence_service::access::store::MERGED_CASE;
use permanence_store::ids::CaseId;
use permanence_store::schema::{external_refs, minutes};
use permanence_store::{Conn, Prepared, StoreError, Tx, load, on};

/// The minutes with an item on this case.
/// Their content is searched, because a booking does not list all the sittings that it was moved from.
pub(super) async fn minutes_of_case(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<Minutes>, StoreError> {
    let has_case = diesel::dsl::sql::<Bool>("CAST(content AS TEXT) LIKE ");
    let found = minutes::table
        .filter(minutes::council.eq(council.as_str()))
        .filter(has_case.bind::<Text, _>(format!("%{case_id}%")));
    load!(conn, found.select(Minutes::as_select()))
}

/// Links a duplicate to the remaining case, so that both are hidden from the same callers. `None` removes the link.
pub(super) async fn duplicate_link_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    duplicate: CaseId,
    into: Option<CaseId>,
) -> Result<(), StoreError> {
    let id = duplicate.to_string();
    let Some(into) = into else {
        let row = external_refs::table.find((council.as_str(), MERGED_CASE, "", &id));
        on!(tx, execute(Prepared(diesel::delete(row))))?;
        return Ok(());
    };
    let row = (
        external_refs::council.eq(council.as_str()),
        external_refs::kind.eq(MERGED_CASE),
        external_refs::system.eq(""),
        external_refs::external_id.eq(&id),
        external_refs::record_id.eq(into),
    );
    on!(tx, execute(Prepared(diesel::insert_into(external_refs::table).values(row))))?;
    Ok(())
}
