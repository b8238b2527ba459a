//! The administrator's task when a sync has stopped, or leaves out too many children for a question about each.

use chrono::{Days, NaiveDate};
use permanence_cases::syncs::{QUIET_AFTER, SyncState, Syncs};
use permanence_core::Code;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::weekly::long_date;
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::{ALL_ROWS, CaseScope, Conn, StoreError};
use serde_json::{Value, json};

use super::own_work;
use crate::follow_ups::completion::Completion;
use crate::follow_ups::record::{
    FollowUp, FollowUpFilter, FollowUpKind, FollowUpState, JobRun, RESTORE_SYNC,
};
use crate::follow_ups::service::{Draft, Origin, create_in_txn};
use crate::follow_ups::store::follow_up_list;
use crate::follow_ups::store_job_runs::job_run_claim_in_txn;

/// The field of the task's details with the name of the system.
const SYSTEM: &str = "system";

/// A task that a user has closed comes back after this time, while its sync runs and leaves children out.
const A_WEEK: Days = Days::new(7);

/// Completes the tasks of the syncs that work again, and creates those of the others.
pub(super) async fn settle(context: &CouncilContext) -> Result<(), ServiceError> {
    let today = context.services.today();
    let council = &context.caller.council;
    let syncs = async |conn: &mut Conn| Syncs::load(conn, council, today).await;
    let tasks = async |conn: &mut Conn| {
        let code = Code::new(RESTORE_SYNC).into_iter().collect();
        let (filter, scope) =
            (FollowUpFilter { code, ..FollowUpFilter::default() }, CaseScope::all());
        follow_up_list(conn, council, &scope, FollowUpKind::Action, &filter, (None, ALL_ROWS)).await
    };
    let read = context.read(async |conn, _| Ok::<_, StoreError>(conn.both(syncs, tasks).await?));
    let (Syncs { systems: mut failed, .. }, tasks) = read.await?;
    failed.retain(|_, state| state.has_failed());
    for task in &tasks {
        let system = task.details.get(SYSTEM).and_then(Value::as_str).unwrap_or_default();
        if task.status == FollowUpState::Open && !failed.contains_key(system) {
            let task = task.clone();
            let done = own_work(context).write(async move |unit| {
                Completion::default().store_in_txn(unit, task, today).await
            });
            match done.await {
                // Another request has completed it.
                Ok(_) | Err(ServiceError::Stale) => {}
                Err(other) => return Err(other),
            }
        }
    }
    for (system, state) in failed {
        let mut own =
            tasks.iter().filter(|it| it.details.get(SYSTEM).is_some_and(|it| *it == system));
        if !own.any(|task| covers(task, &state, today)) {
            own_work(context)
                .write(async move |unit| create_once_in_txn(unit, &system, &state, today).await)
                .await?;
        }
    }
    Ok(())
}

/// Whether a task is open, or a user has closed it for this failure. A council may have stopped a sync on purpose.
fn covers(task: &FollowUp, state: &SyncState, today: NaiveDate) -> bool {
    let closed_on = local_day(task.updated_at);
    let is_by_server = task.completed_by.as_deref() == Some(permanence_service::JOBS_ACTOR);
    match task.status {
        FollowUpState::Open => true,
        _ if is_by_server => false,
        _ if state.has_stopped => closed_on >= state.last_day,
        _ => closed_on.checked_add_days(A_WEEK) > Some(today),
    }
}

async fn create_once_in_txn(
    unit: &mut Unit<'_>,
    system: &str,
    state: &SyncState,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    let run = JobRun {
        job: RESTORE_SYNC.to_owned(),
        subject: system.to_owned(),
        due_on: today,
        as_of: today,
        ran_at: unit.now,
        outcome: "done",
        details: json!({}),
    };
    if job_run_claim_in_txn(unit.tx, unit.council, &run).await? {
        let drafts = draft(system, state, today).into_iter().collect();
        create_in_txn(unit, Origin::default(), drafts).await?;
    }
    Ok(())
}

fn draft(system: &str, state: &SyncState, today: NaiveDate) -> Option<Draft> {
    let fault = match state.has_stopped {
        true => format!("had sent no children since {}", long_date(state.last_day)),
        false => format!(
            "had not sent {} of its {} open cases for {QUIET_AFTER} days",
            state.left_out, state.cases
        ),
    };
    let description = format!(
        "On {}, the sync from {system} {fault}, so the weekly list misses their later delays. Ask your IT service to check the job and its query. It must send every child, and a child who has left care once more. If you no longer use this sync, complete this task.",
        long_date(today)
    );
    let draft = Draft::own(RESTORE_SYNC, PANEL_ADMINISTRATOR, today)?;
    let mut draft = draft.with(|details| details.description = Some(Some(description)));
    draft.details.insert(SYSTEM.to_owned(), json!(system));
    Some(draft)
}
