//! Counts how often staff set each clause aside, by accepting a delay or dropping a task: on one day, or over a period.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::facts::child::children_load;
use permanence_cases::store::case_list_by_ids;
use permanence_core::weekly::{Practice, Reason, Window};
use permanence_core::{ClauseId, Code};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;
use permanence_store::of_cases::distinct;

use super::service::{FindingFilter, select};
use super::store_set_aside::{Acceptance, acceptances, cases_with_cancelled_tasks};
use crate::steps::store_dropped::{DroppedTask, dropped_tasks};
use crate::weekly::caseload::entry::Entry;
use crate::weekly::caseload::group::{Group, SetAsideCounts};
use crate::weekly::caseload::{BATCH_SIZE, Selection};

pub(super) type ByClause = BTreeMap<ClauseId, SetAsideCounts>;

/// One child's delay in one matter, under one of its clauses.
type AcceptedDelay = (ClauseId, CaseId, Code);

/// The clauses that are set aside for at least one child in the caller's scope.
///
/// Without a period: what is in force on `as_of`, on open cases. With one: what was accepted or dropped in it, on any case.
pub(super) async fn set_aside(
    context: &CouncilContext,
    as_of: NaiveDate,
    period: Option<RangeInclusive<NaiveDate>>,
) -> Result<ByClause, ServiceError> {
    let cases = select(context, as_of, &FindingFilter::default()).await?;
    let mut all = match &period {
        Some(period) => Box::pin(in_period(context, period)).await?,
        None => ByClause::new(),
    };
    for some in cases.sums(|sums| &sums.set_aside, count).await? {
        for (clause, counts) in some.iter() {
            let total = all.entry(clause.clone()).or_default();
            total.overdue += counts.overdue;
            if period.is_none() {
                total.accepted += counts.accepted;
                for (code, count) in &counts.dropped {
                    *total.dropped.entry(code.clone()).or_default() += count;
                }
            }
        }
    }
    all.retain(|_, it| it.accepted > 0 || !it.dropped.is_empty());
    Ok(all)
}

fn count(group: &Group) -> ByClause {
    let mut all = ByClause::new();
    for entry in group.entries().filter(|entry| entry.is_in_caseload) {
        for clause in accepted(entry).flat_map(|it| &it.clauses) {
            all.entry(clause.clone()).or_default().accepted += 1;
        }
        let tracked = &entry.tracked;
        let asked = tracked.questions.iter().filter(|it| it.matter == Practice::SAME_CARER);
        let open = entry.now.overdue.iter().chain(&tracked.waiting).chain(asked);
        for clause in open.flat_map(|it| &it.clauses) {
            all.entry(clause.clone()).or_default().overdue += 1;
        }
        entry.dropped.iter().for_each(|task| add_dropped(&mut all, task));
    }
    all
}

/// The child's reasons on the list `accepted`.
fn accepted(child: &Entry) -> impl Iterator<Item = &Reason> {
    child.now.accepted.iter().chain(&child.tracked.accepted)
}

fn add_dropped(all: &mut ByClause, task: &DroppedTask) {
    for clause in &task.clauses {
        *all.entry(clause.clone()).or_default().dropped.entry(task.code.clone()).or_default() += 1;
    }
}

async fn in_period(
    context: &CouncilContext,
    period: &RangeInclusive<NaiveDate>,
) -> Result<ByClause, ServiceError> {
    let (from, to) = (*period.start(), *period.end());
    let read = context.work().list(async move |conn, caller| {
        let (council, scope) = (&caller.council, &caller.scope);
        let cases = cases_with_cancelled_tasks(conn, council, scope).await?;
        let dropped = dropped_tasks(conn, council, &cases, to).await?;
        Ok::<_, StoreError>((acceptances(conn, council, scope, from, to).await?, dropped))
    });
    let (acceptances, dropped) = read.await?;
    let mut all = ByClause::new();
    for task in dropped.values().flatten().filter(|it| it.on >= from) {
        add_dropped(&mut all, task);
    }
    // A delay whose acceptance was renewed is still one delay.
    let mut delays: BTreeSet<AcceptedDelay> = BTreeSet::new();
    for (day, of_day) in acceptances.into_iter().into_group_map_by(|it| it.on) {
        for batch in of_day.chunks(BATCH_SIZE) {
            delays.extend(delays_of(context, batch, day).await?);
        }
    }
    for (clause, ..) in delays {
        all.entry(clause).or_default().accepted += 1;
    }
    Ok(all)
}

/// The delays that the reports of one day accepted. A report stores one finding, but accepts all reasons of its row,
/// so the weekly list of that day is evaluated to find the others.
async fn delays_of(
    context: &CouncilContext,
    acceptances: &[Acceptance],
    day: NaiveDate,
) -> Result<Vec<AcceptedDelay>, ServiceError> {
    let each = |clauses: &[ClauseId], case: CaseId, matter: &Code| -> Vec<AcceptedDelay> {
        clauses.iter().map(|it| (it.clone(), case, matter.clone())).collect()
    };
    let stored = acceptances.iter().flat_map(|it| each(&it.clauses, it.case_id, &it.matter));
    let mut all: Vec<AcceptedDelay> = stored.collect();
    if context.council.policy().on(day).is_none() {
        return Ok(all);
    }
    let ids: Vec<CaseId> = distinct(acceptances.iter().map(|it| it.case_id));
    let read = context.work().list(async move |conn, caller| {
        let cases = case_list_by_ids(conn, &caller.council, &ids).await?;
        children_load(conn, &caller.council, cases).await
    });
    let children = read.await?;
    let then = Selection::of_children(context, children, Window { as_of: day, weeks: 0 }).await?;
    for child in then.groups.iter().flat_map(|it| it.entries()) {
        let is_of_day = |reason: &&Reason| {
            let report = child.report_that_accepts(reason);
            acceptances.iter().any(|it| Some(it.id) == report)
        };
        let reasons = accepted(child).filter(is_of_day);
        all.extend(reasons.flat_map(|it| each(&it.clauses, child.case.id, &it.matter)));
    }
    Ok(all)
}
