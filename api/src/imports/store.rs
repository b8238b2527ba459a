//! Imports with their status, progress and result.
//!
//! Table `imports`. The content of the files is in `import_chunks` until the import has ended.
//! See `import_work` for the assignment to workers and `import_issues` for the report.

use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;
use permanence_core::care::Coverage;
use serde_json::Value;

use super::record::{Import, ImportStatus};
use crate::store::conn::on;
use crate::store::ids::ImportId;
use crate::store::keyed::{keep_changed, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::{import_undos, imports};
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = imports, treat_none_as_null = true, primary_key(council, id))]
struct ImportRow {
    council: String,
    id: ImportId,
    kind: String,
    status: String,
    dry_run: bool,
    content_hash: String,
    files: Document,
    progress: Document,
    result: Document,
    problem: Option<String>,
    created_by: String,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    finished_at: Option<Moment>,
}

/// Inserts an import.
pub async fn import_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import: &Import,
) -> Result<(), StoreError> {
    let row = ImportRow::of(council, import)?;
    on!(tx, execute(Prepared(diesel::insert_into(imports::table).values(&row))))?;
    Ok(())
}

/// The import with this id.
pub async fn import_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: ImportId,
) -> Result<Option<Import>, StoreError> {
    let row = row_by_id!(conn, imports, ImportRow, council, id);
    row.map(Import::try_from).transpose()
}

/// Lists imports, latest first; if statuses are given, only imports with one of them.
pub async fn import_list(
    conn: &mut Conn,
    council: &CouncilCode,
    status: &[ImportStatus],
    before: Option<ImportId>,
    limit: i64,
) -> Result<Vec<Import>, StoreError> {
    let status: Vec<&str> = status.iter().map(|status| status.as_str()).collect();
    let rows: Vec<ImportRow> = on!(
        conn,
        load({
            let mut query = imports::table
                .filter(imports::council.eq(council.as_str()))
                .order(imports::id.desc())
                .limit(limit)
                .select(ImportRow::as_select())
                .into_boxed::<Db>();
            if !status.is_empty() {
                query = query.filter(imports::status.eq_any(&status));
            }
            if let Some(before) = before {
                query = query.filter(imports::id.lt(before));
            }
            query
        })
    )?;
    rows.into_iter().map(Import::try_from).collect()
}

/// The latest import of a council, without dry runs, failed imports and imports with a request to undo them.
pub async fn import_latest(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<Import>, StoreError> {
    let row: Option<ImportRow> = on!(
        conn,
        get_result(
            imports::table
                .filter(imports::council.eq(council.as_str()))
                .filter(imports::dry_run.eq(false))
                .filter(imports::status.ne(ImportStatus::Failed.as_str()))
                .filter(is_not_undone())
                .order(imports::id.desc())
                .limit(1)
                .select(ImportRow::as_select())
        )
    )
    .optional()?;
    row.map(Import::try_from).transpose()
}

/// Whether there is no request to undo the import.
#[diesel::dsl::auto_type]
fn is_not_undone() -> _ {
    diesel::dsl::not(diesel::dsl::exists(
        import_undos::table
            .filter(import_undos::council.eq(imports::council))
            .filter(import_undos::import_id.eq(imports::id)),
    ))
}

/// The combined coverage of the council's imports.
pub async fn import_coverage(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Coverage, StoreError> {
    let result: Option<Document> = on!(
        conn,
        get_result(
            imports::table
                .filter(imports::council.eq(council.as_str()))
                .filter(imports::dry_run.eq(false))
                .filter(imports::status.eq(ImportStatus::Succeeded.as_str()))
                .filter(is_not_undone())
                .order(imports::id.desc())
                .limit(1)
                .select(imports::result)
        )
    )
    .optional()?;
    coverage_in(result)
}

/// The coverage as it was at an earlier time.
pub async fn import_coverage_at(
    conn: &mut Conn,
    council: &CouncilCode,
    at: chrono::DateTime<chrono::Utc>,
) -> Result<Coverage, StoreError> {
    let undone = import_undos::table
        .filter(import_undos::council.eq(council.as_str()))
        .filter(import_undos::created_at.lt(Moment::new(at)))
        .select(import_undos::import_id);
    let result: Option<Document> = on!(
        conn,
        get_result(
            imports::table
                .filter(imports::council.eq(council.as_str()))
                .filter(imports::dry_run.eq(false))
                .filter(imports::status.eq(ImportStatus::Succeeded.as_str()))
                .filter(imports::finished_at.lt(Moment::new(at)))
                .filter(imports::id.ne_all(undone))
                .order(imports::id.desc())
                .limit(1)
                .select(imports::result)
        )
    )
    .optional()?;
    coverage_in(result)
}

fn coverage_in(result: Option<Document>) -> Result<Coverage, StoreError> {
    let Some(Document(mut result)) = result else {
        return Ok(Coverage::default());
    };
    match result.get_mut("coverage").map(Value::take) {
        Some(coverage) => Ok(serde_json::from_value(coverage)?),
        None => Ok(Coverage::default()),
    }
}

/// Updates an import if its `version` is still the stored one, and returns it with the next version; `None` if it was changed in
/// the meantime.
pub async fn import_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import: Import,
) -> Result<Option<Import>, StoreError> {
    let kept = keep_changed!(tx, imports, council, import => ImportRow::of(council, &import)?);
    Ok(kept)
}

impl ImportRow {
    fn of(council: &CouncilCode, import: &Import) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: import.id,
            kind: import.kind.clone(),
            status: import.status.as_str().to_owned(),
            dry_run: import.dry_run,
            content_hash: import.content_hash.clone(),
            files: Document(serde_json::to_value(&import.files)?),
            progress: Document(import.progress.clone()),
            result: Document(import.result.clone()),
            problem: import.problem.clone(),
            created_by: import.created_by.clone(),
            version: import.version,
            created_at: Moment::new(import.created_at),
            updated_at: Moment::new(import.updated_at),
            finished_at: import.finished_at.map(Moment::new),
        })
    }
}

impl TryFrom<ImportRow> for Import {
    type Error = StoreError;

    fn try_from(row: ImportRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            kind: row.kind,
            status: ImportStatus::from_code(&row.status)
                .ok_or(StoreError::Corrupt("an import has an unknown status"))?,
            dry_run: row.dry_run,
            content_hash: row.content_hash,
            files: serde_json::from_value(row.files.0)?,
            progress: row.progress.0,
            result: row.result.0,
            problem: row.problem,
            created_by: row.created_by,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
            finished_at: row.finished_at.map(Moment::utc),
        })
    }
}
