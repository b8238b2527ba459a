//! What the warnings of drift depend on and a child's files do not show. It is "not checked", and no message denies it.

use super::course::Course;
use super::{Progress, Stage};
use crate::contract::fact;

/// Each as words that can follow "Not checked:".
pub(super) fn unseen(progress: &Progress, child: &Course<'_>) -> Vec<&'static str> {
    let lacks = |name: &str| child.facts.is_absent(name);
    let adoption_at = |stage: Stage| child.is_for_adoption() && progress.stage == stage;
    let has_moved = child.recent_moves().next().is_some() && child.is_home_only_listed();
    let all = [
        (adoption_at(Stage::LookingForFamily) && lacks(fact::MATCHED_ON), "matches with adopters"),
        (
            adoption_at(Stage::WaitingForCourt)
                && child.has_status(&["care_order", "section_20"])
                && lacks("adoption_consent_on"),
            "the parents' consent to adoption",
        ),
        (
            child.has_placement_order()
                && !child.is_for_adoption()
                && lacks("revocation_application_on"),
            "applications to revoke a placement order",
        ),
        (has_moved && child.listed_moves().is_none(), "moves that no return covers"),
        (
            child.is_only_listed() && progress.home_since.is_none(),
            "earlier homes and times in care",
        ),
    ];
    let is_imported = child.facts.date(fact::RECORDS_KNOWN_TO).is_some();
    all.into_iter().filter(|(applies, _)| is_imported && *applies).map(|(_, words)| words).collect()
}
