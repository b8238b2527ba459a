//! The cache of a council's cases for the weekly list, divided into groups. Before each request it reads from the
//! audit log which cases have changed, and discards their results. On a new day it keeps only the closed cases that are at rest.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::care::Coverage;
use permanence_service::audit::kinds::Cache;
use permanence_service::board::ChangedCases;
use permanence_service::store_changes::changes_since;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, StoreError};

use super::group::{CacheSlot, EntryCell, Group, GroupTotals};
use super::store::{CaseSummary, GroupKey, case_summaries};
use crate::weekly::earlier::end_of;
use crate::weekly::service::WeeklyQuestion;

/// Maximum number of cases in a group. After a change, one or two groups are counted and sorted again.
const MAX_GROUP: usize = 128;

#[derive(Default)]
pub(super) struct Caseload {
    /// The day for which results are kept.
    pub day: NaiveDate,
    /// The position in the audit log up to which changes have been applied; `None` before the first load.
    seq: Option<i64>,
    coverage: Coverage,
    groups: Vec<Arc<Group>>,
    /// The group of each case.
    group_of: HashMap<CaseId, usize>,
}

impl Caseload {
    /// Forgets what was computed for the cases that changed. Nothing is altered if the database fails.
    pub async fn refresh(&mut self, context: &CouncilContext) -> Result<(), ServiceError> {
        let day = context.services.today();
        let is_same_edition = std::ptr::eq(context.policy(self.day)?, context.policy(day)?);
        let since = self.seq.filter(|_| self.day <= day && is_same_edition);
        let (coverage, is_new_day) = (self.coverage.clone(), self.day != day);
        let read = context.work().list(async move |conn, caller| {
            let mut mark = changes_since(conn, &caller.council, since, Cache::Findings).await?;
            if mark.coverage != coverage {
                mark.changed = ChangedCases::All;
            }
            let cases = match &mark.changed {
                // A birthday can move a case to another group.
                _ if is_new_day => case_summaries(conn, &caller.council, None, day).await?,
                ChangedCases::Cases(ids) if ids.is_empty() => Vec::new(),
                ChangedCases::Cases(ids) => {
                    case_summaries(conn, &caller.council, Some(ids), day).await?
                }
                ChangedCases::All => case_summaries(conn, &caller.council, None, day).await?,
            };
            Ok::<_, StoreError>((mark, cases))
        });
        let (mark, cases) = read.await?;
        let mut resting = HashMap::new();
        match mark.changed {
            ChangedCases::Cases(ids) if is_new_day => {
                resting = std::mem::take(self).into_resting();
                ids.iter().for_each(|id| drop(resting.remove(id)));
            }
            ChangedCases::Cases(ids) if ids.is_empty() => {}
            ChangedCases::Cases(ids) => {
                ids.into_iter().for_each(|id| self.remove(id));
                self.forget_left_out();
            }
            ChangedCases::All => *self = Self::default(),
        }
        for (id, kind, summary) in cases {
            let entry = resting.remove(&id).unwrap_or_default();
            self.insert(id, kind, CacheSlot { summary, entry, ..CacheSlot::default() });
        }
        (self.day, self.seq, self.coverage) = (day, Some(mark.seq), mark.coverage);
        Ok(())
    }

    /// The cases in a scope that a question is about. With `has_closed`, also the
    /// cases that may have been open on one of the days in question.
    pub fn select(
        &self,
        scope: &CaseScope,
        question: &WeeklyQuestion,
        has_closed: bool,
    ) -> Vec<Arc<Group>> {
        let named: HashSet<&CaseId> = scope.cases.iter().collect();
        let hidden: HashSet<&CaseId> = scope.hidden.iter().collect();
        let [with_named, with_hidden] = [&named, &hidden]
            .map(|ids| ids.iter().filter_map(|id| self.group_of.get(*id)).collect::<HashSet<_>>());
        let first = question.since.unwrap_or(question.window.as_of);
        // The end of care is often recorded days after it.
        let then = question.since.map(end_of);
        let was_open = |case: &CaseSummary| {
            case.closed_on.is_some_and(|day| day > first)
                || then.is_some_and(|then| case.created_at < then && then <= case.updated_at)
        };
        let mut found = Vec::new();
        for (index, group) in self.groups.iter().enumerate() {
            let GroupKey { team, may_be_listed, .. } = &group.kind;
            let sees_all = scope.all || is_among(team.as_ref(), &scope.teams);
            let sees_some = sees_all
                || with_named.contains(&index)
                || scope.worker.as_ref().is_some_and(|worker| group.has_worker(worker));
            let is_asked = question.team.is_empty() || is_among(team.as_ref(), &question.team);
            if !(sees_some && is_asked && (*may_be_listed || has_closed)) {
                continue;
            }
            let workers = &question.social_worker;
            if sees_all && *may_be_listed && workers.is_empty() && !with_hidden.contains(&index) {
                found.push(Arc::clone(group));
                continue;
            }
            let slots = group.slots.iter().filter(|(id, CacheSlot { summary, .. })| {
                let is_own = summary.worker.is_some() && summary.worker == scope.worker;
                (*may_be_listed || was_open(summary))
                    && (workers.is_empty() || is_among(summary.worker.as_ref(), workers))
                    && (sees_all || is_own || named.contains(id))
                    && !hidden.contains(id)
            });
            found.push(Group::of(slots.map(|(id, slot)| (*id, slot.clone()))));
        }
        found
    }

    /// The entries that also hold on later days.
    fn into_resting(self) -> HashMap<CaseId, EntryCell> {
        let slots = self.groups.iter().flat_map(|group| &group.slots);
        let resting =
            slots.filter(|(_, slot)| slot.entry().is_some_and(|it| it.rests_from.is_some()));
        resting.map(|(id, slot)| (*id, Arc::clone(&slot.entry))).collect()
    }

    /// Discards the results of the children whom a sync leaves out. Whether each of them gets a question depends on
    /// how many the sync leaves out, which any other case can change.
    fn forget_left_out(&mut self) {
        let is_left_out = |slot: &CacheSlot| slot.entry().is_some_and(|it| it.is_left_out);
        for group in self.groups.iter_mut().filter(|it| it.slots.values().any(is_left_out)) {
            let group = Arc::make_mut(group);
            group.sums = GroupTotals::default();
            for slot in group.slots.values_mut().filter(|it| is_left_out(it)) {
                *slot = CacheSlot { summary: slot.summary.clone(), ..CacheSlot::default() };
            }
        }
    }

    fn remove(&mut self, id: CaseId) {
        if let Some(slots) = self.group_of.remove(&id).and_then(|index| self.edit(index)) {
            slots.remove(&id);
        }
    }

    fn insert(&mut self, id: CaseId, kind: GroupKey, slot: CacheSlot) {
        let has_room = |group: &Arc<Group>| group.slots.len() < MAX_GROUP && group.kind == kind;
        let index = self.groups.iter().rposition(has_room).unwrap_or(self.groups.len());
        if index == self.groups.len() {
            self.groups.push(Arc::new(Group { kind, ..Group::default() }));
        }
        self.group_of.insert(id, index);
        if let Some(slots) = self.edit(index) {
            slots.insert(id, slot);
        }
    }

    /// Opens a group for a change, and resets its totals. A request that is using the group keeps its own copy.
    fn edit(&mut self, index: usize) -> Option<&mut BTreeMap<CaseId, CacheSlot>> {
        let group = Arc::make_mut(self.groups.get_mut(index)?);
        group.sums = GroupTotals::default();
        Some(&mut group.slots)
    }
}

fn is_among(value: Option<&String>, all: &[String]) -> bool {
    value.is_some_and(|value| all.contains(value))
}
