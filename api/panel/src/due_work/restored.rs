//! Gives the head of service a task after the database was restored from a backup, because recent restrictions and holds may have been lost.
//!
//! The task also lists the protections that were put back from the destruction log, a file outside the database.
//! That file can be as old as the backup, so every restore creates the task.
//! Restores and put-back protections are both read from the audit log, and the task stores the position of the last event that it covers.

use chrono::{DateTime, TimeDelta, Utc};
use itertools::Itertools as _;
use permanence_cases::protections::access::service::RESTRICT;
use permanence_cases::protections::returned::{APPLY_LOG, LOG_ACTOR};
use permanence_core::calendar::london;
use permanence_core::tasks::ComesBack;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::Conn;
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::recovery::RECOVER;
use permanence_store::audit::{AuditFilter, audit_list};
use serde_json::json;

use crate::tasks::engine::{self, Lock, own_work};
use crate::tasks::record::{CHECK_RESTORED, TaskState};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::actions_with_code;

/// The field of the task's details with the time of the last audit event in the restored backup.
const RESTORED_TO: &str = "restoredTo";
/// Older events create no task, so that an upgrade does not report past restores.
const NEWS_FOR: TimeDelta = TimeDelta::days(14);
const MAX_EVENTS: i64 = 1_000;

const PUT_BACK: &str = "The server has put back restrictions, exclusions, holds or revocations that this database lacked. A restore lost them, or someone tried them on a copy. Check the cases that this task lists and the council's holds, and lift any that is wrong.";

/// Creates the task, or adds the latest events to the open one.
///
/// `has_recovered` says that the server has not run since the last restore. That restore is then reported however old it is.
pub async fn settle(context: &CouncilContext, has_recovered: bool) -> Result<(), ServiceError> {
    let (council, now) = (&context.caller.council, context.services.now());
    let tasks = async |conn: &mut Conn| actions_with_code(conn, council, CHECK_RESTORED).await;
    let tasks = context.services.store.read(tasks).await?;
    let with_status =
        |is_open: bool| tasks.iter().filter(move |it| (it.status == TaskState::Open) == is_open);
    let position = |is_open| with_status(is_open).filter_map(|it| it.details.position).max();
    let (checked, asked) = (position(false), position(true));
    let is_recent = |it: &AuditEvent| it.occurred_at + NEWS_FOR > now;

    let mut changes = latest(context, Some(LOG_ACTOR), &[APPLY_LOG, RESTRICT]).await?;
    changes.retain(|it| Some(it.seq) > checked && (Some(it.seq) <= asked || is_recent(it)));
    let mut restores = latest(context, None, &[RECOVER]).await?;
    let unserved = restores.first().map(|it| it.seq).filter(|_| has_recovered);
    restores.retain(|it| {
        Some(it.seq) > checked.max(asked) && (Some(it.seq) == unserved || is_recent(it))
    });
    let last = changes.iter().chain(&restores).map(|it| it.seq).max();
    let today = context.services.today();
    let draft = Draft::own(CHECK_RESTORED, Role::HeadOfService.as_str(), today);
    let Some((last, mut draft)) = last.filter(|it| Some(*it) > asked).zip(draft) else {
        return Ok(());
    };

    let mut times: Vec<DateTime<Utc>> = with_status(true)
        .filter_map(|it| it.details.other.get(RESTORED_TO)?.as_str()?.parse().ok())
        .collect();
    for restore in &restores {
        times.push(restored_to(context, restore).await?);
    }
    let time = times.into_iter().min();
    let cases = changes.iter().filter_map(|it| it.case_id).unique().collect_vec();
    draft.details.position = Some(last);
    draft.details.other.insert("caseIds".to_owned(), json!(cases));
    draft.details.other.extend(time.map(|time| (RESTORED_TO.to_owned(), json!(time))));
    let draft = draft.saying(text(time, !changes.is_empty()));
    let mut wanted = draft.wanted(Origin::default()).returning(ComesBack::AtOnce);
    wanted.updates_details = true;
    let mut plan = engine::plan(tasks, now);
    plan.want(&[wanted], |_| None);
    engine::settle(own_work(context), Lock::Claims(today), plan.changes()).await.map(drop)
}

/// The council's events of these operations, newest first.
async fn latest(
    context: &CouncilContext,
    actor: Option<&str>,
    operations: &[&str],
) -> Result<Vec<AuditEvent>, ServiceError> {
    let filter = AuditFilter {
        actor: actor.map(str::to_owned),
        operations: operations.iter().map(|it| (*it).to_owned()).collect(),
        ..AuditFilter::default()
    };
    let council = &context.caller.council;
    let read =
        async |conn: &mut Conn| audit_list(conn, council, &filter, None, true, MAX_EVENTS).await;
    Ok(context.services.store.read(read).await?)
}

/// The time of the last event before a restore. Anything later may be lost.
async fn restored_to(
    context: &CouncilContext,
    restore: &AuditEvent,
) -> Result<DateTime<Utc>, ServiceError> {
    let (council, all) = (&context.caller.council, AuditFilter::default());
    let read =
        async |conn: &mut Conn| audit_list(conn, council, &all, Some(restore.seq), true, 1).await;
    let kept = context.services.store.read(read).await?;
    Ok(kept.first().unwrap_or(restore).occurred_at)
}

fn text(restored_to: Option<DateTime<Utc>>, has_changes: bool) -> String {
    let restored = restored_to.map(|time| {
        format!(
            "The database was restored from a backup or after a fault, to its state of {}. Later changes may be lost. Ask staff about each restriction, exclusion, hold and redaction since then, and repeat any that is missing.",
            london::local(time).format("%-d %B %Y at %H:%M")
        )
    });
    [restored.as_deref(), has_changes.then_some(PUT_BACK), Some("Then complete this task.")]
        .into_iter()
        .flatten()
        .join(" ")
}
