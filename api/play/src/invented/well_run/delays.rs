//! The overdue children of a well-run council, and the day on which the time limit of each ran out.

use chrono::NaiveDate;
use permanence_core::calendar::working_days::is_working_day;
use permanence_core::care::{LegalStatus, Placement};

use super::paths::{FOSTERING, LifePath};
use super::{days_between, months_after, reviews};
use crate::invented::life::Life;
use crate::invented::{after, before};

macro_rules! delays {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $children:literal;)+) => {
        /// A time limit that ran out. The last four are limits of some policies; the others are the law.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Delay { $($(#[$doc])* $name,)+ }

        impl Delay {
            #[must_use]
            pub const fn code(self) -> &'static str {
                match self { $(Self::$name => $code,)+ }
            }
        }

        /// The delay of each overdue child.
        pub(super) fn planted() -> impl Iterator<Item = Delay> {
            let counts = [$((Delay::$name, $children),)+];
            counts.into_iter().flat_map(|(delay, children)| std::iter::repeat_n(delay, children))
        }
    };
}

delays! {
    /// No review within 20 working days of coming into care.
    FirstReview = "first_review", 2;
    /// No review within three months of the first.
    SecondReview = "second_review", 2;
    /// No review within six months of the last.
    LaterReview = "later_review", 4;
    /// No review within three months of the placement order.
    ReviewAfterPlacementOrder = "review_after_placement_order", 1;
    /// No review within four weeks of the move to adopters.
    ReviewWithAdopters = "review_with_adopters", 2;
    /// No review within 42 days of the return from adopters.
    ReviewAfterDisruption = "review_after_disruption", 1;
    /// No permanence plan, which was due at the second review.
    NoPlan = "no_plan", 3;
    /// No permanence plan, and the second review was before the first return, so the files do not show the due date.
    NoPlanLongInCare = "no_plan_long_in_care", 2;
    /// Under an interim care order for more than 26 weeks.
    LongProceedings = "long_proceedings", 2;
    /// Neither matched nor placed within 26 weeks of the placement order.
    LongOnPlacementOrder = "long_on_placement_order", 2;
    /// Under a placement order for more than twelve months, although adoption is no longer the plan.
    PlacementOrderNotRevoked = "placement_order_not_revoked", 1;
    /// With parents under a care order for more than twelve months.
    LongWithParents = "long_with_parents", 2;
    /// With relatives for more than twelve months, without the order that the plan aims at.
    LongWithRelatives = "long_with_relatives", 1;
}

impl LifePath {
    /// A child with this delay, and the last day that was in time.
    pub(super) fn delayed(&mut self, delay: Delay, covered_from: NaiveDate) -> (Life, NaiveDate) {
        match delay {
            Delay::FirstReview => {
                let life = self.fostered(40, 65);
                let days = life.started_on().iter_days().skip(1);
                let due = days.filter(|day| is_working_day(*day)).nth(19);
                (life, due.unwrap_or_default())
            }
            Delay::SecondReview => {
                let mut life = self.fostered(130, 170);
                let first = reviews::working_day(after(life.started_on(), 22));
                life.reviews.push(first);
                (life, months_after(first, 3))
            }
            Delay::LaterReview => {
                let (mut life, day) = (self.fostered(500, 1_100), self.days_ago(192, 270));
                let last = reviews::hold_last(&mut life, day, &mut self.chance);
                (life, months_after(last, 6))
            }
            Delay::ReviewAfterPlacementOrder => {
                let order = self.days_ago(105, 135);
                let life = self.placement_order(order);
                (self.not_reviewed_since(life, order), months_after(order, 3))
            }
            Delay::ReviewWithAdopters => {
                let placed = self.days_ago(40, 75);
                let life = self.with_adopters(placed);
                (self.not_reviewed_since(life, placed), after(placed, 28))
            }
            Delay::ReviewAfterDisruption => {
                let back = self.days_ago(55, 80);
                let mut life = Life { matched_on: None, ..self.with_adopters(before(back, 125)) };
                life.moves(back, Placement::Foster, &mut self.chance);
                (self.not_reviewed_since(life, back), after(back, 42))
            }
            Delay::NoPlan => self.without_plan(150, 600),
            Delay::NoPlanLongInCare => {
                let covered = days_between(covered_from, self.until);
                self.without_plan(covered + 300, covered + 1_000)
            }
            Delay::LongProceedings => {
                let day = self.days_ago(250, 340);
                let life = self.begin(
                    day,
                    5..=12,
                    LegalStatus::InterimCareOrder,
                    Placement::Foster,
                    Some(FOSTERING),
                );
                // The day of issue is the first day of the 26 weeks.
                (self.reviewed(life), after(day, 26 * 7 - 1))
            }
            Delay::LongOnPlacementOrder => {
                let order = self.days_ago(210, 400);
                let life = self.placement_order(order);
                (self.reviewed(life), after(order, 26 * 7))
            }
            Delay::PlacementOrderNotRevoked => {
                let order = self.days_ago(400, 550);
                let mut life = Life { plan: Some(FOSTERING), ..self.placement_order(order) };
                life.adoption_decisions.clear();
                life.decide_on_adoption(before(order, 20), Some(after(order, 160)));
                (self.reviewed(life), months_after(order, 12))
            }
            Delay::LongWithParents => {
                let life = self.with_parents(400, 700);
                let due = months_after(life.placed_on(), 12);
                (self.reviewed(life), due)
            }
            Delay::LongWithRelatives => {
                let life = self.with_relatives(400, 600);
                let due = months_after(life.placed_on(), 12);
                (self.reviewed(life), due)
            }
        }
    }

    fn reviewed(&mut self, mut life: Life) -> Life {
        reviews::hold(&mut life, self.until, &mut self.chance);
        life
    }

    /// The last review was shortly before this day, so only the limit that begins on it runs out.
    fn not_reviewed_since(&mut self, mut life: Life, day: NaiveDate) -> Life {
        reviews::hold_last(&mut life, before(day, 2), &mut self.chance);
        life
    }

    fn without_plan(&mut self, low: u64, high: u64) -> (Life, NaiveDate) {
        let life = Life { plan: None, ..self.fostered(low, high) };
        let life = self.reviewed(life);
        let due = life.second_review().unwrap_or_default();
        (life, due)
    }
}
