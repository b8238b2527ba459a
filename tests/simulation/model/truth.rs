//! Who is in care, and when reviews and plans are due, from the turns of a life alone.
//!
//! It shares no code with the product, not even the calendar. CPR and AAR are the regulations that `docs/law.md` names.

use chrono::{Datelike as _, Days, Months, NaiveDate, Weekday};
use permanence_api::demo::Turn;
use permanence_core::care::Placement;

/// The time in care of a child who is in care now.
#[derive(Debug, Default)]
pub struct InCare {
    pub since: NaiveDate,
    pub with_carers_since: NaiveDate,
    pub has_plan: bool,
    pub is_with_adopters: bool,
    /// Whether the child lives with foster carers who are not relatives.
    pub is_fostered: bool,
    /// The last breakdown with adopters or long-term carers.
    pub lost_home_on: Option<NaiveDate>,
    pub back_from_adopters_on: Option<NaiveDate>,
    pub reviews: Vec<NaiveDate>,
    /// The first day of the latest care proceedings.
    pub interim_order_on: Option<NaiveDate>,
    /// The day on which the present foster carers became long-term carers.
    pub long_term_since: Option<NaiveDate>,
    placement_order_on: Option<NaiveDate>,
}

pub fn in_care(turns: &[(NaiveDate, Turn)]) -> Option<InCare> {
    let first = turns.iter().rposition(|(_, turn)| *turn == Turn::Enters)?;
    let mut care = InCare::default();
    for &(day, turn) in &turns[first..] {
        match turn {
            Turn::Enters => {
                (care.since, care.with_carers_since, care.is_fostered) = (day, day, true)
            }
            Turn::Review => care.reviews.push(day),
            Turn::Plan(_) => care.has_plan = true,
            Turn::PlacementOrder => care.placement_order_on = Some(day),
            Turn::CareOrder => care.placement_order_on = None,
            Turn::Moves(_) | Turn::Breakdown | Turn::PlacedForAdoption => {
                if care.is_with_adopters {
                    care.back_from_adopters_on = Some(day);
                }
                if turn == Turn::Breakdown
                    && (care.is_with_adopters || care.long_term_since.is_some())
                {
                    care.lost_home_on = Some(day);
                }
                care.is_fostered = matches!(turn, Turn::Breakdown | Turn::Moves(Placement::Foster));
                care.is_with_adopters = turn == Turn::PlacedForAdoption;
                (care.with_carers_since, care.long_term_since) = (day, None);
            }
            Turn::InterimOrder => care.interim_order_on = Some(day),
            Turn::LongTermMatch => care.long_term_since = Some(day),
            // CPR 47B changes the duties only for a child who was not looked after before the remand.
            Turn::InterimOrderEnds | Turn::Remand => {}
            Turn::GoesHome
            | Turn::AdoptionOrder
            | Turn::GuardianshipOrder
            | Turn::Sentenced
            | Turn::Transfers
            | Turn::Dies
            | Turn::LeavesAsAdult => return None,
            _ => panic!("the truth does not know {turn:?}"),
        }
    }
    Some(care)
}

impl InCare {
    /// The last day for the next review, under each duty that applies.
    pub fn reviews_due(&self) -> Vec<NaiveDate> {
        // AAR 36(3)
        if self.is_with_adopters {
            let placed = self.with_carers_since;
            return vec![self.next_in_series(placed, placed + Days::new(28))];
        }
        let mut due = Vec::new();
        // AAR 36(10): between day 28 and day 42. The other duties wait for a review.
        if let Some(back) = self.back_from_adopters_on {
            if self.reviews_from(back + Days::new(28)).is_empty() {
                due.push(back + Days::new(42));
            }
            if self.reviews_from(back).is_empty() {
                return due;
            }
        }
        // CPR 33
        due.push(self.next_in_series(self.since, self.first_review_due()));
        // AAR 36(1)
        due.extend(self.placement_order_on.map(|order| match self.reviews_from(order) {
            [] => order + Months::new(3),
            [.., last] => *last + Months::new(6),
        }));
        due
    }

    /// The last day for a plan that is missing: that of the second review, or the last day for that review.
    pub fn plan_due(&self) -> Option<NaiveDate> {
        let due = match self.reviews[..] {
            [] => self.first_review_due() + Months::new(3),
            [first] => first + Months::new(3),
            [_, second, ..] => second,
        };
        (!self.has_plan).then_some(due)
    }

    fn first_review_due(&self) -> NaiveDate {
        self.since.iter_days().skip(1).filter(is_working_day).nth(19).expect("a day")
    }

    fn next_in_series(&self, start: NaiveDate, first_due: NaiveDate) -> NaiveDate {
        match self.reviews_from(start) {
            [] => first_due,
            [first] => *first + Months::new(3),
            [.., last] => *last + Months::new(6),
        }
    }

    fn reviews_from(&self, day: NaiveDate) -> &[NaiveDate] {
        &self.reviews[self.reviews.partition_point(|held| *held < day)..]
    }
}

pub fn is_working_day(day: &NaiveDate) -> bool {
    use Weekday::{Mon, Sat, Sun, Tue};
    let is_holiday = matches!(
        (day.month(), day.day(), day.weekday()),
        (1, 1, _)
            | (1, 2..=3, Mon)
            | (5, 1..=7, Mon)
            | (5 | 8, 25.., Mon)
            | (12, 25 | 26, _)
            | (12, 27 | 28, Mon | Tue)
    );
    let is_easter = matches!((*day - easter(day.year())).num_days(), -2 | 1);
    !is_holiday && !is_easter && !matches!(day.weekday(), Sat | Sun)
}

/// Gauss's rule, which needs no correction from 1982 to 2048.
fn easter(year: i32) -> NaiveDate {
    let moon = (19 * (year % 19) + 24) % 30;
    let sunday = (2 * (year % 4) + 4 * (year % 7) + 6 * moon + 5) % 7;
    NaiveDate::from_ymd_opt(year, 3, 22).expect("a day")
        + chrono::TimeDelta::days((moon + sunday).into())
}
