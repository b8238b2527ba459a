//! Reasons for listing a child that come from the state of their records, not from a rule.

use permanence_cases::facts::absence::{Absent, AbsentFrom};
use permanence_cases::facts::child::Child;
use permanence_core::care::Doubt;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::weekly::{Reason, Situation, long_date};
use permanence_service::codes::words;

use crate::steps::remedy::{ABSENT, PLAN_DAY_UNKNOWN, remedy_of_episode};

/// The codes of the reasons for an unknown legal status, placement or plan date. They are listed as missing data and
/// not as questions, because a whole file may lack the column.
pub(super) const GAPS: [&str; 3] = [LEGAL_STATUS_UNKNOWN, PLACEMENT_UNKNOWN, PLAN_DAY_UNKNOWN];
const LEGAL_STATUS_UNKNOWN: &str = "legal_status_unknown";
const PLACEMENT_UNKNOWN: &str = "placement_unknown";

/// The name under which the list of missing facts counts synced values that could not be used.
pub(super) const VALID_DATA: &str = "validData";
/// The name under which it counts reviews and plans that contradict the other records.
pub(super) const CONSISTENT_RECORDS: &str = "consistentRecords";

/// The reason for a child who has disappeared from the files or the sync.
pub(super) fn absence(absent: &Absent, situation: &Situation) -> Option<Reason> {
    let [of_files, of_sync] = ABSENT;
    let (code, lack) = match absent.from {
        AbsentFrom::Files => (of_files, "The newest files lack the child"),
        AbsentFrom::Sync(_) => (of_sync, "The case system still syncs other children"),
    };
    let last_seen = long_date(absent.last_seen);
    situation.gap(
        code,
        "lookedAfter",
        &format!("The child's records end on {last_seen}, with no end of care. {lack}."),
        "Look the child up in the case system. If they are not in care, close the case. Otherwise ask your IT service to send the child again.",
    )
}

/// Whether a reason was made by [`absence`].
pub(super) fn is_absence(reason: &Reason) -> bool {
    ABSENT.contains(&reason.code.as_str())
}

/// The reason for a fact that the present episode lacks, as found by `Sheet::gaps_in_episode`.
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

/// The reason for a child whose last sync sent values that could not be used.
pub(crate) fn not_used(child: &Child, situation: &Situation) -> Option<Reason> {
    let unread = child.imported().running_syncs().flat_map(|(_, sent)| &sent.unread);
    let members: Vec<String> = unread.map(|it| words(it).to_lowercase()).collect();
    if members.is_empty() {
        return None;
    }
    let message =
        format!("The case system sent values that cannot be used: {}.", members.join(", "));
    situation.gap("value_not_used", VALID_DATA, &message, "Correct them.")
}
