//! Recognises the records and texts that a redaction has removed from a case, when a source sends them again.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, Store, StoreError};
use serde_json::Value;

use super::store::fingerprints_of_cases;
use super::text::{fingerprint, is_free, part_with, remove};
use crate::care_history::origin::NOTE;
use crate::merged::with_duplicates;
use crate::record::Case;

/// Marks a care event apart from its id.
#[must_use]
pub fn kind_and_day(kind: &str, day: Option<NaiveDate>) -> String {
    format!("{kind}\n{}", day.map(|it| it.to_string()).unwrap_or_default())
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

    /// Whether the record with this key of its source, or this [`kind_and_day`], was removed from a case.
    #[must_use]
    pub fn has_record(&self, case: &Case, source_key: &str) -> bool {
        self.of(case).any(|(key, known)| fingerprint(key, source_key) == *known)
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

    /// The same for the details of a care event.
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
