//! Which steps fit a state of the council.

use chrono::{Datelike as _, Days, TimeDelta};
use permanence_api::demo::Turn;

use super::step::ScenarioStep::*;
use super::step::{Child, Route, ScenarioStep};
use super::world::{Case, SEAT, SIBLINGS, World};

/// The generator writes the returns of at most 15 years.
const LAST_YEAR: i32 = 2039;

impl World {
    fn can_take(&self, child: Child, turn: Turn) -> bool {
        let tomorrow = self.today + Days::new(1);
        // Two reviews within a week are one that was entered twice.
        let last_review = self.lives[&child].last_day_of(Turn::Review);
        turn != Turn::LeavesAsAdult
            && (turn != Turn::Review || last_review.is_none_or(|on| on + Days::new(7) < tomorrow))
            && !self.disposed.contains_key(&child)
            && (turn != Turn::AdoptionOrder || !self.is_merged(child))
            && self.lives[&child].invented.can_take(turn, tomorrow)
    }

    /// Staff begin with a review. Within a week of an imported record, the server would take theirs for the same one.
    fn can_take_over(&self, child: Child) -> bool {
        self.can_take(child, Turn::Review)
            && self.lives[&child].turns.iter().all(|(on, _)| *on + Days::new(7) < self.today)
    }

    /// Whether the server has all records of a child, and gets the next at once.
    fn is_current(&self, child: Child) -> bool {
        self.case(child).is_some() && self.routes[&child].iter().all(|it| self.delivers(child, *it))
    }

    pub fn fits(&self, step: ScenarioStep) -> bool {
        let has = |child: Child, test: fn(&Case) -> bool| self.case(child).is_some_and(test);
        let is_open = |child: Child| has(child, |case| case.life.in_care().is_some());
        let is_plain = |child: Child| has(child, |case| case.work.restricted_to.is_none());
        let life = |child: Child| &self.lives[&child];
        let was_synced = |case: &Case| case.sources.contains(&Route::Sync);
        match step {
            Wait(days) => days > 0 && (self.today + Days::new(days.into())).year() <= LAST_YEAR,
            ScenarioStep::Life(child, turn) => self.can_take(child, turn),
            SiblingsEnter => SIBLINGS.iter().all(|child| self.can_take(*child, Turn::Enters)),
            Application(child) => life(child).in_care().is_some_and(|care| {
                care.is_with_adopters && life(child).applied_on < Some(care.with_carers_since)
            }),
            RecordIssue(child) => {
                let ordered_on = life(child).in_care().and_then(|care| care.interim_order_on);
                ordered_on > life(child).issued_on
                    && life(child).turns.last().map(|it| it.0) == ordered_on
            }
            TypeReview(child) => {
                self.routes[&child] == [Route::Sync]
                    && !self.delivers(child, Route::Sync)
                    && is_plain(child)
                    && has(child, |case| !case.sources.contains(&Route::Files))
                    && self.stored.cases[&child].life.turns == life(child).turns
                    && self.can_take_over(child)
            }
            EndPlan(child) => {
                life(child).left_on().is_some_and(|left| !life(child).plans_ended.contains(&left))
            }
            Use(child, route) if life(child).turns.is_empty() => !self.uses(child, route),
            Use(child, route) => {
                !self.uses(child, route)
                    && (route != Route::Hand
                        || (self.can_take_over(child) && !has(child, was_synced)))
                    && self.dropped.is_empty()
                    && is_plain(child)
                    && self.paused.is_empty()
                    && self.backup.is_none()
            }
            AddFiles(child) => self.routes[&child] == [Route::Sync] && self.is_current(child),
            Pause(route) => !self.delivered_by(route).is_empty(),
            Resume(route) => self.paused.contains(&route),
            Drop(child) => self.uses(child, Route::Sync) && self.is_current(child),
            Resend(child) => self.dropped.contains(&child),
            Repeat => {
                [Route::Sync, Route::Files].iter().any(|it| !self.delivered_by(*it).is_empty())
            }
            Mistake(child, turn) => {
                // Corrected files need a confirmation, which withdraws the records of children who are no longer in them.
                let left_files = |(other, case): (&Child, &Case)| {
                    case.sources.contains(&Route::Files) && !self.uses(*other, Route::Files)
                };
                self.is_current(child)
                    && self.can_take(child, turn)
                    && !(self.uses(child, Route::Files) && self.stored.cases.iter().any(left_files))
            }
            Damage(child) => life(child).in_care().is_some(),
            UndoImport(child) => {
                self.uses(child, Route::Files)
                    && self.is_current(child)
                    && is_plain(child)
                    && self.can_take(child, Turn::Breakdown)
            }
            EnterTwice(child) => is_open(child) && has(child, |case| !case.work.was_entered_twice),
            Reallocate(child) | WorkerLeaves(child) => {
                is_open(child) && life(child).in_care().is_some()
            }
            CloseEarly(child) => self.is_current(child) && self.can_take(child, Turn::GoesHome),
            Remark(child) => is_open(child) && self.is_current(child),
            DoTasks => !self.stored.cases.is_empty(),
            MoveDatabase => true,
            Rehearse(child) => {
                self.stored.cases.contains_key(&child)
                    && !self.disposed.contains_key(&child)
                    && self.stored.merge.is_none()
            }
            BackUp => !self.stored.cases.is_empty() && self.stored.merge.is_none(),
            Book(child) | Match(child, _) => is_open(child) && !self.stored.agenda.contains(&child),
            Urgent(child) => is_plain(child) && self.fits(Book(child)),
            Decide(child, _) => {
                is_open(child) && is_plain(child) && has(child, |case| case.work.is_newly_heard)
            }
            Correct(child, _) => {
                is_open(child) && is_plain(child) && has(child, |case| case.work.has_decision)
            }
            UseOffers(child) => is_plain(child) && self.stored.agenda.contains(&child),
            MoveSitting(days) => self
                .stored
                .sitting
                .is_some_and(|day| day + TimeDelta::days(days.into()) > self.today),
            Hear | Refuse => self.stored.sitting.is_some(),
            StandDown(child) => {
                let heard_on = self.case(child).and_then(|case| case.work.heard_on);
                heard_on.is_some() && heard_on == self.last_hearing() && self.stored.merge.is_none()
            }
            DeputyChaired => self.last_hearing().is_some() && self.stored.merge.is_none(),
            ChairPromotes | OtherPanelSits | SyncAdopted => !self.stored.cases.is_empty(),
            Cover(child) | TwoOpenRows(child) => {
                is_open(child)
                    && is_plain(child)
                    && self.is_current(child)
                    && self.workers.contains(&self.stored.cases[&child].life.worker)
                    // The model has no SSD tables beside another feed.
                    && (step == Cover(child) || self.uses(child, Route::Hand))
            }
            LateFile(child) => {
                let heard_on = self.case(child).and_then(|case| case.work.heard_on);
                heard_on.is_some_and(|on| on + SEAT < self.today)
            }
            Restrict(child) => is_plain(child),
            Unrestrict(child) | GiveAccess(child) | Emergency(child) => {
                has(child, |case| case.work.restricted_to.is_some())
            }
            Merge(kept, other) => {
                let fits = |child| is_plain(child) && life(child).adoptions() == 0;
                kept != other && self.stored.merge.is_none() && fits(kept) && fits(other)
            }
            UndoMerge => self.stored.merge.is_some(),
            Hold(child) => has(child, |case| !case.work.is_held),
            Release(child) => has(child, |case| case.work.is_held),
            Redact(child) => has(child, |case| case.work.remark.is_some()),
            Dispose(child) => {
                // Sources keep the case open between short breaks.
                self.is_current(child)
                    && !is_open(child)
                    && !self.has_only_new_files(child)
                    && !life(child).has_short_breaks()
            }
            Restore => self.backup.is_some() && self.paused.is_empty() && self.dropped.is_empty(),
        }
    }
}
