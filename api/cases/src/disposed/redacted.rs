//! Recognises the records and texts that a redaction has removed from a case, when a source sends them again.
//!
//! A redaction stores only keyed digests of *marks*: short texts that identify what was removed. An incoming record is
//! compared by computing the same marks.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_returns::SourceFact;
use permanence_service::signs::EPISODE;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, Store, StoreError};
use serde::Deserialize as _;
use serde_json::Value;

use super::store::fingerprints_of_cases;
use super::text::{fingerprint, is_free, part_with, remove};
use crate::care_history::origin::NOTE;
use crate::imported::SOURCE_FACTS;
use crate::merged::with_duplicates;
use crate::record::Case;

/// The mark of a care event's kind and first day.
fn kind_and_day(event: &Value) -> String {
    format!("{}\n{}", text_at(event, "/kind"), text_at(event, "/startedOn"))
}

fn text_at<'a>(record: &'a Value, pointer: &str) -> &'a str {
    record.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// A mark which shows that the event with this key also has a mark of its [`content`]. Redactions of earlier versions
/// have none, and nor do episodes, whose content changes when they end.
fn has_content(event: &Value) -> String {
    format!("{}\ncontent", text_at(event, "/sourceKey"))
}

fn content(event: &Value) -> String {
    let details = event.get("details").and_then(Value::as_object).into_iter().flatten();
    let given = details.filter(|(_, it)| !it.is_object() && !it.is_null());
    format!(
        "{}\n{}",
        kind_and_day(event),
        given.map(|(name, it)| format!("{name} {it}")).sorted().join("\n")
    )
}

/// The mark of the values on which all sources agree. Sources differ in the details of a review, and in the end of an
/// episode.
fn essence(event: &Value) -> String {
    let codes = ["/details/legalStatus", "/details/placement", "/details/option"];
    format!("{}\nessence\n{}", kind_and_day(event), codes.map(|it| text_at(event, it)).join("\n"))
}

/// The mark of a child's row in an imported list, without the values that change with the list's date or come from
/// earlier lists.
fn listed(row: &Value) -> Option<String> {
    let mut facts = Vec::<SourceFact>::deserialize(row.get("facts")?).ok()?;
    facts.retain(|it| !it.is_history() && !it.is_day_of_list() && it.known_on.is_none());
    let said = facts.iter().map(|it| format!("{} {}", it.name, it.value)).sorted().join("\n");
    (!facts.is_empty()).then(|| format!("{SOURCE_FACTS}\n{}\n{said}", text_at(row, "/list")))
}

/// The marks by which a record is recognised when a source sends it again; empty if it cannot be. `record` is in the
/// JSON form of the audit log.
#[must_use]
pub fn marks(kind: &str, record: &Value) -> Vec<String> {
    let of = |pointers: &[&str]| {
        let values = pointers.iter().map(|it| record.pointer(it).unwrap_or(&Value::Null));
        vec![format!("{kind}\n{}", values.format("\n"))]
    };
    match kind {
        "care_event" if !text_at(record, "/sourceKey").is_empty() => {
            let mut all = vec![
                text_at(record, "/sourceKey").to_owned(),
                kind_and_day(record),
                essence(record),
            ];
            if text_at(record, "/kind") != EPISODE {
                all.extend([has_content(record), content(record)]);
            }
            all
        }
        "action" if record.pointer("/details/importedRow").is_some() => {
            of(&["/details/description"])
        }
        "decision" if record.pointer("/details/history").is_some() => {
            of(&["/decidedOn", "/outcome"])
        }
        "case_fact" => of(&["/name", "/value"]),
        SOURCE_FACTS => Vec::from_iter(listed(record)),
        _ => Vec::new(),
    }
}

/// The fingerprints of a council's redactions by case, each with a key that it may have been made with.
#[derive(Debug, Clone, Default)]
pub struct Redacted(HashMap<CaseId, Vec<(Vec<u8>, String)>>);

impl Redacted {
    pub async fn load(store: &Store, council: &CouncilCode) -> Result<Self, StoreError> {
        let read = async |conn: &mut Conn| {
            let mut all = Self::default();
            for (cases, fingerprints) in fingerprints_of_cases(conn, council).await? {
                let mut keyed = Vec::new();
                // The key is the hash of the first event of one of the cases.
                for id in &cases {
                    let changes = AuditFilter {
                        case_id: Some(*id),
                        changes_only: true,
                        ..AuditFilter::default()
                    };
                    for first in audit_list(conn, council, &changes, None, false, 1).await? {
                        keyed.extend(
                            fingerprints.split(' ').map(|it| (first.hash.clone(), it.to_owned())),
                        );
                    }
                }
                cases.iter().for_each(|id| all.0.entry(*id).or_default().extend_from_slice(&keyed));
            }
            Ok(all)
        };
        store.read(read).await
    }

    /// Whether a record that a source sends was removed from a case, and has not been corrected since.
    #[must_use]
    pub fn has_record(&self, case: &Case, kind: &str, record: &Value) -> bool {
        let has = |mark: &str| self.of(case).any(|(key, known)| fingerprint(key, mark) == *known);
        if kind != "care_event" {
            return marks(kind, record).iter().any(|it| has(it));
        }
        let is_same = || match has(text_at(record, "/sourceKey")) {
            true => !has(&has_content(record)) || has(&content(record)),
            // An event with its own note is taken to be another record.
            false => has(&essence(record)) && text_at(record, "/details/note").is_empty(),
        };
        let has_text = || {
            self.remove_from_details(case, &mut record.get("details").cloned().unwrap_or_default())
        };
        has(&kind_and_day(record)) && (is_same() || has_text())
    }

    #[must_use]
    pub fn has_any(&self, case: &Case) -> bool {
        self.of(case).next().is_some()
    }

    /// Takes the removed texts out of the value of a field. Returns whether it had any.
    pub fn remove_from(&self, case: &Case, field: &str, text: &mut String) -> bool {
        let mut had_any = false;
        for (key, known) in self.of(case) {
            let part = part_with(text, key, known).filter(|_| is_free(&[field.to_owned()], text));
            had_any |= part.map(str::to_owned).is_some_and(|part| remove(text, &part));
        }
        had_any
    }

    /// Takes the removed texts out of the details of a care event. Returns whether they had any.
    pub fn remove_from_details(&self, case: &Case, details: &mut Value) -> bool {
        let mut had_any = false;
        for (field, value) in details.as_object_mut().into_iter().flatten() {
            if let Value::String(text) = value {
                had_any |= self.remove_from(case, field, text);
            } else if let Some(Value::String(copy)) = value.get_mut(NOTE) {
                // A sync keeps its note a second time, to tell it from a user's.
                self.remove_from(case, NOTE, copy);
            }
        }
        had_any
    }

    fn of(&self, case: &Case) -> impl Iterator<Item = &(Vec<u8>, String)> {
        let ids = if self.0.is_empty() { Vec::new() } else { with_duplicates(case) };
        ids.into_iter().filter_map(|id| self.0.get(&id)).flatten()
    }
}
