//! Works out the progress of a request to a panel from its booking and its decisions, and summarises what was decided.

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};

use super::{Booking, BookingStatus, Decision, DecisionDetails, DecisionKind, RatificationState};
use crate::code::Code;
use crate::codes::codes;
use crate::contract::code::PANEL;
use crate::ids::Ids;

codes! {
    RequestStanding: "Where a request stands.";
    AwaitingPanel = "awaiting_panel": "The panel has neither decided nor recommended yet.",
    AwaitingDecision = "awaiting_decision": "The panel has recommended, and the decision on that is still to come.",
    AwaitingRatification = "awaiting_ratification": "It was decided outside panel, and the panel has not ratified or refused that yet.",
    Decided = "decided": "It is decided. The outcome can be a postponement.",
}

/// What was decided, by whom and when.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct DecisionBrief {
    pub kind: DecisionKind,
    pub outcome: Code,
    pub decided_on: NaiveDate,
    /// The post, or `panel`.
    pub decided_by: String,
    /// The person in that post, if a record names them.
    pub decided_by_name: Option<String>,
}

/// A decision outside panel that the panel has to ratify.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UrgentDecision<I: Ids> {
    pub id: I::Decision,
    pub case_id: I::Case,
    pub request_type: Code,
    /// The panel that ratifies it.
    pub panel: Option<Code>,
    pub brief: DecisionBrief,
    /// Why it could not wait.
    pub reason: Option<String>,
    pub state: RatificationState,
    /// The panel's decision that ratified or refused it.
    pub settled_by: Option<I::Decision>,
}

impl<I: Ids> UrgentDecision<I> {
    /// The summary of a decision outside panel; `None` if it needs no ratification.
    pub fn new(
        id: I::Decision,
        case_id: I::Case,
        brief: DecisionBrief,
        details: &DecisionDetails<I>,
    ) -> Option<Self> {
        let ratification = details.ratification.as_ref()?;
        Some(Self {
            id,
            case_id,
            request_type: details.request_type.clone()?,
            panel: details.panel.clone(),
            brief,
            reason: details.reason.clone(),
            state: ratification.state,
            settled_by: ratification.decision_id,
        })
    }

    /// The urgent decision that a booking brings to the panel: the one that the booking's decision ratified or refused, or else
    /// the latest that awaits ratification.
    pub fn of_booking<'a>(
        all: impl Iterator<Item = &'a Self>,
        booking: &Booking<I>,
        decision_id: Option<I::Decision>,
        held_on: NaiveDate,
    ) -> Option<&'a Self> {
        let is_brought = |urgent: &&Self| match (urgent.settled_by, booking.status) {
            (Some(settled_by), _) => Some(settled_by) == decision_id,
            (None, BookingStatus::Withdrawn) => false,
            (None, BookingStatus::Decided) => urgent.brief.decided_on <= held_on,
            (None, _) => true,
        };
        all.filter(|it| it.case_id == booking.case_id && it.request_type == booking.request_type)
            .filter(is_brought)
            .max_by_key(|it| (it.settled_by.is_some(), it.brief.decided_on))
    }
}

impl<I: Ids> DecisionDetails<I> {
    /// The person who decided in a post. Older decisions do not store the name, but may show who recorded them and for whom.
    pub fn name_in(&self, post: &str) -> Option<String> {
        let is_misnamed = self.on_behalf.iter().any(|note| note.names_worker);
        let holder = self.recorded_by.as_ref().filter(|it| it.role.as_deref() == Some(post));
        let stated = self.decided_by_name.as_ref().or(self.on_behalf_of.as_ref());
        stated.or_else(|| holder?.name.as_ref()).filter(|_| post != PANEL && !is_misnamed).cloned()
    }
}

impl<I: Ids> Decision<I> {
    /// The decision in brief. `only_recommends` says that the policy treats it as a recommendation, although it was sent as a
    /// decision.
    pub fn brief(&self, only_recommends: bool) -> DecisionBrief {
        DecisionBrief {
            kind: if only_recommends { DecisionKind::Recommendation } else { self.kind },
            outcome: self.outcome.clone(),
            decided_on: self.decided_on,
            decided_by: self.decided_by.clone(),
            decided_by_name: self.details.name_in(&self.decided_by),
        }
    }

    /// The progress of the decision's request; `None` if the decision or its booking is withdrawn. Only a recommendation needs
    /// the status of its booking.
    pub fn standing(
        &self,
        only_recommends: bool,
        booking: Option<BookingStatus>,
    ) -> Option<RequestStanding> {
        let ratification = self.details.ratification.as_ref().map(|it| it.state);
        Some(match (self.kind, booking) {
            _ if self.withdrawn_on.is_some() => return None,
            (DecisionKind::Recommendation, Some(BookingStatus::Withdrawn)) => return None,
            (DecisionKind::Recommendation, Some(BookingStatus::Decided)) => {
                RequestStanding::Decided
            }
            (DecisionKind::Recommendation, _) => RequestStanding::AwaitingDecision,
            _ if only_recommends => RequestStanding::AwaitingDecision,
            _ if ratification == Some(RatificationState::Awaited) => {
                RequestStanding::AwaitingRatification
            }
            _ => RequestStanding::Decided,
        })
    }
}

impl<I: Ids> Booking<I> {
    /// The progress of the booking's request; `None` if it is withdrawn. `only_recommends` is about its decision, as in
    /// [`Decision::brief`].
    pub fn standing(&self, only_recommends: bool, brings_urgent: bool) -> Option<RequestStanding> {
        Some(match self.status {
            BookingStatus::Withdrawn => return None,
            BookingStatus::Decided if only_recommends => RequestStanding::AwaitingDecision,
            BookingStatus::Decided => RequestStanding::Decided,
            BookingStatus::Listed if self.details.recommendation_id.is_some() => {
                RequestStanding::AwaitingDecision
            }
            _ if brings_urgent => RequestStanding::AwaitingRatification,
            _ => RequestStanding::AwaitingPanel,
        })
    }
}
