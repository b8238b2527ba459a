//! The decision record, with the members' views.

use chrono::NaiveDate;
use permanence_core::Code;
pub use permanence_core::panel::{DecisionKind, DecisionStatus, MemberView};
use permanence_store::ids::{CaseId, DecisionId, SittingId};

pub use permanence_service::records::Decision;

/// Position of a decision in a list: its date, then the order of recording.
pub type DecisionCursor = (NaiveDate, DecisionId);

/// Filter for a list of decisions; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct DecisionFilter {
    pub case_id: Option<CaseId>,
    pub sitting_id: Option<SittingId>,
    /// First date.
    pub from: Option<NaiveDate>,
    /// Last date.
    pub to: Option<NaiveDate>,
    pub outcome: Vec<Code>,
    /// Matches any of these values; if empty, all but recommendations.
    pub kind: Vec<DecisionKind>,
    /// Matches any of these values; if empty, decisions in force.
    pub status: Vec<DecisionStatus>,
}

#[derive(Debug, Clone, Copy)]
pub struct DecisionPage<'a> {
    /// Latest first.
    pub descending: bool,
    /// Position of the last decision of the previous page.
    pub after: Option<&'a DecisionCursor>,
    pub limit: i64,
}
