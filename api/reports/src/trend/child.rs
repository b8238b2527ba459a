//! Derives from one child's history what they contribute to each measure of the trend in each month.

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_cases::facts::past::PastCare;
use permanence_core::care::{ADULT_AGE, LegalStatus, Plan, Stability, TimeInCare};
use permanence_core::statute::{birthday, review_due_on};
use permanence_core::weekly::{PastWait, Retrospect, WaitLimits, WaitState};
use permanence_service::ServiceError;

use super::measures::{Measure, Route};
use super::months::{Calendar, YEAR};
use super::tally::{Observation, Waited};

const DAYS_OF_YEAR: i64 = 365;
/// From this review on, each is due six months after the one before it.
const LATER_REVIEW: usize = 3;

/// A day for which the child's wait for a permanent home is calculated.
#[derive(Debug, Clone, Copy)]
struct Sample {
    day: NaiveDate,
    /// Whether it is the last day of a month.
    ends_month: bool,
    /// The permanent home for which the child left care on the next day.
    leaves_for: Option<Route>,
}

/// Collects the observations from one child's history.
pub struct Observer<'a> {
    child: &'a Child,
    past: &'a PastCare,
    calendar: &'a Calendar,
    observations: Vec<Observation>,
}

impl<'a> Observer<'a> {
    pub fn observe(
        child: &'a Child,
        past: &'a PastCare,
        calendar: &'a Calendar,
        limits: WaitLimits,
    ) -> Result<Vec<Observation>, ServiceError> {
        let mut observer = Self { child, past, calendar, observations: Vec::new() };
        let waits = observer.waits(limits);
        observer.add_waits(&waits);
        observer.add_stability(&waits)?;
        for time in past.timeline.times_in_care() {
            observer.add_reviews(time);
            observer.add_plan(time);
        }
        Ok(observer.observations)
    }

    fn add(&mut self, measure: Measure, day: NaiveDate, answer: Option<bool>) {
        let month = self.calendar.index_of(day);
        self.observations.extend(month.map(|month| Observation {
            measure,
            month,
            answer,
            wait: None,
        }));
    }

    /// The wait at the end of each month, and on the eve of leaving care for a permanent home. The earliest is first.
    fn waits(&self, limits: WaitLimits) -> Vec<(Sample, Option<PastWait>)> {
        let ends = self.calendar.last_days().iter();
        let ends = ends.map(|day| Sample { day: *day, ends_month: true, leaves_for: None });
        let eves = self.past.timeline.times_in_care().iter().filter_map(|time| {
            let left_on = time.ended_on.filter(|on| self.calendar.index_of(*on).is_some())?;
            let leaves_for = Some(Route::of_end(time.end?)?);
            Some(Sample { day: left_on.pred_opt()?, ends_month: false, leaves_for })
        });
        let mut samples: Vec<Sample> = ends.chain(eves).collect();
        samples.sort_by_key(|it| it.day);
        let (timeline, born) = (self.past.timeline.clone(), self.child.case.date_of_birth);
        let mut retrospect = Retrospect::new(timeline, born, self.past.match_refused_on, limits);
        let read = |sample: Sample| {
            let is_in_care = self.past.left_on.is_none_or(|on| sample.day < on);
            (sample, retrospect.back_to(sample.day).filter(|_| is_in_care))
        };
        let mut waits: Vec<_> = samples.into_iter().rev().map(read).collect();
        waits.reverse();
        waits
    }

    fn add_waits(&mut self, waits: &[(Sample, Option<PastWait>)]) {
        // If the child already has a home at the first sample, the day on which they reached it is unknown and is not counted.
        let mut may_have_home = true;
        for (sample, wait) in waits {
            let Some(wait) = wait else {
                may_have_home = false;
                continue;
            };
            if sample.ends_month {
                self.add_month(sample.day, wait);
            }
            let has_home = wait.state == Some(WaitState::HasHome);
            if has_home && !may_have_home {
                let route = wait.placement.and_then(Route::of_placement);
                self.add_home(route, sample.day, wait.days, wait.may_be_longer);
            } else if let Some(left_on) = sample.day.succ_opt().filter(|_| !has_home) {
                self.add_home(sample.leaves_for, left_on, wait.days + 1, wait.may_be_longer);
            }
            may_have_home = (has_home || wait.state.is_none()) && sample.leaves_for.is_none();
        }
    }

    fn add_month(&mut self, day: NaiveDate, wait: &PastWait) {
        self.add(Measure::InCare, day, Some(true));
        let is_unconfirmed = wait.state == Some(WaitState::Unconfirmed);
        self.add(Measure::HomeUnconfirmed, day, Some(is_unconfirmed));
        for (measure, years) in
            [(Measure::WithoutHomeAfterOneYear, 1), (Measure::WithoutHomeAfterTwoYears, 2)]
        {
            let is_long = wait.days >= years * DAYS_OF_YEAR;
            let answer = match wait.state {
                Some(WaitState::Waiting) if is_long => Some(true),
                Some(WaitState::Waiting) | None if is_long || wait.may_be_longer => None,
                _ => Some(false),
            };
            self.add(measure, day, answer);
        }
    }

    fn add_home(&mut self, route: Option<Route>, on: NaiveDate, days: i64, may_be_longer: bool) {
        let Some(month) = self.calendar.index_of(on).filter(|_| route.is_some()) else { return };
        let wait = Some(Waited { days: u32::try_from(days).unwrap_or(0), may_be_longer });
        for measure in [Measure::ReachedHome(route), Measure::ReachedHome(None)] {
            self.observations.push(Observation { measure, month, answer: Some(true), wait });
        }
    }

    fn add_stability(&mut self, waits: &[(Sample, Option<PastWait>)]) -> Result<(), ServiceError> {
        let first_shown = self.calendar.last_days().get(YEAR);
        let in_care = waits.iter().filter(|(sample, wait)| sample.ends_month && wait.is_some());
        let days = in_care.map(|(sample, _)| sample.day).filter(|day| Some(day) >= first_shown);
        let days: Vec<NaiveDate> = days.collect();
        if days.is_empty() {
            return Ok(());
        }
        let (history, known_to) = self.child.care_history()?;
        for day in days {
            if history.episodes.is_empty() {
                self.add(Measure::ManyPlacements, day, None);
                self.add(Measure::SameCarer, day, None);
            } else if let Some(stability) = Stability::of(&history, day, known_to) {
                self.add(Measure::ManyPlacements, day, stability.has_many_placements.ok());
                if let Some(answer) = stability.has_same_carer {
                    self.add(Measure::SameCarer, day, answer.ok());
                }
            }
        }
        Ok(())
    }

    /// Adds whether each review was in time.
    /// A review counts on the day on which it was held, or on its due date if it was late or missed.
    fn add_reviews(&mut self, time: &TimeInCare) {
        let first_number = if self.has_first_reviews(time) { 1 } else { LATER_REVIEW };
        let before = std::iter::once(time.started_on).chain(time.reviews.iter().copied());
        for (index, after) in before.enumerate().skip(usize::from(first_number > 1)) {
            let Some(due) = review_due_on(first_number + index, after) else { continue };
            let held = time.reviews.get(index).copied();
            let in_time = held.filter(|on| *on <= due);
            let day = in_time.unwrap_or(due);
            if (held.is_some() || self.is_in_care_after(time, due))
                && self.past.has_all_reviews(after, day)
            {
                self.add(Measure::ReviewsInTime, day, Some(in_time.is_some()));
            }
        }
    }

    /// Adds whether the child had a plan by their second review. As in the law, its due date applies if that review was not held.
    fn add_plan(&mut self, time: &TimeInCare) {
        let first = time.reviews.first().copied().or_else(|| review_due_on(1, time.started_on));
        let limit = first.and_then(|on| review_due_on(2, on));
        let missed = limit.filter(|on| self.is_in_care_after(time, *on));
        let Some(due) = time.reviews.get(1).copied().or(missed) else { return };
        let status = time.legal_statuses.iter().rfind(|it| it.started_on <= due);
        let status = status.map(|it| it.status);
        let has_earlier_plans = self.past.has_earlier_plans();
        if !self.has_first_reviews(time)
            || !self.past.has_all_reviews(time.started_on, due)
            || !(has_earlier_plans || self.child.first_day.is_some_and(|day| day <= due))
            || status == Some(LegalStatus::Remand)
        {
            return;
        }
        let was_late = |plan: &Plan| {
            let none_until = plan.entries.first().and_then(|it| it.none_until);
            (!plan.is_undated() || none_until >= Some(due)).then_some(false)
        };
        let answer = match time.plans.first() {
            Some(plan) if plan.started_on <= due => Some(true),
            _ if status == Some(LegalStatus::PlacementOrder) => Some(true),
            Some(plan) => was_late(plan),
            None => self.past.complete.plans.map(|_| false),
        };
        self.add(Measure::PlanBySecondReview, due, answer);
    }

    /// Whether the reviews on record begin with the first.
    fn has_first_reviews(&self, time: &TimeInCare) -> bool {
        !time.may_be_earlier && self.past.has_all_reviews(time.started_on, time.started_on)
    }

    fn is_in_care_after(&self, time: &TimeInCare, day: NaiveDate) -> bool {
        let adult_on = self.child.case.date_of_birth.and_then(|born| birthday(born, ADULT_AGE));
        [time.ended_on, self.past.left_on, adult_on].into_iter().flatten().all(|end| day < end)
    }
}
