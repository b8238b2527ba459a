//! The further details of a decision, which are stored together as JSON: who recorded it, its ratification, its withdrawal and
//! related decisions.

use chrono::NaiveDate;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use serde_json::{Map, Value, value};

use super::members::{Members, stored};
use super::{Carer, OnBehalf, Recorder};
use crate::code::{ClauseId, Code};
use crate::ids::Ids;

/// The details of a decision. A member that cannot be read is an error; otherwise a damaged withdrawal would leave the decision
/// in force.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", bound = "", remote = "Self")]
pub struct DecisionDetails<I: Ids> {
    /// Whether it is from before the council used this service.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub history: bool,
    /// Id of its row in the council's table of past decisions.
    pub row_id: Option<String>,
    /// Role that chaired the item.
    pub chair: Option<Code>,
    /// Type of request of a decision without a booking.
    pub request_type: Option<Code>,
    /// The panel that hears this type of request, and ratifies the decision.
    pub panel: Option<Code>,
    /// Why it could not wait for the panel.
    pub reason: Option<String>,
    /// Whether a decision outside panel counts only once the panel has agreed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub needs_panel: bool,
    /// The facts that were sent with it, by their API names. Unknown for a decision that was stored without them.
    pub facts: Option<Map<String, Value>>,
    /// Results of the policy's answer.
    pub results: Option<Map<String, Value>>,
    /// What the policy says nothing about.
    pub silent: Option<Vec<String>>,
    /// The user who recorded it; unknown for the earliest decisions.
    pub recorded_by: Option<Recorder>,
    /// Name of the person who decided, if another user recorded the decision.
    pub on_behalf_of: Option<String>,
    /// Name of the person in the post that decided.
    pub decided_by_name: Option<String>,
    /// The carers whom it is about; empty if no one has named them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub carers: Vec<Carer>,
    /// The posts that decided or ratified it, if the user who recorded this does not hold them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub on_behalf: Vec<OnBehalf>,
    /// Date on which the decision is reviewed.
    pub review_on: Option<NaiveDate>,
    /// The decision that postponed the item.
    pub previous_decision_id: Option<I::Decision>,
    /// The panel's recommendation on which it was decided.
    pub recommendation_id: Option<I::Decision>,
    /// For a recommendation, the day on which the decision maker received it with the approved minutes.
    pub minutes_received_on: Option<NaiveDate>,
    /// Its ratification, if the policy requires one.
    pub ratification: Option<Ratification<I>>,
    /// The urgent decision that this one ratifies or refuses.
    pub ratifies: Option<I::Decision>,
    /// The decision that this one replaces.
    pub corrects: Option<I::Decision>,
    /// Whether the decision that this one replaces had the same outcome and carers.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keeps_outcome: bool,
    /// Set if the decision was withdrawn or replaced.
    pub withdrawal: Option<Withdrawal<I>>,
    /// All other members.
    #[serde(skip)]
    pub other: Map<String, Value>,
}

impl<I: Ids> DecisionDetails<I> {
    /// Reads the details, and says whether a member could not be read.
    fn read(all: Map<String, Value>) -> (Self, bool) {
        let mut all = Members::new(all);
        let details = Self {
            history: all.take_or_default("history"),
            row_id: all.take("rowId"),
            chair: all.take("chair"),
            request_type: all.take("requestType"),
            panel: all.take("panel"),
            reason: all.take("reason"),
            needs_panel: all.take_or_default("needsPanel"),
            facts: all.take("facts"),
            results: all.take("results"),
            silent: all.take("silent"),
            recorded_by: all.take("recordedBy"),
            on_behalf_of: all.take("onBehalfOf"),
            on_behalf: all.take_or_default("onBehalf"),
            decided_by_name: all.take("decidedByName"),
            carers: all.take_or_default("carers"),
            review_on: all.take("reviewOn"),
            previous_decision_id: all.take("previousDecisionId"),
            recommendation_id: all.take("recommendationId"),
            minutes_received_on: all.take("minutesReceivedOn"),
            ratification: all.take("ratification"),
            ratifies: all.take("ratifies"),
            corrects: all.take("corrects"),
            keeps_outcome: all.take_or_default("keepsOutcome"),
            withdrawal: all.take("withdrawal"),
            other: all.rest,
        };
        (details, all.has_misfit)
    }
}

impl<I: Ids> Default for DecisionDetails<I> {
    fn default() -> Self {
        Self::read(Map::new()).0
    }
}

impl<I: Ids> Serialize for DecisionDetails<I> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        stored(&self.other, Self::serialize(self, value::Serializer)).serialize(serializer)
    }
}

impl<'de, I: Ids> Deserialize<'de> for DecisionDetails<I> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match Self::read(Option::deserialize(deserializer)?.unwrap_or_default()) {
            (details, false) => Ok(details),
            (_, true) => Err(de::Error::custom("a detail of the decision has another format")),
        }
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
    /// Whether the panel has ratified or refused the decision.
    pub fn is_settled(&self) -> bool {
        self.state != RatificationState::Awaited
    }
}

/// Why a decision was withdrawn or corrected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Withdrawal<I: Ids> {
    pub reason: String,
    /// Id of the decision that replaces it, if it was corrected.
    pub corrected_by: Option<I::Decision>,
    /// Whether the replacing decision has the same outcome and carers, so that only the wording changes and nothing is undone.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keeps_outcome: bool,
}
