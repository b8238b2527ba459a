//! The table `ssd_permanence` of the Standard Safeguarding Dataset.
//!
//! Columns and limits: data-to-insight/ssd-data-model, docs/admin/data_objects_specification.csv (extracts 1.4.5).

use chrono::NaiveDate;
use permanence_pages::{Cell, is_formula};

use super::steps::PermanenceSteps;

/// Maximum length of an id, in the UTF-16 units that its database counts.
const ID_LENGTH: usize = 48;

/// The columns of the table `ssd_permanence`.
pub(super) const COLUMNS: [&str; 23] = [
    "perm_table_id",
    "perm_person_id",
    "perm_cla_id",
    "perm_adm_decision_date",
    "perm_part_of_sibling_group",
    "perm_siblings_placed_together",
    "perm_siblings_placed_apart",
    "perm_ffa_cp_decision_date",
    "perm_placement_order_date",
    "perm_matched_date",
    "perm_adopter_sex",
    "perm_adopter_legal_status",
    "perm_number_of_adopters",
    "perm_placed_for_adoption_date",
    "perm_adopted_by_carer_flag",
    "perm_placed_foster_carer_date",
    "perm_placed_ffa_cp_date",
    "perm_placement_provider_urn",
    "perm_decision_reversed_date",
    "perm_decision_reversed_reason",
    "perm_permanence_order_date",
    "perm_permanence_order_type",
    "perm_adoption_worker_id",
];

/// Whether the child's reference fits the table unchanged. Other children are left out.
pub(super) fn accepts(steps: &PermanenceSteps) -> bool {
    fits(&steps.reference) && !is_formula(&steps.reference)
}

fn fits(id: &str) -> bool {
    id.encode_utf16().count() <= ID_LENGTH
}

/// The primary key. The id of the case takes the place of a long reference.
fn row_id(steps: &PermanenceSteps) -> String {
    let day = steps.decided_on.map_or_else(|| "0".to_owned(), |day| day.to_string());
    let id = format!("{}-{day}", steps.reference);
    match steps.case_id {
        Some(case_id) if !fits(&id) => format!("{case_id}-{day}"),
        _ => id,
    }
}

pub(super) fn row(steps: &PermanenceSteps) -> Vec<Cell> {
    let date = |day: Option<NaiveDate>| day.map(|day| Cell::Value(day.to_string()));
    let cell = |column: &&str| match *column {
        "perm_table_id" => Some(Cell::Text(row_id(steps))),
        "perm_person_id" => Some(Cell::Text(steps.reference.clone())),
        "perm_adm_decision_date" => date(steps.decided_on),
        "perm_placement_order_date" => date(steps.placement_order_on),
        "perm_matched_date" => date(steps.matched_on),
        "perm_placed_for_adoption_date" => date(steps.placed_on),
        "perm_decision_reversed_date" => date(steps.reversed.as_ref().map(|(day, _)| *day)),
        "perm_decision_reversed_reason" => {
            steps.reversed.as_ref().and_then(|(_, reason)| reason.as_deref().map(Cell::from))
        }
        "perm_permanence_order_date" => date(steps.order.map(|(day, _)| day)),
        "perm_permanence_order_type" => steps.order.map(|(_, name)| Cell::from(name)),
        _ => None,
    };
    COLUMNS.iter().map(|column| cell(column).unwrap_or(Cell::Empty)).collect()
}
