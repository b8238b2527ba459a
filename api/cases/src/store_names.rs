//! Finds cases by their names. It reads the stored names, so a search needs no further copy that a redaction could miss.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::schema::cases;
use permanence_store::{CaseScope, Conn, StoreError, load, within_scope};

use crate::name_search::NameSearch;

/// The cases within the scope that have these names, in the order of their family names.
pub(crate) async fn case_ids_by_name(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    names: &NameSearch,
) -> Result<Vec<CaseId>, StoreError> {
    let all: Vec<(CaseId, Option<String>, Option<String>)> = load!(conn, {
        let mut query = cases::table
            .filter(cases::council.eq(council.as_str()))
            .order((cases::family_name_key.asc(), cases::id.asc()))
            .select((cases::id, cases::given_name, cases::family_name))
            .into_boxed::<Db>();
        within_scope!(query, scope);
        query
    })?;
    let found = all.into_iter().filter(|it| names.matches(it.1.as_deref(), it.2.as_deref()));
    Ok(found.map(|it| it.0).collect())
}
