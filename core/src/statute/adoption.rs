//! Prepares the facts for the statutory rules on reviews under regulation 36 of the Adoption Agencies Regulations 2005: while a
//! child waits for adopters, lives with them, or has come back from them.

use chrono::{Days, Months, NaiveDate};

use super::input::{DayState, Input};
use super::reviews::{LAST, Reviews, SECOND_WITHIN};
use crate::facts::FactValue;

const AFTER_AUTHORITY_WITHIN: Months = Months::new(3);
const AFTER_PLACEMENT_WITHIN: Days = Days::new(28);
const AFTER_RETURN_NOT_BEFORE: Days = Days::new(28);
const AFTER_RETURN_WITHIN: Days = Days::new(42);

const PLACED: &str = "placed_for_adoption_on";
const RETURNED: &str = "returned_from_adopters_on";
const ORDER: &str = "placement_order_on";
const CONSENT: &str = "adoption_consent_on";

/// Whether the child is placed for adoption on the day in question.
pub(super) fn is_placed(input: &Input<'_>) -> bool {
    let is_adoptive = input.is("placement_type", "adoptive_placement");
    let Some(placed) = input.in_period(PLACED) else {
        return is_adoptive && input.sent.date(PLACED) <= Some(input.as_of);
    };
    // The list of adoptions (Annex A list 10) still has the day of a placement after the placement has ended.
    let is_elsewhere = !is_adoptive && input.sent.code("placement_type").is_some();
    let moved = input.past("placement_started_on").filter(|_| is_elsewhere);
    input.past(RETURNED).max(moved) <= Some(placed)
}

/// Whether a placement order is in force.
pub(super) fn has_order(input: &Input<'_>) -> bool {
    let revoked = input.past("placement_order_revoked_on");
    match input.in_period(ORDER) {
        Some(made) => revoked < Some(made),
        None => {
            input.is("legal_status", "placement_order")
                && input.sent.date(ORDER) <= Some(input.as_of)
                && revoked.is_none()
        }
    }
}

/// Paragraph 3: the child lives with adopters.
pub(super) fn add_placed(input: &mut Input<'_>, mut reviews: Reviews) {
    let Some(placed) = input.in_period(PLACED).or_else(|| input.past("placement_started_on"))
    else {
        return input.set_yes("needs_first_placement_review");
    };
    input.set_day(PLACED, placed);
    reviews.doubt_after(input, Some(placed));
    reviews.add_last(input);
    let series = reviews.from(placed, placed.checked_add_days(AFTER_PLACEMENT_WITHIN));
    let last = reviews.last().filter(|last| *last >= placed);
    if series.first != DayState::Unknown || last.is_none() {
        input.set_yes("needs_first_placement_review");
        reviews.add_first(input, "first_placement_review_on", series.first);
    }
    let Some(last) = last else { return };
    let is_past_first = series.first != DayState::Day(last);
    if series.second != DayState::Unknown || !is_past_first {
        input.set_yes("needs_second_placement_review");
        input.set_known("second_placement_review_on", series.second);
    }
    if is_past_first {
        input.set_yes("needs_later_placement_review");
        // The last review may be a late first review, after which the next was due sooner.
        if series.first == DayState::Unknown
            && Some(last) < placed.checked_add_months(SECOND_WITHIN)
        {
            input.set_bound(LAST, last);
        }
    }
}

/// Paragraph 10: the child has come back from adopters. Returns whether there has been no review since; the other
/// clocks then wait for it, because the reviews during the placement may be missing from the records.
pub(super) fn add_returned(input: &mut Input<'_>, reviews: &Reviews) -> bool {
    let Some(returned) = input.in_period(RETURNED) else { return false };
    let earliest = returned.checked_add_days(AFTER_RETURN_NOT_BEFORE).unwrap_or(NaiveDate::MAX);
    let review = reviews.from(earliest, returned.checked_add_days(AFTER_RETURN_WITHIN)).first;
    if review != DayState::Unknown || reviews.last() < Some(earliest) {
        input.set_day(RETURNED, returned);
        reviews.add_first(input, "review_after_return_on", review);
    }
    reviews.last() < Some(returned)
}

/// Paragraphs 1 and 7: the council may place the child, and has not.
pub(super) fn add_waiting(input: &mut Input<'_>, reviews: &Reviews) {
    let has_order = has_order(input);
    let order = input.in_period(ORDER).filter(|_| has_order);
    let consent = input.in_period(CONSENT).filter(|day| order.is_none_or(|order| *day < order));
    if !has_order && consent.is_none() {
        return;
    }
    input.set(CONSENT, consent.map_or(FactValue::None, FactValue::Date));
    let Some(authority) = consent.or(order) else {
        return input.set_yes("needs_first_authority_review");
    };
    let first = reviews.from(authority, authority.checked_add_months(AFTER_AUTHORITY_WITHIN)).first;
    let is_reviewed = reviews.last() >= Some(authority);
    if first != DayState::Unknown || !is_reviewed {
        input.set_yes("needs_first_authority_review");
        reviews.add_first(input, "first_authority_review_on", first);
    }
    if is_reviewed {
        input.set_yes("needs_later_authority_review");
    }
    let Some(order) = order else { return };
    input.set_day(ORDER, order);
    let answered =
        [PLACED, RETURNED, "placement_order_revocation_decided_on", "revocation_application_on"];
    if answered.iter().all(|name| input.past(name) < Some(order)) {
        input.set_yes("waits_for_first_placement");
    }
}
