//! A small group of cached cases, with the results for each case and the totals of the group.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap, HashSet};
use std::ops::Bound;
use std::sync::{Arc, OnceLock};

use permanence_core::{Certainty, ClauseId, Code};
use permanence_store::ids::CaseId;

use super::entry::Entry;
use super::store::{CaseSummary, GroupKey};
use crate::weekly::lists::{Compared, Lists};

/// A case, with room for what follows from its records. A change gives the case a new place, so a result that was computed
/// from older records never reaches a later request.
#[derive(Clone, Default)]
pub(crate) struct Place {
    pub(super) summary: CaseSummary,
    /// `None` for a merged duplicate, for a carer, and for a case that was removed in the meantime.
    pub(super) entry: Arc<OnceLock<Option<Arc<Entry>>>>,
    pub(crate) compared: Arc<OnceLock<Arc<Compared>>>,
}

#[derive(Clone, Default)]
pub(crate) struct Group {
    pub(super) kind: GroupKey,
    pub(crate) places: BTreeMap<CaseId, Place>,
    pub(super) sums: Sums,
}

/// The counts and orders of a group. Each is computed when it is first needed, and dropped with any change of the group.
#[derive(Clone, Default)]
pub(crate) struct Sums {
    workers: OnceLock<HashSet<String>>,
    pub(crate) counts: OnceLock<Arc<FindingCounts>>,
    pub(crate) set_aside: OnceLock<Arc<BTreeMap<ClauseId, SetAsideCounts>>>,
    pub(crate) longest_first: OnceLock<Arc<ByTimeLimit>>,
    pub(crate) latest_first: OnceLock<Arc<ByTimeLimit>>,
    pub(crate) lists: OnceLock<Arc<Lists>>,
    pub(crate) compared_lists: OnceLock<Arc<Lists>>,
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

/// How staff have dealt with one clause.
#[derive(Debug, Clone, Default)]
pub(crate) struct SetAsideCounts {
    pub accepted: usize,
    /// By the code of the task.
    pub dropped: BTreeMap<Code, usize>,
    /// The delays that no one has accepted.
    pub overdue: usize,
}

/// The findings of some children, each as its day in the order of the list, its case, and its place among those of the case.
pub(crate) type ByTimeLimit = BTreeMap<(i64, CaseId, usize), Arc<Entry>>;

impl Place {
    pub(crate) fn entry(&self) -> Option<&Arc<Entry>> {
        self.entry.get()?.as_ref()
    }
}

impl Group {
    /// A group for one request.
    pub(super) fn of(places: impl IntoIterator<Item = (CaseId, Place)>) -> Arc<Self> {
        Arc::new(Self { places: places.into_iter().collect(), ..Self::default() })
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = &Arc<Entry>> {
        self.places.values().filter_map(Place::entry)
    }

    pub(super) fn has_worker(&self, worker: &str) -> bool {
        let all = || self.places.values().filter_map(|it| it.summary.worker.clone()).collect();
        self.sums.workers.get_or_init(all).contains(worker)
    }
}

/// The items of several maps in the order of their keys. The work depends on how many are taken, not on how many there are.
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
