//! Finds cases by the other reference that an SSD extract gave them.

use diesel::sql_types::Text;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::{CouncilCode, identifier};
use permanence_store::ids::CaseId;
use permanence_store::schema::cases;
use permanence_store::{Conn, StoreError, load};

use crate::store::{case_list_by_ids, case_remaining, index_key};

/// The cases with this other reference, or those into which they were merged. The caller checks that they are within the scope.
///
/// It reads all cases of the council, so it is only for a search by a user.
pub(crate) async fn case_ids_by_other_reference(
    conn: &mut Conn,
    council: &CouncilCode,
    reference: &str,
) -> Result<Vec<CaseId>, StoreError> {
    let other = "lower(ltrim(details -> 'imported' ->> 'otherReference', '0'))";
    let key = index_key(identifier::reference(reference));
    let of_council = cases::table.filter(cases::council.eq(council.as_str()));
    let matching = of_council.filter(diesel::dsl::sql::<Text>(other).eq(&key));
    let ids: Vec<CaseId> = load!(conn, matching.select(cases::id))?;
    let mut remaining = Vec::new();
    if !ids.is_empty() {
        for case in case_list_by_ids(conn, council, &ids).await? {
            remaining.extend(case_remaining(conn, council, Some(case)).await?.map(|it| it.id));
        }
    }
    Ok(remaining)
}
