//! Gives the administrator a task when sending email has failed for a day, and completes it when sending works again.

use chrono::{DateTime, NaiveDate, TimeDelta, Utc};
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::tasks::{ComesBack, SERVER};
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use serde_json::json;

use super::store::{job_run_details, job_runs_delete_in_txn};
use crate::tasks::engine::{self, Lock};
use crate::tasks::record::{JobRun, Verdict, WantedTask};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::{NO_DAY, actions_with_code};
use crate::tasks::store_job_runs::job_run_claim_in_txn;

/// Code of the task.
/// It is also the name of the row in `job_runs` that stores the start of an outage until the task is created.
pub const RESTORE_MAIL: &str = "restore_mail";

const TASK_AFTER: TimeDelta = TimeDelta::days(1);

/// Records the result of one round of sending.
/// Only an accepted message ends an outage, because a round can also be empty when its messages have expired.
pub async fn settle(
    context: &CouncilContext,
    has_failed: bool,
    accepted: usize,
) -> Result<(), ServiceError> {
    let (work, today) = (context.work(), context.services.today());
    work.write(async move |unit| {
        if accepted > 0 && !has_failed {
            return end_wait_in_txn(unit, None, today).await;
        }
        let run = job_run_details(unit.tx, unit.council, &[RESTORE_MAIL.to_owned()]).await?.pop();
        if let Some((_, since)) = run {
            let since: DateTime<Utc> = serde_json::from_value(since).map_err(StoreError::from)?;
            if unit.now - since >= TASK_AFTER {
                end_wait_in_txn(unit, wanted(local_day(since), today), today).await?;
            }
        } else if has_failed {
            let run = JobRun {
                job: RESTORE_MAIL.to_owned(),
                subject: String::new(),
                due_on: NO_DAY,
                as_of: today,
                ran_at: unit.now,
                outcome: "done",
                details: json!(unit.now),
            };
            job_run_claim_in_txn(unit.tx, unit.council, &run).await?;
        }
        Ok(())
    })
    .await
}

/// Deletes the stored start of the outage, and creates the `wanted` task.
/// With `None`, mail works again and the open task is completed.
async fn end_wait_in_txn(
    unit: &mut Unit<'_>,
    wanted: Option<WantedTask>,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    job_runs_delete_in_txn(unit.tx, unit.council, RESTORE_MAIL).await?;
    let stored = actions_with_code(unit.tx, unit.council, RESTORE_MAIL).await?;
    let mut plan = engine::plan(stored, unit.now);
    plan.want(wanted.as_slice(), |_| Some(Verdict::Complete { on: today, by: SERVER.to_owned() }));
    engine::settle_in_txn(unit, Lock::Mail, plan.changes()).await.map(drop)
}

fn wanted(since: NaiveDate, today: NaiveDate) -> Option<WantedTask> {
    let description = format!(
        "Emails could not be sent since {}. Ask your IT service to check the mail server. Until it works again, send urgent invitations and notices yourself.",
        since.format("%-d %B %Y")
    );
    let draft = Draft::own(RESTORE_MAIL, PANEL_ADMINISTRATOR, today)?;
    // If a user completes the task and mail still fails a day later, the task comes back.
    Some(draft.saying(description).wanted(Origin::default()).returning(ComesBack::AtOnce))
}
