//! Brings the tasks of children into agreement with their records: loads a page of files, asks the policy, plans each child's
//! tasks without IO, and writes the difference.
//!
//! A plan follows from the records as they are, and not from what changed. So corrections, withdrawals and imports need no code
//! of their own, and the result does not depend on the order of requests.

mod answers;
mod completion;
mod file;
mod kinds;
mod lapses;
mod page;
mod verdict;

use answers::PolicyAnswers;
use file::ChildFile;
use futures_util::future::LocalBoxFuture;
use kinds::KINDS;
use page::ChildBatch;
use permanence_cases::facts::prepared::PreparedChild;
use permanence_cases::retention::sealing::{SealNeed, seal};
use permanence_service::audit::kinds::Cache;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;

use super::memory::PerCase;
use crate::tasks::engine::{self, Lock, own_work};
use crate::tasks::record::Plan;

const LOG_TARGET: &str = "permanence_api::panel::tasks::settle";

/// Number of cases read at a time.
const PAGE: usize = 200;

/// Updates the tasks of these cases, or of all, skipping those that have not changed since their last update today.
/// Returns whether any task changed.
pub(super) async fn update_tasks(
    context: &CouncilContext,
    only: Option<Vec<CaseId>>,
) -> Result<bool, ServiceError> {
    let (board, today) = (&context.services.followed_up, context.services.today());
    let memory = PerCase::load(context, board, Cache::Tasks, today).await?;
    let unknown = match only {
        Some(ids) => memory.missing_among(ids),
        None => memory.missing(context).await?,
    };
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

/// Caches those of these children as settled whose tasks need no change. It writes nothing.
pub(super) async fn note_settled(
    context: &CouncilContext,
    memory: &PerCase<'_, ()>,
    prepared: Vec<PreparedChild>,
) -> Result<(), ServiceError> {
    let mut ids = memory.missing_among(prepared.iter().map(|it| it.child.case.id).collect());
    if ids.is_empty() {
        return Ok(());
    }
    let page = ChildBatch::load(context, &ids, prepared).await?;
    for file in page.files() {
        let (id, awaits_seal) = (file.case.id, file.seal_need == Some(SealNeed::Due));
        let (plan, depends_on_users) = plan_of(context, file).await?;
        if awaits_seal || depends_on_users || !plan.changes().is_empty() {
            ids.retain(|other| *other != id);
        }
    }
    memory.keep(ids.into_iter().map(|id| (id, ())));
    Ok(())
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

/// Updates the tasks of one page of cases. Returns the cases that must not be cached as settled, each with whether it changed.
fn update_page<'a>(
    context: &'a CouncilContext,
    ids: &'a [CaseId],
) -> LocalBoxFuture<'a, Result<Vec<(CaseId, bool)>, ServiceError>> {
    Box::pin(async move {
        let (page, mut changed) = (ChildBatch::load(context, ids, Vec::new()).await?, Vec::new());
        for mut file in page.files() {
            let id = file.case.id;
            if file.seal_need.take_if(|it| *it == SealNeed::Due).is_some() {
                changed.push((id, true));
                match seal(&context.services, &context.caller, vec![id]).await {
                    // The case has changed. The next request looks again.
                    Err(
                        ServiceError::Stale | ServiceError::Busy(_) | ServiceError::ConflictAt(_),
                    ) => {
                        continue;
                    }
                    other => other?,
                }
            }
            let (plan, depends_on_users) = plan_of(context, file).await?;
            let changes = plan.changes();
            if !changes.is_empty() || depends_on_users {
                changed.push((id, !changes.is_empty()));
            }
            engine::settle(own_work(context), Lock::Case(id), changes).await?;
        }
        Ok(changed)
    })
}

/// Asks the policy about a child, and plans their tasks. Also returns the result of [`decide`].
async fn plan_of(
    context: &CouncilContext,
    mut file: ChildFile<'_>,
) -> Result<(Plan, bool), ServiceError> {
    file.answers = Box::pin(PolicyAnswers::ask(context, &file)).await?;
    let mut plan = engine::plan(file.stored.iter().cloned(), context.services.now());
    let depends_on_users = decide(&file, &mut plan);
    Ok((plan, depends_on_users))
}

/// Plans the tasks of one child, one kind after the other.
///
/// Returns whether a wanted task depends on which users have signed in.
/// A sign-in changes no record, so such a plan must not be cached.
fn decide(file: &ChildFile<'_>, plan: &mut Plan) -> bool {
    let follow_records = |plan: &mut Plan| {
        // Completion comes before cancellation, because a record that completes a task often also removes the reason for it.
        completion::follow(file, plan);
        plan.judge(|task, _| verdict::of(file, task));
    };
    let (has_facts, mut depends_on_users) = (file.answers.has_facts, false);
    if has_facts {
        follow_records(plan);
    }
    for kind in KINDS.iter().filter(|it| has_facts || it.is_about_access()) {
        let (wanted, before) = ((kind.wanted)(file, plan.tasks()), plan.tasks().len());
        plan.want(&wanted, |task| kind.owns(task).then(|| verdict::without_cause(file, task)));
        depends_on_users |= wanted.iter().any(kinds::depends_on_users);
        if has_facts {
            if plan.tasks().len() > before || wanted.iter().any(|it| it.updates_due_date) {
                follow_records(plan);
            }
            lapses::follow(file, plan);
        }
    }
    depends_on_users
}
