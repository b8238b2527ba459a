//! Reads Annex A list 10: the children whom the council decided to place for adoption.

use permanence_core::PermanenceOption;

use super::{born, family, happened, left};
use crate::list_facts::Facts;
use crate::records::Cells;
use crate::report::Rule;
use crate::unread::Dependents;

const DECIDED: &str = "DATE_OF_DECISION_THAT_CHILD_SHOULD_BE_PLACED_FOR_ADOPTION";
const MATCHED: &str = "DATE_OF_MATCHING_CHILD_AND_PROSPECTIVE_ADOPTERS";
const PLACED: &str = "DATE_PLACED_FOR_ADOPTION";
const ORDERED: &str = "DATE_OF_ADOPTION_ORDER";
const REVERSED: &str = "DATE_OF_DECISION_THAT_CHILD_SHOULD_NO_LONGER_BE_PLACED_FOR_ADOPTION";

/// Date columns, with the fact that each sets.
pub(crate) const DEPENDENTS: Dependents = &[
    ("DATE_THE_CHILD_ENTERED_CARE", &["became_looked_after_on"]),
    ("DATE_OF_PLACEMENT_ORDER", &["placement_order_on"]),
    (MATCHED, &["matched_on"]),
    (PLACED, &["placed_for_adoption_on"]),
];

/// The facts of a row. Returns `None` if the row cannot be used; the report then has an issue for it.
pub(crate) fn adoption(cells: &mut Cells<'_>) -> Option<Facts> {
    let decided = cells.required_day(DECIDED, Rule::ListDecisionInvalid)?;
    // An unreadable reversal date still means that the decision was reversed; otherwise the plan would look current.
    let invalid = Rule::ListReversalInvalid;
    let reversed = cells.end_of(REVERSED, decided, invalid, invalid)?;
    let mut facts = Facts::default();
    born(&mut facts, cells);
    if let Some(day) = happened(cells, REVERSED, reversed) {
        facts.since(Some(day), "shobpa_decision", false);
        facts.none(Some(day), &["shobpa_decision_on"]);
        if cells.is_left_empty(MATCHED) {
            facts.none(Some(day), &["matched_on"]);
        }
        return Some(facts);
    }
    facts.since(Some(decided), "shobpa_decision", true);
    facts.day("shobpa_decision_on", decided);
    facts.since(Some(decided), "option", PermanenceOption::ADOPTION.code());
    facts.since(Some(decided), "has_permanence_plan", true);
    let ordered = cells.day_or_none(ORDERED, Rule::ListDateInvalid);
    if let Some(day) = happened(cells, ORDERED, ordered) {
        left(&mut facts, day, PermanenceOption::ADOPTION.order_fact());
        return Some(facts);
    }
    facts.days(DEPENDENTS, cells);
    family(&mut facts, cells);
    // A child who is placed was matched, even if the list lacks the day.
    if cells.is_left_empty(MATCHED) && cells.text(PLACED).is_empty() {
        facts.none(Some(decided), &["matched_on"]);
    }
    Some(facts)
}
