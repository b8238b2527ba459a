//! The key `filing` of a rulebook: the panel's documents that must be put on a file in the council's case system.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::mistakes::Checker;
use crate::calendar::Offset;
use crate::code::{ClauseId, Code};
use crate::contract::code::MINUTES;

/// A document to file. Its task begins when the document is final, and again when the child's part of it changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Filing {
    /// What is filed.
    pub document: FiledDocument,
    /// Whose file it goes on.
    #[serde(default)]
    pub on: FiledOn,
    /// Code of the task. If a rule creates it, only the requests and outcomes of that rule are filed. Default: `file_minutes` or
    /// `file_decision`, with `_for_carers` for the carers' file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub task: Option<Code>,
    /// The time from the sitting, or from the decision for its note, such as `3 working_days`. Default: as the rule says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within: Option<Offset>,
    /// The role that files it. Default: as the rule says, or else the panel administrator.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub responsible: Option<Code>,
    /// Clauses that require it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub clauses: Vec<ClauseId>,
}

/// A document that can be filed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum FiledDocument {
    /// One child's part of the approved minutes.
    Minutes,
    /// The case note of a decision.
    Decision,
}

/// Whose file a document goes on.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum FiledOn {
    /// The child's.
    #[default]
    Child,
    /// That of the carers, if the request is about carers.
    Carers,
}

impl Filing {
    /// The code of its task.
    pub fn code(&self) -> &str {
        match (&self.task, self.document, self.on) {
            (Some(code), ..) => code.as_str(),
            (None, FiledDocument::Minutes, FiledOn::Child) => "file_minutes",
            (None, FiledDocument::Minutes, FiledOn::Carers) => "file_minutes_for_carers",
            (None, FiledDocument::Decision, FiledOn::Child) => "file_decision",
            (None, FiledDocument::Decision, FiledOn::Carers) => "file_decision_for_carers",
        }
    }

    pub(super) fn check(&self, found: &mut Checker<'_>) {
        if found.rulebook.filing.iter().filter(|other| other.code() == self.code()).count() > 1 {
            found.report(format!("two entries have the task {}; give each its own", self.code()));
        }
        if self.code() == MINUTES {
            found.about("task", "minutes is the task to write them; filing needs another code");
        }
        if self.within.is_some_and(|within| within.amount < 0) {
            found.about("within", "within is a time after the sitting or the decision");
        }
    }
}
