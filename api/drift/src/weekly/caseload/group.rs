//! A small group of cached cases, with the results for each case and the totals of the group.
//!
//! A group is the unit of the cache in this folder: when a case changes, only the totals of its group are computed
//! again.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap, HashSet};
use std::ops::Bound;
use std::sync::{Arc, OnceLock};

use permanence_core::{Certainty, ClauseId, Code};
use permanence_store::ids::CaseId;

use super::entry::Entry;
use super::store::{CaseSummary, GroupKey};
use crate::weekly::lists::{ChangesSince, GroupLists};

/// It holds `None` for a merged duplicate, for a carer, and for a case that was removed in the meantime.
pub(super) type EntryCell = Arc<OnceLock<Option<Arc<Entry>>>>;

/// The cached results of one case, filled when first needed. A changed case gets a new slot, so a result from older
/// records never reaches a later request.
#[derive(Clone, Default)]
pub(crate) struct CacheSlot {
    pub(super) summary: CaseSummary,
    pub(super) entry: EntryCell,
    pub(crate) compared: Arc<OnceLock<Arc<ChangesSince>>>,
}

/// Cases with the same team and status, and their totals.
#[derive(Clone, Default)]
pub(crate) struct Group {
    pub(super) kind: GroupKey,
    pub(crate) slots: BTreeMap<CaseId, CacheSlot>,
    pub(super) sums: GroupTotals,
}

/// The counts and orders of a group. Each is computed when it is first needed, and dropped with any change of the group.
#[derive(Clone, Default)]
pub(crate) struct GroupTotals {
    workers: OnceLock<HashSet<String>>,
    pub(crate) counts: OnceLock<Arc<FindingCounts>>,
    pub(crate) set_aside: OnceLock<Arc<BTreeMap<ClauseId, SetAsideCounts>>>,
    pub(crate) longest_first: OnceLock<Arc<ByTimeLimit>>,
    pub(crate) latest_first: OnceLock<Arc<ByTimeLimit>>,
    pub(crate) lists: OnceLock<Arc<GroupLists>>,
    pub(crate) compared_lists: OnceLock<Arc<GroupLists>>,
}

/// Number of findings for each clause.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FindingCounts {
    /// Number of open cases that were checked.
    pub cases: usize,
    /// Number of cases with a finding that is certain or a lower bound.
    pub cases_with_findings: usize,
    /// For each clause and code, the number of findings of each certainty.
    pub counts: BTreeMap<(ClauseId, Code), BTreeMap<Certainty, usize>>,
}

/// How often staff have accepted a delay or dropped a task under one clause.
#[derive(Debug, Clone, Default)]
pub(crate) struct SetAsideCounts {
    pub accepted: usize,
    /// The number of dropped tasks, by task code.
    pub dropped: BTreeMap<Code, usize>,
    /// The delays that no one has accepted.
    pub overdue: usize,
}

/// An index of findings by time limit. The key is the sort value of the due date, the case, and the finding's position
/// among those of the case.
pub(crate) type ByTimeLimit = BTreeMap<(i64, CaseId, usize), Arc<Entry>>;

impl CacheSlot {
    pub(crate) fn entry(&self) -> Option<&Arc<Entry>> {
        self.entry.get()?.as_ref()
    }
}

impl Group {
    /// A group that is not cached, and serves only one request.
    pub(super) fn of(slots: impl IntoIterator<Item = (CaseId, CacheSlot)>) -> Arc<Self> {
        Arc::new(Self { slots: slots.into_iter().collect(), ..Self::default() })
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = &Arc<Entry>> {
        self.slots.values().filter_map(CacheSlot::entry)
    }

    pub(super) fn has_worker(&self, worker: &str) -> bool {
        let all = || self.slots.values().filter_map(|it| it.summary.worker.clone()).collect();
        self.sums.workers.get_or_init(all).contains(worker)
    }
}

/// Merges sorted maps lazily, in the order of their keys. The cost depends on how many items are taken, not on the
/// size of the maps.
pub(crate) fn merged<'a, K: Ord + 'a, V: 'a>(
    maps: impl Iterator<Item = &'a BTreeMap<K, V>>,
    from: Bound<&K>,
) -> impl Iterator<Item = (&'a K, &'a V)> {
    let mut rests: Vec<_> =
        maps.map(|map| map.range((from, Bound::Unbounded)).peekable()).collect();
    let firsts = rests.iter_mut().enumerate();
    let mut firsts: BinaryHeap<_> =
        firsts.filter_map(|(index, rest)| Some(Reverse((rest.peek()?.0, index)))).collect();
    std::iter::from_fn(move || {
        let Reverse((_, index)) = firsts.pop()?;
        let rest = rests.get_mut(index)?;
        let item = rest.next();
        firsts.extend(rest.peek().map(|(key, _)| Reverse((*key, index))));
        item
    })
}
