//! Messages between the server and a council's library for rules written in code: a batch of questions, and their
//! replies.
//!
//! Readers ignore unknown members, because servers and libraries built years apart must keep working together.

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::calendar::proclaimed::{self, Changes};
use crate::code::{ClauseId, Code};
use crate::evaluation::{Capability, ClauseAnswer};

/// The settings with which one instance of a library is created.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct InstanceSettings {
    /// How the bank holidays differ from those that are built in, so that server and library count the same working days.
    #[serde(default, skip_serializing_if = "Changes::is_empty")]
    pub bank_holidays: Changes,
    /// The text of a rulebook file, if the library is to answer that file's coded rules in place of its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rulebook: Option<String>,
}

impl InstanceSettings {
    /// The settings of this process, with a rulebook file or without.
    #[must_use]
    pub fn new(rulebook: Option<&str>) -> Self {
        Self { bank_holidays: proclaimed::current().clone(), rulebook: rulebook.map(str::to_owned) }
    }
}

/// Questions for one coded rule.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct CodedBatch {
    /// The capability that the questions belong to.
    pub capability: Capability,
    /// The edition to apply.
    pub edition: String,
    /// The name of the rule, as the rulebook gives it.
    pub rule: Code,
    /// At most a thousand questions.
    pub questions: Vec<CodedQuestion>,
}

/// One question.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct CodedQuestion {
    /// The day the question is about.
    pub as_of: NaiveDate,
    /// The known facts; the server has already read them with the dictionary of the edition.
    pub facts: Map<String, Value>,
}

/// The replies, in the order of the questions.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct CodedReplies {
    /// One reply for each question.
    pub replies: Vec<CodedReply>,
}

/// The reply of a coded rule to one question.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum CodedReply {
    /// Its answer.
    Answer(ClauseAnswer),
    /// It cannot be applied to these facts.
    Refusal(Refusal),
}

/// Why a rule cannot be applied.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Refusal {
    /// A stable code.
    pub code: Code,
    /// Why, in a sentence for a social worker.
    pub message: String,
    /// The clause that refuses.
    pub clause: ClauseId,
}
