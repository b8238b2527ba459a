//! An entry in the timeline of a case: a dated care event, booking, decision, task or import.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::panel::{Carer, RequestStanding};
use permanence_panel::decisions::record::Decision;
use permanence_store::ids::AnyId;

/// A past or future event on a case's timeline.
#[derive(Debug, Clone, PartialEq)]
pub struct TimelineEntry {
    pub on: NaiveDate,
    pub kind: TimelineEntryKind,
    /// Id of the record that the entry is about.
    pub subject_id: AnyId,
    /// Code that depends on the kind: the kind of care event, the request type, the outcome or the task.
    pub code: String,
    /// Last day, or due date.
    pub until: Option<NaiveDate>,
    /// Status, a code.
    pub status: Option<String>,
    pub standing: Option<RequestStanding>,
    /// The carers whom a booking or a decision names.
    pub carers: Vec<Carer>,
    /// The decision, and whether the policy treats it as only a recommendation.
    pub decision: Option<Box<(Decision, bool)>>,
}

/// Kind of entry.
#[dto(code)]
pub enum TimelineEntryKind {
    /// An event in the child's care history.
    CareEvent,
    /// A booking of the case on a sitting, in any status.
    Booking,
    /// A decision.
    Decision,
    /// A task from a decision or a sitting, on the day it was completed or is due.
    FollowUp,
    /// An import that changed the case.
    Import,
    /// A decision that was corrected or withdrawn, on the day on which that was done.
    EarlierDecision,
}

impl TimelineEntry {
    pub(super) const fn new(
        kind: TimelineEntryKind,
        subject_id: AnyId,
        on: NaiveDate,
        code: String,
    ) -> Self {
        Self {
            on,
            kind,
            subject_id,
            code,
            until: None,
            status: None,
            standing: None,
            carers: Vec::new(),
            decision: None,
        }
    }
}
