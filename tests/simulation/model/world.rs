//! The state of the council, and what each step changes.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{Days, NaiveDate, TimeDelta};
use permanence_api::demo::Turn;

use super::life::Life;
use super::staff::{Person, TRUSTED};
use super::step::Step::*;
use super::step::{CHILDREN, Child, Route, Step};
use super::truth::{InCare, is_working_day};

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
    remarks: usize,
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

    /// Takes a step. One that does not fit changes nothing, so any step can be left out to shorten a failure.
    pub fn apply(&mut self, step: Step) -> bool {
        if !self.fits(step) {
            return false;
        }
        self.pass(match step {
            Wait(days) => self.today + Days::new(days.into()),
            Step::Life(..)
            | SiblingsEnter
            | Application(_)
            | TypeReview(_)
            | UndoImport(_)
            | CloseEarly(_) => self.today + Days::new(1),
            Use(child, Route::Hand) if self.case(child).is_some() => self.today + Days::new(1),
            // A shorter pause is a weekend, in which files do not take over.
            Pause(Route::Sync) | Drop(_) => self.today + Days::new(4),
            Use(child, Route::Files) if self.uses(child, Route::Sync) => self.today + Days::new(4),
            Mistake(..) => self.today + Days::new(2),
            Hear => self.stored.sitting.expect("a sitting"),
            _ => self.today,
        });
        self.change(step);
        if step == Hear || self.stored.sitting < Some(self.today) {
            self.stored.sitting = None;
            self.stored.agenda.clear();
        }
        if step.delivers() {
            self.deliver();
        }
        true
    }

    fn change(&mut self, step: Step) {
        let today = self.today;
        match step {
            Step::Life(child, turn) => self.take(child, turn),
            CloseEarly(child) => self.take(child, Turn::GoesHome),
            SiblingsEnter => SIBLINGS.into_iter().for_each(|child| {
                let life = self.life(child);
                life.take(Turn::Enters, today);
                life.reunited_on = life.lives_with_sibling.replace(true).and(Some(today));
            }),
            Application(child) => self.life(child).applied_on = Some(today),
            RecordIssue(child) => {
                let life = self.life(child);
                life.issued_on = life.last_day_of(Turn::InterimOrder);
            }
            TypeReview(child) => {
                self.take(child, Turn::Review);
                // The server has the review, but the last day of its data stays.
                self.stored.cases.get_mut(&child).expect("a case").life.take(Turn::Review, today);
            }
            EndPlan(child) => {
                let life = self.life(child);
                life.plans_ended.extend(life.left_on());
            }
            Use(child, route) => {
                self.routes.insert(child, vec![route]);
                // Only a record tells the server that staff have taken over from files.
                if route == Route::Hand && self.case(child).is_some() {
                    self.take(child, Turn::Review);
                }
            }
            AddFiles(child) => self.routes.entry(child).or_default().push(Route::Files),
            Pause(route) => _ = self.paused.insert(route),
            Resume(route) => _ = self.paused.remove(&route),
            Drop(child) => _ = self.dropped.insert(child),
            Resend(child) => _ = self.dropped.remove(&child),
            EnterTwice(child) => self.work(child).was_entered_twice = true,
            Reallocate(child) => self.life(child).worker = self.workers[1 - self.team(child)],
            WorkerLeaves(child) => self.workers[self.team(child)] += 2,
            Remark(child) => {
                self.remarks += 1;
                self.work(child).remark =
                    Some(format!("{}REMARK{:03}", child.marker(), self.remarks));
            }
            Book(child) => {
                let day = (today + Days::new(28)).iter_days().find(is_working_day);
                self.stored.sitting = self.stored.sitting.or(day);
                self.stored.agenda.insert(child);
            }
            MoveSitting(days) => {
                let moved = self.stored.sitting.expect("a sitting") + TimeDelta::days(days.into());
                self.stored.sitting = moved.iter_days().find(is_working_day);
            }
            Restrict(child) => {
                let worker = self.stored.cases[&child].life.worker;
                self.work(child).restricted_to = Some(worker);
                self.work(child).is_only_sealed = false;
                self.work(child).granted.insert(Person::Worker(worker));
            }
            Unrestrict(child) => self.work(child).restricted_to = None,
            GiveAccess(child) => {
                let staff = self.staff();
                self.work(child).granted.extend(staff);
            }
            Merge(kept, other) => self.stored.merge = Some([kept, other]),
            UndoMerge => self.stored.merge = None,
            Hold(child) => self.work(child).is_held = true,
            Release(child) => self.work(child).is_held = false,
            Redact(child) | Dispose(child) if self.stored.cases[&child].work.is_held => {}
            Redact(child) => {
                let remark = self.work(child).remark.take();
                self.redacted.extend(remark.map(|text| (child, text)));
            }
            Dispose(child) => _ = self.disposed.insert(child, self.stored.cases[&child].clone()),
            BackUp => self.backup = Some(self.stored.clone()),
            Restore => self.stored = self.backup.take().expect("a backup"),
            Wait(_) | Rehearse(_) | Repeat | Mistake(..) | Damage(_) | UndoImport(_) | DoTasks
            | UseOffers(_) | Hear | StandDown(_) | DeputyChaired | ChairPromotes | Cover(_)
            | Emergency(_) | OtherPanelSits | LateFile(_) | SyncAdopted | TwoOpenRows(_)
            | MoveDatabase => {}
        }
        // What was removed stays removed, also after a restore.
        self.stored.cases.retain(|child, _| !self.disposed.contains_key(child));
        for (child, case) in &mut self.stored.cases {
            if self.stored.agenda.contains(child) {
                case.work.booked_for = self.stored.sitting;
                if step == Hear {
                    case.work.heard_on = Some(today);
                }
            }
            case.work.remark.take_if(|remark| self.redacted.iter().any(|(_, text)| text == remark));
        }
        // The children in care of a worker who has left pass to the successor.
        for life in self.lives.values_mut().filter(|life| life.in_care().is_some()) {
            life.worker = self.workers[usize::from(life.worker % 2)];
        }
    }

    fn pass(&mut self, until: NaiveDate) {
        self.today = until;
        for life in self.lives.values_mut() {
            let adult_on = life.child.adult_on();
            if adult_on <= until && life.in_care().is_some() {
                life.take(Turn::LeavesAsAdult, adult_on);
            }
        }
    }

    fn take(&mut self, child: Child, turn: Turn) {
        let today = self.today;
        let life = self.life(child);
        life.take(turn, today);
        let has_moved = life.in_care().is_none_or(|care| care.with_carers_since == today);
        if has_moved && life.lives_with_sibling.is_some() {
            for sibling in SIBLINGS {
                self.life(sibling).lives_with_sibling = Some(false);
            }
        }
    }

    fn deliver(&mut self) {
        self.deliver_lives();
        if self.is_syncing() {
            self.stored.synced_on = Some(self.today);
        }
    }

    fn deliver_lives(&mut self) {
        for route in super::step::ROUTES {
            let lives: Vec<Life> = self.delivered_by(route).into_iter().cloned().collect();
            for life in lives {
                let earlier = self.stored.cases.remove(&life.child);
                let is_adopted =
                    earlier.as_ref().map_or(0, |it| it.life.adoptions()) < life.adoptions();
                let (mut sources, mut work) =
                    earlier.map(|it| (it.sources, it.work)).unwrap_or_default();
                sources.insert(route);
                if is_adopted {
                    work.sealed_remark = work.remark.clone();
                }
                // A feed brings a return to care together with the order, and staff enter one after the other.
                let is_back = life.left_on() != life.last_day_of(Turn::AdoptionOrder);
                if is_adopted && (!is_back || route == Route::Hand) {
                    work.seals += 1;
                    if work.restricted_to.is_none() {
                        (work.restricted_to, work.is_only_sealed) = (Some(life.worker), true);
                        work.granted.insert(Person::Worker(life.worker));
                    }
                }
                self.stored
                    .cases
                    .insert(life.child, Case { life, delivered_on: self.today, sources, work });
            }
        }
    }

    fn team(&self, child: Child) -> usize {
        usize::from(self.lives[&child].worker % 2)
    }

    fn life(&mut self, child: Child) -> &mut Life {
        self.lives.get_mut(&child).expect("a life")
    }

    fn work(&mut self, child: Child) -> &mut Work {
        &mut self.stored.cases.get_mut(&child).expect("a case").work
    }
}
