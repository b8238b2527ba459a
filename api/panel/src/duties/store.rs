//! Reads the actions that belong to no case and no sitting, and the day on which a council's records begin.

use chrono::NaiveDate;
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::{Code, CouncilCode};
use permanence_service::fact_sheet::local_day;
use permanence_store::schema::{audit_events, follow_ups};
use permanence_store::{Conn, Moment, Row as _, StoreError, load};

use crate::tasks::record::{FollowUpKind, Task, TaskState};
use crate::tasks::store::TaskRow;

/// Lists the actions of these duties that are open, or due on a day or later.
pub(super) async fn duty_action_list(
    conn: &mut Conn,
    council: &CouncilCode,
    duties: &[Code],
    since: NaiveDate,
) -> Result<Vec<Task>, StoreError> {
    let codes: Vec<&str> = duties.iter().map(Code::as_str).collect();
    let rows: Vec<TaskRow> = load!(
        conn,
        follow_ups::table
            .filter(follow_ups::council.eq(council.as_str()))
            .filter(follow_ups::case_id.is_null())
            .filter(follow_ups::sitting_id.is_null())
            .filter(follow_ups::kind.eq(FollowUpKind::Action.as_str()))
            .filter(follow_ups::code.eq_any(&codes))
            .filter(
                follow_ups::status.eq(TaskState::Open.as_str()).or(follow_ups::due_key.ge(since))
            )
            .order(follow_ups::id.asc())
            .select(TaskRow::as_select())
    )?;
    Ok(TaskRow::records(rows))
}

/// The day of the council's first record; `None` if it has none.
pub(super) async fn first_record_day(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<NaiveDate>, StoreError> {
    let rows: Vec<Moment> = load!(
        conn,
        audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            .filter(audit_events::document.is_not_null())
            .order(audit_events::seq.asc())
            .limit(1)
            .select(audit_events::occurred_at)
    )?;
    Ok(rows.into_iter().next().map(|at| local_day(at.utc())))
}

/// The day on which the council's present rules came into service.
pub(super) async fn activation_day(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<NaiveDate>, StoreError> {
    let last = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::operation.eq("activateRulebook"))
        .order(audit_events::seq.desc());
    let rows: Vec<Moment> = load!(conn, last.limit(1).select(audit_events::occurred_at))?;
    Ok(rows.into_iter().next().map(|at| local_day(at.utc())))
}
