//! Prepares the facts for the statutory rule on the length of care proceedings.
//!
//! No import has the day of issue. An interim care order shows that proceedings are running, and that they were issued
//! on its first day at the latest. A final order shows that they have ended.

use chrono::NaiveDate;

use super::input::Input;
use crate::care::{LegalStatus, Timeline};
use crate::facts::{FactValue, Facts};

const ISSUED: &str = "proceedings_issued_on";
const CONCLUDED: &str = "proceedings_concluded_on";
const EXTENDED: &str = "proceedings_extended_to";
const INTERIM_ORDER: &str = "interim_care_order";
const FINAL_ORDERS: [&str; 2] = ["care_order", "placement_order"];

/// Whether a fact with this day belongs to earlier proceedings than those of the child's latest interim care order.
pub fn is_of_earlier(fact: &str, day: NaiveDate, timeline: &Timeline) -> bool {
    let statuses = timeline.times_in_care().last().map_or(&[][..], |it| &it.legal_statuses);
    let mut orders = statuses.iter().rev().filter(|it| it.status == LegalStatus::InterimCareOrder);
    let Some((latest, earlier)) = orders.next().zip(orders.next()) else { return false };
    match fact {
        ISSUED => Some(day) < earlier.ended_on,
        CONCLUDED | EXTENDED => day < latest.started_on,
        _ => false,
    }
}

/// The day of issue, unless those proceedings ended before the interim care order began.
pub(crate) fn issued_on(facts: &Facts, order: Option<NaiveDate>) -> Option<NaiveDate> {
    facts.date(ISSUED).filter(|_| !ended_before(facts, order))
}

/// An end before the day of issue is that of other proceedings.
fn concluded_on(facts: &Facts) -> Option<NaiveDate> {
    facts.date(CONCLUDED).filter(|day| Some(*day) >= facts.date(ISSUED))
}

fn ended_before(facts: &Facts, order: Option<NaiveDate>) -> bool {
    concluded_on(facts).is_some_and(|day| Some(day) < order)
}

pub(super) fn add(input: &mut Input<'_>) {
    let facts = input.sent;
    let is_running = input.is("legal_status", INTERIM_ORDER)
        || (facts.is_absent("legal_status") && facts.boolean("looked_after") != Some(false));
    let concluded = concluded_on(facts);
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
    let are_earlier = ended_before(facts, Some(order));
    match issued_on(facts, Some(order)) {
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
