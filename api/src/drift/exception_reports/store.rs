//! Stores exception reports: the finding, the reasons for the delay, and the signatures.
//!
//! Table `exception_reports`. The finding is a copy from the day of the report; current findings are computed in
//! `exceptions`.

use chrono::NaiveDate;
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, OptionalExtension as _,
    QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{ExceptionReport, ExceptionReportStatus, ReportFilter};
use crate::cases::record::CaseScope;
use crate::cases::store_scope::within_reach;
use crate::policy::judged_by::JudgedBy;
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{CaseId, ExceptionReportId};
use crate::store::keyed::{keep_changed, page_by_id, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::exception_reports;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = exception_reports, treat_none_as_null = true, primary_key(council, id))]
struct ExceptionReportRow {
    council: String,
    id: ExceptionReportId,
    case_id: CaseId,
    code: String,
    clauses: Document,
    finding: Document,
    as_of: NaiveDate,
    reasons: String,
    plan: String,
    status: String,
    signatures: Document,
    sign_off: Document,
    edition: String,
    plugin_id: String,
    plugin_version: String,
    plugin_digest: String,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    accepted_until: Option<NaiveDate>,
}

/// Inserts a new report.
pub async fn exception_report_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    report: &ExceptionReport,
) -> Result<(), StoreError> {
    let row = ExceptionReportRow::of(council, report)?;
    on!(tx, execute(Prepared(diesel::insert_into(exception_reports::table).values(&row))))?;
    Ok(())
}

/// Returns the report with this id.
pub async fn exception_report_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: ExceptionReportId,
) -> Result<Option<ExceptionReport>, StoreError> {
    let row = row_by_id!(conn, exception_reports, ExceptionReportRow, council, id);
    row.map(ExceptionReport::try_from).transpose()
}

/// Updates a report if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
pub async fn exception_report_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    report: ExceptionReport,
) -> Result<Option<ExceptionReport>, StoreError> {
    let kept = keep_changed!(tx, exception_reports, council, report => ExceptionReportRow::of(council, &report)?);
    Ok(kept)
}

/// Lists reports on cases within the scope, oldest first.
pub async fn exception_report_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &ReportFilter,
    after: Option<ExceptionReportId>,
    limit: i64,
) -> Result<Vec<ExceptionReport>, StoreError> {
    use exception_reports::dsl;
    let status: Vec<&str> = filter.status.iter().map(|status| status.as_str()).collect();
    let rows: Vec<ExceptionReportRow> = on!(
        conn,
        load({
            let mut query =
                page_by_id!(exception_reports, ExceptionReportRow, council, after, limit);
            within_reach!(query, dsl::case_id, council, scope);
            if let Some(case_id) = filter.case_id {
                query = query.filter(dsl::case_id.eq(case_id));
            }
            if !status.is_empty() {
                query = query.filter(dsl::status.eq_any(&status));
            }
            query
        })
    )?;
    rows.into_iter().map(ExceptionReport::try_from).collect()
}

impl ExceptionReportRow {
    fn of(council: &CouncilCode, report: &ExceptionReport) -> Result<Self, StoreError> {
        let judged_by = report.judged_by.clone();
        Ok(Self {
            council: council.to_string(),
            id: report.id,
            case_id: report.case_id,
            code: report.code.to_string(),
            clauses: Document::of(&report.clauses)?,
            finding: Document::of(&report.finding)?,
            as_of: report.as_of,
            reasons: report.reasons.clone(),
            plan: report.plan.clone(),
            accepted_until: report.accepted_until,
            status: report.status.as_str().to_owned(),
            signatures: Document::of(&report.signatures)?,
            sign_off: Document::of(&report.sign_off)?,
            edition: judged_by.edition,
            plugin_id: judged_by.plugin_id,
            plugin_version: judged_by.plugin_version,
            plugin_digest: judged_by.plugin_digest,
            version: report.version,
            created_at: Moment::new(report.created_at),
            updated_at: Moment::new(report.updated_at),
        })
    }
}

impl TryFrom<ExceptionReportRow> for ExceptionReport {
    type Error = StoreError;

    fn try_from(row: ExceptionReportRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            case_id: row.case_id,
            code: code(row.code)?,
            clauses: row.clauses.read()?,
            finding: row.finding.read()?,
            as_of: row.as_of,
            reasons: row.reasons,
            plan: row.plan,
            accepted_until: row.accepted_until,
            status: ExceptionReportStatus::from_code(&row.status)
                .ok_or(StoreError::Corrupt("the status of an exception report"))?,
            signatures: row.signatures.read()?,
            sign_off: row.sign_off.read()?,
            judged_by: JudgedBy {
                edition: row.edition,
                plugin_id: row.plugin_id,
                plugin_version: row.plugin_version,
                plugin_digest: row.plugin_digest,
            },
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
