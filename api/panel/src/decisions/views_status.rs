//! The ratification and the withdrawal of a decision as the API returns them.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use uuid::Uuid;

use super::ratification::RatificationState;
use super::record::{Decision, Ratification};

/// Status of the ratification of a decision made outside panel.
#[dto(code)]
pub enum RatificationStatus {
    /// The panel has not decided yet.
    Awaited,
    /// Ratified by the panel.
    Ratified,
    /// Refused by the panel.
    Refused,
}

/// The required ratification of a decision made outside panel.
#[dto(from(ratification: &Ratification, decision: &Decision))]
pub struct RatificationView {
    /// Status of the ratification.
    #[value(ratification.state.into())]
    pub status: RatificationStatus,
    /// The panel that ratifies; null for a decision that was recorded without one.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_panel")]
    #[value(decision.details.panel.clone().map(String::from))]
    pub panel: Option<String>,
    /// Date of the sitting at which the policy requires ratification; null if it gives none, or none is called yet.
    #[schema(example = "2026-03-25")]
    pub due_on: Option<NaiveDate>,
    /// Clauses that require ratification.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-RETROSPECTIVE-01"]))]
    pub clauses: Vec<String>,
    /// Id of the panel's decision that ratified or refused it.
    pub decision_id: Option<Uuid>,
    /// Date of ratification.
    #[schema(example = "2026-03-25")]
    #[value(decision.ratified_on)]
    pub ratified_on: Option<NaiveDate>,
    /// Role that ratified the decision, or `panel`.
    #[rule(len(1, 80))]
    #[schema(example = "panel")]
    #[value(decision.ratified_by.clone())]
    pub ratified_by: Option<String>,
}

/// The withdrawal of a decision.
#[dto]
pub struct WithdrawalView {
    /// Date of the withdrawal.
    #[schema(example = "2026-03-27")]
    pub withdrawn_on: NaiveDate,
    /// Reason.
    #[rule(len(1, 2000))]
    #[schema(example = "It was recorded on the wrong booking.")]
    pub reason: String,
    /// Id of the decision that replaces it, if it was corrected.
    pub corrected_by: Option<Uuid>,
    /// Whether that decision has the same outcome and carers. Then nothing was undone: it has taken over the tasks and letters.
    #[schema(example = false)]
    pub keeps_outcome: bool,
}

impl WithdrawalView {
    pub(super) fn of(decision: &Decision) -> Option<Self> {
        let withdrawal = decision.details.withdrawal.as_ref()?;
        Some(Self {
            withdrawn_on: decision.withdrawn_on?,
            reason: withdrawal.reason.clone(),
            corrected_by: withdrawal.corrected_by.map(Uuid::from),
            keeps_outcome: withdrawal.keeps_outcome,
        })
    }
}

impl From<RatificationState> for RatificationStatus {
    fn from(state: RatificationState) -> Self {
        match state {
            RatificationState::Awaited => Self::Awaited,
            RatificationState::Ratified => Self::Ratified,
            RatificationState::Refused => Self::Refused,
        }
    }
}
