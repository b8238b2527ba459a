//! Reasons for listing a child that come from the state of their records, not from a rule.

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::imported::details_of;
use permanence_core::care::Doubt;
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_core::weekly::{Reason, Situation, long_date};

/// The name under which the missing facts have the values that a sync could not use.
pub(super) const VALID_DATA: &str = "validData";
/// The same for reviews and plans that do not fit the other records.
pub(super) const CONSISTENT_RECORDS: &str = "consistentRecords";

/// The last day up to which the child's care, reviews, plan and match are all known; `None` if users keep the records.
/// For each of these the newest source counts, so an old file does not matter once another has replaced it.
pub(super) fn all_known_to(sheet: &Sheet<'_>) -> Option<NaiveDate> {
    let complete = sheet.complete;
    if complete.is_kept_here {
        return None;
    }
    let newest = |name: &str| {
        let given = sheet.accounts.iter().filter_map(|account| account.facts.get(name));
        given.map(|told| told.known_on).max()
    };
    let has_day = |name: &str| sheet.value(name).and_then(day).is_some();
    let care = [fact::LOOKED_AFTER, "legal_status", fact::PLACEMENT_TYPE].map(newest);
    let reviews = newest(fact::REVIEWS).map(|on| on.max(complete.reviews.unwrap_or(on)));
    let history = care.into_iter().chain([reviews]).flatten().min();
    let plan = complete.plans.filter(|_| !has_day(fact::PERMANENCE_PLAN_ON));
    let awaits_match = has_day(fact::SHOBPA_DECISION_ON)
        && sheet.value(fact::MATCHED_ON).is_some_and(serde_json::Value::is_null);
    let matched = newest(fact::MATCHED_ON).filter(|_| awaits_match);
    [complete.synced_to.or(history), plan, matched].into_iter().flatten().min()
}

/// That the newest complete file lacks the child.
pub(crate) fn not_in_files(
    child: &Child,
    situation: &Situation,
    as_of: NaiveDate,
) -> Option<Reason> {
    // No such file has the children with short breaks.
    let has_breaks = situation.legal_status.as_ref().is_some_and(|it| it == "short_breaks");
    let since = child.absent_since().filter(|since| *since <= as_of && !has_breaks)?;
    situation.gap(
        "not_in_files",
        "lookedAfter",
        &format!(
            "The files have not had this child since {}, and show no end of care.",
            long_date(since)
        ),
        "Check that the child has left care, and close the case. Otherwise correct the export.",
    )
}

/// A doubt about the child's records as a question.
pub(crate) fn question(doubt: Doubt, situation: &Situation) -> Option<Reason> {
    let fact = if doubt.is_about_care() { "lookedAfter" } else { CONSISTENT_RECORDS };
    situation.gap(doubt.code(), fact, doubt.message(), doubt.next_step())
}

/// That the last sync sent values which could not be used.
pub(crate) fn not_used(child: &Child, situation: &Situation) -> Option<Reason> {
    let imported = details_of(&child.case).ok()?.imported;
    let unread = imported.running_syncs().flat_map(|(_, sent)| &sent.unread);
    let members: Vec<&str> = unread.map(String::as_str).collect();
    let message =
        format!("The case system sent values that cannot be used: {}.", members.join(", "));
    let gap =
        situation.gap("value_not_used", VALID_DATA, &message, "Correct them in the case system.");
    gap.filter(|_| !members.is_empty())
}
