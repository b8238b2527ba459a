//! The facts that the case itself states: who holds it, its last transfer between services, and that it is a carer's.

use chrono::NaiveDate;
use permanence_core::care::CareValue;
use permanence_core::contract::fact;
use permanence_service::fact_sheet::local_day;
use serde_json::json;

use super::question::QuestionValues;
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

/// Adds the facts from the case's own fields. Facts that the council's dictionary does not define are left out.
pub(super) fn add_facts(sheet: &Sheet<'_>, values: &mut QuestionValues<'_>) {
    let (case, dictionary) = (&sheet.child.case, sheet.dictionary);
    let is_carer = dictionary.get(fact::CARER_CASE_OPENED_ON).is_some() && sheet.is_carer();
    let opened_on = || local_day(entered_at(case)).min(sheet.as_of).into();
    let transfer = |member: &str| case.details.get(TRANSFER)?.get(member).map(CareValue::from);
    let all = [
        (fact::SERVICE, case.service.as_ref().map(|it| CareValue::Text(it.into()))),
        (fact::HAS_SOCIAL_WORKER, Some(case.social_worker.is_some().into())),
        (fact::TRANSFERRED_FROM, transfer("from")),
        (fact::TRANSFERRED_ON, transfer("on")),
        (fact::CARER_CASE_OPENED_ON, is_carer.then(opened_on)),
    ];
    for (name, value) in all.into_iter().filter(|(name, _)| dictionary.get(name).is_some()) {
        values.add(name, value);
    }
}
