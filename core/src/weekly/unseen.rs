//! Lists what the warnings of drift could not check, because a child's imported files do not show it. Reports show these points
//! after "Not checked:", so that no one takes a missing warning as good news.

use super::course::Course;
use super::{Progress, Stage};
use crate::contract::fact;

const MATCHES: &str = "matches with adopters";
const CONSENT: &str = "the parents' consent to adoption";
const REVOCATION: &str = "applications to revoke a placement order";

/// The fact that staff can enter to supply what one entry of [`Practice::not_checked`](super::Practice::not_checked) names.
pub fn fact_of_unseen(words: &str) -> Option<&'static str> {
    match words {
        MATCHES => Some(fact::MATCHED_ON),
        CONSENT => Some("adoption_consent_on"),
        REVOCATION => Some(fact::REVOCATION_APPLICATION_ON),
        _ => None,
    }
}

/// What the child's files do not show, each as words that can follow "Not checked:".
pub(super) fn unseen(progress: &Progress, child: &Course<'_>) -> Vec<&'static str> {
    let lacks = |name: &str| child.facts.is_absent(name);
    let adoption_at = |stage: Stage| child.is_for_adoption() && progress.stage == stage;
    let has_moved = child.recent_moves().next().is_some() && child.is_home_only_listed();
    let all = [
        (adoption_at(Stage::LookingForFamily) && lacks(fact::MATCHED_ON), MATCHES),
        (
            adoption_at(Stage::WaitingForCourt)
                && child.has_status(&["care_order", "section_20"])
                && lacks("adoption_consent_on"),
            CONSENT,
        ),
        (
            child.has_placement_order()
                && !child.is_for_adoption()
                && lacks("revocation_application_on"),
            REVOCATION,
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
