//! Prepares the facts for the statutory rules on the temporary approval of a connected person as a foster carer (regulations 24
//! and 25).

use chrono::{Days, NaiveDate};

use super::editions;
use super::input::Input;
use crate::facts::FactValue;

const LASTS: Days = Days::new(16 * 7);
const LASTED_IN_2020: Days = Days::new(24 * 7);
const LONGEST_EXTENSION: Days = Days::new(8 * 7);

/// A placement that begins later than this after an approval is with other carers.
const MOVES_IN_WITHIN: Days = Days::new(28);

pub(super) const APPROVED: &str = "temporary_approval_on";
const EXTENSIONS: &str = "temporary_approval_extensions";
const REVIEW_FROM: &str = "temporary_approval_review_from";
const REVIEW_ENDED: &str = "temporary_approval_review_ended_on";
pub(super) const FULL: &str = "full_approval_on";
const PLACED: &str = "placement_started_on";
pub(super) const CONDITIONS: &str = "temporary_approval_extension_conditions";

pub(super) fn add(input: &mut Input<'_>) {
    let facts = input.sent;
    let recorded = input.done(APPROVED);
    if let Some(approved) = recorded.filter(|day| is_of_this_placement(input, *day)) {
        return add_approval(input, approved, false);
    }
    // No import shows the kind of approval. If it is a temporary one, it began with the placement.
    let may_be_temporary = input.is("placement_type", "connected_person")
        && facts.boolean("matched") != Some(true)
        && facts.get(APPROVED) != Some(&FactValue::None);
    let Some(placed) = input.past(PLACED).filter(|_| may_be_temporary) else { return };
    let awaits_full =
        input.done(FULL).is_none() && !(facts.is_absent(FULL) && facts.is_absent(APPROVED));
    let is_temporary = awaits_full
        || input.past(REVIEW_FROM) >= Some(placed)
        || !extensions(input, placed).is_empty();
    if recorded.is_none() && is_temporary {
        add_approval(input, placed, input.is_bound(PLACED));
    } else if input.done(FULL).is_none_or(|day| !is_of_this_placement(input, day)) {
        add_start(input, placed, false);
        input.withhold("ENG-CONNECTED-01");
    }
}

fn is_of_this_placement(input: &Input<'_>, approved: NaiveDate) -> bool {
    let is_connected = input.is("placement_type", "connected_person");
    let latest =
        if is_connected { approved.checked_add_days(MOVES_IN_WITHIN) } else { Some(approved) };
    input.past(PLACED).or_else(|| input.past("became_looked_after_on")) <= latest
}

fn add_start(input: &mut Input<'_>, approved: NaiveDate, is_bound: bool) {
    input.set_yes("has_temporary_approval");
    let name =
        if editions::is_relaxed(approved) { "temporary_approval_in_2020_on" } else { APPROVED };
    input.set_start(name, approved, is_bound);
}

fn add_approval(input: &mut Input<'_>, approved: NaiveDate, is_bound: bool) {
    add_start(input, approved, is_bound);
    let full = input.done(FULL).filter(|day| *day >= approved);
    input.set(FULL, full.map_or(FactValue::None, FactValue::Date));
    let extensions = extensions(input, approved);
    let limit = usual_end(approved).checked_add_days(LONGEST_EXTENSION).unwrap_or(NaiveDate::MAX);
    // Only the first extension counts, and only as far as it is allowed.
    let extended = extensions.first().map(|first| limit.min(*first));
    let review = input.past(REVIEW_FROM).filter(|day| *day >= approved);
    let review_ended =
        input.past(REVIEW_ENDED).filter(|day| review.is_some() && Some(*day) >= review);
    if review.is_some() && review_ended.is_none() {
        input.set_yes("temporary_approval_awaits_review");
    }
    if let Some(end) = extended.max(review_ended).filter(|end| *end > usual_end(approved)) {
        input.set_day("temporary_approval_extended_to", end);
    }
    if full.is_some() {
        return;
    }
    if let Some(last) = extensions.last() {
        let is_allowed = extensions.len() == 1 && *last <= limit;
        input.set("temporary_approval_extension_allowed", FactValue::Boolean(is_allowed));
    }
    if extended.or(review).is_some() {
        input.add_conditions("ENG-CONNECTED-03", CONDITIONS, true);
    }
}

fn usual_end(approved: NaiveDate) -> NaiveDate {
    let lasts = if editions::is_relaxed(approved) { LASTED_IN_2020 } else { LASTS };
    approved.checked_add_days(lasts).unwrap_or(NaiveDate::MAX)
}

/// The last days of the extensions of an approval, in order.
fn extensions(input: &Input<'_>, approved: NaiveDate) -> Vec<NaiveDate> {
    let days = input.sent.dates(EXTENSIONS);
    let mut days: Vec<NaiveDate> = days.filter(|day| *day > usual_end(approved)).collect();
    days.sort_unstable();
    days.dedup();
    days
}
