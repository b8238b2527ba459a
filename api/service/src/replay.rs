//! Checks that a caller may still see the cases in a response that was stored under an idempotency key, before it is sent again.

use std::collections::BTreeSet;

use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, Conn};
use serde_json::Value;

use crate::ServiceError;
use crate::access::store::case_ids_within;

/// Members whose content the client chooses, and which are therefore not searched for case ids.
const FREE: [&str; 3] = ["content", "details", "facts"];

/// The cases that a stored response names in its `Location` or its body.
pub fn cases_in(location: &str, body: &Value) -> BTreeSet<CaseId> {
    let in_address = location.split('/').skip_while(|segment| *segment != "cases").nth(1);
    let mut found = in_address.and_then(|id| id.parse().ok()).into_iter().collect();
    collect(body, &mut found);
    found
}

fn collect(value: &Value, found: &mut BTreeSet<CaseId>) {
    match value {
        Value::Object(members) => {
            found.extend(case_of(value));
            let own = members.iter().filter(|(name, _)| !FREE.contains(&name.as_str()));
            own.for_each(|(_, member)| collect(member, found));
        }
        Value::Array(items) => items.iter().for_each(|item| collect(item, found)),
        _ => {}
    }
}

/// The case of a record. The nil UUID, which the erasure of a person has as its case id, is ignored.
pub fn case_of(record: &Value) -> Option<CaseId> {
    record.get("caseId")?.as_str()?.parse().ok().filter(|id: &CaseId| !id.as_uuid().is_nil())
}

/// Returns [`ServiceError::NotFound`] unless all cases are within the scope.
pub async fn require_all(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    cases: BTreeSet<CaseId>,
) -> Result<(), ServiceError> {
    let cases: Vec<CaseId> = cases.into_iter().collect();
    if !cases.is_empty() && case_ids_within(conn, council, scope, &cases).await?.len() < cases.len()
    {
        return Err(ServiceError::NotFound);
    }
    Ok(())
}
