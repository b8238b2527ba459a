//! The stored description of a merge: which records moved, and what both cases were like before. The undo works from it.

use std::collections::BTreeSet;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::facts::record::{CaseFact, ListedFacts};
use permanence_service::Audited;
use permanence_store::ids::{AnyId, CaseId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// What a merge did. The duplicate keeps it in its details, for the undo and for repeated requests.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Merge {
    pub at: DateTime<Utc>,
    pub moved: RecordKeys,
    /// The records that stayed with the duplicate.
    pub left: RecordKeys,
    /// The fields of the remaining case that were empty, and got the duplicate's value.
    pub filled: Vec<String>,
    /// The remaining case before the merge.
    pub case: CaseBefore,
    pub duplicate: CaseBefore,
}

/// The fields of a case that a merge, or a sync after it, can overwrite.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CaseBefore {
    pub is_open: bool,
    pub closed_on: Option<NaiveDate>,
    pub closed_reason: Option<String>,
    pub restricted: bool,
    /// The fields that a sync can change, by their names in the API.
    pub members: Map<String, Value>,
}

/// A merge or its undo, with its cases.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MergeOutcome {
    pub case_id: CaseId,
    pub duplicate_id: CaseId,
    pub merge: Merge,
}

/// A record of a case: its kind as in the audit log, and its id or, for facts, its name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RecordKey {
    pub kind: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<AnyId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

pub type RecordKeys = BTreeSet<RecordKey>;

impl RecordKey {
    pub(super) fn of(record: &impl Audited) -> Self {
        let subject = record.subject();
        Self { kind: subject.kind.to_owned(), id: Some(subject.id), name: None }
    }

    pub(super) fn of_fact(fact: &CaseFact) -> Self {
        Self { id: None, name: Some(fact.name.camel()), ..Self::of(fact) }
    }

    pub(super) fn of_list(list: &ListedFacts) -> Self {
        Self { id: None, name: Some(list.list.clone()), ..Self::of(list) }
    }
}
