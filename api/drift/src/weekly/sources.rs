//! Reasons for listing a child that come from the state of their records, not from a rule.

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_cases::imported::details_of;
use permanence_cases::syncs::Unsent;
use permanence_core::care::Doubt;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::weekly::{Reason, Situation, long_date};
use permanence_service::codes::words;

use crate::steps::remedy::{PLAN_DAY_UNKNOWN, remedy_of_episode};

/// The codes of the gaps in the present episode and plan. They are missing data and no questions, because a whole file may lack the column.
pub(super) const GAPS: [&str; 3] = [LEGAL_STATUS_UNKNOWN, PLACEMENT_UNKNOWN, PLAN_DAY_UNKNOWN];
const LEGAL_STATUS_UNKNOWN: &str = "legal_status_unknown";
const PLACEMENT_UNKNOWN: &str = "placement_unknown";

/// The name under which the missing facts have the values that a sync could not use.
pub(super) const VALID_DATA: &str = "validData";
/// The same for reviews and plans that do not fit the other records.
pub(super) const CONSISTENT_RECORDS: &str = "consistentRecords";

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

/// That a running sync does not send the child.
pub(super) fn not_in_sync(unsent: &Unsent, situation: &Situation) -> Option<Reason> {
    let since = long_date(unsent.since);
    situation.gap(
        "not_in_sync",
        "lookedAfter",
        &format!("The child's records end on {since}, although the case system still syncs other children."),
        "Have the sync send the child, also if they have left care. Or record the end of care here, and close the case.",
    )
}

/// That the present episode lacks one of the [`Sheet::gaps_in_episode`](permanence_cases::facts::sheet::Sheet::gaps_in_episode).
pub(super) fn gap_in_episode(name: &str, situation: &Situation) -> Option<Reason> {
    let [code, what] = match name {
        fact::PLACEMENT_TYPE => [PLACEMENT_UNKNOWN, "placement"],
        _ => [LEGAL_STATUS_UNKNOWN, "legal status"],
    };
    let message = format!(
        "The child's {what} is not known, so the duties that depend on it cannot be checked."
    );
    situation.gap(code, &camel(name), &message, remedy_of_episode(name)?)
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
    let members: Vec<String> = unread.map(|it| words(it).to_lowercase()).collect();
    let message =
        format!("The case system sent values that cannot be used: {}.", members.join(", "));
    let gap = situation.gap("value_not_used", VALID_DATA, &message, "Correct them.");
    gap.filter(|_| !members.is_empty())
}
