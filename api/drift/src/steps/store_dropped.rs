//! Reads the tasks that people have dropped: a step offers to reopen them, and the summary counts them by clause.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::panel::{TaskDetails, TaskState};
use permanence_core::{ClauseId, Code, CouncilCode};
use permanence_service::fact_sheet::local_day;
use permanence_service::records::RecordIds;
use permanence_store::columns::code;
use permanence_store::ids::{CaseId, DecisionId, TaskId};
use permanence_store::of_cases::distinct;
use permanence_store::schema::{decisions, follow_ups};
use permanence_store::{Conn, Document, Moment, StoreError, of_cases};
use serde::Deserialize as _;

/// A task that a person has cancelled. The tasks of withdrawn decisions are not included.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DroppedTask {
    pub id: TaskId,
    pub code: Code,
    pub on: NaiveDate,
    pub clauses: Vec<ClauseId>,
    /// Whether the child has a later task with this code, which took its place.
    pub is_replaced: bool,
    /// The codes of the child's open tasks.
    pub open_codes: Vec<Code>,
}

impl DroppedTask {
    /// The latest dropped task with one of these codes, unless it was replaced or the child has an open task with such
    /// a code.
    pub(super) fn instead_of_open<'a>(all: &'a [Self], codes: &[Code]) -> Option<&'a Self> {
        let is_last_word = |task: &&Self| {
            codes.contains(&task.code)
                && !task.is_replaced
                && !task.open_codes.iter().any(|open| codes.contains(open))
        };
        all.iter().filter(is_last_word).max_by_key(|it| it.id)
    }
}

/// The tasks of some cases that were dropped by a day.
pub(crate) async fn dropped_tasks(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    as_of: NaiveDate,
) -> Result<HashMap<CaseId, Vec<DroppedTask>>, StoreError> {
    use follow_ups::dsl;
    type Row = (Option<CaseId>, TaskId, String, Option<DecisionId>, Document, Document, Moment);
    let columns = (
        dsl::case_id,
        dsl::id,
        dsl::code,
        dsl::decision_id,
        dsl::clauses,
        dsl::details,
        dsl::updated_at,
    );
    let cancelled = follow_ups::table.filter(dsl::status.eq(TaskState::Cancelled.as_str()));
    let mut rows: Vec<Row> = of_cases!(conn, council, cases, follow_ups, cancelled.select(columns));
    rows.retain(|(.., details, at)| {
        let details = TaskDetails::<RecordIds>::deserialize(&details.0);
        details.is_ok_and(|it| it.cancelled_by.is_some()) && local_day(at.utc()) <= as_of
    });
    let cases = distinct(rows.iter().filter_map(|(case, ..)| *case));
    let withdrawn = decisions::table.filter(decisions::withdrawn_on.is_not_null());
    let withdrawn: Vec<DecisionId> =
        of_cases!(conn, council, cases, decisions, withdrawn.select(decisions::id));
    let others = follow_ups::table.filter(dsl::status.ne(TaskState::Cancelled.as_str()));
    let others = others.select((dsl::case_id, dsl::id, dsl::code, dsl::status));
    let others: Vec<(Option<CaseId>, TaskId, String, String)> =
        of_cases!(conn, council, cases, follow_ups, others);
    let mut all: HashMap<CaseId, Vec<DroppedTask>> = HashMap::new();
    for (case, id, name, decision, clauses, _, at) in rows {
        let Some(case) = case.filter(|_| decision.is_none_or(|it| !withdrawn.contains(&it))) else {
            continue;
        };
        let own = others.iter().filter(|(of, ..)| *of == Some(case));
        let open = own.clone().filter(|(.., status)| status == TaskState::Open.as_str());
        all.entry(case).or_default().push(DroppedTask {
            id,
            on: local_day(at.utc()),
            clauses: Vec::deserialize(&clauses.0)?,
            is_replaced: own.clone().any(|(_, other, same, _)| *other > id && *same == name),
            open_codes: open.map(|(_, _, name, _)| code(name.clone())).collect::<Result<_, _>>()?,
            code: code(name)?,
        });
    }
    Ok(all)
}
