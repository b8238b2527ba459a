//! Annex A: the lists of children that Ofsted requests from a council.
//!
//! List 8 has one row for each child who is looked after on the day of the list, or who left care in the months before.
//! List 10 has one row for each child whom the council decided to place for adoption. The lists describe the situation
//! on one day, not the events that led to it, so their rows become facts as of that day and not records of the history.
//!
//! How the lists are interpreted:
//! - The latest review counts as one review, with no other between it and the day of the list. It is unknown whether it
//!   was the child's second or tenth. An empty cell means that none was held.
//! - The child may have returned to the most recent placement from a holiday or hospital, so its true start date may be
//!   earlier.
//! - A plan called "other" is a plan without an option. Treatment or a transition leaves the plan unknown.

mod adoption;
mod looked_after;
mod words;

use chrono::NaiveDate;

pub(super) use adoption::{DEPENDENTS as LIST_10, adoption};
pub(super) use looked_after::{
    DEPENDENTS as LIST_8, HINTS, MOVING_DATES, USUALLY_FILLED, VISITED, looked_after,
};
pub(super) use words::{code_by_phrases, is_worded, legal_status, quotable};

use crate::list_facts::Facts;
use crate::records::Cells;
use crate::report::{Action, Rule};

const FAMILY: &str = "FAMILY_IDENTIFIER";

/// Reads the family identifier. A text without a digit, such as "Unknown", is ignored: it would make siblings of strangers.
fn family(facts: &mut Facts, cells: &Cells<'_>) {
    let is_id =
        |id: &String| crate::cells::is_reference(id) && id.contains(|c| ('1'..='9').contains(&c));
    if let Some(id) = cells.named(FAMILY).filter(is_id) {
        facts.since(None, "sibling_group_id", id);
    }
}

pub(super) fn born(facts: &mut Facts, cells: &mut Cells<'_>) {
    if let Some(day) = cells.day_or_none("DOB", Rule::BirthInvalid) {
        facts.day("date_of_birth", day);
    }
}

/// The date in a column, unless it is after the day of the list and so only planned or mistyped.
fn happened(cells: &mut Cells<'_>, column: &str, day: Option<NaiveDate>) -> Option<NaiveDate> {
    if day > cells.drawn_on() {
        cells.note(Rule::ListEndPlanned, Action::ValueNotUsed, column);
        return None;
    }
    day
}

/// Adds the facts of a period of care that ended on this day, with or without an order.
fn left(facts: &mut Facts, day: NaiveDate, order: Option<&'static str>) {
    let ended = [
        "became_looked_after_on",
        "legal_status",
        "placement_type",
        "placement_started_on",
        "placement_order_on",
    ];
    facts.since(Some(day), "looked_after", false);
    facts.none(Some(day), &ended);
    if let Some(order) = order {
        facts.day(order, day);
    }
}

#[cfg(test)]
mod tests;
