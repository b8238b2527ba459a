//! Stores exception reports: the finding, the reasons for the delay, and the signatures.
//!
//! Table `exception_reports`. The finding is a copy from the day of the report; current findings are computed in
//! `exceptions`.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::judged_by::JudgedBy;
use permanence_store::ids::ExceptionReportId;
use permanence_store::schema::exception_reports;
use permanence_store::{
    CaseScope, Conn, Filters as _, StoreError, code_fields, load, page_by_id, row, within_scope,
};

use super::record::{ExceptionReport, ExceptionReportStatus, ReportFilter};

row! {
    ExceptionReport in exception_reports {
        key { id }
        fields {
            case_id, code, clauses, finding, as_of, reasons, plan, status, signatures, sign_off,
            version, created_at, updated_at, accepted_until, withdrawal,
        }
        write |report| {
            edition: report.judged_by.edition.clone(),
            plugin_id: report.judged_by.plugin_id.clone(),
            plugin_version: report.judged_by.plugin_version.clone(),
            plugin_digest: report.judged_by.plugin_digest.clone(),
        }
        read { judged_by: JudgedBy { edition, plugin_id, plugin_version, plugin_digest } }
    }
    create exception_report_create_in_txn;
    get exception_report_get(ExceptionReportId);
    update exception_report_update_in_txn;
}

code_fields!(ExceptionReportStatus);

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
    load!(conn, {
        let mut query = page_by_id!(exception_reports, ExceptionReport, council, after, limit);
        within_scope!(query, council, scope, case: dsl::case_id);
        query
            .filter_some(filter.case_id, |id| dsl::case_id.eq(id))
            .filter_if(!status.is_empty(), dsl::status.eq_any(&status))
            .filter_if(!status.is_empty(), dsl::withdrawal.is_null())
    })
}
