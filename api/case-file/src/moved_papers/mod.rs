//! Papers that were withdrawn from one child and recorded for another.
//!
//! The audit log still has their earlier versions with the wrong child. Readers do not get that content, and a redaction of the
//! right child removes it. The moves are read from the log, so neither paper names the other child.

pub(crate) mod store;

use permanence_panel::papers::record::remove_content;
use permanence_store::audit::record::AuditEvent;
use permanence_store::ids::{AnyId, CaseId};
use serde_json::Value;

/// The two papers of a move, each with the case that it had then.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct PaperMove {
    pub wrong: (AnyId, CaseId),
    pub right: (AnyId, CaseId),
    /// The version of the wrong paper after the move. Later versions can have other content, which is not hidden.
    pub version: i64,
}

impl PaperMove {
    /// Whether this version of a paper can have the content that was moved away.
    pub(crate) fn covers(&self, id: AnyId, version: i64) -> bool {
        self.wrong.0 == id && version <= self.version
    }
}

/// Takes the content that has moved to another child out of an event.
pub(crate) fn hide_moved(moves: &[PaperMove], event: &mut AuditEvent) {
    let Some((id, version)) = event.subject_id.zip(event.subject_version) else { return };
    if moves.iter().any(|it| it.covers(id, version))
        && let Some(Ok(mut paper)) = event.document.as_deref().map(str::parse::<Value>)
        && paper.get_mut("details").is_some_and(remove_content)
    {
        event.document = Some(paper.to_string());
    }
}
