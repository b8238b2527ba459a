//! Stores the tasks that the server creates, updates and closes by itself.
//! Callers build a `Plan` of the tasks that should exist, and this module writes the difference from the stored ones.
//! Apart from users, nothing else creates or changes a task.
//!
//! Due work calls [`settle`].
//! An operation whose change starts or ends tasks calls one of the other functions in its own transaction, so that its response has them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::store::case_lock_in_txn;
use permanence_core::Code;
use permanence_core::contract::record::RecordKind;
use permanence_core::tasks::Closer;
use permanence_core::tasks::of_booking::leave_sitting;
use permanence_service::records::RecordIds;
use permanence_service::{Caller, CouncilContext, ServiceError, Unit, Work};
use permanence_store::CaseScope;
use permanence_store::ids::{BookingId, CaseId, DecisionId, SittingId, TaskId};
use serde_json::json;

use super::minutes_steps::MinutesProgress;
use super::record::note_mention;
use super::record::{
    ABOUT_TASKS, Cause, FollowUpKind, FollowUpStanding, JobRun, OVERDUE, Plan, Task, TaskFilter,
    Verdict,
};
use super::service::{Draft, Origin};
use super::siblings::complete_twins_in_txn;
use super::store::{
    TaskPage, task_create_in_txn, task_list, task_list_of_booking, task_list_of_cases,
    task_list_of_decision,
};
use super::store_job_runs::job_run_claim_in_txn;
use crate::bookings::record::Booking;
use crate::sittings::store::sitting_lock_in_txn;

pub(crate) type Changes = permanence_core::tasks::Changes<RecordIds>;

/// How two requests or servers are kept from creating one task twice.
#[derive(Clone)]
pub(crate) enum Lock {
    /// Locks this case, and checks that its tasks are still those in the plan.
    Case(CaseId),
    /// Locks the sitting, and checks that its minutes are still in this state.
    Minutes(SittingId, MinutesProgress),
    /// Claims each new task in `job_runs` for this day, and skips those that are claimed already.
    Claims(NaiveDate),
    /// Needs no lock, because only the one server that sends the council's mail makes such a plan.
    Mail,
}

/// What a run of due work has planned and written.
#[derive(Debug, Default)]
pub(crate) struct Tally {
    /// Whether any plan differed from the stored tasks, even if it could not be written.
    pub(crate) had_changes: bool,
    /// Number of new tasks.
    pub(crate) created: usize,
}

impl Tally {
    /// Writes a plan with [`settle`], and counts the result.
    pub(crate) async fn settle(
        &mut self,
        context: &CouncilContext,
        lock: Lock,
        plan: Plan,
    ) -> Result<(), ServiceError> {
        let changes = plan.changes();
        self.had_changes |= !changes.is_empty();
        self.created += settle(own_work(context), lock, changes).await?;
        Ok(())
    }
}

/// Starts a plan from the tasks that are stored.
pub(crate) fn plan(stored: impl IntoIterator<Item = Task>, now: DateTime<Utc>) -> Plan {
    Plan::new(stored, now, TaskId::generate)
}

/// A transaction of the server itself, for the request of this context.
pub(crate) fn own_work(context: &CouncilContext) -> Work {
    let request_id = context.caller.request_id.clone();
    context.services.work(&Caller { request_id, ..Caller::of_jobs(&context.caller.council) })
}

/// Writes the changes in one transaction, and returns the number of new tasks. If another request was faster, it writes nothing,
/// and the next one looks again.
pub(crate) async fn settle(
    work: Work,
    lock: Lock,
    changes: Changes,
) -> Result<usize, ServiceError> {
    if changes.is_empty() {
        return Ok(0);
    }
    match work.write(async move |unit| settle_in_txn(unit, lock, changes).await).await {
        Err(ServiceError::Stale | ServiceError::Busy(_)) => Ok(0),
        other => other,
    }
}

/// As [`settle`], in an open transaction. It fails with `Stale` if the plan is out of date.
pub(crate) async fn settle_in_txn(
    unit: &mut Unit<'_>,
    lock: Lock,
    mut changes: Changes,
) -> Result<usize, ServiceError> {
    let is_current = match &lock {
        Lock::Case(id) => {
            case_lock_in_txn(unit.tx, unit.council, *id).await?;
            let stored = task_list_of_cases(unit.tx, unit.council, &[*id]).await?;
            stored == changes.stored
        }
        Lock::Minutes(id, seen) => {
            sitting_lock_in_txn(unit.tx, unit.council, *id).await?;
            MinutesProgress::load(unit.tx, unit.council, *id).await? == *seen
        }
        Lock::Claims(as_of) => {
            for task in std::mem::take(&mut changes.new) {
                let run = claim(&task, *as_of, unit.now);
                if job_run_claim_in_txn(unit.tx, unit.council, &run).await? {
                    changes.new.push(task);
                }
            }
            true
        }
        Lock::Mail => true,
    };
    if !is_current {
        return Err(ServiceError::Stale);
    }
    let closed = closed_by(&changes);
    let new = write_in_txn(unit, changes, None).await?;
    for task in closed {
        match lock {
            // A task that a joint letter completed is not passed on to siblings, because the letter completed theirs too.
            Lock::Case(_) if task.closer() == Some(Closer::Record(RecordKind::FollowUp)) => {}
            Lock::Case(_) => complete_twins_in_txn(unit, &task).await?,
            _ => end_notices_in_txn(unit, &task).await?,
        }
    }
    Ok(new.len())
}

/// Creates the tasks whose cause arises in this transaction, such as those of a new decision.
pub(crate) async fn add_in_txn(
    unit: &mut Unit<'_>,
    origin: Origin,
    drafts: impl IntoIterator<Item = Draft>,
) -> Result<Vec<Task>, ServiceError> {
    let mut plan = plan([], unit.now);
    plan.add(drafts.into_iter().map(|it| it.wanted(origin)));
    store_in_txn(unit, plan, None).await
}

/// Plans all tasks of a booking, and returns the new ones.
pub(crate) async fn of_booking_in_txn(
    unit: &mut Unit<'_>,
    id: BookingId,
    decide: impl FnOnce(&mut Plan),
) -> Result<Vec<Task>, ServiceError> {
    let mut plan = plan(task_list_of_booking(unit.tx, unit.council, id).await?, unit.now);
    decide(&mut plan);
    store_in_txn(unit, plan, None).await
}

/// Cancels the notices about a booking on a sitting that it leaves.
pub(crate) async fn leave_sitting_in_txn(
    unit: &mut Unit<'_>,
    booking: &Booking,
    because: &str,
) -> Result<(), ServiceError> {
    of_booking_in_txn(unit, booking.id, |plan| leave_sitting(plan, booking, because))
        .await
        .map(drop)
}

/// Plans all tasks of a decision.
pub(crate) async fn of_decision_in_txn(
    unit: &mut Unit<'_>,
    id: DecisionId,
    decide: impl FnOnce(&mut Plan),
) -> Result<(), ServiceError> {
    let mut plan = plan(task_list_of_decision(unit.tx, unit.council, id).await?, unit.now);
    decide(&mut plan);
    store_in_txn(unit, plan, None).await.map(drop)
}

/// Applies a verdict to some tasks. `why` is the reason in their history.
pub(crate) async fn apply_in_txn(
    unit: &mut Unit<'_>,
    tasks: impl IntoIterator<Item = Task>,
    verdict: Verdict,
    why: Option<String>,
) -> Result<(), ServiceError> {
    let mut plan = plan(tasks, unit.now);
    plan.judge(|_, _| [verdict.clone()]);
    let changes = plan.changes();
    let closed = closed_by(&changes);
    write_in_txn(unit, changes, why).await?;
    for task in closed {
        end_notices_in_txn(unit, &task).await?;
    }
    Ok(())
}

/// Stores a plan, and returns the new tasks. The plan must include the notices about its tasks, or they would stay open.
pub(crate) async fn store_in_txn(
    unit: &mut Unit<'_>,
    plan: Plan,
    why: Option<String>,
) -> Result<Vec<Task>, ServiceError> {
    write_in_txn(unit, plan.changes(), why).await
}

/// Cancels the notices that a closed task is due, overdue or escalated.
pub(crate) async fn end_notices_in_txn(
    unit: &mut Unit<'_>,
    closed: &Task,
) -> Result<(), ServiceError> {
    if closed.kind == FollowUpKind::Notice && closed.remind_on.is_none() {
        return Ok(());
    }
    let filter = TaskFilter {
        case_id: closed.case_id,
        booking_id: closed.booking_id,
        sitting_id: closed.sitting_id,
        decision_id: closed.decision_id,
        status: vec![FollowUpStanding::Open],
        code: ABOUT_TASKS.into_iter().filter_map(|code| Code::new(code).ok()).collect(),
        ..TaskFilter::default()
    };
    let (all, page) = (CaseScope::all(), TaskPage::ALL);
    let open = task_list(unit.tx, unit.council, &all, FollowUpKind::Notice, &filter, page).await?;
    let others = open.into_iter().filter(|it| it.id != closed.id);
    store_in_txn(unit, plan(others.chain([closed.clone()]), unit.now), None).await.map(drop)
}

async fn write_in_txn(
    unit: &mut Unit<'_>,
    changes: Changes,
    why: Option<String>,
) -> Result<Vec<Task>, ServiceError> {
    for (task, _) in changes.changed {
        unit.update(task, why.clone()).await?;
    }
    let at = unit.now;
    let dated = |task: Task| Task { created_at: at, updated_at: at, ..task };
    let mut new: Vec<Task> = changes.new.into_iter().map(dated).collect();
    new.iter_mut().for_each(note_mention);
    task_create_in_txn(unit.tx, unit.council, &new).await?;
    for task in &new {
        unit.audit(task, None)?;
    }
    Ok(new)
}

fn closed_by(changes: &Changes) -> Vec<Task> {
    let closed = changes.changed.iter().filter(|(task, was_open)| *was_open && !task.is_open());
    closed.map(|(task, _)| task.clone()).collect()
}

/// The row in `job_runs` that claims a task.
/// Its key must stay as in the stored claims, or notices would repeat after an upgrade.
fn claim(task: &Task, as_of: NaiveDate, ran_at: DateTime<Utc>) -> JobRun {
    let (code, about) = (task.code.to_string(), &task.details);
    let run = |job: &str, subject: String, due_on: NaiveDate| {
        let job = job.to_owned();
        JobRun { job, subject, due_on, as_of, ran_at, outcome: "done", details: json!({}) }
    };
    match task.cause() {
        Cause::Task(id) => {
            let late_on = about.due_on.filter(|_| task.code == *OVERDUE);
            let subject = format!("{}:{id}", about.kind.map_or("", FollowUpKind::as_str));
            let details = json!({ "followUpId": id });
            JobRun { details, ..run(&code, subject, late_on.unwrap_or(task.due_key)) }
        }
        Cause::Period(_) => run("duty", code, task.due_key),
        Cause::Subject(subject) => run(&code, subject, as_of),
        // A second restore on one day needs its own task.
        _ => run(&code, about.position.map_or_else(String::new, |it| it.to_string()), as_of),
    }
}
