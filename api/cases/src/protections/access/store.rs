//! Stores who has access to restricted cases.
//!
//! Table `case_access`. Access that ended is kept.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{CaseAccessId, CaseId};
use permanence_store::schema::{case_access, cases};
use permanence_store::{Conn, Filters as _, Row as _, StoreError, load, page_by_id};

use super::record::{AccessFilter, CaseAccess};
use crate::record::Case;
use crate::store::CaseRow;

pub use permanence_service::access::store_readers::{
    case_access_create_in_txn, case_access_get, case_access_update_in_txn,
};

/// Lists accesses, oldest first.
pub async fn case_access_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &AccessFilter,
    after: Option<CaseAccessId>,
    limit: i64,
) -> Result<Vec<CaseAccess>, StoreError> {
    use case_access::dsl;
    load!(
        conn,
        page_by_id!(case_access, CaseAccess, council, after, limit)
            .filter_some(filter.case_id, |id| dsl::case_id.eq(id))
            .filter_some(filter.person.as_ref(), |person| dsl::person.eq(person))
            .filter_some(filter.emergency, |it| dsl::emergency.eq(it))
            .filter_some(filter.excluded, |it| dsl::excluded.eq(it))
            .filter_if(!filter.hidden.is_empty(), dsl::case_id.ne_all(&filter.hidden))
    )
}

/// Lists the restricted cases that are not hidden, oldest first.
pub(super) async fn restricted_case_list(
    conn: &mut Conn,
    council: &CouncilCode,
    hidden: &[CaseId],
    after: Option<CaseId>,
    limit: i64,
) -> Result<Vec<Case>, StoreError> {
    load!(
        conn,
        cases::table
            .filter(cases::council.eq(council.as_str()))
            .filter(cases::restricted.eq(true))
            .order(cases::id.asc())
            .select(CaseRow::as_select())
            .limit(limit)
            .into_boxed::<Db>()
            .filter_some(after, |after| cases::id.gt(after))
            .filter_if(!hidden.is_empty(), cases::id.ne_all(hidden))
    )
    .map(CaseRow::records)
}
