//! [`Weekly`], the result of evaluating a council's children: the rows of each list, their order and their counts.
//!
//! The rows are sorted and cached for each group of cases (see `caseload/`), and merged here when a list is read.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::ops::Bound;
use std::sync::Arc;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::ClauseId;
use permanence_core::facts::Dictionary;
use permanence_core::weekly::{Assessment, Basis, Rank, Reason, Stage, Window};
use permanence_panel::people::names::Names;
use permanence_store::ids::CaseId;
use strum::VariantArray as _;

use super::families::Families;
use super::gravity::order_of_wait;
pub use super::kinds::ListKind;
pub use super::missing::MissingFact;
use super::missing::{EARLIER_STEPS, MissingCounts, missing_facts};
use super::snapshot::{Snapshot, SnapshotChild, counts_in};
use super::sources::is_absence;
use crate::steps::ChosenStep;
use crate::steps::sight::StepVisibility;
pub use crate::weekly::caseload::entry::Entry;
use crate::weekly::caseload::group::{Group, merged};

/// All weekly lists for one request.
pub struct Weekly {
    pub window: Window,
    /// The day with which `new` and `resolved` compare; without it they are empty.
    pub since: Option<NaiveDate>,
    /// The missing facts, the most frequent first.
    pub missing: Vec<MissingFact>,
    /// Whether no open case in the scope is hidden from the caller.
    pub is_complete: bool,
    /// Number of rows that the newest files and syncs could not use. Their children may be on no list.
    pub refused_rows: usize,
    /// Which bookings, decisions and reports the steps may show to the reader.
    pub(super) sight: StepVisibility,
    pub(super) families: Families,
    /// The names of the social workers. Only a server's figures and downloads have them.
    pub(super) names: Names,
    /// The cases into which a duplicate was merged after the day `since`.
    pub(super) merged: HashSet<CaseId>,
    parts: Vec<Arc<GroupLists>>,
}

/// The lists of one group of children.
#[derive(Default)]
pub(crate) struct GroupLists {
    rows: BTreeMap<ListKind, BTreeMap<(Rank, String), ListedChild>>,
    missing: MissingCounts,
    /// Every case, also those on no list.
    all: Vec<ListedChild>,
    stages: BTreeMap<Stage, usize>,
    unavailable: BTreeSet<&'static str>,
    /// The number of children for whom each clause was not checked.
    unchecked: BTreeMap<ClauseId, usize>,
    overdue_in_law: usize,
    figures: [usize; 6],
    checked: usize,
    known_to: Option<NaiveDate>,
    /// The number of children in care, by the last day of their oldest data.
    last_days: BTreeMap<NaiveDate, usize>,
}

#[derive(Clone)]
struct ListedChild {
    child: Arc<Entry>,
    compared: Option<Arc<ChangesSince>>,
}

/// What has changed for a child since an earlier day.
#[derive(Default)]
pub(crate) struct ChangesSince {
    pub(super) new: Vec<Reason>,
    pub(super) resolved: Vec<Reason>,
    /// What the lists showed for the child on that day; `None` if the council had no records then.
    pub(super) before: Option<SnapshotChild>,
}

/// A child on one list.
pub struct Row<'a> {
    pub child: &'a Entry,
    pub main: &'a Reason,
    pub further: Vec<&'a Reason>,
    /// Whether the child has an overdue matter that is new.
    pub(super) is_new: bool,
    rank: Rank,
}

impl Weekly {
    pub(super) fn new(
        window: Window,
        since: Option<NaiveDate>,
        parts: Vec<Arc<GroupLists>>,
        sight: StepVisibility,
        dictionary: &Dictionary,
        is_untracked_step: impl Fn(&ClauseId) -> bool,
    ) -> Self {
        let missing =
            missing_facts(parts.iter().map(|it| &it.missing), dictionary, is_untracked_step);
        Self {
            window,
            since,
            is_complete: true,
            refused_rows: 0,
            sight,
            families: Families::default(),
            names: Names::default(),
            merged: HashSet::new(),
            missing,
            parts,
        }
    }

    /// The step of one of a child's reasons, as the reader may see it; `None` for a reason of an earlier day.
    #[must_use]
    pub fn step<'a>(&self, child: &'a Entry, reason: &Reason) -> Option<&'a ChosenStep> {
        child.step(reason, &self.sight)
    }

    /// The rows of a list, in its order.
    pub fn rows(&self, list: ListKind) -> Vec<Row<'_>> {
        self.rows_after(list, None, usize::MAX)
    }

    /// The first rows after a [key](Row::key).
    pub(super) fn rows_after(
        &self,
        list: ListKind,
        after: Option<&(Rank, String)>,
        limit: usize,
    ) -> Vec<Row<'_>> {
        let all = merged(self.of(list), after.map_or(Bound::Unbounded, Bound::Excluded));
        all.filter_map(|(_, it)| it.row(list, self.window.as_of, usual(list))).take(limit).collect()
    }

    /// The rows of a list, limited to the reasons that lack `fact`. The list of missing data then also includes the
    /// reasons that count as not checked.
    pub fn lacking(&self, list: ListKind, fact: &str) -> Vec<Row<'_>> {
        let keep = |_: &Entry, reason: &Reason| reason.missing.iter().any(|it| it == fact);
        match list {
            ListKind::MissingData => {
                self.sorted(self.parts.iter().flat_map(|it| &it.all), list, keep)
            }
            _ => self.sorted(self.of(list).flat_map(BTreeMap::values), list, keep),
        }
    }

    /// The overdue children, without the matters that are questions about the record.
    pub fn duties(&self) -> Vec<Row<'_>> {
        let all = self.of(ListKind::Overdue).flat_map(BTreeMap::values);
        self.sorted(all, ListKind::Overdue, |child, reason| !child.tracked.is_question(reason))
    }

    fn sorted<'a>(
        &self,
        all: impl Iterator<Item = &'a ListedChild>,
        list: ListKind,
        keep: impl Fn(&Entry, &Reason) -> bool,
    ) -> Vec<Row<'a>> {
        let rows = all.filter_map(|it| it.row(list, self.window.as_of, &keep));
        rows.sorted_by_key(Row::key).collect()
    }

    /// The list `waiting_longest` in [the order of the page](super::words::ORDER_OF_WAITING), with siblings together.
    pub fn waiting(&self) -> Vec<Row<'_>> {
        self.waiting_with_lost_homes(usize::MAX)
    }

    /// The rows of [`Weekly::waiting`], with at most `max` of the children who have lost a permanent home.
    pub(super) fn waiting_with_lost_homes(&self, max: usize) -> Vec<Row<'_>> {
        let (mut rows, as_of) = (self.rows(ListKind::WaitingLongest), self.window.as_of);
        rows.sort_by_key(|row| order_of_wait(row.child, row.main, as_of));
        let lost = rows.iter().take_while(|row| row.child.tracked.has_lost_home()).count();
        rows.drain(max.min(lost)..lost);
        self.families.together(rows, |row| row.child.case.id)
    }

    /// A row for each child for whom `pick` returns any reasons, unsorted.
    pub(super) fn rows_with<'a>(
        &'a self,
        pick: impl Fn(&'a Entry) -> Vec<&'a Reason>,
    ) -> Vec<Row<'a>> {
        let row = |listed: &'a ListedChild| {
            let mut reasons = pick(&listed.child).into_iter();
            let (main, rank) = (reasons.next()?, Rank::by_day(None));
            Some(Row {
                child: &listed.child,
                main,
                further: reasons.collect(),
                is_new: listed.is_new(),
                rank,
            })
        };
        self.parts.iter().flat_map(|part| &part.all).filter_map(row).collect()
    }

    /// Every case, also those on no list.
    pub fn children(&self) -> impl Iterator<Item = &Entry> {
        self.parts.iter().flat_map(|part| &part.all).map(|it| &*it.child)
    }

    /// Every case, with what the lists had about it on the day `since`, if the council had records then.
    pub(super) fn children_and_earlier(
        &self,
    ) -> impl Iterator<Item = (&Entry, Option<&SnapshotChild>)> {
        let all = self.parts.iter().flat_map(|part| &part.all);
        all.map(|it| (&*it.child, it.compared.as_ref().and_then(|it| it.before.as_ref())))
    }

    /// The name of a child's social worker, or else their id.
    pub(super) fn worker_of<'a>(&'a self, child: &'a Entry) -> Option<&'a str> {
        let id = child.case.social_worker.as_deref()?;
        Some(self.names.by_reference(id).unwrap_or(id))
    }

    pub fn snapshot(&self) -> Snapshot {
        let listed = |entry: &Entry| SnapshotChild {
            last_row: entry.last_row.as_deref().cloned(),
            ..SnapshotChild::of(&entry.tracked, &entry.now)
        };
        let all = self.children().map(|it| (&*it.case.reference, listed(it)));
        Snapshot { known_to: self.known_to(), ..Snapshot::of(self.window.as_of, all) }
    }

    /// The snapshot of the day `since`, if the council had records then.
    pub(super) fn earlier(&self) -> Option<Snapshot> {
        let mut known = self
            .children_and_earlier()
            .filter_map(|(child, before)| Some((&*child.case.reference, before?.clone())))
            .peekable();
        known.peek()?;
        Some(Snapshot::of(self.since?, known))
    }

    /// Descriptions of the data that the warnings need and that no file contains.
    pub(super) fn unavailable(&self) -> BTreeSet<&'static str> {
        self.parts.iter().flat_map(|part| &part.unavailable).copied().collect()
    }

    /// The clauses that were not checked, each with its number of children.
    pub(super) fn unchecked_clauses(&self) -> BTreeMap<&ClauseId, usize> {
        let mut clauses = BTreeMap::new();
        for (clause, children) in self.parts.iter().flat_map(|part| &part.unchecked) {
            *clauses.entry(clause).or_default() += children;
        }
        clauses
    }

    /// Every stage with its number of children.
    pub fn stages(&self) -> impl Iterator<Item = (Stage, usize)> {
        let count = |stage| self.parts.iter().filter_map(|part| part.stages.get(stage)).sum();
        Stage::ALL.iter().map(move |stage| (*stage, count(stage)))
    }

    pub fn count(&self, list: ListKind) -> usize {
        self.of(list).map(BTreeMap::len).sum()
    }

    /// The headline figures, in the order of `FIGURES`.
    pub(super) fn figures(&self) -> [usize; 6] {
        std::array::from_fn(|at| self.parts.iter().filter_map(|part| part.figures.get(at)).sum())
    }

    /// Number of children with an overdue legal duty.
    pub fn overdue_in_law(&self) -> usize {
        self.parts.iter().map(|part| part.overdue_in_law).sum()
    }

    /// Number of listed cases, without the children who are known not to be in care and are on no list.
    pub fn checked(&self) -> usize {
        self.parts.iter().map(|part| part.checked).sum()
    }

    /// The last day of the imported data about these children.
    pub fn known_to(&self) -> Option<NaiveDate> {
        self.parts.iter().filter_map(|part| part.known_to).max()
    }

    /// The number of children in care with data that is over `days` old, and the earliest day on which it ends.
    pub(super) fn older_than(&self, days: i64) -> Option<(usize, NaiveDate)> {
        let all = self.parts.iter().flat_map(|part| &part.last_days);
        all.map(|(day, count)| (*count, *day))
            .filter(|(_, day)| (self.window.as_of - *day).num_days() > days)
            .reduce(|(sum, first), (count, day)| (sum + count, first.min(day)))
    }

    fn of(&self, list: ListKind) -> impl Iterator<Item = &BTreeMap<(Rank, String), ListedChild>> {
        self.parts.iter().filter_map(move |part| part.rows.get(&list))
    }
}

impl GroupLists {
    pub(super) fn of(group: &Group, as_of: NaiveDate, compares: bool) -> Self {
        let mut lists = Self::default();
        for slot in group.slots.values() {
            let Some(child) = slot.entry() else { continue };
            let compared = slot.compared.get().filter(|_| compares).cloned();
            let listed = ListedChild { child: Arc::clone(child), compared };
            for &list in ListKind::VARIANTS {
                if let Some(row) = listed.row(list, as_of, usual(list)) {
                    let key = (row.rank, child.case.reference.clone());
                    lists.rows.entry(list).or_default().insert(key, listed.clone());
                }
            }
            lists.count(child);
            lists.all.push(listed);
        }
        lists
    }

    fn count(&mut self, child: &Entry) {
        let is_involved = child.situation.is_involved != Some(false);
        self.checked +=
            usize::from(child.is_listed && (is_involved || child.now != Assessment::default()));
        self.overdue_in_law +=
            usize::from(child.now.overdue.iter().any(|it| it.basis == Basis::Law));
        let figures = self.figures.iter_mut().zip(counts_in(&child.tracked, &child.now));
        figures.for_each(|(sum, counts)| *sum += usize::from(counts));
        self.known_to = self.known_to.max(child.situation.known_to.filter(|_| child.is_listed));
        self.missing.add(child);
        self.unavailable.extend(&child.tracked.unavailable);
        self.unavailable.extend(child.unchecked.has_earlier_step.then_some(EARLIER_STEPS));
        for clause in &child.unchecked.clauses {
            *self.unchecked.entry(clause.clone()).or_default() += 1;
        }
        if let Some(progress) = &child.tracked.progress {
            *self.stages.entry(progress.stage).or_default() += 1;
            // A child who has disappeared from the data has a question, and does not make the data count as old.
            if let Some(day) = child.tracked.all_known_to.filter(|_| !child.is_absent()) {
                *self.last_days.entry(day).or_default() += 1;
            }
        }
    }
}

/// The default filter on the reasons of a list: a reason that counts as not checked is not shown as missing data.
fn usual(list: ListKind) -> impl Fn(&Entry, &Reason) -> bool {
    move |child, reason| list != ListKind::MissingData || !child.unchecked.has_reason(reason)
}

impl ListedChild {
    fn row(
        &self,
        list: ListKind,
        as_of: NaiveDate,
        keep: impl Fn(&Entry, &Reason) -> bool,
    ) -> Option<Row<'_>> {
        let (child, compared) = (&*self.child, self.compared.as_deref());
        let (now, tracked) = (&child.now, &child.tracked);
        let reasons: &[&[Reason]] = match list {
            ListKind::Overdue => &[&now.overdue],
            ListKind::DueSoon => &[&now.due_soon],
            ListKind::New => &[&compared?.new],
            ListKind::Resolved => &[&compared?.resolved],
            ListKind::Accepted => &[&now.accepted, &tracked.accepted],
            ListKind::MissingData => &[&now.unknown],
            ListKind::Tracker => &[tracked.stage.as_slice(), &tracked.waiting, &now.overdue],
            ListKind::WaitingLongest => &[&tracked.waiting],
            ListKind::Questions | ListKind::NotInFiles => &[&tracked.questions],
            ListKind::Breaches | ListKind::InCare | ListKind::NoPermanentHome | ListKind::ToDo => {
                &[]
            }
        };
        let mut reasons = (reasons.iter().copied().flatten())
            .filter(|it| keep(child, it) && (list != ListKind::NotInFiles || is_absence(it)));
        let main = reasons.next()?;
        let rank = match list {
            ListKind::DueSoon => Rank::by_day(main.due_on),
            ListKind::Accepted => Rank::by_day(main.accepted_until),
            ListKind::Tracker => Rank::by_stage(tracked.progress.as_ref()?),
            ListKind::WaitingLongest => {
                Rank::by_wait(tracked.waiting_since.unwrap_or(as_of), &child.situation, as_of)
            }
            _ => Rank::by_delay(main, &child.situation, as_of),
        };
        Some(Row { child, main, further: reasons.collect(), is_new: self.is_new(), rank })
    }

    fn is_new(&self) -> bool {
        self.compared.as_ref().is_some_and(|it| !it.new.is_empty())
    }
}

impl<'a> Row<'a> {
    pub fn reasons(&self) -> impl Iterator<Item = &'a Reason> {
        std::iter::once(self.main).chain(self.further.iter().copied())
    }

    /// Whether a fact that the row lacks is missing data, and not something that no source shows.
    pub fn is_missing(&self, fact: &str) -> bool {
        !self.child.unchecked.has_fact(fact) && !self.child.unchecked.has_reason(self.main)
    }

    /// The row's sort key. The reference breaks ties, so that the same files always give the same order.
    pub fn key(&self) -> (Rank, &'a str) {
        (self.rank, &self.child.case.reference)
    }
}
