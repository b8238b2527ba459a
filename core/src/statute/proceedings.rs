//! The facts for the length of care proceedings.
//!
//! No import has the day of issue. An interim care order shows that proceedings are running, and that they were issued
//! on its first day at the latest. A final order shows that they have ended.

use super::input::Input;
use crate::facts::FactValue;

const ISSUED: &str = "proceedings_issued_on";
const CONCLUDED: &str = "proceedings_concluded_on";
const EXTENDED: &str = "proceedings_extended_to";
const INTERIM_ORDER: &str = "interim_care_order";
const FINAL_ORDERS: [&str; 2] = ["care_order", "placement_order"];

pub(super) fn add(input: &mut Input<'_>) {
    let facts = input.sent;
    let is_running = input.is("legal_status", INTERIM_ORDER)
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

/// Whether the child has a final order, or has left care under an order since the day of issue.
fn have_ended(input: &Input<'_>) -> bool {
    let is_final = |name: &str| FINAL_ORDERS.iter().any(|order| input.is(name, order));
    let has_left = input.sent.boolean("looked_after") == Some(false)
        && input.past("left_care_on") >= input.sent.date(ISSUED)
        && (is_final("last_legal_status") || input.is("last_legal_status", INTERIM_ORDER));
    is_final("legal_status") || has_left
}
