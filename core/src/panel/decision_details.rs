//! What is noted with a decision beside its columns: who recorded it, its ratification, its withdrawal and related decisions.

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::follow_up_details::{add_members, members_of};
use super::{Decision, details};
use crate::code::{ClauseId, Code};
use crate::ids::Ids;

/// The known members of a decision's `details`. `Some(None)` is written as null; null is read as `None`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct DecisionDetails<I: Ids> {
    /// Role that chaired the item.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chair: Option<Option<Code>>,
    /// Type of request of a decision outside panel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request_type: Option<Code>,
    /// The panel that hears this type of request, and ratifies the decision.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub panel: Option<Code>,
    /// Why it could not wait for the panel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<Option<String>>,
    /// The facts that were sent with it, by their API names. Unknown for a decision that was stored without them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts: Option<Map<String, Value>>,
    /// Results of the policy's answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub results: Option<Map<String, Value>>,
    /// What the policy says nothing about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub silent: Option<Vec<String>>,
    /// Unknown for the earliest decisions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recorded_by: Option<Recorder>,
    /// Name of the person who decided, if another user recorded the decision.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_behalf_of: Option<Option<String>>,
    /// Date on which the decision is reviewed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub review_on: Option<Option<NaiveDate>>,
    /// The decision that postponed the item.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub previous_decision_id: Option<Option<I::Decision>>,
    /// The panel's recommendation on which it was decided.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recommendation_id: Option<Option<I::Decision>>,
    /// For a recommendation, the day on which the decision maker received it with the approved minutes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub minutes_received_on: Option<NaiveDate>,
    /// Only if the policy requires one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ratification: Option<Ratification<I>>,
    /// The urgent decision that this one ratifies or refuses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ratifies: Option<I::Decision>,
    /// The withdrawn decision that this one replaces.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub corrects: Option<I::Decision>,
    /// Only if it was withdrawn.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub withdrawal: Option<Withdrawal<I>>,
}

impl<I: Ids> Default for DecisionDetails<I> {
    fn default() -> Self {
        Self {
            chair: None,
            request_type: None,
            panel: None,
            reason: None,
            facts: None,
            results: None,
            silent: None,
            recorded_by: None,
            on_behalf_of: None,
            review_on: None,
            previous_decision_id: None,
            recommendation_id: None,
            minutes_received_on: None,
            ratification: None,
            ratifies: None,
            corrects: None,
            withdrawal: None,
        }
    }
}

impl<I: Ids> Decision<I> {
    /// The known members of its details, which a store checks with [`details::readable`] when it loads a decision.
    pub fn details(&self) -> DecisionDetails<I> {
        details::read(&self.details).unwrap_or_default()
    }

    /// Writes the members that `set` gives a value; all others stay as they are.
    pub fn note(&mut self, set: impl FnOnce(&mut DecisionDetails<I>)) {
        add_members(&mut self.details, members_of(set));
    }
}

/// The user who recorded a decision, as they were at the time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recorder {
    /// Id of the user.
    pub id: String,
    /// Role of the user.
    pub role: Option<String>,
    /// Name of the user, if the council has a record of them.
    pub name: Option<String>,
}

impl Recorder {
    /// The user who recorded a decision.
    pub fn of<I: Ids>(decision: &Decision<I>) -> Option<Self> {
        decision.details().recorded_by
    }
}

/// Status of a ratification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RatificationState {
    /// The panel has not decided yet.
    Awaited,
    /// Ratified by the panel.
    Ratified,
    /// Refused by the panel.
    Refused,
}

/// The required ratification of a decision made outside panel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Ratification<I: Ids> {
    pub state: RatificationState,
    /// Date of the sitting at which the policy requires ratification, if it gives one.
    pub due_on: Option<NaiveDate>,
    /// Clauses that require ratification.
    pub clauses: Vec<ClauseId>,
    /// Id of the panel's decision that ratified or refused it.
    pub decision_id: Option<I::Decision>,
}

impl<I: Ids> Ratification<I> {
    /// The ratification of a decision, if one is required.
    pub fn of(decision: &Decision<I>) -> Option<Self> {
        decision.details().ratification
    }

    /// Stores it in the details of a decision.
    pub fn note_on(&self, decision: &mut Decision<I>) {
        decision.note(|details| details.ratification = Some(self.clone()));
    }

    /// Whether the panel has ratified or refused the decision.
    pub fn is_settled(&self) -> bool {
        self.state != RatificationState::Awaited
    }
}

/// Why a decision was withdrawn.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Withdrawal<I: Ids> {
    pub reason: String,
    /// Id of the decision that replaces it, if it was corrected.
    pub corrected_by: Option<I::Decision>,
}

impl<I: Ids> Withdrawal<I> {
    /// The withdrawal of a decision, if it was withdrawn.
    pub fn of(decision: &Decision<I>) -> Option<Self> {
        decision.details().withdrawal
    }
}
