//! Marks a record that a user entered on behalf of a post that they do not hold.

use permanence_core::contract::code::PANEL;
use permanence_core::panel::Recorder;
use permanence_core::rulebook::Policy;
use permanence_core::vocabulary::Vocabulary;
use permanence_core::{Code, Effect, Finding};
use permanence_service::ServiceError;
use permanence_service::codes::{in_sentence, label};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

/// The member of a record's `details` that has these notes.
const MEMBER: &str = "onBehalf";

/// Code of the finding on a caller who acts for a post without holding it, and whose role does not record for others.
pub(crate) const NOT_HELD: &str = "post_not_held";

const NAMES_WORKER: &str =
    "The person named for this post is the child's social worker, who does not hold it.";

/// Something that a user recorded for the holder of a post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct OnBehalf {
    pub post: Code,
    pub recorded_by: Recorder,
    /// Whether it is the user's job to record for others.
    pub permitted: bool,
    /// Whether the person whom the request names for the post is the child's social worker.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub names_worker: bool,
}

impl OnBehalf {
    /// The notes in the details of a record.
    #[must_use]
    pub fn all_in(details: &Value) -> Vec<Self> {
        details.get(MEMBER).and_then(|notes| Vec::deserialize(notes).ok()).unwrap_or_default()
    }

    /// Replaces the notes in the details of a record.
    pub fn set_in(details: &mut Value, notes: &[Self]) {
        if let Value::Object(members) = details {
            members.shift_remove(MEMBER);
            members.extend(Self::as_members(notes));
        } else if !notes.is_empty() {
            *details = Value::Object(Self::as_members(notes));
        }
    }

    /// The members that add these notes to the details of a record.
    #[must_use]
    pub fn as_members(notes: &[Self]) -> Map<String, Value> {
        (!notes.is_empty()).then(|| (MEMBER.to_owned(), json!(notes))).into_iter().collect()
    }

    /// The details of a record without the notes, which its view shows under a member of their own.
    #[must_use]
    pub fn left_out_of(details: &Value) -> Value {
        let mut details = details.clone();
        Self::set_in(&mut details, &[]);
        details
    }

    /// Whether it is the user's job to record for others, and they do not name the child's social worker.
    const fn is_allowed(&self) -> bool {
        self.permitted && !self.names_worker
    }

    /// The warning on a note that is not allowed. Only records from before version 2.0 have one.
    #[must_use]
    pub fn finding(&self) -> Option<Finding> {
        let code = Code::new(NOT_HELD).ok().filter(|_| !self.is_allowed())?;
        let message = match self.names_worker {
            true => NAMES_WORKER,
            false => "This was recorded for a post by a user who does not hold it.",
        };
        let mut finding = Finding::new(code, Effect::Flag, message);
        finding.responsible_role = Some(self.post.clone());
        Some(finding)
    }

    /// Refuses a request with a note that is not allowed. `pointer` is the field that names the post.
    pub fn check(notes: &[Self], pointer: &str) -> Result<(), ServiceError> {
        match notes.iter().find(|note| !note.is_allowed()) {
            None => Ok(()),
            Some(note) if note.names_worker => {
                Err(ServiceError::invalid("/onBehalfOf", NOT_HELD, NAMES_WORKER))
            }
            Some(Self { post, .. }) if post.as_str() == PANEL => {
                let message = "Only the chair of this sitting or the panel administrator can record this for the panel. If you chaired it, correct the attendance list.";
                Err(ServiceError::invalid(pointer, NOT_HELD, message))
            }
            Some(Self { post, .. }) => {
                let post = in_sentence(&Vocabulary::shared().label(post));
                let message = format!(
                    "You do not hold the post of {post} here. Ask its holder to record this, or the panel administrator to give you the post."
                );
                Err(ServiceError::invalid(pointer, NOT_HELD, message))
            }
        }
    }

    /// The note as a sentence for a page.
    #[must_use]
    pub fn sentence(&self, policy: &Policy) -> String {
        self.sentence_naming(policy, None)
    }

    /// The same with the name of the person who acted for the post. A recorder without a name is given by their role.
    pub(crate) fn sentence_naming(&self, policy: &Policy, person: Option<&str>) -> String {
        let Recorder { role, name, .. } = &self.recorded_by;
        let by = name.clone().unwrap_or_else(|| label(policy, role.as_deref().unwrap_or("staff")));
        let whom = match (person, self.post.as_str()) {
            (None, PANEL) => "the panel".to_owned(),
            (Some(person), PANEL) => format!("{person}, for the panel"),
            (None, post) => label(policy, post),
            (Some(person), post) => format!("{person}, {}", label(policy, post)),
        };
        let sentence = format!("Recorded by {by} on behalf of: {whom}.");
        if self.names_worker { format!("{sentence} {NAMES_WORKER}") } else { sentence }
    }
}
