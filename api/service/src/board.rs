//! Caches a computed result for each case, such as "nothing is due", until the case's records change.
//!
//! Changed cases are found in the audit log, where each change has a position. So the cache is correct with several
//! servers on one database. A restore or a failover adds an event for the whole council, which clears the cache.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use chrono::NaiveDate;
use permanence_core::care::Coverage;
use permanence_core::{CouncilCode, Finding};
use permanence_store::ids::CaseId;

/// Maximum number of cases of a council that are kept.
const MAX_CASES: usize = 50_000;

/// The findings on a case.
#[derive(Debug, Clone, PartialEq)]
pub struct CaseFindings {
    /// Edition of the policy that was applied.
    pub edition: Arc<str>,
    pub findings: Vec<Finding>,
}

/// Identifies the state of a council's records at the time of a read, so that the cache can tell what is out of date.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordsVersion {
    /// Position of the last event in the audit log.
    pub seq: i64,
    /// The periods that the imports cover; facts about every child depend on them.
    pub coverage: Coverage,
    /// The cases that changed after the position that the cache had reached.
    pub changed: ChangedCases,
}

/// Cases whose findings may have changed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ChangedCases {
    Cases(Vec<CaseId>),
    All,
}

/// A cache with one value for each case of each council, valid for the current day. By default the value is the case's findings.
#[derive(Debug)]
pub struct CaseCache<T = Arc<CaseFindings>> {
    councils: Mutex<HashMap<CouncilCode, CachedCouncil<T>>>,
}

#[derive(Debug)]
struct CachedCouncil<T> {
    as_of: NaiveDate,
    seq: i64,
    coverage: Coverage,
    cases: HashMap<CaseId, T>,
    /// The council's cases that have no value. `None` until [`CaseCache::note_all_cases`] has said which cases exist.
    missing: Option<BTreeSet<CaseId>>,
}

impl<T> CachedCouncil<T> {
    /// Whether the values are those of this day and this state of the records.
    fn is_at(&self, as_of: NaiveDate, mark: &RecordsVersion) -> bool {
        self.as_of == as_of && self.seq == mark.seq && self.coverage == mark.coverage
    }
}

impl<T> Default for CaseCache<T> {
    fn default() -> Self {
        Self { councils: Mutex::default() }
    }
}

impl<T: Clone> CaseCache<T> {
    /// The position in the audit log up to which the cached values for this day are known to be current.
    pub fn seq(&self, council: &CouncilCode, as_of: NaiveDate) -> Option<i64> {
        let councils = self.councils();
        councils.get(council).filter(|kept| kept.as_of == as_of).map(|kept| kept.seq)
    }

    /// Drops the values that are out of date, and returns the cached value of each of these cases.
    pub fn find(
        &self,
        council: &CouncilCode,
        as_of: NaiveDate,
        mark: &RecordsVersion,
        cases: impl Iterator<Item = CaseId>,
    ) -> Vec<Option<T>> {
        let mut councils = self.councils();
        let empty = || CachedCouncil {
            as_of,
            seq: mark.seq,
            coverage: mark.coverage.clone(),
            cases: HashMap::new(),
            missing: None,
        };
        let kept = councils.entry(council.clone()).or_insert_with(empty);
        if kept.as_of != as_of || kept.coverage != mark.coverage {
            *kept = empty();
        }
        match &mark.changed {
            ChangedCases::All => (kept.cases, kept.missing) = (HashMap::new(), None),
            ChangedCases::Cases(changed) => {
                changed.iter().for_each(|id| drop(kept.cases.remove(id)));
                kept.missing.iter_mut().for_each(|missing| missing.extend(changed));
            }
        }
        kept.seq = kept.seq.max(mark.seq);
        cases.map(|id| kept.cases.get(&id).cloned()).collect()
    }

    /// Stores new values, unless the records have changed since `mark` was read.
    pub fn keep(
        &self,
        council: &CouncilCode,
        as_of: NaiveDate,
        mark: &RecordsVersion,
        new: impl Iterator<Item = (CaseId, T)>,
    ) {
        let mut councils = self.councils();
        let kept = councils.get_mut(council).filter(|it| it.is_at(as_of, mark));
        let Some(kept) = kept.filter(|it| it.cases.len() < MAX_CASES) else { return };
        for (id, value) in new {
            kept.cases.insert(id, value);
            kept.missing.iter_mut().for_each(|missing| _ = missing.remove(&id));
        }
    }

    /// Notes the ids of all the council's cases, so that [`Self::missing`] can answer without reading them again.
    pub fn note_all_cases(
        &self,
        council: &CouncilCode,
        as_of: NaiveDate,
        mark: &RecordsVersion,
        all: &[CaseId],
    ) {
        if let Some(kept) = self.councils().get_mut(council).filter(|it| it.is_at(as_of, mark)) {
            kept.missing =
                Some(all.iter().copied().filter(|id| !kept.cases.contains_key(id)).collect());
        }
    }

    /// Drops the values that are out of date, and returns the council's cases that have none. `None` if they are not known.
    pub fn missing(
        &self,
        council: &CouncilCode,
        as_of: NaiveDate,
        mark: &RecordsVersion,
    ) -> Option<Vec<CaseId>> {
        self.find(council, as_of, mark, std::iter::empty());
        let councils = self.councils();
        let kept = councils.get(council).filter(|it| it.is_at(as_of, mark))?;
        Some(kept.missing.as_ref()?.iter().copied().collect())
    }

    fn councils(&self) -> MutexGuard<'_, HashMap<CouncilCode, CachedCouncil<T>>> {
        // A poisoned lock is safe to use, because a panic cannot leave an entry half written.
        self.councils.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn mark(seq: i64, changed: ChangedCases) -> RecordsVersion {
        RecordsVersion { seq, coverage: Coverage::default(), changed }
    }

    fn judged() -> Arc<CaseFindings> {
        Arc::new(CaseFindings { edition: "1".into(), findings: Vec::new() })
    }

    #[test]
    fn findings_are_kept_until_their_case_the_council_or_the_day_changes() {
        let (board, council) = (CaseCache::default(), CouncilCode::new("anytown").unwrap());
        let today: NaiveDate = "2026-03-02".parse().unwrap();
        let (one, other) = (CaseId::generate(), CaseId::generate());
        let none = || ChangedCases::Cases(Vec::new());
        let known = |day, seq, changed| {
            let found = board.find(&council, day, &mark(seq, changed), [one, other].into_iter());
            found.iter().map(Option::is_some).collect::<Vec<_>>()
        };
        let keep = |seq| {
            let both = [one, other].map(|id| (id, judged()));
            board.keep(&council, today, &mark(seq, none()), both.into_iter());
        };
        assert_eq!(known(today, 5, none()), [false, false]);
        keep(5);
        assert_eq!(known(today, 5, none()), [true, true]);
        assert_eq!(known(today, 7, ChangedCases::Cases(vec![one])), [false, true]);
        keep(6);
        assert_eq!(known(today, 7, none()), [false, true], "read before the last change");
        keep(7);
        assert_eq!(known(today, 7, none()), [true, true]);
        assert_eq!(known(today, 8, ChangedCases::All), [false, false]);
        keep(8);
        assert_eq!(known(today.succ_opt().unwrap(), 8, none()), [false, false]);
    }

    #[test]
    fn a_new_or_changed_case_is_missing_until_it_has_a_value() {
        let (board, council) = (CaseCache::default(), CouncilCode::new("anytown").unwrap());
        let today: NaiveDate = "2026-03-02".parse().unwrap();
        let (old, new) = (CaseId::generate(), CaseId::generate());
        let at = |seq, changed: &[CaseId]| mark(seq, ChangedCases::Cases(changed.to_vec()));
        let missing = |mark: RecordsVersion| board.missing(&council, today, &mark);
        assert_eq!(missing(at(5, &[])), None);
        board.note_all_cases(&council, today, &at(5, &[]), &[old]);
        assert_eq!(missing(at(5, &[])), Some(vec![old]));
        board.keep(&council, today, &at(5, &[]), [(old, ())].into_iter());
        assert_eq!(missing(at(5, &[])), Some(vec![]));
        assert_eq!(missing(at(6, &[new])), Some(vec![new]));
        board.keep(&council, today, &at(5, &[]), [(new, ())].into_iter());
        assert_eq!(missing(at(6, &[])), Some(vec![new]), "computed before the change");
        assert_eq!(missing(mark(7, ChangedCases::All)), None);
        board.note_all_cases(&council, today, &at(6, &[]), &[old]);
        assert_eq!(missing(at(7, &[])), None, "read before the change");
    }
}
