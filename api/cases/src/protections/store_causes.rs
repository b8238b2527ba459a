//! Finds cases by the causes of their restrictions, and reads the history of a case's restrictions from the audit log.

use std::collections::HashSet;

use chrono::{DateTime, Utc};
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::CouncilCode;
use permanence_service::audit::kinds::CASE;
use permanence_service::signs::Sign;
use permanence_store::audit::imports::audit_changes_of_cases;
use permanence_store::audit::record::CaseEvent;
use permanence_store::schema::cases;
use permanence_store::{Conn, Row as _, StoreError, load};
use serde::Deserialize;
use serde_json::Value;

use super::causes::Restriction;
use crate::merged::with_duplicates;
use crate::protections::access::service::RESTRICT;
use crate::record::{Case, merged_into};
use crate::store::CaseRow;

/// A change of a case's restrictions, with the state after it.
#[derive(Debug)]
pub(crate) struct RestrictionChange {
    pub(crate) at: DateTime<Utc>,
    pub(crate) by: String,
    pub(crate) why: Option<String>,
    pub(crate) restricted: bool,
    pub(crate) restrictions: Vec<Restriction>,
    /// Whether the records lacked an adoption then, and had one at another time.
    pub(crate) lacked_adoption: bool,
}

/// The changes of one case's restrictions, oldest first.
pub(crate) async fn restriction_changes(
    conn: &mut Conn,
    council: &CouncilCode,
    case: &Case,
) -> Result<Vec<RestrictionChange>, StoreError> {
    #[derive(Default, Deserialize)]
    #[serde(default)]
    struct State {
        restricted: bool,
        restrictions: Vec<Restriction>,
    }
    let mut log = audit_changes_of_cases(conn, council, &with_duplicates(case)).await?;
    log.sort_by_key(|it| it.event.seq);
    let (mut changes, mut adoptions, mut was_adopted) = (Vec::new(), HashSet::new(), false);
    for CaseEvent { event, .. } in log {
        let record: Value = serde_json::from_str(event.document.as_deref().unwrap_or("{}"))?;
        match Sign::of_record(&event.subject_kind, &record).and_then(|it| it.adopted()) {
            Some(_) => adoptions.insert(event.subject_id),
            None => event.document.is_some() && adoptions.remove(&event.subject_id),
        };
        was_adopted |= !adoptions.is_empty();
        let is_own = event.subject_kind == CASE.name && event.case_id == Some(case.id);
        if is_own && event.operation == RESTRICT && event.document.is_some() {
            let State { restricted, restrictions } = State::deserialize(record)?;
            let (at, by, why) = (event.occurred_at, event.actor.id, event.why);
            let lacked_adoption = adoptions.is_empty();
            changes.push(RestrictionChange {
                at,
                by,
                why,
                restricted,
                restrictions,
                lacked_adoption,
            });
        }
    }
    changes.iter_mut().for_each(|it| it.lacked_adoption &= was_adopted);
    Ok(changes)
}

/// The cases that an import has restricted: those that wait for a list of restricted records, and those that it hid
/// from their staff.
pub async fn restricted_by_imports(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<Case>, StoreError> {
    let by_import = "(CAST(restrictions AS TEXT) LIKE '%awaiting_list%' OR (CAST(restrictions AS TEXT) LIKE '%case_system%' \
        AND CAST(restrictions AS TEXT) LIKE '%hiddenByImport%'))";
    restricted_where(conn, council, by_import).await
}

/// The cases that a version before 2.0 has restricted.
pub(crate) async fn restricted_without_cause(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<Case>, StoreError> {
    restricted_where(conn, council, "CAST(restrictions AS TEXT) = '[]'").await
}

/// The restricted cases that meet an SQL condition. Merged duplicates are left out, because they are hidden exactly
/// when the remaining case is.
async fn restricted_where(
    conn: &mut Conn,
    council: &CouncilCode,
    condition: &'static str,
) -> Result<Vec<Case>, StoreError> {
    let rows: Vec<CaseRow> = load!(
        conn,
        cases::table
            .filter(cases::council.eq(council.as_str()))
            .filter(cases::restricted)
            .filter(sql::<Bool>(condition))
            .select(CaseRow::as_select())
    )?;
    Ok(CaseRow::records(rows).into_iter().filter(|it| merged_into(it).is_none()).collect())
}
