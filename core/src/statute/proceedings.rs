//! The facts for the length of care proceedings.
//!
//! No import has the day of issue. An interim care order shows that proceedings are running, and that they were issued
//! on its first day at the latest. A final order shows that they have ended.

use super::input::Input;
use crate::facts::FactValue;

const ISSUED: &str = "proceedings_issued_on";
const CONCLUDED: &str = "proceedings_concluded_on";
const EXTENDED: &str = "proceedings_extended_to";

pub(super) fn add(input: &mut Input<'_>) {
    let facts = input.sent;
    let is_running = input.is("legal_status", "interim_care_order")
        || (facts.is_absent("legal_status") && facts.boolean("looked_after") != Some(false));
    // An end before the day of issue is that of other proceedings.
    let concluded = facts.date(CONCLUDED).filter(|day| Some(*day) >= facts.date(ISSUED));
    let Some(order) = input.in_period("interim_care_order_on").filter(|_| is_running) else {
        if concluded.is_none() && have_ended(input) {
            return;
        }
        [ISSUED, EXTENDED].iter().for_each(|name| input.copy(name));
        if concluded == facts.date(CONCLUDED) {
            input.copy(CONCLUDED);
        }
        return;
    };
    // Proceedings that ended before the order are not the present ones.
    let are_earlier = concluded.is_some_and(|day| day < order);
    match facts.date(ISSUED).filter(|_| !are_earlier) {
        Some(issued) => input.set_day(ISSUED, issued),
        None => input.set_bound(ISSUED, order),
    }
    let concluded = concluded.filter(|_| !are_earlier);
    input.set(CONCLUDED, concluded.map_or(FactValue::None, FactValue::Date));
    if !are_earlier || facts.date(EXTENDED) > Some(order) {
        input.copy(EXTENDED);
    }
}

/// Whether the records show a final order, or the end of care under an interim order, since the day of issue.
fn have_ended(input: &Input<'_>) -> bool {
    let is_final = ["care_order", "placement_order"].iter().any(|it| input.is("legal_status", it));
    let has_left = input.sent.boolean("looked_after") == Some(false)
        && ["interim_care_order", "care_order", "placement_order"]
            .iter()
            .any(|it| input.is("last_legal_status", it));
    let ended_on = input.past(if has_left { "left_care_on" } else { "legal_status_started_on" });
    (is_final || has_left) && ended_on.is_some() && ended_on >= input.sent.date(ISSUED)
}
