//! Reasons for listing a child that come from the state of their records, not from a rule.

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_cases::facts::contradictions::Contradiction;
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::imported::details_of;
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_core::weekly::{Reason, Situation, long_date};

/// The name under which the missing facts have the values that a sync could not use.
pub(super) const VALID_DATA: &str = "validData";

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

/// That the records disagree on whether the child is in care.
pub(crate) fn contradicted(found: Option<Contradiction>, situation: &Situation) -> Option<Reason> {
    let (code, message, next_step) = match found? {
        Contradiction::StartsInFuture => (
            "care_starts_in_future",
            "The child's care is recorded as starting in the future.",
            "If the child is already in care, correct the date.",
        ),
        Contradiction::DeniedByFact => (
            "care_denied_by_fact",
            "The records show the child in care, but the fact `lookedAfter` overrides them.",
            "Record the end of care, or withdraw the fact.",
        ),
        Contradiction::NeverEnded => (
            "episode_never_ended",
            "The last episode ends the child's care, but an earlier one has no end.",
            "Correct the dates of the episodes.",
        ),
        // Short breaks or another legal status explain the open case.
        Contradiction::KeptOpen if situation.is_involved != Some(false) => return None,
        Contradiction::KeptOpen => (
            "reopened_without_care",
            "The case was reopened or kept open, but the records say that the child has left care.",
            "Record or correct the current episode, or close the case.",
        ),
    };
    situation.gap(code, "lookedAfter", message, next_step)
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
