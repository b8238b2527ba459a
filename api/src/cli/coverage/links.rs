//! Checks the links of clauses against the API description.

use std::collections::BTreeMap;

use permanence_core::coverage::By;

use super::Covered;
use crate::stories::operations::API;

/// Clauses without an implementation, or with a link to an operation that does not exist.
pub(super) fn unmet(covered: &[Covered]) -> BTreeMap<String, String> {
    let mut unmet = BTreeMap::new();
    for met in covered.iter().flat_map(|it| &it.clauses) {
        if met.by.is_empty() {
            unmet.insert(met.clause.to_string(), "no link".to_owned());
        }
        for link in &met.by {
            for operation in &link.operations {
                let why = match API.operations.get(operation.as_str()) {
                    None => format!("the API has no operation {operation}"),
                    Some(found) if link.by == By::Operation && !found.takes(&link.target) => {
                        format!("{operation} does not accept {}", link.target)
                    }
                    Some(_) => continue,
                };
                unmet.insert(met.clause.to_string(), why);
            }
        }
    }
    unmet
}
