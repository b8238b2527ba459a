//! The decision record, with the members' views.

use chrono::NaiveDate;
use permanence_core::Code;
pub use permanence_core::panel::{DecisionKind, DecisionStatus, MemberView};
use permanence_service::records::RecordIds;
use permanence_store::ids::{CaseId, DecisionId, SittingId};

pub use permanence_service::records::Decision;

/// The required ratification of a decision made outside panel.
pub type Ratification = permanence_core::panel::Ratification<RecordIds>;

/// Code of the action to review a decision.
pub(crate) const REVIEW: &str = "review_decision";

/// The reason for listing a booking again, and for cancelling its tasks, when its decision is withdrawn.
pub(crate) const DECISION_WITHDRAWN: &str = "decision_withdrawn";

/// Position of a decision in a list: its date, then the order of recording.
pub type DecisionCursor = (NaiveDate, DecisionId);

/// Filter for a list of decisions; an empty field does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct DecisionFilter {
    pub case_id: Option<CaseId>,
    pub sitting_id: Option<SittingId>,
    /// First date.
    pub from: Option<NaiveDate>,
    /// Last date.
    pub to: Option<NaiveDate>,
    pub outcome: Vec<Code>,
    /// The kinds to list. If empty, all kinds except recommendations are listed.
    pub kind: Vec<DecisionKind>,
    /// The statuses to list. If empty, only decisions in force are listed.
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

/// Name of the person who decided, if another user recorded the decision for them.
#[must_use]
pub fn on_behalf_of(decision: &Decision) -> Option<String> {
    decision.details.on_behalf_of.clone()
}
