//! Caches today's findings on a council's children until their records change.
//!
//! The cases are in small groups, each with its own counts and sort order. A request adds up the groups in its scope and
//! merges their first rows. So a change costs one evaluation and the sorting of one group, for a council of any size. A
//! child is evaluated only when a request needs the result.
//!
//! A batch of children is read once for the list, for the comparison with an earlier day, and for their tasks and trackers.

mod cache;
pub(crate) mod entry;
pub(crate) mod group;
mod store;

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};

use chrono::{Days, NaiveDate};
use futures_util::{TryStreamExt as _, stream};
use permanence_cases::facts::child::{Child, child_load, children_as_stored};
use permanence_cases::merged::merged_into;
use permanence_cases::store::case_list_by_ids;
use permanence_core::weekly::Window;
use permanence_panel::due_work::prepared::with_prepared;
use permanence_service::kept::Lock;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use crate::weekly::earlier::compare;
use crate::weekly::notes::CarriedFromLastReport;
use crate::weekly::outlook::EvaluatedCases;
use crate::weekly::service::WeeklyQuestion;
use cache::Caseload;
use entry::{Entry, entries};
use group::{CacheSlot, Group, GroupTotals};

/// Number of cases evaluated at a time. Other reads of the same thread wait while their records are read.
pub(crate) const BATCH_SIZE: usize = 100;

/// Number of batches that a command evaluates at once. A server leaves its other processors to the other councils.
const BATCHES_OF_COMMAND: usize = 3;

/// By default, the list is compared with the list of this many days before.
pub(crate) const A_WEEK: Days = Days::new(7);

#[derive(Default)]
struct CouncilCache {
    caseload: Lock<Caseload>,
    /// Held for each batch of a long evaluation, so that two requests share the work and one council takes one thread.
    turn: Lock<()>,
}

/// The cases that one request is about.
pub(crate) struct Selection<'a> {
    context: &'a CouncilContext,
    window: Window,
    since: Option<NaiveDate>,
    pub(crate) groups: Vec<Arc<Group>>,
    /// What `permanence report` takes over from earlier reports. A server never sets it, because its cache is shared
    /// between requests.
    pub(super) carried: Option<CarriedFromLastReport<'a>>,
}

/// Cases with their slots in the cache.
type Slots<'a> = [(&'a CaseId, &'a CacheSlot)];

impl<'a> Selection<'a> {
    /// Selects the cases within the caller's scope that are open, or are of a person under 18. With `has_closed`, it
    /// adds the cases that were open on a day that the question is about.
    pub(crate) async fn of(
        context: &'a CouncilContext,
        question: &WeeklyQuestion,
        has_closed: bool,
    ) -> Result<Self, ServiceError> {
        let (scope, window, since) = (&context.caller.scope, question.window, question.since);
        let kept = context.services.kept.of::<CouncilCache>(&context.caller.council);
        let mut caseload = kept.caseload.lock().await;
        caseload.refresh(context).await?;
        let mut groups = caseload.select(scope, question, has_closed);
        let today = caseload.day;
        drop(caseload);
        // Only today's list and its comparison with last week are cached. Other results last as long as their request.
        let is_today = window == Window { as_of: today, weeks: Window::WEEKS };
        if !is_today || since.is_some_and(|day| Some(day) != today.checked_sub_days(A_WEEK)) {
            for group in &mut groups {
                *group = Group::of(group.slots.iter().map(|(id, slot)| {
                    let entry = if is_today { Arc::clone(&slot.entry) } else { Arc::default() };
                    (*id, CacheSlot { entry, ..CacheSlot::default() })
                }));
            }
        }
        Ok(Self { context, window, since, groups, carried: None })
    }

    /// One case, open or closed, if it is within the caller's scope.
    pub(crate) async fn of_case(
        context: &'a CouncilContext,
        id: CaseId,
        as_of: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let read = context.work().list(async move |conn, caller| {
            child_load(conn, &caller.council, &caller.scope, id).await
        });
        Self::of_children(context, Vec::from_iter(read.await?), Window { as_of, weeks: 0 }).await
    }

    pub(crate) async fn of_children(
        context: &'a CouncilContext,
        children: Vec<Child>,
        window: Window,
    ) -> Result<Self, ServiceError> {
        let entries = entries(context, children, window, EvaluatedCases::All, None).await?;
        let slots = entries.into_iter().map(|(entry, _)| {
            (
                entry.case.id,
                CacheSlot { entry: Arc::new(Some(Arc::new(entry)).into()), ..CacheSlot::default() },
            )
        });
        Ok(Self { context, window, since: None, groups: vec![Group::of(slots)], carried: None })
    }

    /// Adds cases regardless of the scope, such as those of adults who have left care.
    pub(super) fn include(&mut self, ids: impl Iterator<Item = CaseId>) {
        let others = ids.filter(|id| self.groups.iter().all(|it| !it.slots.contains_key(id)));
        let group = Group::of(others.map(|id| (id, CacheSlot::default())));
        self.groups.push(group);
    }

    /// Keeps the children who pass a test that needs their evaluation.
    pub(super) async fn narrow(
        &mut self,
        keep: impl Fn(&Entry) -> bool,
    ) -> Result<(), ServiceError> {
        let slots: Vec<_> = self.groups.iter().flat_map(|group| &group.slots).collect();
        self.evaluate(&slots).await?;
        let kept = slots.into_iter().filter(|(_, slot)| slot.entry().is_some_and(|it| keep(it)));
        self.groups = vec![Group::of(kept.map(|(id, slot)| (*id, slot.clone())))];
        Ok(())
    }

    /// Returns one kind of total, chosen by `sum`, for each group. If a group lacks it, its children are evaluated and
    /// `add_up` computes it.
    pub(crate) async fn sums<T>(
        &self,
        sum: fn(&GroupTotals) -> &OnceLock<Arc<T>>,
        add_up: impl Fn(&Group) -> T,
    ) -> Result<Vec<Arc<T>>, ServiceError> {
        let missing = self.groups.iter().filter(|group| sum(&group.sums).get().is_none());
        let slots: Vec<_> = missing.flat_map(|group| &group.slots).collect();
        self.evaluate(&slots).await?;
        let of_group = |group: &Arc<Group>| {
            Arc::clone(sum(&group.sums).get_or_init(|| Arc::new(add_up(group))))
        };
        Ok(self.groups.iter().map(of_group).collect())
    }

    /// Evaluates the children whose slots are still empty, and compares them with the earlier day if there is one.
    pub(crate) async fn evaluate(&self, slots: &Slots<'_>) -> Result<(), ServiceError> {
        let services = &self.context.services;
        let gaps: Vec<_> = slots
            .iter()
            .copied()
            .filter(|(_, it)| it.entry.get().is_none() || self.lacks_comparison(it))
            .collect();
        let kept = services.kept.of::<CouncilCache>(&self.context.caller.council);
        let is_command = services.store.is_temporary();
        let is_long = !is_command && gaps.len() > BATCH_SIZE;
        let fill_batch = async |some: &Slots<'_>| {
            let _turn = if is_long { Some(kept.turn.lock().await) } else { None };
            // For a few children, the tasks would save less than it costs to ask whether they need it.
            let stored =
                Box::pin(self.assess(some, is_long && self.window.as_of == services.today()))
                    .await?;
            Box::pin(self.compare(some, stored)).await
        };
        let at_once = if is_command { BATCHES_OF_COMMAND } else { 1 };
        stream::iter(gaps.chunks(BATCH_SIZE).map(Ok))
            .try_for_each_concurrent(at_once, &fill_batch)
            .await
    }

    fn lacks_comparison(&self, slot: &CacheSlot) -> bool {
        self.since.is_some() && slot.compared.get().is_none()
    }

    /// Fills the missing entries of one batch. If a comparison follows, it returns the stored records of the open cases.
    async fn assess(
        &self,
        slots: &Slots<'_>,
        shares_with_tasks: bool,
    ) -> Result<Vec<Child>, ServiceError> {
        let (context, window, compares) = (self.context, self.window, self.since.is_some());
        let empty: Vec<_> = slots.iter().filter(|(_, it)| it.entry.get().is_none()).collect();
        if empty.is_empty() {
            return Ok(Vec::new());
        }
        let prepare = async || {
            let ids: Vec<CaseId> = empty.iter().map(|(id, _)| **id).collect();
            let read = context.work().list(async move |conn, caller| {
                let mut cases = case_list_by_ids(conn, &caller.council, &ids).await?;
                cases.retain(|case| merged_into(case).is_none());
                children_as_stored(conn, &caller.council, cases).await
            });
            let children = read.await?;
            let open = children.iter().filter(|it| compares && it.case.closed_on.is_none());
            let stored: Vec<Child> = open.cloned().collect();
            let children =
                children.into_iter().map(Child::dated).filter(|it| !it.is_stated_carer()).collect();
            let found =
                entries(context, children, window, EvaluatedCases::Listed, self.carried).await?;
            let (mut entries, prepared): (HashMap<_, _>, Vec<_>) =
                found.into_iter().map(|(it, child)| ((it.case.id, Arc::new(it)), child)).unzip();
            for (id, slot) in &empty {
                slot.entry.get_or_init(|| entries.remove(id));
            }
            Ok((stored, prepared))
        };
        match shares_with_tasks {
            true => with_prepared(context, window.as_of, prepare).await,
            false => Ok(prepare().await?.0),
        }
    }

    /// Fills the missing comparisons of one batch.
    async fn compare(&self, slots: &Slots<'_>, mut stored: Vec<Child>) -> Result<(), ServiceError> {
        let empty: Vec<_> = slots.iter().filter(|(_, it)| self.lacks_comparison(it)).collect();
        let Some(day) = self.since.filter(|_| !empty.is_empty()) else { return Ok(()) };
        let entries: Vec<_> = empty.iter().filter_map(|(_, it)| it.entry().cloned()).collect();
        stored.retain(|child| entries.iter().any(|it| it.case.id == child.case.id));
        let mut found = compare(self.context, entries, stored, day, self.window.as_of).await?;
        for (id, slot) in empty {
            slot.compared.get_or_init(|| found.remove(id).unwrap_or_default());
        }
        Ok(())
    }
}
