//! Prepares the facts for the statutory rules on steps that need an approval or have conditions: long-term fostering (regulation
//! 22B), a placement with a parent (regulations 18 and 19), and the end of care (regulation 39).

use chrono::{Months, NaiveDate};

use super::input::Input;
use super::pathway::{ELIGIBLE_AGE, birthday};
use super::{connected, editions};
use crate::calendar::working_days;
use crate::facts::FactValue;

const LONG_TERM: &str = "long_term_fostering_conditions";
const PARENT: &str = "parent_placement_conditions";
const LEAVING: &str = "leaving_care_conditions";

/// The facts that list the conditions which are met.
pub(super) const CONDITIONS: [&str; 4] = [connected::CONDITIONS, LONG_TERM, PARENT, LEAVING];

pub(super) const PARENT_APPROVED: &str = "parent_placement_approved_on";
pub(super) const BY_OFFICER: &str = "leaving_care_approved_on";
pub(super) const BY_DIRECTOR: &str = "leaving_care_director_approved_on";
const PLACED: &str = "placement_started_on";

/// An approval from more than this long before a placement began was for an earlier placement.
const APPROVAL_HOLDS_FOR: Months = Months::new(6);

/// After this many working days in care, ending the care needs an approval.
const APPROVAL_NEEDED_AFTER: i32 = 20;

/// The day on which the present regulation 39 came into force.
const LEAVING_FROM: Option<NaiveDate> = NaiveDate::from_ymd_opt(2015, 4, 1);

pub(super) fn add_long_term(input: &mut Input<'_>) {
    let is_fostered =
        ["foster_placement", "connected_person"].iter().any(|it| input.is("placement_type", it));
    let is_long_term = is_fostered && input.sent.boolean("matched") == Some(true);
    input.add_conditions("ENG-FOSTERING-01", LONG_TERM, is_long_term);
}

pub(super) fn add_parent(input: &mut Input<'_>) {
    let facts = input.sent;
    let is_placed = input.is("placement_type", "with_parents");
    if !has_care_order(input, "legal_status") {
        return;
    }
    let Some(placed) = input.past(PLACED).filter(|_| is_placed) else {
        return input.add_conditions("ENG-PARENT-02", PARENT, is_placed);
    };
    let approved = input.done(PARENT_APPROVED);
    let is_earlier = approved.is_some()
        && approved < placed.checked_sub_months(APPROVAL_HOLDS_FOR)
        && !input.is_bound(PLACED);
    let is_early = facts.boolean("parent_placement_before_assessment") == Some(true);
    let start = if is_early { "placed_before_assessment_on" } else { "placed_with_parent_on" };
    input.set_start(start, placed, input.is_bound(PLACED));
    input.set(PARENT_APPROVED, approved.map_or(FactValue::None, FactValue::Date));
    let is_recorded = is_early || !facts.is_absent(PARENT_APPROVED) || !facts.is_absent(PARENT);
    // In 2020 the assessment after the move had no fixed period.
    if is_earlier || !is_recorded || (is_early && editions::is_relaxed(placed)) {
        input.withhold("ENG-PARENT-01");
    }
    // Before the assessment the conditions cannot all be met.
    input.add_conditions("ENG-PARENT-02", PARENT, !is_early || approved.is_some());
    if is_earlier {
        input.withhold("ENG-PARENT-02");
    }
}

/// Adds the facts for a child who has left care, or is about to leave it.
pub(super) fn add_leaving(input: &mut Input<'_>, has_left: bool) {
    let facts = input.sent;
    let (day, began, status) = match has_left {
        true => (input.past("left_care_on"), "last_care_started_on", "last_legal_status"),
        false => (Some(input.as_of), "became_looked_after_on", "legal_status"),
    };
    let Some(day) = day.filter(|day| Some(*day) >= LEAVING_FROM) else { return };
    let is_earlier = |day: NaiveDate| Some(day) < facts.date(began) && !input.is_bound(began);
    let days = [BY_OFFICER, BY_DIRECTOR].map(|name| input.done(name));
    let [officer, director] = days.map(|day| day.filter(|day| !is_earlier(*day)));
    let are_earlier = days.iter().any(Option::is_some) && officer.or(director).is_none();
    let is_recorded =
        !are_earlier && [BY_OFFICER, BY_DIRECTOR, LEAVING].iter().any(|it| !facts.is_absent(it));
    if !has_left && !is_recorded {
        return;
    }
    let of_age = facts.date("date_of_birth").and_then(|born| birthday(born, ELIGIBLE_AGE));
    let needs_director = of_age.is_some_and(|of_age| of_age <= day)
        && facts.code(status).is_some()
        && !has_care_order(input, status);
    let limit = facts.date(began).and_then(|it| working_days::shift(it, APPROVAL_NEEDED_AFTER));
    let approval = if needs_director {
        Some(("ENG-LEAVING-02", "needs_directors_approval", BY_DIRECTOR, director))
    } else {
        let approved = officer.into_iter().chain(director).min();
        let approval = ("ENG-LEAVING-01", "needs_officers_approval", BY_OFFICER, approved);
        limit.is_some_and(|limit| limit <= day).then_some(approval)
    };
    if let Some((clause, needs, name, approved)) = approval {
        input.set_yes(needs);
        input.set_yes("leaving_care_needs_approval");
        input.set(name, approved.map_or(FactValue::None, FactValue::Date));
        if !is_recorded {
            input.withhold(clause);
        }
    }
    if has_left {
        input.set_day("left_care_on", day);
    }
    input.add_conditions("ENG-LEAVING-03", LEAVING, has_left);
    if are_earlier {
        input.withhold("ENG-LEAVING-03");
    }
}

/// Whether a legal status puts the child in the care of the council. The return does not show a care order beside a
/// placement order.
fn has_care_order(input: &Input<'_>, status: &str) -> bool {
    ["care_order", "interim_care_order", "placement_order"].iter().any(|it| input.is(status, it))
}
