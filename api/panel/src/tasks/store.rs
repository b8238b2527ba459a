//! Stores tasks: actions, letters, records, distribution and notices, with responsible roles and due dates.
//!
//! Table `follow_ups`. Lists are sorted by due date; tasks without one come last.

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use diesel::dsl::not;
use diesel::prelude::*;
use permanence_core::contract::code::{OTHER_ACTION, PANEL_ADMINISTRATOR};
use permanence_core::{Code, CouncilCode};
use permanence_service::rights::Role;
use permanence_store::ids::{BookingId, CaseId, DecisionId, SittingId, TaskId};
use permanence_store::keyset::after;
use permanence_store::of_cases::CASES;
use permanence_store::schema::follow_ups;
use permanence_store::{
    ALL_ROWS, CaseScope, Conn, Filters as _, Moment, Row as _, StoreError, Tx, among, load, on,
    page_by_id, row, within_scope,
};

use super::record::{
    ABOUT_TASKS, FollowUpKind, FollowUpStanding, TASKS, Task, TaskFilter, TaskState,
};

pub use permanence_core::tasks::NO_DAY;

row! {
    TaskRow(Task) in follow_ups {
        key { id }
        fields {
            kind, code, case_id, booking_id, sitting_id, decision_id, responsible_role, due_on,
            due_key, completed_on, completed_by, status, clauses, details, note, version,
            created_at, updated_at, assignee_id, remind_on,
        }
    }
    get task_get(TaskId);
    update task_update_in_txn;
    list task_list_of_decision(decision_id: DecisionId);
    list task_list_of_booking(booking_id: BookingId);
    of_cases task_list_of_cases(by id);
}

/// A page of a list of tasks.
#[derive(Debug, Clone, Copy)]
pub struct TaskPage<'a> {
    /// The due date and the id of the last task of the previous page.
    pub after: Option<&'a (NaiveDate, TaskId)>,
    pub limit: i64,
}

impl TaskPage<'_> {
    pub(crate) const ALL: Self = Self { after: None, limit: ALL_ROWS };
}

/// The task with this id, if [`task_list`] has it for this scope.
pub(super) async fn task_get_within(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    id: TaskId,
) -> Result<Option<Task>, StoreError> {
    use follow_ups::dsl;
    let rows: Vec<TaskRow> = load!(conn, {
        let mut query = dsl::follow_ups
            .filter(dsl::council.eq(council.as_str()))
            .filter(dsl::id.eq(id))
            .select(TaskRow::as_select())
            .into_boxed::<Db>();
        within_scope!(query, council, scope, case: dsl::case_id);
        query
    })?;
    Ok(TaskRow::records(rows).pop())
}

/// Lists the tasks with these codes that belong to these sittings.
pub(crate) async fn task_list_of_sittings(
    conn: &mut Conn,
    council: &CouncilCode,
    sittings: &[SittingId],
    codes: &[&str],
) -> Result<Vec<Task>, StoreError> {
    let rows: Vec<TaskRow> = load!(
        conn,
        follow_ups::table
            .filter(follow_ups::council.eq(council.as_str()))
            .filter(follow_ups::sitting_id.eq_any(sittings))
            .filter(follow_ups::code.eq_any(codes))
            .select(TaskRow::as_select())
    )?;
    Ok(TaskRow::records(rows))
}

pub async fn task_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    tasks: &[Task],
) -> Result<(), StoreError> {
    let rows: Vec<_> =
        tasks.iter().map(|task| TaskRow::insertion(council, task)).collect::<Result<_, _>>()?;
    if !rows.is_empty() {
        on!(tx, execute(diesel::insert_into(follow_ups::table).values(rows)))?;
    }
    Ok(())
}

/// Lists tasks of one kind within the scope, earliest due date first. Those without a case are only for callers
/// who may see all cases or attend the sitting.
pub async fn task_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    kind: FollowUpKind,
    filter: &TaskFilter,
    page: TaskPage<'_>,
) -> Result<Vec<Task>, StoreError> {
    task_list_of_kinds(conn, council, scope, &[kind], filter, page).await
}

pub(crate) async fn task_list_of_kinds(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    kinds: &[FollowUpKind],
    filter: &TaskFilter,
    page: TaskPage<'_>,
) -> Result<Vec<Task>, StoreError> {
    task_list_within(conn, council, Some(scope), kinds, filter, page).await
}

/// Lists tasks of these kinds within a scope. Without a scope, it lists the tasks that have no case.
pub(crate) async fn task_list_within(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: Option<&CaseScope>,
    kinds: &[FollowUpKind],
    filter: &TaskFilter,
    page: TaskPage<'_>,
) -> Result<Vec<Task>, StoreError> {
    use follow_ups::dsl;
    let kinds: Vec<&str> = kinds.iter().map(|kind| kind.as_str()).collect();
    let wanted = |standing: FollowUpStanding, state: TaskState| {
        Vec::from_iter(filter.status.contains(&standing).then(|| state.as_str()))
    };
    let whole: Vec<&str> = [
        wanted(FollowUpStanding::Open, TaskState::Open),
        wanted(FollowUpStanding::Completed, TaskState::Completed),
        wanted(FollowUpStanding::Cancelled, TaskState::Cancelled),
    ]
    .concat();
    let overdue = wanted(FollowUpStanding::Overdue, TaskState::Open);
    let late = wanted(FollowUpStanding::CompletedLate, TaskState::Completed);
    let in_time = wanted(FollowUpStanding::CompletedOnTime, TaskState::Completed);
    let is_divided = filter.status.len() > whole.len();
    let role: Vec<&str> = filter.role.iter().map(Code::as_str).collect();
    let code: Vec<&str> = filter.code.iter().map(Code::as_str).collect();
    let rows: Vec<TaskRow> = load!(conn, {
        let mut query = dsl::follow_ups
            .filter(dsl::council.eq(council.as_str()))
            .filter(among!(dsl::kind, &kinds))
            .order((dsl::due_key.asc(), dsl::id.asc()))
            .select(TaskRow::as_select())
            .limit(page.limit)
            .into_boxed::<Db>();
        if let Some(scope) = scope {
            within_scope!(query, council, scope, case: dsl::case_id);
        }
        query = query
            .filter_if(scope.is_none(), dsl::case_id.is_null())
            .filter_some(filter.case_id, |id| dsl::case_id.eq(id))
            .filter_some(filter.booking_id, |id| dsl::booking_id.eq(id))
            .filter_some(filter.sitting_id, |id| dsl::sitting_id.eq(id))
            .filter_some(filter.decision_id, |id| dsl::decision_id.eq(id))
            .filter_some(filter.only_cases.as_ref(), |ids| {
                dsl::case_id.eq_any(ids).or(dsl::case_id.is_null())
            });
        if is_divided {
            let due = dsl::due_key.nullable();
            query = query.filter(
                dsl::status
                    .eq_any(&whole)
                    .or(dsl::status.eq_any(&overdue).and(dsl::due_key.lt(filter.today)))
                    .or(dsl::status.eq_any(&late).and(dsl::completed_on.gt(due)))
                    .or(dsl::status.eq_any(&in_time).and(dsl::completed_on.le(due))),
            );
        } else if !whole.is_empty() {
            query = query.filter(dsl::status.eq_any(&whole));
        }
        query = query.filter_some(filter.assignee, |id| dsl::assignee_id.eq(id));
        if let Some(whose) = &filter.whose {
            let roles: Vec<&str> = whose.roles.iter().map(Code::as_str).collect();
            let own = dsl::assignee_id.eq(whose.person);
            // A standalone task stays with its role even if it is assigned, because the assignee may be unable to see its case.
            let alone = dsl::code
                .eq(OTHER_ACTION)
                .and(dsl::booking_id.is_null())
                .and(dsl::decision_id.is_null());
            let free = dsl::assignee_id.is_null().or(alone);
            // The administrator sends a notice; its role is only the recipient.
            // A notice about another task belongs to that role itself.
            let to_send =
                dsl::kind.eq(FollowUpKind::Notice.as_str()).and(dsl::code.ne_all(ABOUT_TASKS));
            if roles.contains(&PANEL_ADMINISTRATOR) {
                let users: Vec<&str> = Role::ALL.iter().map(|role| role.as_str()).collect();
                let of_no_user =
                    dsl::responsible_role.is_null().or(dsl::responsible_role.ne_all(users));
                let by_role = dsl::responsible_role
                    .eq_any(roles)
                    .or(of_no_user)
                    .or(to_send)
                    .or(alone.and(dsl::case_id.is_null()));
                query = query.filter(own.or(free.and(by_role)));
            } else {
                let by_role = dsl::responsible_role.eq_any(roles).and(not(to_send));
                query = query.filter(own.or(free.and(by_role)));
            }
        }
        query
            .filter_if(!role.is_empty(), dsl::responsible_role.eq_any(&role))
            .filter_if(!code.is_empty(), dsl::code.eq_any(&code))
            .filter_some(filter.overdue_on, |day| dsl::status.eq("open").and(dsl::due_key.lt(day)))
            .filter_some(page.after, |(day, id)| after((dsl::due_key, dsl::id), (day, id)))
    })?;
    Ok(TaskRow::records(rows))
}

/// The actions of those of these cases that are within the scope, if they are open or were closed on or after a day.
/// Those of one case have the earliest due date first.
pub async fn recent_actions_of_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    ids: &[CaseId],
    closed_from: NaiveDate,
) -> Result<Vec<Task>, StoreError> {
    use follow_ups::dsl;
    let changed_from = closed_from.and_time(NaiveTime::MIN).and_utc();
    let mut all = Vec::new();
    for ids in ids.chunks(CASES) {
        let rows: Vec<TaskRow> = load!(conn, {
            let mut query = dsl::follow_ups
                .filter(dsl::council.eq(council.as_str()))
                .filter(dsl::case_id.eq_any(ids))
                .filter(dsl::kind.eq(FollowUpKind::Action.as_str()))
                .filter(
                    dsl::status
                        .eq(TaskState::Open.as_str())
                        .or(dsl::completed_on.ge(closed_from))
                        .or(dsl::status
                            .eq(TaskState::Cancelled.as_str())
                            .and(dsl::updated_at.ge(Moment::new(changed_from)))),
                )
                .order((dsl::due_key.asc(), dsl::id.asc()))
                .select(TaskRow::as_select())
                .into_boxed::<Db>();
            within_scope!(query, council, scope, case: dsl::case_id);
            query
        })?;
        all.extend(TaskRow::records(rows));
    }
    Ok(all)
}

/// The tasks in a scope that changed from a time on, if they are cancelled, or someone asked for them.
pub(super) async fn asked_or_cancelled_since(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    from: DateTime<Utc>,
) -> Result<Vec<Task>, StoreError> {
    use follow_ups::dsl;
    let rows: Vec<TaskRow> = load!(conn, {
        let mut query = dsl::follow_ups
            .filter(dsl::council.eq(council.as_str()))
            .filter(dsl::kind.eq_any(TASKS.map(FollowUpKind::as_str)))
            .filter(dsl::code.eq(OTHER_ACTION).or(dsl::status.eq(TaskState::Cancelled.as_str())))
            .filter(dsl::updated_at.ge(Moment::new(from)))
            .select(TaskRow::as_select())
            .into_boxed::<Db>();
        within_scope!(query, council, scope, case: dsl::case_id);
        query
    })?;
    Ok(TaskRow::records(rows))
}

/// All actions of the council with this code.
pub(crate) async fn actions_with_code(
    conn: &mut Conn,
    council: &CouncilCode,
    code: &str,
) -> Result<Vec<Task>, StoreError> {
    let code = Code::new(code).into_iter().collect();
    let (filter, all) = (TaskFilter { code, ..TaskFilter::default() }, CaseScope::all());
    task_list(conn, council, &all, FollowUpKind::Action, &filter, TaskPage::ALL).await
}

/// Lists the open tasks whose reminder is due. Only the filter's cases, booking, sitting and decision are used.
pub async fn task_list_to_remind(
    conn: &mut Conn,
    council: &CouncilCode,
    about: &TaskFilter,
    as_of: NaiveDate,
    last: Option<TaskId>,
    limit: i64,
) -> Result<Vec<Task>, StoreError> {
    let rows: Vec<TaskRow> = load!(
        conn,
        page_by_id!(follow_ups, TaskRow, council, last, limit)
            .filter(follow_ups::remind_on.le(as_of))
            .filter(follow_ups::status.eq("open"))
            .filter_some(about.case_id, |id| follow_ups::case_id.eq(id))
            .filter_some(about.booking_id, |id| follow_ups::booking_id.eq(id))
            .filter_some(about.sitting_id, |id| follow_ups::sitting_id.eq(id))
            .filter_some(about.decision_id, |id| follow_ups::decision_id.eq(id))
            .filter_some(about.only_cases.as_ref(), |ids| {
                follow_ups::case_id.eq_any(ids).or(follow_ups::case_id.is_null())
            })
    )?;
    Ok(TaskRow::records(rows))
}

/// Lists tasks with this note that are still in their first version.
pub(crate) async fn task_list_first_versions(
    conn: &mut Conn,
    council: &CouncilCode,
    kind: FollowUpKind,
    note: &str,
    limit: i64,
) -> Result<Vec<Task>, StoreError> {
    let rows: Vec<TaskRow> = load!(
        conn,
        follow_ups::table
            .filter(follow_ups::council.eq(council.as_str()))
            .filter(follow_ups::kind.eq(kind.as_str()))
            .filter(follow_ups::note.eq(note))
            .filter(follow_ups::version.eq(1))
            .order(follow_ups::id.asc())
            .select(TaskRow::as_select())
            .limit(limit)
    )?;
    Ok(TaskRow::records(rows))
}

pub(crate) async fn task_list_of_decisions(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[DecisionId],
) -> Result<Vec<Task>, StoreError> {
    let of_council = follow_ups::table.filter(follow_ups::council.eq(council.as_str()));
    let named = of_council.filter(follow_ups::decision_id.eq_any(ids));
    load!(conn, named.select(TaskRow::as_select())).map(TaskRow::records)
}

pub(crate) async fn task_list_by_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[TaskId],
) -> Result<Vec<Task>, StoreError> {
    let of_council = follow_ups::table.filter(follow_ups::council.eq(council.as_str()));
    let named = of_council.filter(follow_ups::id.eq_any(ids));
    load!(conn, named.select(TaskRow::as_select())).map(TaskRow::records)
}

/// The open tasks that have neither a due date nor a reminder.
pub(crate) async fn task_list_undated(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<Task>, StoreError> {
    use follow_ups::dsl;
    let open = dsl::follow_ups
        .filter(dsl::council.eq(council.as_str()))
        .filter(dsl::kind.eq_any(TASKS.map(FollowUpKind::as_str)))
        .filter(dsl::status.eq(TaskState::Open.as_str()))
        .filter(dsl::due_key.eq(NO_DAY))
        .filter(dsl::remind_on.is_null());
    load!(conn, open.select(TaskRow::as_select())).map(TaskRow::records)
}
