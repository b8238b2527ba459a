//! The state of the council.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{Days, NaiveDate};

use super::life::Life;
use super::staff::{Person, TRUSTED};
use super::step::{CHILDREN, Child, Route};
use super::truth::InCare;

pub const FIRST_DAY: NaiveDate = NaiveDate::from_ymd_opt(2026, 4, 13).expect("a day");

/// How long a member may open the cases of a sitting.
pub const SEAT: Days = Days::new(6 * 7);

pub const SIBLINGS: [Child; 2] = [Child::A, Child::B];

#[derive(Debug, Clone)]
pub struct World {
    pub today: NaiveDate,
    pub lives: BTreeMap<Child, Life>,
    pub routes: BTreeMap<Child, Vec<Route>>,
    pub paused: BTreeSet<Route>,
    /// The children whom the sync leaves out.
    pub dropped: BTreeSet<Child>,
    /// The number of each team's worker. Those with a lower number in the team have left.
    pub workers: [u8; 2],
    pub disposed: BTreeMap<Child, Case>,
    pub redacted: Vec<(Child, String)>,
    pub(super) remarks: usize,
    pub stored: Stored,
    pub(super) backup: Option<Stored>,
}

/// What the server has received. A restore takes this back, and nothing else.
#[derive(Debug, Clone, Default)]
pub struct Stored {
    pub cases: BTreeMap<Child, Case>,
    /// The day of the sitting that has not been held yet.
    pub sitting: Option<NaiveDate>,
    pub agenda: BTreeSet<Child>,
    /// The child whose case remains, and the child who was taken for its duplicate.
    pub merge: Option<[Child; 2]>,
    /// The day on which the sync last sent any child.
    pub synced_on: Option<NaiveDate>,
}

#[derive(Debug, Clone)]
pub struct Case {
    /// The life as it was last delivered.
    pub life: Life,
    pub delivered_on: NaiveDate,
    /// The routes that have ever delivered.
    pub sources: BTreeSet<Route>,
    pub work: Work,
}

/// What staff have done with a case.
#[derive(Debug, Clone, Default)]
pub struct Work {
    /// The worker who was given access when the case was restricted.
    pub restricted_to: Option<u8>,
    pub is_held: bool,
    pub remark: Option<String>,
    /// The day of the last sitting on which the child was booked.
    pub booked_for: Option<NaiveDate>,
    /// The day of the last sitting that has heard the child.
    pub heard_on: Option<NaiveDate>,
    /// Whether there can be a decision to correct. The model of the council knows no policy, so only the ledger is sure.
    pub has_decision: bool,
    /// Whether a recommendation of that sitting can still wait for its decision.
    pub is_newly_heard: bool,
    /// The people who have had a grant. Lifting the restriction does not end it.
    pub granted: BTreeSet<Person>,
    /// The latest remark before an adoption order.
    pub sealed_remark: Option<String>,
    /// How often the server has sealed the case.
    pub seals: u8,
    /// Whether a seal is the only cause of the restriction.
    pub is_only_sealed: bool,
    pub was_entered_twice: bool,
}

impl World {
    pub fn new() -> Self {
        Self {
            today: FIRST_DAY,
            lives: CHILDREN.map(|child| (child, Life::new(child))).into(),
            routes: CHILDREN.map(|child| (child, vec![Route::Hand])).into(),
            paused: BTreeSet::new(),
            dropped: BTreeSet::new(),
            workers: [0, 1],
            disposed: BTreeMap::new(),
            redacted: Vec::new(),
            remarks: 0,
            stored: Stored::default(),
            backup: None,
        }
    }

    /// Those who work with children today.
    pub fn staff(&self) -> Vec<Person> {
        use Person::*;
        let [north, south] = self.workers.map(Worker);
        vec![
            Administrator,
            north,
            south,
            Manager(0),
            Manager(1),
            Head,
            Chair,
            ReviewingOfficer,
            Lawyer,
        ]
    }

    pub fn uses(&self, child: Child, route: Route) -> bool {
        self.routes[&child].contains(&route)
    }

    /// Whether a route delivers the child's records as they happen.
    pub fn delivers(&self, child: Child, route: Route) -> bool {
        self.uses(child, route)
            && !self.paused.contains(&route)
            && !(route == Route::Sync && self.dropped.contains(&child))
    }

    /// Whether the sync runs. Once it has begun, it also sends the rest of the council.
    pub fn is_syncing(&self) -> bool {
        let has_begun = self.stored.cases.values().any(|case| case.sources.contains(&Route::Sync));
        has_begun && !self.paused.contains(&Route::Sync)
    }

    /// Whether files go on with a child whom another route has stopped delivering.
    pub fn has_only_new_files(&self, child: Child) -> bool {
        let had_other = |case: &Case| case.sources.iter().any(|it| *it != Route::Files);
        self.uses(child, Route::Files)
            && !self.delivers(child, Route::Sync)
            && self.stored.cases.get(&child).is_some_and(had_other)
    }

    pub fn is_merged(&self, child: Child) -> bool {
        self.stored.merge.is_some_and(|pair| pair.contains(&child))
    }

    /// The cases that have the records of one child. While two children are merged, nothing is true of either.
    pub fn separate_cases(&self) -> impl Iterator<Item = (Child, &Case)> {
        CHILDREN.into_iter().filter_map(|child| Some((child, self.case(child)?)))
    }

    /// The time in care by the delivered records. It always ends at 18.
    pub fn truth(&self, child: Child) -> Option<InCare> {
        self.stored.cases[&child].life.in_care().filter(|_| self.today < child.adult_on())
    }

    /// The lives that a route delivers now. No one enters a record by hand into a case of two children.
    pub fn delivered_by(&self, route: Route) -> Vec<&Life> {
        let is_sent = |life: &&Life| {
            !life.turns.is_empty()
                && self.delivers(life.child, route)
                && !self.disposed.contains_key(&life.child)
                && (route != Route::Hand || !self.is_merged(life.child))
        };
        self.lives.values().filter(is_sent).collect()
    }

    /// The last day up to which the server may take a child's records as complete. It cannot know that staff are behind.
    pub fn complete_to(&self, child: Child) -> NaiveDate {
        match self.uses(child, Route::Hand) {
            true => self.today,
            false => self.stored.cases[&child].delivered_on,
        }
    }

    /// Whether a person is allowed to learn anything of a child. Whether they do is another invariant.
    pub fn may_see(&self, person: Person, child: Child) -> bool {
        let Some(case) = self.stored.cases.get(&child) else { return false };
        match person {
            Person::Worker(number) if !self.workers.contains(&number) => false,
            _ if self.is_merged(child) || TRUSTED.contains(&person) => true,
            Person::Worker(number) => number == case.life.worker,
            Person::Member if case.work.heard_on.is_none_or(|on| on + SEAT < self.today) => false,
            Person::Manager(team) if team != case.life.worker % 2 => false,
            _ => case.work.restricted_to.is_none() || case.work.granted.contains(&person),
        }
    }

    /// The present carers that the server must know; `None` if that depends on which of several sources wins.
    pub fn known_carers(&self, child: Child) -> Option<Vec<String>> {
        let case = &self.stored.cases[&child];
        let carers = case.life.carer().filter(|_| !case.sources.contains(&Route::Files));
        (case.sources.len() == 1).then(|| carers.into_iter().collect())
    }

    /// The day of the last sitting that has heard a child.
    pub fn last_hearing(&self) -> Option<NaiveDate> {
        self.stored.cases.values().filter_map(|it| it.work.heard_on).max()
    }

    /// Whether the delivered records of either sibling have them with the same carers.
    pub fn siblings_may_share(&self) -> bool {
        SIBLINGS
            .iter()
            .any(|it| self.case(*it).is_none_or(|it| it.life.lives_with_sibling == Some(true)))
    }

    /// The case of a child, unless it has the records of two.
    pub(super) fn case(&self, child: Child) -> Option<&Case> {
        self.stored.cases.get(&child).filter(|_| !self.is_merged(child))
    }
}
