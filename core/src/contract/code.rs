//! The codes of a rulebook that the server acts on or supplies.

use crate::code::Code;
use crate::facts::Dictionary;

/// The action that brings a decision made outside panel back to the panel.
pub const RATIFY: &str = "ratify_urgent_decision";
/// The follow-ups that the approval and the distribution of minutes complete.
pub const MINUTES: &str = "minutes";
/// The role that confirms a decision which turns out to have lacked a quorum.
pub const PANEL_CHAIR: &str = "panel_chair";
/// The decision maker if the panel decides as a whole.
pub const PANEL: &str = "panel";
/// The refusal of a decision that the panel has to recommend first.
pub const RECOMMENDATION_MISSING: &str = "recommendation_missing";
/// The status of a booking on the list of its sitting.
pub const LISTED: &str = "listed";
/// The status of a booking that was removed from that list, and the notice about it.
pub const REMOVED_FROM_LIST: &str = "removed_from_list";
/// The outcome of a move to another section of a tracker.
pub const TRANSFERRED: &str = "transferred";
/// The outcome of a move off a tracker.
pub const ARCHIVED: &str = "archived";

/// Whether an outcome only postpones the item, so that it still needs a decision.
pub fn postpones(dictionary: &Dictionary, outcome: &Code) -> bool {
    is_in_group(dictionary, outcome, "postponed")
}

/// Whether an outcome grants the request.
pub fn is_favourable(dictionary: &Dictionary, outcome: &Code) -> bool {
    is_in_group(dictionary, outcome, "favourable")
}

fn is_in_group(dictionary: &Dictionary, outcome: &Code, group: &str) -> bool {
    let list = Code::new("outcomes").ok().and_then(|list| dictionary.vocabulary().list(&list));
    list.and_then(|list| list.codes.get(outcome)?.group.as_ref()).is_some_and(|own| own == group)
}

/// Whether a report shows the median of a figure that each child has, such as `daysToPlan`. Other figures are added up.
pub fn is_median(figure: &str) -> bool {
    figure.starts_with("days")
}
