//! Writes the facts from an imported list in plain words for the export page, because their own names would mean nothing to a child.

use permanence_core::code::snake;
use serde_json::Value;

use super::glossary::look_up;
use super::wording::Wording;

#[rustfmt::skip]
const LABELS: &[(&str, &str)] = &[
    ("adoption_order_on", "date of an adoption order"), ("became_looked_after_on", "date on which you came into care"),
    ("child_arrangements_order_on", "date of a child arrangements order"), ("has_permanence_plan", "you had a plan for a permanent home"),
    ("interim_care_order_on", "date of an interim care order"), ("looked_after", "you were in care"),
    ("looked_after_before_remand", "you were in care before you were on remand"), ("matched", "you were matched with permanent carers"),
    ("matched_on", "date of a match with permanent carers"), ("option", "the plan for your permanent home"),
    ("placed_for_adoption_on", "date of a move to adopters"), ("placement_order_on", "date of a placement order"),
    ("placement_started_on", "date on which your placement began"), ("placement_type", "your placement"),
    ("placements_in_twelve_months", "number of your placements in twelve months"), ("provider_type", "who provided the placement"),
    ("reviews", "your last review"), ("shobpa_decision", "the council had decided that you should be placed for adoption"),
    ("shobpa_decision_on", "date of the decision that you should be placed for adoption"),
    ("short_break_placement_type", "where you had short breaks"), ("short_breaks", "you had short breaks"),
    ("short_breaks_reviewed_on", "date of the last review of your short breaks"),
    ("short_breaks_started_on", "date on which your short breaks began"), ("sibling_group_id", "the council’s number for your family"),
    ("special_guardianship_explored_on", "date on which special guardianship was considered"),
    ("special_guardianship_order_on", "date of a special guardianship order"),
];

/// Facts with these endings describe the list itself, not the child, and are omitted.
const OF_THE_LIST: [&str; 4] = ["_known_from", "_known_to", "_is_listed", "_is_order_for_carers"];

/// The facts that are shown with the day from which their value applied.
const DATED: [&str; 2] = ["legal_status", "looked_after"];

impl Wording<'_> {
    /// Writes one fact of a list. Returns `None` if it says nothing about the child.
    pub(super) fn listed_fact(self, at: &str, name: &str, fact: &Value) -> Option<String> {
        let code = snake(name);
        if OF_THE_LIST.iter().any(|ending| code.ends_with(ending)) {
            return None;
        }
        let words = |pointer: &str| self.value(&format!("{at}{pointer}"), fact.pointer(pointer)?);
        let label = look_up(LABELS, &code).map(str::to_owned).or_else(|| words("/name"))?;
        let value = words("/value/0/reviewOn").or_else(|| words("/value"));
        let since =
            words("/holdsFrom").filter(|_| value.is_some() && DATED.contains(&code.as_str()));
        let end = match since {
            Some(day) => format!(", from {day}"),
            None if fact.get("mayBeEarlier") == Some(&Value::Bool(true)) => {
                " or earlier".to_owned()
            }
            None => String::new(),
        };
        Some(format!("{label}: {}{end}", value.as_deref().unwrap_or("none")))
    }
}
