//! The days that a council's imports cover. The facts of every child depend on them.

use diesel::sql_types::{Nullable, Text};
use diesel::{ExpressionMethods as _, IntoSql as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_core::care::Coverage;

use crate::schema::{import_undos, imports};
use crate::types::JsonDoc;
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

diesel::infix_operator!(Member, " -> ", Nullable<JsonDoc>);

/// Selects only the coverage from an import's stored result, which is ten times as large.
#[must_use]
pub fn stored_coverage() -> (Member<imports::result, diesel::dsl::AsExprOf<&'static str, Text>>,) {
    (Member::new(imports::result, "coverage".into_sql::<Text>()),)
}

pub type CoverageRow = (Option<Document>,);

/// The query for the coverage of a council's last import, for [`coverage_in`].
#[macro_export]
macro_rules! last_coverage {
    ($council:expr) => {{
        use $crate::schema::imports;
        imports::table
            .filter(imports::council.eq($council))
            .filter(imports::system.is_null())
            .filter(imports::dry_run.eq(false))
            .filter(imports::status.eq($crate::coverage::SUCCEEDED))
            .filter($crate::coverage::is_not_undone())
            .order(imports::id.desc())
            .select($crate::coverage::stored_coverage())
            .limit(1)
    }};
}

pub async fn import_coverage(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Coverage, StoreError> {
    coverage_in(on!(conn, load(last_coverage!(council.as_str())))?)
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
        .select(stored_coverage());
    coverage_in(on!(conn, load(last))?)
}

pub fn coverage_in(mut rows: Vec<CoverageRow>) -> Result<Coverage, StoreError> {
    let stored = rows.pop().and_then(|(coverage,)| coverage);
    Ok(stored.map(Document::read).transpose()?.unwrap_or_default())
}
