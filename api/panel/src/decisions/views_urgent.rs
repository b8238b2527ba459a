//! Response types for ratifying an urgent decision: its summary for the panel, and the sitting that is suggested for it.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::panel::DecisionBrief;
use permanence_service::CouncilContext;
use permanence_service::records::UrgentDecision;
use permanence_store::ids::DecisionId;
use uuid::Uuid;

use crate::sittings::record::Sitting;
use crate::wording::Wording;

/// A decision that was made outside panel, and that the panel is asked to ratify.
#[dto]
pub struct UrgentDecisionBrief {
    /// Its id, for `getDecision`.
    pub id: Uuid,
    /// Outcome.
    #[rule(len(1, 80))]
    #[schema(example = "approved")]
    pub outcome: String,
    /// Date of the decision.
    #[schema(example = "2026-03-02")]
    pub decided_on: NaiveDate,
    /// Role that decided.
    #[rule(len(1, 80))]
    #[schema(example = "head_of_service")]
    pub decided_by: String,
    /// Name of the person who decided, if it is on record.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub decided_by_name: Option<String>,
    /// Why it could not wait for the panel.
    #[rule(len(1, 2000))]
    #[schema(example = "The placement broke down that night.")]
    pub reason: Option<String>,
    /// The decision in words.
    #[rule(len(1, 2000))]
    #[schema(
        example = "Decision: Approved. Decided outside panel on 2 March 2026 by Rowan Ashdown, Head of service."
    )]
    pub summary: String,
}

/// The next sitting that can take a decision made outside panel, even if its papers are already due.
#[dto(from(sitting: &Sitting))]
pub struct OfferedSitting {
    /// Id of the sitting, for `createBooking`.
    pub id: Uuid,
    /// Date of the sitting.
    #[schema(example = "2026-03-05")]
    pub held_on: NaiveDate,
}

impl UrgentDecisionBrief {
    pub(crate) fn of(context: &CouncilContext, urgent: &UrgentDecision) -> Self {
        let summary = Wording::in_council(context, &urgent.brief).summary;
        Self::new(urgent.id, &urgent.brief, urgent.reason.clone(), summary)
    }

    pub(crate) fn new(
        id: DecisionId,
        brief: &DecisionBrief,
        reason: Option<String>,
        summary: String,
    ) -> Self {
        Self {
            id: id.into(),
            outcome: brief.outcome.to_string(),
            decided_on: brief.decided_on,
            decided_by: brief.decided_by.clone(),
            decided_by_name: brief.decided_by_name.clone(),
            reason,
            summary,
        }
    }
}
