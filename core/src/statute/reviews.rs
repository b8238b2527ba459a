//! What the records show about the reviews of the current period of care: the first, the second and the last one, and
//! whether there may have been another that is not on record.
//!
//! "None" means none up to the last day of the records. The evaluator compares that day with each limit.

use chrono::{Months, NaiveDate};

use super::editions;
use super::input::{DayState, Input};
use crate::calendar::working_days;
use crate::facts::FactValue;

/// Working days within which the first review is due.
const FIRST_WITHIN: i32 = 20;

/// Months within which the first review of a child who has short breaks is due.
const FIRST_OF_SHORT_BREAKS_WITHIN: Months = Months::new(3);

/// Months between the first and the second review.
pub(super) const SECOND_WITHIN: Months = Months::new(3);

/// Months between two reviews after the second.
const LATER_WITHIN: Months = Months::new(6);

const FIRST: &str = "first_statutory_review_on";
const SECOND: &str = "second_statutory_review_on";
pub(super) const LAST: &str = "last_statutory_review_on";

/// The last day in time for the review with this number, if the one before it, or the start of care, was on the day `after`.
pub fn review_due_on(number: usize, after: NaiveDate) -> Option<NaiveDate> {
    match number {
        ..=1 => working_days::shift(after, FIRST_WITHIN),
        2 => after.checked_add_months(SECOND_WITHIN),
        _ => after.checked_add_months(LATER_WITHIN),
    }
}

pub(super) struct Reviews {
    /// The day from which reviews are counted.
    began: Option<NaiveDate>,
    /// The reviews on record, in order.
    held: Vec<HeldReview>,
    /// The day from which no review can be missing; `None` if any may be.
    complete_from: Option<NaiveDate>,
    as_of: NaiveDate,
}

/// The reviews since a day.
#[derive(Debug, Clone, Copy)]
pub(super) struct Series {
    pub(super) first: DayState,
    pub(super) second: DayState,
}

/// A review that was held, with its number if it is known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct HeldReview {
    on: NaiveDate,
    number: Option<i64>,
}

impl Reviews {
    /// The reviews from a day to the day in question.
    pub(super) fn since(input: &Input<'_>, began: Option<NaiveDate>) -> Self {
        let (facts, as_of) = (input.sent, input.as_of);
        let named = [
            (FIRST, Some(1)),
            (SECOND, Some(2)),
            ("review_on", facts.integer("review_number")),
            ("short_breaks_reviewed_on", None),
        ];
        let mut held: Vec<HeldReview> = named
            .into_iter()
            .filter_map(|(name, number)| Some(HeldReview { on: facts.date(name)?, number }))
            .chain(facts.list("reviews").iter().filter_map(review))
            .filter(|review| review.on <= as_of && began.is_none_or(|began| review.on >= began))
            .collect();
        held.sort_by_key(|review| (review.on, review.number.is_none()));
        held.dedup_by_key(|review| review.on);
        let listed = matches!(facts.get("reviews"), Some(FactValue::List(_) | FactValue::None))
            || ["reviews_known_from", "short_breaks_reviewed_on"]
                .iter()
                .any(|name| !facts.is_absent(name));
        let from = facts.date("reviews_known_from").unwrap_or(NaiveDate::MIN);
        Self { began, held, complete_from: listed.then_some(from), as_of }
    }

    /// Notes that the source holds no reviews after this day. A finding then asks for the reviews to be recorded, not for a newer
    /// file.
    pub(super) fn doubt_after(&mut self, input: &mut Input<'_>, day: Option<NaiveDate>) {
        let to = input.sent.date("reviews_known_to");
        if to.is_some_and(|to| to < self.as_of) && to <= day {
            self.complete_from = None;
            input.set("reviews_known_to", FactValue::None);
        }
    }

    /// Adds the facts for the reviews of regulation 33.
    pub(super) fn add_ordinary(&self, input: &mut Input<'_>) -> Series {
        let due = self.first_due().filter(|_| !input.is_bound("became_looked_after_on"));
        let series = self.add_numbered(input, due);
        if self.latest_before_records().is_some() {
            input.set("statutory_reviews_held", FactValue::Integer(self.count().max(2)));
        }
        // If only one review is on record, it may be the child's first, after which the next is due sooner.
        if let ([only], Some(began)) = (self.held.as_slice(), self.began)
            && (series.first, series.second) == (DayState::Unknown, DayState::Unknown)
            && only.number.is_none()
            && self.is_complete_after(began)
            && input.is_of_records()
        {
            input.set_day("possible_first_statutory_review_on", only.on);
        }
        series
    }

    /// Adds the facts for the reviews of regulation 48.
    pub(super) fn add_of_short_breaks(&self, input: &mut Input<'_>) {
        let due = self.began.and_then(|day| day.checked_add_months(FIRST_OF_SHORT_BREAKS_WITHIN));
        if let Some(began) = self.began {
            input.set_day("short_breaks_started_on", began);
        }
        if let Some(to) = due.and_then(editions::relaxed_to) {
            input.set_day("three_months_suspended_to", to);
        }
        self.add_numbered(input, due);
    }

    /// Adds the last review, and `reviews` if none can be missing after it.
    pub(super) fn add_last(&self, input: &mut Input<'_>) {
        let Some(last) = self.last() else { return };
        match self.latest_before_records() {
            Some(_) => input.set_bound(LAST, last),
            None => input.set_day(LAST, last),
        }
        if let Some(to) = last.checked_add_months(LATER_WITHIN).and_then(editions::relaxed_to) {
            input.set_day("six_months_suspended_to", to);
        }
        if self.is_complete_after(last) {
            input.set("reviews", FactValue::List(Vec::new()));
        }
    }

    /// Adds the first review of a series, and `reviews` if the records show that there has been none at all.
    pub(super) fn add_first(&self, input: &mut Input<'_>, name: &'static str, first: DayState) {
        input.set_known(name, first);
        if first == DayState::None && self.held.is_empty() {
            input.set("reviews", FactValue::List(Vec::new()));
        }
    }

    /// The first two reviews from a day on. If some may be missing, one that was held by `due` counts as the first.
    pub(super) fn from(&self, start: NaiveDate, due: Option<NaiveDate>) -> Series {
        let first = match self.days().find(|day| *day >= start) {
            Some(day) if self.is_complete_after(start) || Some(day) <= due => DayState::Day(day),
            None if self.is_complete_after(start) => DayState::None,
            _ => DayState::Unknown,
        };
        Series { first, second: first.day().map_or(first, |day| self.after(day)) }
    }

    /// The last review, or the latest day on which it can have been held.
    pub(super) fn last(&self) -> Option<NaiveDate> {
        self.latest_before_records().or_else(|| self.days().last())
    }

    /// The days of the reviews on record, in order.
    pub(super) fn days(&self) -> impl Iterator<Item = NaiveDate> {
        self.held.iter().map(|review| review.on)
    }

    /// The last day in time for the first review of regulation 33.
    pub(super) fn first_due(&self) -> Option<NaiveDate> {
        review_due_on(1, self.began?)
    }

    fn add_numbered(&self, input: &mut Input<'_>, due: Option<NaiveDate>) -> Series {
        let first = self.numbered(input, FIRST, 1).unwrap_or(match self.held.first() {
            None if self.complete_from == Some(NaiveDate::MIN) => DayState::None,
            // Whatever its number is, this review was held in time for a first review.
            Some(HeldReview { on, number: None }) if Some(*on) <= due => DayState::Day(*on),
            _ => DayState::Unknown,
        });
        let second = self.numbered(input, SECOND, 2).unwrap_or_else(|| match first {
            DayState::Day(day) if self.after(day) != DayState::None => DayState::Unknown,
            DayState::Day(_) | DayState::None => DayState::None,
            DayState::Unknown => DayState::Unknown,
        });
        input.set_known(FIRST, first);
        input.set_known(SECOND, second);
        input.set("statutory_reviews_held", FactValue::Integer(self.count()));
        self.add_last(input);
        Series { first, second }
    }

    /// A review that is given under its own fact name or by its number.
    fn numbered(&self, input: &Input<'_>, name: &str, number: i64) -> Option<DayState> {
        match input.sent.get(name).map(FactValue::as_date) {
            Some(Some(day)) if day > self.as_of => Some(DayState::None),
            Some(Some(day)) if Some(day) >= self.began => Some(DayState::Day(day)),
            // The reviews of a newer source override the "none" of an older one.
            Some(None) if self.held.iter().all(|it| it.number.is_some_and(|it| it < number)) => {
                Some(DayState::None)
            }
            _ => {
                self.held.iter().find(|it| it.number == Some(number)).map(|it| DayState::Day(it.on))
            }
        }
    }

    /// The next review after the one on this day.
    fn after(&self, review: NaiveDate) -> DayState {
        match self.is_complete_after(review) {
            true => self.days().find(|day| *day > review).map_or(DayState::None, DayState::Day),
            false => DayState::Unknown,
        }
    }

    /// The least number of reviews that there have been.
    fn count(&self) -> i64 {
        let counted = self.held.iter().zip(1..).map(|(it, count)| it.number.unwrap_or(count));
        counted.max().unwrap_or_default()
    }

    fn is_complete_after(&self, day: NaiveDate) -> bool {
        self.complete_from.is_some_and(|from| from.pred_opt() <= Some(day))
    }

    /// The last day before the records begin, on which an unrecorded review could have been held; `None` unless the next review
    /// would be overdue even then.
    fn latest_before_records(&self) -> Option<NaiveDate> {
        let latest = self.complete_from?.pred_opt().filter(|day| Some(*day) >= self.began)?;
        let due = latest.checked_add_months(LATER_WITHIN)?;
        (self.days().all(|day| day < latest) && due < self.as_of).then_some(latest)
    }
}

fn review(entry: &FactValue) -> Option<HeldReview> {
    let among = |names: [&str; 3]| names.into_iter().find_map(|name| entry.member(name));
    let on = entry.as_date().or_else(|| among(["review_on", "held_on", "on"])?.as_date())?;
    let number = match among(["review_number", "number", "count"]) {
        Some(FactValue::Integer(number)) => Some(*number),
        _ => None,
    };
    Some(HeldReview { on, number })
}
