//! An id in another system, and where records keep theirs.

use permanence_api_macros::dto;
use permanence_core::case::EXTERNAL_REFS;
use serde_json::{Value, json};

/// The version of a record that does not exist, for the condition of a request that creates or updates it.
pub const ABSENT: i64 = -1;

/// The id of a record in another system.
#[dto(both)]
#[derive(PartialEq, Eq)]
pub struct ExternalRef {
    /// Code of the other system, chosen by the council.
    #[rule(len(1, 80), pattern = "^[a-z0-9_.-]+$")]
    #[schema(example = "case_system")]
    pub system: String,
    /// Id of the record there.
    #[rule(len(1, 200))]
    #[schema(example = "4711")]
    pub id: String,
}

/// A kind of record that has ids in other systems. The same id can belong to one record of each kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReferredKind {
    /// A case.
    Case,
    /// A person.
    Person,
    /// A booking.
    Booking,
    /// A paper.
    Paper,
}

impl ReferredKind {
    /// Code, as in the database.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Case => "case",
            Self::Person => "person",
            Self::Booking => "booking",
            Self::Paper => "paper",
        }
    }
}

/// The ids in the further details of a record.
#[must_use]
pub fn refs_in(details: &Value) -> Vec<ExternalRef> {
    let refs = details.get(EXTERNAL_REFS).cloned();
    refs.and_then(|refs| serde_json::from_value(refs).ok()).unwrap_or_default()
}

/// Replaces the ids in the further details of a record.
pub fn set_refs(details: &mut Value, refs: Vec<ExternalRef>) {
    if !details.is_object() {
        *details = json!({});
    }
    if let Value::Object(members) = details {
        match refs.is_empty() {
            true => members.remove(EXTERNAL_REFS),
            false => members.insert(EXTERNAL_REFS.to_owned(), json!(distinct(refs))),
        };
    }
}

/// The ids without repetitions, in their order.
#[must_use]
pub fn distinct(refs: Vec<ExternalRef>) -> Vec<ExternalRef> {
    let mut kept: Vec<ExternalRef> = Vec::with_capacity(refs.len());
    for one in refs {
        if !kept.contains(&one) {
            kept.push(one);
        }
    }
    kept
}

/// These ids and one more.
#[must_use]
pub fn with_ref(mut refs: Vec<ExternalRef>, key: ExternalRef) -> Vec<ExternalRef> {
    refs.push(key);
    distinct(refs)
}
