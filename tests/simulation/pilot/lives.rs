//! The children of a pilot with SSD tables, and what happens to them in a week.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{Days, NaiveDate};
use permanence_api::demo::{Plan, Turn};
use permanence_core::care::Placement;
use permanence_tests::support::Random;

use crate::model::world::FIRST_DAY;
use crate::pilot::case_system::Child;
use crate::pilot::office::WORKERS;

const PLANS: [Plan; 5] =
    [Plan::Fostering, Plan::Fostering, Plan::Home, Plan::Guardianship, Plan::Adoption];
const OTHER_TURNS: [Turn; 10] = [
    Turn::Breakdown,
    Turn::LongTermMatch,
    Turn::PlacedForAdoption,
    Turn::InterimOrder,
    Turn::CareOrder,
    Turn::PlacementOrder,
    Turn::Moves(Placement::Relative),
    Turn::Moves(Placement::ChildrensHome),
    Turn::Moves(Placement::Parents),
    Turn::GoesHome,
];

pub struct Lives {
    pub children: Vec<Child>,
    /// The one child whose record the case system restricts. They have left care, so only the tables have them.
    pub restricted: Child,
    /// The former worker of some children, with the day of the handover.
    pub handovers: BTreeMap<String, (u8, NaiveDate)>,
    /// Whether a child gets no second plan in the pilot, unless a row asks for one.
    pub changes_plans_once: bool,
    /// The plans that a worker has changed in the child's present form, which keeps its start.
    changed_in_place: BTreeSet<(String, NaiveDate)>,
}

impl Lives {
    pub fn invent(count: usize, random: &mut Random) -> Self {
        let children = (0..count).map(|number| Child::with_history(number, random));
        let children = children.collect();
        let mut restricted = Child::new(999, 9, &mut Random::of(0));
        restricted.take(Turn::Enters, FIRST_DAY - Days::new(100));
        restricted.take(Turn::GoesHome, FIRST_DAY - Days::new(90));
        Self {
            children,
            restricted,
            handovers: BTreeMap::new(),
            changes_plans_once: false,
            changed_in_place: BTreeSet::new(),
        }
    }

    /// The week up to a Monday: reviews, so many new plans, two other turns, a handover, and in some weeks a new child.
    pub fn live_until(&mut self, monday: NaiveDate, plans: usize, random: &mut Random) {
        let ago = |days| monday - Days::new(days);
        for child in self.children.iter_mut().filter(|it| it.is_in_care()) {
            let began_on = child.invented.episodes()[0].started_on;
            let (last, days) = match child.reviews.as_slice() {
                [] => (began_on, 14),
                [only] => (*only, 70),
                [.., last] => (*last, 110),
            };
            if last + Days::new(days) < monday && random.below(4) > 0 {
                child.take(Turn::Review, ago(5));
            }
        }
        for _ in 0..2 {
            let turn = *random.one_of(&OTHER_TURNS);
            self.take(turn, ago(4), random);
        }
        for number in 0..plans {
            let turn = Turn::Plan(*random.one_of(&PLANS));
            // The tables show a change in place only by its extract, so it is made on that day.
            if number % 2 == 0 {
                self.take(turn, ago(3), random);
            } else if let Some(child) = self.take(turn, monday, random) {
                self.changed_in_place.insert((child, monday));
            }
        }
        let is_next =
            |it: &&mut Child| it.is_in_care() && !self.handovers.contains_key(&it.reference);
        if let Some(child) = self.children.iter_mut().find(is_next) {
            self.handovers.insert(child.reference.clone(), (child.worker, ago(3)));
            child.worker = (child.worker + 1) % WORKERS;
        }
        if random.below(2) == 0 {
            let age = 1 + random.below(14) as u32;
            let mut child = Child::new(self.children.len(), age, random);
            child.take(Turn::Enters, ago(2));
            self.children.push(child);
        }
    }

    /// Gives a turn to one of the children whom it fits, and returns their reference. A child without a plan gets one first.
    fn take(&mut self, turn: Turn, day: NaiveDate, random: &mut Random) -> Option<String> {
        let is_plan = matches!(turn, Turn::Plan(_));
        let fits = |child: &&mut Child| {
            let is_settled = child.plans.last().is_none_or(|it| it.0 + Days::new(21) < day);
            // The week's extract could not tell the day of a change from that of a new version.
            let is_reviewed = child.reviews.last().is_some_and(|on| *on + Days::new(8) > day);
            child.invented.can_take(turn, day) && ((is_settled && !is_reviewed) || !is_plan)
        };
        let mut fitting: Vec<&mut Child> = self.children.iter_mut().filter(fits).collect();
        if is_plan && self.changes_plans_once {
            fitting.retain(|it| !it.has_new_plan());
        }
        if is_plan && fitting.iter().any(|it| it.plans.is_empty()) && random.below(2) == 0 {
            fitting.retain(|it| it.plans.is_empty());
        }
        let place = random.below(fitting.len().max(1));
        let child = fitting.get_mut(place)?;
        child.take(turn, day).then(|| child.reference.clone())
    }

    /// The start of the child's active care plan. A review that is well after the plan issues a new version of it.
    pub fn start_of_row(&self, child: &Child) -> Option<NaiveDate> {
        let days = || child.plans.iter().map(|(on, _)| *on);
        let is_new =
            |on: &NaiveDate| !self.changed_in_place.contains(&(child.reference.clone(), *on));
        let is_version = |review: &NaiveDate| {
            days().rfind(|on| on <= review).is_some_and(|on| on + Days::new(7) < *review)
        };
        let versions = child.reviews.iter().copied().filter(is_version);
        days().take(1).chain(days().filter(is_new)).chain(versions).max()
    }

    /// Whether the child still has the plan that they had on the first day.
    pub fn has_first_day_plan(&self, reference: &str) -> bool {
        let child = self.children.iter().find(|it| it.reference == reference);
        child.and_then(|it| it.plans.last()).is_some_and(|(on, _)| *on < FIRST_DAY)
    }
}
