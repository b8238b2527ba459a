//! Stores who has access to restricted cases.
//!
//! Table `case_access`. Access that ended is kept.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseAccessId;
use permanence_store::schema::case_access;
use permanence_store::{Conn, StoreError, on, page_by_id};

use super::record::{AccessFilter, CaseAccess};

pub use permanence_service::access::readers::hidden_case_ids;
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
    Ok(on!(
        conn,
        load({
            let mut query = page_by_id!(case_access, CaseAccess, council, after, limit);
            if let Some(case_id) = filter.case_id {
                query = query.filter(dsl::case_id.eq(case_id));
            }
            if let Some(person) = &filter.person {
                query = query.filter(dsl::person.eq(person));
            }
            if let Some(emergency) = filter.emergency {
                query = query.filter(dsl::emergency.eq(emergency));
            }
            if let Some(excluded) = filter.excluded {
                query = query.filter(dsl::excluded.eq(excluded));
            }
            if !filter.hidden.is_empty() {
                query = query.filter(dsl::case_id.ne_all(&filter.hidden));
            }
            query
        })
    )?)
}
