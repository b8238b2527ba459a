//! The tasks that a policy's answer requires: actions, letters, records, distributions and notices. Answers and rulebooks call
//! them follow-ups.

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Finding;
use crate::code::{ClauseId, Code};
use crate::lists::add_new;

/// Kind of task.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[cfg_attr(feature = "openapi", schema(as = NewFollowUpKind))]
#[serde(rename_all = "snake_case")]
pub enum FollowUpKind {
    /// An action to carry out.
    Action,
    /// A letter to send.
    Letter,
    /// A record to create in the case management system.
    Record,
    /// A document to distribute.
    Distribution,
    /// A notice for information, sent on its due date.
    Notice,
}

impl FollowUpKind {
    /// Its code.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Action => "action",
            Self::Letter => "letter",
            Self::Record => "record",
            Self::Distribution => "distribution",
            Self::Notice => "notice",
        }
    }
}

/// A task that an answer requires.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[cfg_attr(feature = "openapi", schema(as = NewFollowUp))]
#[serde(rename_all = "camelCase")]
pub struct FollowUp {
    /// Kind of task.
    pub kind: FollowUpKind,
    /// What is required, a code.
    #[cfg_attr(feature = "openapi", schema(value_type = String, max_length = 80, example = "visit_child"))]
    pub code: Code,
    /// Clauses that require it.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, max_items = 200, example = json!(["ANY-ACTION-01"])))]
    pub clauses: Vec<ClauseId>,
    /// Role responsible for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, max_length = 80, example = "social_worker"))]
    pub responsible_role: Option<Code>,
    /// Due date.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due_on: Option<NaiveDate>,
    /// Roles that receive it, if the rule lists them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, max_items = 200, example = json!([])))]
    pub to: Vec<Code>,
    /// Whether the case is removed from the list of its sitting at the same time.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "openapi", schema(example = false))]
    pub removes_from_list: bool,
    /// Further results of its clauses.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Object))]
    pub details: Map<String, Value>,
}

impl FollowUp {
    /// A follow-up without a role, a due date or details.
    #[must_use]
    pub fn new(kind: FollowUpKind, code: Code, clauses: Vec<ClauseId>) -> Self {
        Self {
            kind,
            code,
            clauses,
            responsible_role: None,
            due_on: None,
            to: Vec::new(),
            removes_from_list: false,
            details: Map::new(),
        }
    }

    pub(crate) fn of_finding(kind: FollowUpKind, finding: &Finding) -> Self {
        Self {
            responsible_role: finding.responsible_role.clone(),
            due_on: finding.due_on,
            details: finding.evidence.clone(),
            ..Self::new(kind, finding.code.clone(), finding.clauses.clone())
        }
    }

    /// Merges another rule's follow-up into this one, whose own values take precedence.
    pub(crate) fn merge(&mut self, other: Self) {
        self.responsible_role = self.responsible_role.take().or(other.responsible_role);
        self.due_on = self.due_on.or(other.due_on);
        self.removes_from_list |= other.removes_from_list;
        add_new(&mut self.clauses, other.clauses);
        add_new(&mut self.to, other.to);
        for (name, value) in other.details {
            self.details.entry(name).or_insert(value);
        }
    }
}

/// Adds a follow-up to a list, or merges it with an existing one of the same kind and code.
pub(crate) fn add(follow_ups: &mut Vec<FollowUp>, one: FollowUp) {
    let same = |known: &&mut FollowUp| known.kind == one.kind && known.code == one.code;
    match follow_ups.iter_mut().find(same) {
        Some(known) => known.merge(one),
        None => follow_ups.push(one),
    }
}
