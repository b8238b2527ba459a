//! The cases in a response that is stored under an idempotency key. A replay needs today's access to all of them.

use std::collections::BTreeSet;

use permanence_core::CouncilCode;
use serde_json::Value;

use super::ServiceError;
use crate::cases::record::CaseScope;
use crate::cases::store::case_get;
use crate::store::Conn;
use crate::store::ids::CaseId;

/// Members whose content the client chooses.
const FREE: [&str; 3] = ["content", "details", "facts"];

/// The case in the address of a response, and those that its body names.
pub(crate) fn cases_in(location: &str, body: &Value) -> BTreeSet<CaseId> {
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

/// The case of a record in a stored response.
pub(crate) fn case_of(record: &Value) -> Option<CaseId> {
    record.get("caseId")?.as_str()?.parse().ok()
}

/// Returns [`ServiceError::NotFound`] unless all cases are within the scope.
pub(crate) async fn require_all(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    cases: BTreeSet<CaseId>,
) -> Result<(), ServiceError> {
    for id in cases {
        case_get(conn, council, scope, id).await?.ok_or(ServiceError::NotFound)?;
    }
    Ok(())
}
