//! The statutory reviews of the current period of care, and the days between which none can be missing.
//!
//! Reviews are numbered, and the second one is given as a fact, only if the returns cover every day from the first day
//! in care: in a return for a single year, the first review of the file may be the child's tenth.
//! A period of care that is recorded by hand from its first day, reviews included, is complete up to the present.

use chrono::NaiveDate;

use super::{CareFacts, ReviewOn};
use crate::care::spells::CareOnDay;
use crate::care::{Review, Run};

pub(super) fn add(facts: &mut CareFacts, standing: &CareOnDay<'_>) {
    let CareOnDay { history, as_of, .. } = *standing;
    let Some(care) = standing.care() else { return };
    let (coverage, years) = (&history.coverage, &history.coverage.reviews);
    let in_care = |review: &&Review| (care.on..=as_of).contains(&review.held_on);
    let held: Vec<&Review> = history.reviews.iter().filter(in_care).collect();
    let by_hand = !held.is_empty()
        && !care.shown_by.source.is_file()
        && held.iter().all(|review| !review.source.is_file());
    let kept_up = by_hand.then_some(Run { from: care.on, to: as_of });
    let from_start =
        kept_up.or_else(|| coverage.run_with(years, care.on)).filter(|_| !care.may_be_earlier);
    let latest = from_start.filter(|_| by_hand).or_else(|| coverage.last_run(years, as_of));
    let all_numbered =
        from_start.is_some_and(|run| held.iter().all(|review| review.held_on <= run.to));
    let list: Vec<ReviewOn> = held
        .iter()
        .zip(1..)
        .map(|(review, number)| ReviewOn {
            number: all_numbered.then_some(number),
            on: review.held_on,
        })
        .collect();
    // An empty list means that there was no review in the covered period; without returns no list is given.
    let whole = from_start.is_some() && from_start == latest;
    if !held.is_empty() || whole {
        let source = held.last().map(|review| &review.source);
        facts.set("reviews", list.into_iter().collect(), source);
    }
    let ends = latest.map(|run| run.to);
    let ends = ends.or_else(|| held.last().map(|review| review.held_on));
    if let Some(to) = ends.filter(|to| *to < as_of) {
        facts.set_day("reviews_known_to", to, None);
    }
    if !whole {
        let begins = latest.map(|run| {
            let earlier = held.iter().filter(|review| is_of_earlier_year(review, run));
            earlier.map(|review| review.held_on).fold(run.from.max(care.on), NaiveDate::min)
        });
        let begins = begins.or_else(|| held.first().map(|review| review.held_on));
        if let Some(from) = begins {
            facts.set_day("reviews_known_from", from, None);
        }
    }
    let Some(covered) = from_start else { return };
    let second = held.get(1).filter(|review| covered.has(review.held_on));
    match second {
        Some(second) => {
            facts.set_day("second_statutory_review_on", second.held_on, Some(&second.source))
        }
        // No second review was held up to `reviews_known_to`.
        None if whole && held.len() < 2 => facts.none("second_statutory_review_on"),
        None => {}
    }
}

/// Whether a review is older than the year of its file. Such a file has all the child's reviews from that one on.
fn is_of_earlier_year(review: &Review, run: Run) -> bool {
    let mut years = review.source.years.iter().map(|year| year.first_day());
    years.any(|from| review.held_on < from && run.has(from))
}
