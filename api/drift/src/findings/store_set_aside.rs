//! Reads the accepted delays and the cases with cancelled tasks, both open and closed, for the counts in
//! `set_aside.rs`.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::panel::TaskState;
use permanence_core::{ClauseId, Code, CouncilCode};
use permanence_store::ids::{CaseId, ExceptionReportId};
use permanence_store::schema::{exception_reports, follow_ups};
use permanence_store::{CaseScope, Conn, Document, StoreError, load, within_scope};
use serde::Deserialize;

/// An exception report that accepts a delay.
pub(super) struct Acceptance {
    pub id: ExceptionReportId,
    pub case_id: CaseId,
    pub on: NaiveDate,
    pub matter: Code,
    pub clauses: Vec<ClauseId>,
}

#[derive(Deserialize)]
struct AcceptedFinding {
    code: Code,
    matter: Option<Code>,
    #[serde(default)]
    clauses: Vec<ClauseId>,
}

/// The reports of a period that accept a delay, without those that were withdrawn.
pub(super) async fn acceptances(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    from: NaiveDate,
    to: NaiveDate,
) -> Result<Vec<Acceptance>, StoreError> {
    use exception_reports::dsl;
    let rows: Vec<(ExceptionReportId, CaseId, NaiveDate, Document)> = load!(conn, {
        let mut query = exception_reports::table
            .filter(dsl::council.eq(council.as_str()))
            .filter(dsl::accepted_until.is_not_null())
            .filter(dsl::withdrawal.is_null())
            .select((dsl::id, dsl::case_id, dsl::as_of, dsl::finding))
            .into_boxed::<Db>();
        within_scope!(query, council, scope, case: dsl::case_id);
        query
    })?;
    let mut all = Vec::new();
    // Filter here and not in SQL: a period without a first day begins before the earliest date that a database
    // accepts.
    for (id, case_id, on, finding) in rows.into_iter().filter(|it| (from..=to).contains(&it.2)) {
        let AcceptedFinding { code, matter, clauses } = AcceptedFinding::deserialize(&finding.0)?;
        all.push(Acceptance { id, case_id, on, matter: matter.unwrap_or(code), clauses });
    }
    Ok(all)
}

pub(super) async fn cases_with_cancelled_tasks(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
) -> Result<Vec<CaseId>, StoreError> {
    use follow_ups::dsl;
    let ids: Vec<Option<CaseId>> = load!(conn, {
        let mut query = follow_ups::table
            .filter(dsl::council.eq(council.as_str()))
            .filter(dsl::status.eq(TaskState::Cancelled.as_str()))
            .select(dsl::case_id)
            .distinct()
            .into_boxed::<Db>();
        within_scope!(query, council, scope, case: dsl::case_id);
        query
    })?;
    Ok(ids.into_iter().flatten().collect())
}
