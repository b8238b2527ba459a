//! The days that a council's imports cover. The facts of every child depend on them.

use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_core::care::Coverage;
use serde_json::Value;

use crate::schema::{import_undos, imports};
use crate::{Conn, Document, Moment, StoreError, on};

/// The status of an import that has ended well.
pub const SUCCEEDED: &str = "succeeded";

/// Whether there is no request to undo the import.
#[diesel::dsl::auto_type]
pub fn is_not_undone() -> _ {
    diesel::dsl::not(diesel::dsl::exists(
        import_undos::table
            .filter(import_undos::council.eq(imports::council))
            .filter(import_undos::import_id.eq(imports::id)),
    ))
}

/// The query for the result of a council's last import, for [`coverage_in`].
#[macro_export]
macro_rules! last_import_result {
    ($council:expr) => {{
        use $crate::schema::imports;
        imports::table
            .filter(imports::council.eq($council))
            .filter(imports::system.is_null())
            .filter(imports::dry_run.eq(false))
            .filter(imports::status.eq($crate::coverage::SUCCEEDED))
            .filter($crate::coverage::is_not_undone())
            .order(imports::id.desc())
            .select(imports::result)
    }};
}

pub async fn import_coverage(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Coverage, StoreError> {
    coverage_in(on!(conn, get_result(last_import_result!(council.as_str()).limit(1))).optional()?)
}

pub async fn import_coverage_at(
    conn: &mut Conn,
    council: &CouncilCode,
    at: chrono::DateTime<chrono::Utc>,
) -> Result<Coverage, StoreError> {
    let undone = import_undos::table
        .filter(import_undos::council.eq(council.as_str()))
        .filter(import_undos::created_at.lt(Moment::new(at)))
        .select(import_undos::import_id);
    let last = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::system.is_null())
        .filter(imports::dry_run.eq(false))
        .filter(imports::status.eq(SUCCEEDED))
        .filter(imports::finished_at.lt(Moment::new(at)))
        .filter(imports::id.ne_all(undone))
        .order(imports::id.desc())
        .limit(1)
        .select(imports::result);
    let result: Option<Document> = on!(conn, get_result(last)).optional()?;
    coverage_in(result)
}

/// The coverage in the result of an import.
pub fn coverage_in(result: Option<Document>) -> Result<Coverage, StoreError> {
    let Some(Document(mut result)) = result else {
        return Ok(Coverage::default());
    };
    match result.get_mut("coverage").map(Value::take) {
        Some(coverage) => Ok(serde_json::from_value(coverage)?),
        None => Ok(Coverage::default()),
    }
}
