//! The `OnBehalf` note, which says that a user recorded something for a post that they do not hold, as an administrator does for the chair.
//! This file stores such notes on papers, checks that they are allowed, and words them for pages.

use permanence_core::contract::code::PANEL;
pub use permanence_core::panel::OnBehalf;
use permanence_core::panel::Recorder;
use permanence_core::rulebook::Policy;
use permanence_core::vocabulary::Vocabulary;
use permanence_core::{Code, Effect, Finding};
use permanence_service::ServiceError;
use permanence_service::codes::{in_sentence, label};
use serde::Deserialize as _;
use serde_json::{Value, json};

/// The field of a paper's `details` that has these notes.
const MEMBER: &str = "onBehalf";

/// Code of the finding on a caller who acts for a post without holding it, and whose role does not record for others.
pub(crate) const NOT_HELD: &str = "post_not_held";

const NAMES_WORKER: &str =
    "The person named for this post is the child's social worker, who does not hold it.";

/// The notes in the details of a paper.
pub(crate) fn notes_in(details: &Value) -> Vec<OnBehalf> {
    details.get(MEMBER).and_then(|notes| Vec::deserialize(notes).ok()).unwrap_or_default()
}

/// Replaces the notes in the details of a paper.
pub(crate) fn set_notes(details: &mut Value, notes: &[OnBehalf]) {
    if let Value::Object(members) = details {
        members.shift_remove(MEMBER);
        members.extend((!notes.is_empty()).then(|| (MEMBER.to_owned(), json!(notes))));
    } else if !notes.is_empty() {
        *details = json!({ MEMBER: notes });
    }
}

/// Whether it is the user's job to record for others, and they do not name the child's social worker.
const fn is_allowed(note: &OnBehalf) -> bool {
    note.permitted && !note.names_worker
}

/// The warning on a note that is not allowed. Only records from before version 2.0 have one.
#[must_use]
pub fn post_warning(note: &OnBehalf) -> Option<Finding> {
    let code = Code::new(NOT_HELD).ok().filter(|_| !is_allowed(note))?;
    let message = match note.names_worker {
        true => NAMES_WORKER,
        false => "This was recorded for a post by a user who does not hold it.",
    };
    let mut finding = Finding::new(code, Effect::Flag, message);
    finding.responsible_role = Some(note.post.clone());
    Some(finding)
}

/// Refuses a request with a note that is not allowed. `pointer` is the field that names the post.
pub fn check_posts(notes: &[OnBehalf], pointer: &str) -> Result<(), ServiceError> {
    match notes.iter().find(|note| !is_allowed(note)) {
        None => Ok(()),
        Some(note) if note.names_worker => {
            Err(ServiceError::invalid("/onBehalfOf", NOT_HELD, NAMES_WORKER))
        }
        Some(OnBehalf { post, .. }) if post.as_str() == PANEL => {
            let message = "Only the chair of this sitting or the panel administrator can record this for the panel. If you chaired it, correct the attendance list.";
            Err(ServiceError::invalid(pointer, NOT_HELD, message))
        }
        Some(OnBehalf { post, .. }) => {
            let post = in_sentence(&Vocabulary::shared().label(post));
            let message = format!(
                "You do not hold the post of {post} here. Ask its holder to record this, or the panel administrator to give you the post."
            );
            Err(ServiceError::invalid(pointer, NOT_HELD, message))
        }
    }
}

/// The note as a sentence for a page, with the name of the person who acted for the post. A recorder without a name is given by
/// their role.
pub(crate) fn on_behalf_sentence(policy: &Policy, note: &OnBehalf, person: Option<&str>) -> String {
    let Recorder { role, name, .. } = &note.recorded_by;
    let by = name.clone().unwrap_or_else(|| label(policy, role.as_deref().unwrap_or("staff")));
    let whom = match (person.filter(|it| *it != by), note.post.as_str()) {
        (None, PANEL) => "the panel".to_owned(),
        (Some(person), PANEL) => person.to_owned(),
        (None, post) => format!("the {}", in_sentence(&label(policy, post))),
        (Some(person), post) => format!("{person}, {}", label(policy, post)),
    };
    let sentence = format!("Recorded by {by} on behalf of {whom}.");
    if note.names_worker { format!("{sentence} {NAMES_WORKER}") } else { sentence }
}
