//! The issues of an import's report.
//!
//! Table `import_issues`. Issues are written together with the changes that they are about.
//! Their positions sort them by file and row, independent of the order in which they were written.

use diesel::sql_types::{Array, BigInt, Nullable, Text};
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, QueryDsl as _, SelectableHelper as _,
    TextExpressionMethods as _,
};
use permanence_core::CouncilCode;
use permanence_store::bulk::{columns, insertion};
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::schema::{import_issues, imports};
use permanence_store::types::Uid;
use permanence_store::{Conn, Filters as _, Prepared, Row as _, StoreError, Tx, load, on, row};

use crate::record::{ImportIssue, IssueFilter};

row! {
    ImportIssue in import_issues {
        key { seq }
        fields { file, line, field, rule, severity, action, message, case_id, reference }
    }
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
    match tx.either() {
        Conn::Pg(shared) => {
            let names = [Columns::NAMES, &["council", "import_id"]].concat();
            let count = issues.len();
            let insert = Columns::of(issues)
                .bound_to(&insertion("import_issues", &names))
                .bind::<Array<Text>, _>(vec![council.to_string(); count])
                .bind::<Array<Uid>, _>(vec![import_id; count]);
            diesel_async::RunQueryDsl::execute(Prepared(insert), &mut shared.diesel()).await?;
        }
        Conn::Sqlite(sqlite) => {
            for issue in &issues {
                let row = (
                    import_issues::import_id.eq(import_id),
                    ImportIssue::insertion(council, issue)?,
                );
                sqlite.run(Prepared(diesel::insert_into(import_issues::table).values(row)))?;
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
    let of_import = import_issues::table
        .filter(import_issues::council.eq(council.as_str()))
        .filter(import_issues::import_id.eq(import_id));
    let positions = of_import.order(import_issues::seq.asc()).select(import_issues::seq);
    let first: Vec<i64> = load!(tx, positions.limit(limit))?;
    let Some(last) = first.last() else {
        return Ok(0);
    };
    let removed = of_import.filter(import_issues::seq.le(last));
    Ok(on!(tx, execute(diesel::delete(removed)))?)
}

columns! {
    Columns of ImportIssue {
        seq: BigInt => i64,
        file: Nullable<Text> => Option<String>,
        line: Nullable<BigInt> => Option<i64>,
        field: Nullable<Text> => Option<String>,
        rule: Text => String,
        severity: Text => String,
        action: Text => String,
        message: Text => String,
        case_id: Nullable<Uid> => Option<CaseId>,
        reference: Nullable<Text> => Option<String>,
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
    let is_visible =
        import_issues::case_id.is_null().or(import_issues::case_id.ne_all(&filter.hidden));
    load!(
        conn,
        import_issues::table
            .filter(import_issues::council.eq(council.as_str()))
            .filter(import_issues::import_id.eq(import_id))
            .order(import_issues::seq.asc())
            .limit(limit)
            .select(ImportIssue::as_select())
            .into_boxed::<Db>()
            .filter_if(
                !filter.severity.is_empty(),
                import_issues::severity.eq_any(&filter.severity)
            )
            .filter_if(!filter.rule.is_empty(), import_issues::rule.eq_any(&filter.rule))
            .filter_if(!filter.hidden.is_empty(), is_visible)
            .filter_some(after, |after| import_issues::seq.gt(after))
    )
}

/// The numbers of an import's errors and warnings, by severity, action and rule.
pub(crate) async fn import_issue_totals(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
) -> Result<Vec<(String, String, String, i64)>, StoreError> {
    let totals = import_issues::table
        .filter(import_issues::council.eq(council.as_str()))
        .filter(import_issues::import_id.eq(import_id))
        .filter(import_issues::severity.ne("notice"))
        .group_by((import_issues::severity, import_issues::action, import_issues::rule))
        .select((
            import_issues::severity,
            import_issues::action,
            import_issues::rule,
            diesel::dsl::count_star(),
        ));
    load!(conn, totals)
}

/// The errors and warnings about a whole import or its table of plans. They name no child.
pub(crate) async fn import_issue_list_general(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
    limit: i64,
) -> Result<Vec<ImportIssue>, StoreError> {
    load!(
        conn,
        import_issues::table
            .filter(import_issues::council.eq(council.as_str()))
            .filter(import_issues::import_id.eq(import_id))
            .filter(import_issues::severity.ne("notice"))
            .filter(import_issues::case_id.is_null().and(import_issues::reference.is_null()))
            .filter(import_issues::file.is_null().or(import_issues::rule.like("plans%")))
            .order(import_issues::seq.asc())
            .limit(limit)
            .select(ImportIssue::as_select())
    )
}

/// Whether any import, apart from dry runs, has an issue with this rule.
pub(crate) async fn import_issue_exists(
    conn: &mut Conn,
    council: &CouncilCode,
    rule: &str,
) -> Result<bool, StoreError> {
    let real = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::dry_run.eq(false))
        .select(imports::id);
    let issues = import_issues::table
        .filter(import_issues::council.eq(council.as_str()))
        .filter(import_issues::import_id.eq_any(real))
        .filter(import_issues::rule.eq(rule));
    let found: Vec<ImportId> = load!(conn, issues.select(import_issues::import_id).limit(1))?;
    Ok(!found.is_empty())
}

/// The number of an import's issues with this rule that are about a case.
pub(crate) async fn import_issue_count_of_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
    rule: &str,
) -> Result<i64, StoreError> {
    let issues = import_issues::table
        .filter(import_issues::council.eq(council.as_str()))
        .filter(import_issues::import_id.eq(import_id))
        .filter(import_issues::rule.eq(rule))
        .filter(import_issues::case_id.is_not_null().and(import_issues::line.is_null()));
    let counts: Vec<i64> = load!(conn, issues.count())?;
    Ok(counts.into_iter().sum())
}
