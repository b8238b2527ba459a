//! A rulebook links each clause to the operations that implement it. This checks those links against the API description.

use std::collections::BTreeMap;

use permanence_core::coverage::By;

use super::clauses::CouncilCoverage;
use crate::stories::Api;

/// Clauses without an implementation, or with a link to an operation that does not exist.
pub(super) fn unmet(api: &Api, covered: &[CouncilCoverage]) -> BTreeMap<String, String> {
    let mut unmet = BTreeMap::new();
    for met in covered.iter().flat_map(|it| &it.clauses) {
        if met.by.is_empty() {
            unmet.insert(met.clause.to_string(), "no link".to_owned());
        }
        for link in &met.by {
            for operation in &link.operations {
                let why = match api.operations.get(operation.as_str()) {
                    None => format!("the API has no operation {operation}"),
                    Some(found) if link.by == By::Operation && !api.takes(found, &link.target) => {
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
