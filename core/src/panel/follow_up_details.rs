//! What the server notes with a follow-up, beside the details that the council's policy gives it.

use chrono::NaiveDate;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value, json};

use super::{FollowUp, FollowUpKind, FollowUpState};
use crate::code::Code;
use crate::contract::record::RecordKind;
use crate::ids::Ids;

/// The known members of a follow-up's `details`. `Some(None)` is written as null.
///
/// A policy can give a result of its own any of these names, so a member of another format is read as `None`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "", default)]
pub struct FollowUpDetails<I: Ids> {
    /// Whether the panel set the action, and not the policy.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub set_by_panel: Option<bool>,
    /// What the panel asked for.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub description: Option<Option<String>>,
    /// Role that carries out the action, if not the responsible one.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub assigned_to: Option<Option<Code>>,
    /// The role or roles to which the policy reports it.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub reported_to: Option<Value>,
    /// The follow-up that a notice is about.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub follow_up_id: Option<I::FollowUp>,
    /// Kind of that follow-up.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub kind: Option<FollowUpKind>,
    /// Code of that follow-up.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub code: Option<Code>,
    /// Due date of that follow-up.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub due_on: Option<Option<NaiveDate>>,
    /// Why that follow-up was escalated.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Oldest first.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub escalations: Option<Vec<Escalation>>,
    /// The latest draft of a letter.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub draft: Option<DraftedLetter>,
    /// Date on which the chair approved minutes.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub approved_by_chair_on: Option<NaiveDate>,
    /// A code of the server, or the caller's words.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub cancelled_because: Option<String>,
    /// Roles to which it was sent.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub sent_to: Option<Vec<Code>>,
    /// Reference of a record in the case management system.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Documents that show that an action was done.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub evidence: Option<Value>,
    /// Date of what caused it, if the server creates and cancels it as the records change.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub occasion_on: Option<NaiveDate>,
    /// Operation of the API that resolves it, if completing it is not enough.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// Kind of the record that completed it, if no user did.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub completed_by_record: Option<RecordKind>,
    /// Date on which a user opened it again. Only later records complete it.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub reopened_on: Option<NaiveDate>,
    /// User who cancelled it, if the server did not.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub cancelled_by: Option<String>,
    /// User who set the due date, because the policy gives none.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub due_set_by: Option<String>,
    /// Whether it was assigned to the child's social worker, and so passes to the next one.
    #[serde(deserialize_with = "own", skip_serializing_if = "Option::is_none")]
    pub follows_worker: Option<bool>,
}

fn own<'de, D: Deserializer<'de>, T: DeserializeOwned>(member: D) -> Result<Option<T>, D::Error> {
    Ok(serde_json::from_value(Value::deserialize(member)?).ok())
}

impl<I: Ids> Default for FollowUpDetails<I> {
    fn default() -> Self {
        Self {
            set_by_panel: None,
            description: None,
            assigned_to: None,
            reported_to: None,
            follow_up_id: None,
            kind: None,
            code: None,
            due_on: None,
            reason: None,
            escalations: None,
            draft: None,
            approved_by_chair_on: None,
            cancelled_because: None,
            sent_to: None,
            reference: None,
            evidence: None,
            occasion_on: None,
            operation: None,
            completed_by_record: None,
            reopened_on: None,
            cancelled_by: None,
            due_set_by: None,
            follows_worker: None,
        }
    }
}

impl<I: Ids> FollowUpDetails<I> {
    /// The members that `set` gives a value.
    pub fn members(set: impl FnOnce(&mut Self)) -> Map<String, Value> {
        members_of(set)
    }
}

/// A request to a role to see to a follow-up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Escalation {
    pub on: NaiveDate,
    /// The role.
    pub to: Code,
    /// User who escalated it.
    pub by: String,
    pub reason: String,
}

/// The stored draft of a letter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct DraftedLetter {
    /// Facts stated in the letter, by their API names.
    pub facts: Map<String, Value>,
    /// Text of the letter.
    pub text: Option<String>,
    /// Date of the draft.
    pub drafted_on: NaiveDate,
    /// User who drafted it.
    pub drafted_by: String,
    /// Content that the policy still requires.
    pub missing: Vec<Value>,
}

impl<I: Ids> FollowUp<I> {
    /// The known members of its details.
    pub fn details(&self) -> FollowUpDetails<I> {
        FollowUpDetails::deserialize(&self.details).unwrap_or_default()
    }

    /// Writes the members that `set` gives a value; all others stay as they are.
    pub fn set_details(&mut self, set: impl FnOnce(&mut FollowUpDetails<I>)) {
        self.add_details(members_of(set));
    }

    /// Adds or replaces members of its details.
    pub fn add_details(&mut self, more: Map<String, Value>) {
        add_members(&mut self.details, more);
    }

    /// Whether a record completed it, and no user.
    pub fn is_completed_by_record(&self) -> bool {
        self.status == FollowUpState::Completed && self.details().completed_by_record.is_some()
    }

    /// Removes all that its completion recorded.
    pub fn forget_completion(&mut self) {
        self.completed_on = None;
        self.completed_by = None;
        self.note = None;
        if let Value::Object(details) = &mut self.details {
            details.retain(|name, _| {
                !matches!(
                    name.as_str(),
                    "sentTo" | "reference" | "evidence" | "completedByRecord" | "onBehalf"
                )
            });
        }
    }
}

/// The members that `set` gives a value in empty details.
pub(super) fn members_of<T: Default + Serialize>(set: impl FnOnce(&mut T)) -> Map<String, Value> {
    let mut details = T::default();
    set(&mut details);
    match json!(details) {
        Value::Object(members) => members,
        _ => Map::new(),
    }
}

/// Adds or replaces members. The others keep their values and their order.
pub(super) fn add_members(details: &mut Value, more: Map<String, Value>) {
    match details {
        Value::Object(members) => members.extend(more),
        _ if more.is_empty() => {}
        _ => *details = Value::Object(more),
    }
}
