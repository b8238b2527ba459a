//! Brings the follow-ups of children into agreement with their records.
//!
//! Each step looks at the records as they are, and not at what changed. So corrections, withdrawals and imports need no code
//! of their own, and the result does not depend on the order of requests.

mod access;
mod caused;
mod completion;
mod file;
mod occasions;
mod oversight;
mod papers;
mod sealing;
mod verdict;
mod waiting;

use std::sync::Arc;

use caused::Returns;
use file::{File, Shared};
use permanence_cases::retention::sealing::seal;
use permanence_cases::store::case_lock_in_txn;
use permanence_core::care::Timeline;
use permanence_core::contract::code::task::ALLOCATE_WORKER;
use permanence_core::contract::record::RecordKind;
use permanence_service::audit::kinds::Cache;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;
use verdict::Records;

use super::memory::PerCase;
use super::own_work;
use super::store::case_ids;
use crate::follow_ups::owner::Staff;
use crate::follow_ups::record::{ABOUT_ACCESS, FollowUp};
use crate::follow_ups::siblings::complete_twins_in_txn;
use crate::follow_ups::store::{follow_up_create_in_txn, follow_up_list_of_cases};

const LOG_TARGET: &str = "permanence_api::panel::follow_ups::settle";

/// Number of cases read at a time.
const PAGE: usize = 200;

/// Does the work for these cases or for all, if they changed since it was last done today. Returns whether it changed anything.
pub(super) async fn update_tasks(
    context: &CouncilContext,
    only: Option<Vec<CaseId>>,
) -> Result<bool, ServiceError> {
    let (board, today) = (&context.services.followed_up, context.services.today());
    let memory = PerCase::load(context, board, Cache::Tasks, today).await?;
    let mut unknown = match only {
        Some(ids) => ids,
        None => {
            context.work().list(async |conn, caller| case_ids(conn, &caller.council).await).await?
        }
    };
    let known = memory.find(&unknown);
    unknown.retain(|id| !known.contains_key(id));
    let mut changed = false;
    for page in unknown.chunks(PAGE) {
        let outcomes = match update_page(context, page).await {
            // A damaged record must not keep the tasks of other children from being listed.
            Err(ServiceError::Internal(StoreError::Document(_))) => {
                update_each(context, page).await?
            }
            other => other?,
        };
        changed |= outcomes.iter().any(|(_, has_changed)| *has_changed);
        let settled = page.iter().filter(|id| outcomes.iter().all(|(other, _)| other != *id));
        memory.keep(settled.map(|id| (*id, ())));
    }
    Ok(changed)
}

async fn update_each(
    context: &CouncilContext,
    ids: &[CaseId],
) -> Result<Vec<(CaseId, bool)>, ServiceError> {
    let mut changed = Vec::new();
    for id in ids {
        match update_page(context, &[*id]).await {
            Err(ServiceError::Internal(StoreError::Document(cause))) => {
                tracing::error!(target: LOG_TARGET, %cause, "the tasks of a child were left out: a record is damaged");
            }
            other => changed.extend(other?),
        }
    }
    Ok(changed)
}

/// Returns the cases to look at again, each with whether it has changed.
async fn update_page(
    context: &CouncilContext,
    ids: &[CaseId],
) -> Result<Vec<(CaseId, bool)>, ServiceError> {
    let (files, shared, guards) = file::load(context, ids.to_vec()).await?;
    let staff = match guards.is_empty() {
        true => None,
        false => Some(Arc::new(
            Staff::load(context, Some((guards.keys().copied().collect(), guards))).await?,
        )),
    };
    let mut changed = Vec::new();
    for mut file in files {
        if file.unsealed.take_if(|it| it.is_automatic).is_some() {
            changed.push((file.case.id, true));
            match seal(&context.services, &context.caller, &file.case).await {
                // The case has changed. The next request looks again.
                Err(ServiceError::Stale | ServiceError::Busy(_) | ServiceError::ConflictAt(_)) => {
                    continue;
                }
                other => other?,
            }
        }
        let mut tasks = match planned(context, &file, &shared).await {
            Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => {
                tracing::warn!(target: LOG_TARGET, council = %context.caller.council, "the tasks of a child were left out: their facts cannot be read");
                file.follow_ups.clone()
            }
            other => other?,
        };
        let mut access = oversight::wanted(context, &tasks, &file, staff.as_ref()).await?;
        access.extend(access::wanted(context, &tasks, &file, staff.as_ref()).await?);
        caused::create(&mut tasks, &access, context.services.now());
        caused::cancel_others(
            tasks.iter_mut().filter(|it| ABOUT_ACCESS.contains(&it.code.as_str())),
            &access,
            &file,
        );
        if tasks == file.follow_ups {
            // A person's first sign-in can end such a task, and changes no record.
            changed.extend(
                access
                    .iter()
                    .any(|it| it.returns == Returns::AfterAWeek)
                    .then_some((file.case.id, false)),
            );
            continue;
        }
        changed.push((file.case.id, true));
        match store(context, file.case.id, file.follow_ups, tasks).await {
            // Another request is doing the same, or has changed a follow-up. The next one looks again.
            Ok(()) | Err(ServiceError::Stale | ServiceError::Busy(_)) => {}
            Err(other) => return Err(other),
        }
    }
    Ok(changed)
}

/// The follow-ups of a child as they should be: the stored ones in their order, then the new ones.
async fn planned(
    context: &CouncilContext,
    file: &File,
    shared: &Shared,
) -> Result<Vec<FollowUp>, ServiceError> {
    let (policy, now) = (context.policy(shared.today)?, context.services.now());
    let mut tasks = file.follow_ups.clone();
    let sheet = file.child.as_ref().map(|child| child.open_work(policy.dictionary(), shared.today));
    let (sheet, none) = (sheet.transpose()?, Timeline::default());
    let records =
        Records { timeline: sheet.as_ref().map_or(&none, |it| &it.timeline), file, shared, policy };
    // A record that completes a task often ends its span or removes its cause too, so completion comes before cancellation.
    completion::follow_records(&mut tasks, file, shared, policy);
    let mut wanted = occasions::wanted(context, file, sheet.as_ref(), shared.today).await?;
    records.follow(&mut tasks, &wanted);
    wanted.retain(|it| {
        !tasks.iter().any(|task| occasions::is_required_by_panel(task, &it.draft, it.on))
    });
    wanted.extend(sealing::wanted(file));
    caused::create(&mut tasks, &wanted, now);
    completion::follow_records(&mut tasks, file, shared, policy);
    let mut waiting = waiting::wanted(&tasks, file, shared, policy);
    waiting.retain(|it| records.lasts(it) && !records.has_ended_booking(it));
    waiting.extend(papers::wanted(context, file, shared).await?);
    caused::create(&mut tasks, &waiting, now);
    records.follow(&mut tasks, &wanted);
    wanted.extend(waiting);
    let is_allocation = |it: &&mut FollowUp| it.code == *ALLOCATE_WORKER;
    let others = tasks
        .iter_mut()
        .filter(|it| !ABOUT_ACCESS.contains(&it.code.as_str()) && !is_allocation(it));
    caused::cancel_others(others, &wanted, file);
    // This one depends on which of the others stay open.
    let allocation =
        Vec::from_iter(waiting::allocation(&tasks, file, shared).filter(|it| records.lasts(it)));
    caused::create(&mut tasks, &allocation, now);
    caused::cancel_others(tasks.iter_mut().filter(is_allocation), &allocation, file);
    waiting::cancel_outdated_notices(&mut tasks, file, shared);
    Ok(tasks)
}

/// Stores the difference, unless the follow-ups have changed since they were read.
async fn store(
    context: &CouncilContext,
    case: CaseId,
    seen: Vec<FollowUp>,
    mut tasks: Vec<FollowUp>,
) -> Result<(), ServiceError> {
    let new = tasks.split_off(seen.len());
    let work = own_work(context);
    work.write(async move |unit| {
        case_lock_in_txn(unit.tx, unit.council, case).await?;
        if follow_up_list_of_cases(unit.tx, unit.council, &[case]).await? != seen {
            return Err(ServiceError::Stale);
        }
        for (task, before) in tasks.into_iter().zip(&seen) {
            if task != *before {
                let task = unit.update(task, None).await?;
                // A letter for both has completed each child's own action already.
                if before.completed_on.is_none()
                    && task.details().completed_by_record != Some(RecordKind::FollowUp)
                {
                    complete_twins_in_txn(unit, &task).await?;
                }
            }
        }
        follow_up_create_in_txn(unit.tx, unit.council, &new).await?;
        for task in &new {
            unit.audit(task, None)?;
        }
        Ok(())
    })
    .await
}
