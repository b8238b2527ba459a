//! Gives the administrator a task when the regular import from a case system has stopped, or has left out many children.

use chrono::NaiveDate;
use permanence_cases::syncs::{QUIET_AFTER, SyncState, Syncs};
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::tasks::{Closer, ComesBack, SERVER};
use permanence_core::weekly::long_date;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::Conn;
use serde_json::json;

use crate::tasks::engine::{self, Lock, own_work};
use crate::tasks::record::{RESTORE_SYNC, Verdict, WantedTask};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::actions_with_code;

/// The field of the task's details with the name of the system.
const SYSTEM: &str = "system";

/// Completes the tasks of the syncs that work again, and creates those of the others.
pub(super) async fn settle(context: &CouncilContext) -> Result<(), ServiceError> {
    let today = context.services.today();
    let council = &context.caller.council;
    let syncs = async |conn: &mut Conn| Syncs::load(conn, council, today).await;
    let tasks = async |conn: &mut Conn| actions_with_code(conn, council, RESTORE_SYNC).await;
    let (syncs, tasks) = context.read(async |conn, _| conn.both(syncs, tasks).await).await?;
    let failed = syncs.systems.iter().filter(|(_, state)| state.has_failed());
    let wanted: Vec<WantedTask> = failed.filter_map(|(name, it)| wanted(name, it, today)).collect();
    let mut plan = engine::plan(tasks, context.services.now());
    plan.want(&wanted, |_| Some(Verdict::Complete { on: today, by: SERVER.to_owned() }));
    engine::settle(own_work(context), Lock::Claims(today), plan.changes()).await.map(drop)
}

fn wanted(system: &str, state: &SyncState, today: NaiveDate) -> Option<WantedTask> {
    let fault = match state.has_stopped {
        true => format!("had sent no children since {}", long_date(state.last_day)),
        false => format!(
            "had not sent {} of its {} open cases for {QUIET_AFTER} days",
            state.left_out, state.cases
        ),
    };
    let description = format!(
        "On {}, the sync from {} {fault}, so the weekly list misses their later delays. Ask your IT service to check the job and its query. It must send every child, and a child who has left care once more. If staff are to keep the records here instead, ask them to end the data feed.",
        long_date(today),
        system.replace('_', " ")
    );
    let mut draft = Draft::own(RESTORE_SYNC, PANEL_ADMINISTRATOR, today)?.saying(description);
    draft.details.other.insert(SYSTEM.to_owned(), json!(system));
    // The weekly list goes on warning of old data, so one task for a stop is enough.
    let returns = if state.has_stopped { ComesBack::Never } else { ComesBack::AfterAWeek };
    let mut task = draft.wanted(Origin::default()).returning(returns);
    (task.ended_by, task.since) =
        (Some(Closer::Server), state.has_stopped.then_some(state.last_day));
    Some(task)
}
