//! The records up to an adoption. A post on the child's restricted case does not open them; only a grant does.

use std::collections::BTreeSet;

use permanence_store::ids::{AnyId, CaseId};
use serde_json::Value;

/// The members by which a part of a response names the record that it shows.
const OWN_ID: [&str; 4] = ["/id", "/subjectId", "/booking/id", "/followUp/id"];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sealed {
    pub case_id: CaseId,
    pub records: BTreeSet<AnyId>,
    /// The sittings that heard the child then, and their minutes.
    pub(super) shared: BTreeSet<AnyId>,
    /// The notes of the facts that were set then. A value that still applies is needed for today's work.
    pub(super) notes: BTreeSet<String>,
}

impl Sealed {
    /// Whether a request for this record would show sealed content.
    #[must_use]
    pub fn covers(&self, id: AnyId) -> bool {
        self.records.contains(&id) || self.shared.contains(&id)
    }

    /// Removes the sealed records from a response. Returns false if it is one itself.
    pub fn remove_from(&self, part: &mut Value) -> bool {
        let mut ids = OWN_ID.iter().filter_map(|it| part.pointer(it)?.as_str()?.parse().ok());
        if ids.any(|id: AnyId| self.records.contains(&id)) {
            return false;
        }
        match part {
            Value::Array(items) => items.retain_mut(|item| self.remove_from(item)),
            Value::Object(members) => {
                for (name, member) in members {
                    let note = member.as_str().filter(|_| name == "note");
                    if note.is_some_and(|it| self.notes.contains(it)) || !self.remove_from(member) {
                        *member = Value::Null;
                    }
                }
            }
            _ => {}
        }
        true
    }
}
