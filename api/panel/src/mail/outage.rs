//! The administrator's task when the mail server has failed for a day.

use chrono::{DateTime, NaiveDate, TimeDelta, Utc};
use permanence_core::Code;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::{ALL_ROWS, CaseScope, StoreError};
use serde_json::json;

use super::store::{job_run_details, job_runs_delete_in_txn};
use crate::follow_ups::completion::Completion;
use crate::follow_ups::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding, JobRun};
use crate::follow_ups::service::{Draft, Origin, create_in_txn};
use crate::follow_ups::store::{NO_DAY, follow_up_list};
use crate::follow_ups::store_job_runs::job_run_claim_in_txn;

/// Code of the task, and name of the run that has the start of an outage until it becomes that task.
pub const RESTORE_MAIL: &str = "restore_mail";

const TASK_AFTER: TimeDelta = TimeDelta::days(1);

/// Records the result of a round. One in which nothing was accepted does not end an outage: its messages may have lapsed.
pub async fn settle(
    context: &CouncilContext,
    has_failed: bool,
    accepted: usize,
) -> Result<(), ServiceError> {
    let (work, today) = (context.work(), context.services.today());
    work.write(async move |unit| {
        if accepted > 0 && !has_failed {
            for task in end_wait_in_txn(unit).await? {
                Completion::default().store_in_txn(unit, task, today).await?;
            }
            return Ok(());
        }
        let run = job_run_details(unit.tx, unit.council, &[RESTORE_MAIL.to_owned()]).await?.pop();
        if let Some((_, since)) = run {
            let since: DateTime<Utc> = serde_json::from_value(since).map_err(StoreError::from)?;
            if unit.now - since >= TASK_AFTER && end_wait_in_txn(unit).await?.is_empty() {
                let drafts = draft(local_day(since), today).into_iter().collect();
                create_in_txn(unit, Origin::default(), drafts).await?;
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

/// Forgets the start of the outage, and returns the open tasks.
async fn end_wait_in_txn(unit: &mut Unit<'_>) -> Result<Vec<FollowUp>, StoreError> {
    job_runs_delete_in_txn(unit.tx, unit.council, RESTORE_MAIL).await?;
    let (code, status) =
        (Code::new(RESTORE_MAIL).into_iter().collect(), vec![FollowUpStanding::Open]);
    let open = FollowUpFilter { code, status, ..FollowUpFilter::default() };
    let (scope, kind) = (CaseScope::all(), FollowUpKind::Action);
    follow_up_list(unit.tx, unit.council, &scope, kind, &open, (None, ALL_ROWS)).await
}

fn draft(since: NaiveDate, today: NaiveDate) -> Option<Draft> {
    let description = format!(
        "Emails could not be sent since {}. Ask your IT service to check the mail server. Until it works again, send urgent invitations and notices yourself.",
        since.format("%-d %B %Y")
    );
    let draft = Draft::own(RESTORE_MAIL, PANEL_ADMINISTRATOR, today)?;
    Some(draft.with(|details| details.description = Some(Some(description))))
}
