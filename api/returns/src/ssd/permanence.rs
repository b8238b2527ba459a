//! Reads two tables of an SSD extract: `ssd_permanence`, with the steps to adoption or another order, and `ssd_cla_care_plan`.

use permanence_core::PermanenceOption;
use permanence_core::care::AdoptionDecision;

use crate::list_facts::Facts;
use crate::parts::RowContent;
use crate::plans::{PlanReading, is_unticked};
use crate::records::{Cell, Cells};
use crate::report::Rule;
use crate::unread::Dependents;

const DECIDED: &str = "PERM_ADM_DECISION_DATE";
const REVERSED: &str = "PERM_DECISION_REVERSED_DATE";
const MATCHED: &str = "PERM_MATCHED_DATE";
const PLACED: &str = "PERM_PLACED_FOR_ADOPTION_DATE";
const ORDER: &str = "PERM_PERMANENCE_ORDER_TYPE";
pub(crate) const PLAN: &str = "LACP_CLA_CARE_PLAN_JSON";
pub(super) const PLAN_STARTED: &str = "LACP_CLA_CARE_PLAN_START_DATE";
pub(super) const PLAN_ENDED: &str = "LACP_CLA_CARE_PLAN_END_DATE";

/// Date columns, with the fact that each sets.
pub(crate) const DAYS: Dependents = &[
    ("PERM_PLACEMENT_ORDER_DATE", &["placement_order_on"]),
    (MATCHED, &["matched_on"]),
    (PLACED, &["placed_for_adoption_on"]),
];

/// The words for each order, with the option that it grants.
const ORDERS: [(&str, PermanenceOption<'static>); 3] = [
    ("adoption", PermanenceOption::ADOPTION),
    ("guardianship", PermanenceOption::SPECIAL_GUARDIANSHIP),
    ("arrangements", PermanenceOption::CHILD_ARRANGEMENTS),
];

/// The decision to place for adoption becomes a record. The dates after it become facts, unless the decision was
/// reversed.
pub(crate) fn permanence(cells: &mut Cells<'_>) -> Option<(RowContent, Facts)> {
    let (decided, reversed) = (cells.day(DECIDED), cells.day(REVERSED));
    if decided == Cell::Unusable {
        return cells.refuse(Rule::PlacedInvalid, DECIDED);
    }
    // An unreadable reversal date still means that the decision was reversed; otherwise the plan would look current.
    if reversed == Cell::Unusable {
        return cells.refuse(Rule::PlacedCeasedInvalid, REVERSED);
    }
    let reversed_on = reversed.value();
    let mut facts = Facts::default();
    if reversed_on.is_none() {
        facts.days(DAYS, cells);
    }
    let ordered = cells.day_or_none("PERM_PERMANENCE_ORDER_DATE", Rule::ListDateInvalid);
    let order = cells.text(ORDER).to_ascii_lowercase();
    let order = ORDERS.iter().find(|(word, _)| order.contains(word));
    if let (Some(day), Some(name)) = (ordered, order.and_then(|(_, option)| option.order_fact())) {
        facts.day(name, day);
    }
    let Some(decided_on) = decided.value() else {
        return Some((RowContent::Nothing, facts));
    };
    if reversed_on.is_some_and(|day| day < decided_on) {
        return cells.refuse(Rule::CeasedBeforePlaced, REVERSED);
    }
    // As in Annex A, an empty cell means that there is no match, unless the child has come further.
    if ordered.is_none() && cells.is_left_empty(MATCHED) && cells.text(PLACED).is_empty() {
        facts.none(reversed_on.or(Some(decided_on)), &["matched_on"]);
    }
    let reason = "PERM_DECISION_REVERSED_REASON";
    let decision = AdoptionDecision {
        decided_on,
        reversed_on,
        reversal_reason: cells.code_of("REASON_PLACED_CEASED", reason, Rule::PlacedReasonInvalid),
        referral: None,
        source: cells.source(),
    };
    Some((RowContent::AdoptionDecision(decision), facts))
}

/// The current care plan. A plan that has ended is ignored. If it has several options at once, `option` is not set.
pub(crate) fn care_plan(cells: &mut Cells<'_>) -> Option<Facts> {
    let started = cells.required_day(PLAN_STARTED, Rule::RowStartInvalid)?;
    let ended = cells.day(PLAN_ENDED);
    if ended == Cell::Unusable {
        return cells.refuse(Rule::RowEndInvalid, PLAN_ENDED);
    }
    let mut facts = Facts::default();
    let drawn = cells.drawn_on();
    if ended.value().is_some_and(|end| drawn.is_none_or(|drawn| end <= drawn)) {
        return Some(facts);
    }
    let (reading, text) = (cells.plan(PLAN), cells.text(PLAN));
    facts.is_temporary_plan =
        reading == PlanReading::Silent && !text.is_empty() && !is_unticked(text);
    facts.plan_started_on = Some(started);
    reading.add_to(&mut facts, Some(started));
    Some(facts)
}

/// Whether the text of a plan stops short.
pub(crate) fn is_cut_plan(text: &str) -> bool {
    text == crate::cells::CUT || (text.contains('{') && !text.contains('}'))
}
