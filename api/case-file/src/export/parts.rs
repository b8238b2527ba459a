//! Gives an id to each part of an export that an officer can leave out.
//!
//! The id is a keyed digest of the part's content. So equal texts are left out together,
//! a text that changes after the officer's check gets a new id, and an id in a URL reveals nothing.

use std::collections::BTreeSet;

use permanence_cases::imported::IMPORT_UNDONE;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use super::marks::is_about_others;
use super::record::{ExportPart, ExportedRecord, LeftOutKind};
use super::wording::member_name;

const ID_LENGTH: usize = 8;

impl ExportedRecord {
    /// Adds an id for each marked part, for each paragraph of a letter, and for the whole record unless it is the case.
    pub(super) fn with_parts(mut self, key: &[u8]) -> Self {
        let Self { record, marks } = &mut self;
        let mut pointers: BTreeSet<String> =
            marks.restricted.iter().chain(&marks.third_party).cloned().collect();
        pointers.extend((record.kind != "case").then(String::new));
        let paragraphs = record.document.get("paragraphs").and_then(Value::as_array);
        pointers.extend((0..paragraphs.map_or(0, Vec::len)).map(|at| format!("/paragraphs/{at}")));
        for pointer in pointers {
            let content = match pointer.is_empty() {
                // A whole record and its changes share one id, so that they are left out together.
                true => json!([record.kind, record.id]),
                false => json!(record.document.pointer(&pointer)),
            };
            let mut id = hex::encode(
                Sha256::new_with_prefix(key).chain_update(content.to_string()).finalize(),
            );
            id.truncate(ID_LENGTH);
            let kind = match pointer.rsplit('/').next().unwrap_or_default() {
                _ if pointer.is_empty() || marks.restricted.contains(&pointer) => {
                    LeftOutKind::Restricted
                }
                "paragraphs" => LeftOutKind::Letter,
                "files" => LeftOutKind::Files,
                member if is_about_others(member) || is_name(&pointer) => LeftOutKind::OtherPeople,
                _ => LeftOutKind::FreeText,
            };
            marks.parts.push(ExportPart { id, pointer, kind });
        }
        self
    }

    /// The parts whose value is a single text, each with that text.
    pub(super) fn texts(&self) -> impl Iterator<Item = (&ExportPart, &str)> {
        let parts = self.marks.parts.iter();
        parts
            .filter_map(|part| Some((part, self.record.document.pointer(&part.pointer)?.as_str()?)))
    }

    /// Whether the record was withdrawn.
    /// That includes a task that was cancelled by a user, or because its decision or import was taken back.
    pub(super) fn is_withdrawn(&self) -> bool {
        let text = |pointer| self.record.document.pointer(pointer).and_then(Value::as_str);
        text("/withdrawnOn").or(text("/withdrawal/on")).or(text("/details/cancelledBy")).is_some()
            || matches!(
                text("/details/cancelledBecause"),
                Some("decision_withdrawn" | IMPORT_UNDONE)
            )
    }
}

/// Whether a marked text is a name. The child's own names are not marked.
fn is_name(pointer: &str) -> bool {
    let member = member_name(pointer);
    member == "name" || member.ends_with("Name") || member.ends_with("Names")
}
