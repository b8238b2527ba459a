//! Reads what changed in a council since a position in its audit trail, and the reports on overdue children.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::weekly::Reported;
use permanence_core::{Code, CouncilCode};

use super::board::{Changed, Mark};
use crate::audit::store::audit_head;
use crate::imports::store::import_coverage;
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{CaseId, ExceptionReportId};
use crate::store::schema::{audit_events, exception_reports};
use crate::store::{Conn, StoreError};

/// With more changes than this, all cases are evaluated again.
const MAX_CHANGES: i64 = 2_000;

/// Records of the council on which no finding about a child depends.
pub const APART: [&str; 5] =
    ["attendance", "form_submission", "import", "import_undo", "panel_member"];

/// Returns the state of the council's records, with the cases that changed after a position in the audit trail. Records of
/// the council concern all cases, except those of the kinds in `apart`.
pub async fn changes_since(
    conn: &mut Conn,
    council: &CouncilCode,
    since: Option<i64>,
    apart: &[&str],
) -> Result<Mark, StoreError> {
    let coverage = import_coverage(conn, council).await?;
    let seq = audit_head(conn, council).await?.map_or(0, |head| head.seq);
    let Some(since) = since.filter(|since| *since <= seq) else {
        return Ok(Mark { seq, coverage, changed: Changed::All });
    };
    let rows: Vec<(Option<CaseId>, String)> = on!(
        conn,
        load(
            audit_events::table
                .filter(audit_events::council.eq(council.as_str()))
                .filter(audit_events::seq.gt(since))
                .filter(audit_events::document.is_not_null())
                .order(audit_events::seq.asc())
                .limit(MAX_CHANGES)
                .select((audit_events::case_id, audit_events::subject_kind))
        )
    )?;
    let is_full = i64::try_from(rows.len()).is_ok_and(|count| count >= MAX_CHANGES);
    let of_all =
        |(case, kind): &(Option<CaseId>, String)| case.is_none() && !apart.contains(&kind.as_str());
    let changed = match is_full || rows.iter().any(of_all) {
        true => Changed::All,
        false => Changed::Cases(rows.into_iter().filter_map(|(case, _)| case).collect()),
    };
    Ok(Mark { seq, coverage, changed })
}

/// An exception report, as far as lists of findings need it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportOn {
    /// Id of the report.
    pub id: ExceptionReportId,
    /// Code of the finding.
    pub code: Code,
    /// Its dates.
    pub dates: Reported,
}

/// The reports on some cases, the latest first.
pub async fn reports_on(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<HashMap<CaseId, Vec<ReportOn>>, StoreError> {
    type Row = (CaseId, ExceptionReportId, String, NaiveDate, Option<NaiveDate>);
    let mut reports: HashMap<CaseId, Vec<ReportOn>> = HashMap::new();
    for chunk in cases.chunks(1_000) {
        let rows: Vec<Row> = on!(
            conn,
            load(
                exception_reports::table
                    .filter(exception_reports::council.eq(council.as_str()))
                    .filter(exception_reports::case_id.eq_any(chunk))
                    .order(exception_reports::id.asc())
                    .select((
                        exception_reports::case_id,
                        exception_reports::id,
                        exception_reports::code,
                        exception_reports::as_of,
                        exception_reports::accepted_until,
                    ))
            )
        )?;
        for (case_id, id, finding, on, accepted_until) in rows.into_iter().rev() {
            let report =
                ReportOn { id, code: code(finding)?, dates: Reported { on, accepted_until } };
            reports.entry(case_id).or_default().push(report);
        }
    }
    Ok(reports)
}
