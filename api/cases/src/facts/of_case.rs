//! The facts that the case itself states: who holds it, its last transfer between services, and that it is a carer's.

use chrono::NaiveDate;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_service::fact_sheet::local_day;
use serde_json::{Map, Value, json};

use super::sheet::Sheet;
use crate::merged::entered_at;
use crate::record::Case;

/// The member of a case's details that has its last transfer.
const TRANSFER: &str = "transfer";

/// Notes a change from one service to another. The first service of a case is no transfer.
pub(crate) fn note_transfer(case: &mut Case, before: &Case, today: NaiveDate) {
    if before.service.is_some()
        && case.service != before.service
        && let Some(details) = case.details.as_object_mut()
    {
        details.insert(TRANSFER.to_owned(), json!({ "from": before.service, "on": today }));
    }
}

/// The facts from the case's own fields, by name in camel case. Facts that the council's dictionary does not define
/// are left out.
pub(super) fn facts(sheet: &Sheet<'_>) -> Map<String, Value> {
    let (case, dictionary) = (&sheet.child.case, sheet.dictionary);
    let is_carer = dictionary.get(fact::CARER_CASE_OPENED_ON).is_some() && sheet.is_carer();
    let opened_on = || json!(local_day(entered_at(case)).min(sheet.as_of));
    let transfer = |member: &str| case.details.get(TRANSFER)?.get(member).cloned();
    let all = [
        (fact::SERVICE, case.service.clone().map(Value::from)),
        (fact::HAS_SOCIAL_WORKER, Some(Value::Bool(case.social_worker.is_some()))),
        (fact::TRANSFERRED_FROM, transfer("from")),
        (fact::TRANSFERRED_ON, transfer("on")),
        (fact::CARER_CASE_OPENED_ON, is_carer.then(opened_on)),
    ];
    let defined = all.into_iter().filter(|(name, _)| dictionary.get(name).is_some());
    defined.filter_map(|(name, value)| Some((camel(name), value?))).collect()
}
