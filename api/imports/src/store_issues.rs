//! The issues of an import's report.
//!
//! Table `import_issues`. Issues are written together with the changes that they are about.
//! Their positions sort them by file and row, independent of the order in which they were written.

use diesel::sql_types::{BigInt, Nullable, Text};
use diesel::{ExpressionMethods as _, QueryDsl as _, SelectableHelper as _};
use permanence_core::CouncilCode;
use permanence_store::bulk::{columns, insertion};
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::schema::import_issues;
use permanence_store::types::Uid;
use permanence_store::{Conn, Prepared, StoreError, Tx, on};

use crate::record::{ImportIssue, IssueFilter};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable)]
#[diesel(table_name = import_issues)]
struct IssueRow {
    council: String,
    import_id: ImportId,
    seq: i64,
    file: Option<String>,
    line: Option<i64>,
    field: Option<String>,
    rule: String,
    severity: String,
    action: String,
    message: String,
    case_id: Option<CaseId>,
}

/// Adds issues to an import's report.
///
/// # Errors
///
/// [`StoreError::Duplicate`] if the report has an issue at one of these positions; database errors.
pub async fn import_issues_add_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import_id: ImportId,
    issues: Vec<ImportIssue>,
) -> Result<(), StoreError> {
    if issues.is_empty() {
        return Ok(());
    }
    let rows = issues.into_iter().map(|issue| IssueRow::of(council, import_id, issue));
    match tx.either() {
        Conn::Pg(shared) => {
            let insert =
                Prepared(Columns::of(rows).bound_to(&insertion("import_issues", Columns::NAMES)));
            diesel_async::RunQueryDsl::execute(insert, &mut shared.diesel()).await?;
        }
        Conn::Sqlite(sqlite) => {
            for row in rows {
                let insert = Prepared(diesel::insert_into(import_issues::table).values(&row));
                sqlite.run(insert)?;
            }
        }
    }
    Ok(())
}

/// Removes the first issues of an import's report and returns their number.
pub async fn import_issues_remove_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import_id: ImportId,
    limit: i64,
) -> Result<usize, StoreError> {
    let of_import = || {
        import_issues::table
            .filter(import_issues::council.eq(council.as_str()))
            .filter(import_issues::import_id.eq(import_id))
    };
    let first: Vec<i64> = on!(
        tx,
        load(of_import().order(import_issues::seq.asc()).limit(limit).select(import_issues::seq))
    )?;
    let Some(last) = first.last() else {
        return Ok(0);
    };
    let removed = of_import().filter(import_issues::seq.le(last));
    Ok(on!(tx, execute(diesel::delete(removed)))?)
}

columns! {
    Columns of IssueRow {
        council: Text => String,
        import_id: Uid => ImportId,
        seq: BigInt => i64,
        file: Nullable<Text> => Option<String>,
        line: Nullable<BigInt> => Option<i64>,
        field: Nullable<Text> => Option<String>,
        rule: Text => String,
        severity: Text => String,
        action: Text => String,
        message: Text => String,
        case_id: Nullable<Uid> => Option<CaseId>,
    }
}

/// Lists the issues of an import's report by position.
pub async fn import_issue_list(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
    filter: &IssueFilter,
    after: Option<i64>,
    limit: i64,
) -> Result<Vec<ImportIssue>, StoreError> {
    let rows: Vec<IssueRow> = on!(
        conn,
        load({
            let mut query = import_issues::table
                .filter(import_issues::council.eq(council.as_str()))
                .filter(import_issues::import_id.eq(import_id))
                .order(import_issues::seq.asc())
                .limit(limit)
                .select(IssueRow::as_select())
                .into_boxed::<Db>();
            if !filter.severity.is_empty() {
                query = query.filter(import_issues::severity.eq_any(&filter.severity));
            }
            if !filter.rule.is_empty() {
                query = query.filter(import_issues::rule.eq_any(&filter.rule));
            }
            if !filter.hidden.is_empty() {
                let others = import_issues::case_id.ne_all(&filter.hidden);
                query = query.filter(diesel::BoolExpressionMethods::or(
                    import_issues::case_id.is_null(),
                    others,
                ));
            }
            if let Some(after) = after {
                query = query.filter(import_issues::seq.gt(after));
            }
            query
        })
    )?;
    Ok(rows.into_iter().map(ImportIssue::from).collect())
}

impl IssueRow {
    fn of(council: &CouncilCode, import_id: ImportId, issue: ImportIssue) -> Self {
        Self {
            council: council.to_string(),
            import_id,
            seq: issue.seq,
            file: issue.file,
            line: issue.line,
            field: issue.field,
            rule: issue.rule,
            severity: issue.severity,
            action: issue.action,
            message: issue.message,
            case_id: issue.case_id,
        }
    }
}

impl From<IssueRow> for ImportIssue {
    fn from(row: IssueRow) -> Self {
        Self {
            seq: row.seq,
            file: row.file,
            line: row.line,
            field: row.field,
            rule: row.rule,
            severity: row.severity,
            action: row.action,
            message: row.message,
            case_id: row.case_id,
        }
    }
}
