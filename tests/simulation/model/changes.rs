//! What each step changes in the council.

use chrono::{Days, NaiveDate, TimeDelta};
use permanence_api::demo::Turn;

use super::life::Life;
use super::staff::Person;
use super::step::ScenarioStep::*;
use super::step::{Child, ROUTES, Route, ScenarioStep};
use super::truth::is_working_day;
use super::world::{Case, SIBLINGS, Work, World};

impl World {
    /// Takes a step. One that does not fit changes nothing, so any step can be left out to shorten a failure.
    pub fn apply(&mut self, step: ScenarioStep) -> bool {
        if !self.fits(step) {
            return false;
        }
        self.pass(match step {
            Wait(days) => self.today + Days::new(days.into()),
            ScenarioStep::Life(..)
            | SiblingsEnter
            | Application(_)
            | TypeReview(_)
            | UndoImport(_)
            | Correct(..)
            | CloseEarly(_) => self.today + Days::new(1),
            Use(child, Route::Hand) if self.case(child).is_some() => self.today + Days::new(1),
            // A shorter pause is a weekend, in which files do not take over.
            Pause(Route::Sync) | Drop(_) => self.today + Days::new(4),
            Use(child, Route::Files) if self.uses(child, Route::Sync) => self.today + Days::new(4),
            Mistake(..) | Decide(..) => self.today + Days::new(2),
            Hear | Refuse => self.stored.sitting.expect("a sitting"),
            _ => self.today,
        });
        self.change(step);
        if step.hears() || self.stored.sitting < Some(self.today) {
            self.stored.sitting = None;
            self.stored.agenda.clear();
        }
        if step.delivers() {
            self.deliver();
        }
        true
    }

    fn change(&mut self, step: ScenarioStep) {
        let today = self.today;
        match step {
            ScenarioStep::Life(child, turn) => self.take(child, turn),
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
            Book(child) | Match(child, _) | Urgent(child) => {
                let day = (today + Days::new(28)).iter_days().find(is_working_day);
                self.stored.sitting = self.stored.sitting.or(day);
                self.stored.agenda.insert(child);
                self.work(child).has_decision |= step == Urgent(child);
            }
            Decide(child, _) => self.work(child).is_newly_heard = false,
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
            | Refuse | Correct(..) | MoveDatabase => {}
        }
        // What was removed stays removed, also after a restore.
        self.stored.cases.retain(|child, _| !self.disposed.contains_key(child));
        for (child, case) in &mut self.stored.cases {
            if self.stored.agenda.contains(child) {
                case.work.booked_for = self.stored.sitting;
                if step.hears() {
                    case.work.heard_on = Some(today);
                    (case.work.has_decision, case.work.is_newly_heard) = (true, true);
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
        for route in ROUTES {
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
