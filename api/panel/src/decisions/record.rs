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
    /// Decisions on this case.
    pub case_id: Option<CaseId>,
    /// Decisions at this sitting.
    pub sitting_id: Option<SittingId>,
    /// First date.
    pub from: Option<NaiveDate>,
    /// Last date.
    pub to: Option<NaiveDate>,
    /// Matches any of these values.
    pub outcome: Vec<Code>,
    /// Matches any of these values; if empty, all but recommendations.
    pub kind: Vec<DecisionKind>,
    /// Matches any of these values; if empty, decisions in force.
    pub status: Vec<DecisionStatus>,
}

/// Request for a page of decisions.
#[derive(Debug, Clone, Copy)]
pub struct DecisionPage<'a> {
    /// Latest first.
    pub descending: bool,
    /// Position of the last decision of the previous page.
    pub after: Option<&'a DecisionCursor>,
    /// Maximum number of entries.
    pub limit: i64,
}
