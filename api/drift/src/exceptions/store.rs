//! Reads the cases to assess, and the reports on them.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::QueryDsl as _;
use permanence_cases::merged::merged_into;
use permanence_cases::record::{Case, CaseCursor, CaseFilter, CasePage, CaseSort};
use permanence_cases::store::case_list;
use permanence_core::weekly::Reported;
use permanence_core::{ClauseId, Code, CouncilCode, Finding};
use permanence_store::columns::code;
use permanence_store::ids::{CaseId, ExceptionReportId};
use permanence_store::schema::exception_reports;
use permanence_store::types::Document;
use permanence_store::{CaseScope, Conn, StoreError, of_cases};
use serde::Deserialize;

/// An exception report, as far as lists of findings need it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportOn {
    pub id: ExceptionReportId,
    pub code: Code,
    pub dates: Reported,
    about: Topic,
}

/// What a report keeps of its finding beside the code.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
struct Topic {
    clauses: Vec<ClauseId>,
    matter: Option<Code>,
}

impl ReportOn {
    /// Unrelated clauses can raise findings with the same code.
    pub(crate) fn is_about(&self, finding: &Finding) -> bool {
        let Topic { clauses, matter } = &self.about;
        self.code == finding.code
            && (*matter == finding.matter || clauses.iter().any(|id| finding.clauses.contains(id)))
    }
}

/// The cases that follow a given one, oldest first and without merged duplicates.
pub async fn cases_after(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &CaseFilter,
    after: Option<CaseId>,
    limit: i64,
) -> Result<Vec<Case>, StoreError> {
    let (mut found, mut after, mut limit) = (Vec::new(), after.map(CaseCursor::Created), limit);
    // Callers take a short page for the last one, so each duplicate is replaced.
    while limit > 0 {
        let page =
            CasePage { sort: CaseSort::Created, descending: false, after: after.as_ref(), limit };
        let cases = case_list(conn, council, scope, filter, page).await?;
        after = cases.last().map(|last| CaseCursor::Created(last.id));
        limit = cases.iter().map(|case| i64::from(merged_into(case).is_some())).sum();
        found.extend(cases.into_iter().filter(|case| merged_into(case).is_none()));
    }
    Ok(found)
}

/// The reports on some cases, the latest first.
pub async fn reports_on(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<HashMap<CaseId, Vec<ReportOn>>, StoreError> {
    use exception_reports::dsl;
    type Row = (CaseId, ExceptionReportId, String, Document, NaiveDate, Option<NaiveDate>);
    let columns = (dsl::case_id, dsl::id, dsl::code, dsl::finding, dsl::as_of, dsl::accepted_until);
    let all = exception_reports::table.order(dsl::id).select(columns);
    let rows: Vec<Row> = of_cases!(conn, council, cases, exception_reports, all);
    let mut reports: HashMap<CaseId, Vec<ReportOn>> = HashMap::new();
    for (case_id, id, flag, finding, on, accepted_until) in rows.into_iter().rev() {
        let (dates, about) = (Reported { on, accepted_until }, Topic::deserialize(&finding.0)?);
        let report = ReportOn { id, code: code(flag)?, dates, about };
        reports.entry(case_id).or_default().push(report);
    }
    Ok(reports)
}
