//! Views of dates and of the quorum, which several routes of the panel share.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::contract::{NamedDay, Quorum, Reading};
use permanence_core::{Answer, Code, Finding};
use permanence_http::values::texts;
use serde_json::Value;

/// A named date from the council's policy.
#[dto]
pub struct NamedDayView {
    /// Name of the date.
    #[rule(len(1, 80))]
    #[schema(example = "paperworkDueOn")]
    pub name: String,
    /// Date.
    #[schema(example = "2026-03-18")]
    pub on: NaiveDate,
    /// Time in local time with its offset; null if the policy gives only a date.
    #[schema(format = "date-time", example = "2026-03-19T13:00:00+00:00")]
    pub at: Option<String>,
    /// Clauses that give the date.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-PAPERWORK-01"]))]
    pub clauses: Vec<String>,
}

impl From<&NamedDay> for NamedDayView {
    fn from(day: &NamedDay) -> Self {
        Self {
            name: day.name.clone(),
            on: day.on,
            at: day.at.clone(),
            clauses: texts(&day.clauses),
        }
    }
}

/// Whether the panel is quorate.
#[dto(code)]
pub enum QuorumState {
    /// The panel is quorate.
    Quorate,
    /// The panel is not quorate; only decisions that defer a booking are accepted.
    NotQuorate,
    /// The council's policy has no quorum. Decisions are recorded, and missing members are reported as findings.
    NoQuorumRule,
}

/// The policy's answer on the quorum.
#[dto]
pub struct QuorumView {
    /// Session to which the answer applies; null if the sitting has no sessions.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering")]
    pub session: Option<String>,
    /// Whether the panel is quorate.
    pub state: QuorumState,
    /// All computed results, such as `membersPresent` and `missingRequired`.
    #[schema(value_type = Object, example = json!({"quorate": true, "membersPresent": 4}))]
    pub results: Value,
    /// Clauses behind each result.
    #[schema(value_type = Object, example = json!({"quorate": ["ANY-QUORUM-01"]}))]
    pub because: Value,
    /// Findings that explain the answer.
    #[rule(items(0, 200))]
    pub findings: Vec<Finding>,
}

impl From<Quorum> for QuorumState {
    fn from(Quorum(quorate): Quorum) -> Self {
        match quorate {
            Reading::Known(true) => Self::Quorate,
            Reading::Known(false) | Reading::Unknown | Reading::Conflicting => Self::NotQuorate,
            Reading::NoRule => Self::NoQuorumRule,
        }
    }
}

impl QuorumView {
    pub fn new(session: Option<&Code>, answer: &Answer) -> Self {
        Self {
            session: session.map(Code::to_string),
            state: Quorum::of(answer).into(),
            results: Value::Object(answer.results.clone()),
            because: serde_json::to_value(&answer.because).unwrap_or_default(),
            findings: answer.findings.clone(),
        }
    }
}
