//! Settings that the server reads from the `values` of a policy's clauses.

use crate::calendar::{Offset, Unit};
use crate::rulebook::Policy;

/// The time in care after which the care is long-term: the value `long_term_care_after` of any clause, or else the twelve
/// months of the national statistics.
pub fn long_term_care_after(policy: &Policy) -> Offset {
    let mut values = policy.rulebook.clauses.iter().map(|clause| &clause.values);
    let own = values.find_map(|values| values.get("long_term_care_after")?.as_str()?.parse().ok());
    own.unwrap_or(Offset { amount: 12, unit: Unit::CalendarMonths })
}
