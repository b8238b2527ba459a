//! The case: the record of a child or a carer, with their names, team, closure and restrictions. Panel records refer to it.

use std::collections::BTreeSet;

use chrono::{DateTime, NaiveDate, Utc};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::codes::codes;
use crate::ids::Ids;

/// Member of a record's further details that lists its ids in other systems.
pub const EXTERNAL_REFS: &str = "externalRefs";

/// The ids in other systems that the further details of a record list.
pub fn external_refs_in<T: DeserializeOwned>(details: &Value) -> Vec<T> {
    let refs = details.get(EXTERNAL_REFS);
    refs.and_then(|refs| Vec::<T>::deserialize(refs).ok()).unwrap_or_default()
}

codes! {
    CaseStatus: "Status of a case.";
    Open = "open": "The case is active.",
    Closed = "closed": "The case is closed; no more work is done on it.",
}

codes! {
    CaseKind: "Whose case it is.";
    Child = "child": "A child's.",
    Carer = "carer": "A carer's, or that of someone who applies to be one. It is on no list of children.",
}

/// The case of a child or a carer. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Case<I: Ids> {
    pub id: I::Case,
    /// The council's reference for the case.
    pub reference: String,
    /// Given names.
    pub given_name: Option<String>,
    /// Family name.
    pub family_name: Option<String>,
    /// Date of birth.
    pub date_of_birth: Option<NaiveDate>,
    /// Sex as recorded by the council, a code.
    pub sex: Option<String>,
    /// Social worker, by the council's id.
    pub social_worker: Option<String>,
    /// Team, a code.
    pub team: Option<String>,
    /// Service, a code.
    pub service: Option<String>,
    pub status: CaseStatus,
    /// Date of closure.
    pub closed_on: Option<NaiveDate>,
    /// Reason for closure.
    pub closed_reason: Option<String>,
    /// Where the case was first recorded: `api` or an import.
    pub source: String,
    /// Further details; see [`CaseDetails`].
    pub details: Value,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    /// Whether it is hidden from everyone without access to it.
    #[serde(default)]
    pub restricted: bool,
    /// Why it is restricted, oldest first, and each cause once. Versions before 2.0 did not store this.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub restrictions: Vec<Restriction>,
    /// Whether the case is a child's or a carer's, if a user has said so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<CaseKind>,
}

codes! {
    RestrictionCause: "Why a case is restricted.";
    Person = "person": "A person restricted it here.",
    CaseSystem = "case_system": "The case system restricts the record, as its list or its sync said.",
    AwaitingList = "awaiting_list": "An import created the case, and no good list of restricted records has cleared it yet.",
    Adoption = "adoption": "The server sealed it after an adoption order.",
    Unknown = "unknown": "The cause was not recorded, or a restore lost it.",
}

/// One reason for which a case is restricted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Restriction {
    /// The reason.
    pub cause: RestrictionCause,
    /// The day on which it began.
    pub on: NaiveDate,
    /// The id of the import that caused the restriction, if it hid the case from staff who could open it before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hidden_by_import: Option<String>,
}

impl Restriction {
    /// A restriction that begins on this day.
    pub const fn new(cause: RestrictionCause, on: NaiveDate) -> Self {
        Self { cause, on, hidden_by_import: None }
    }
}

impl<I: Ids> Case<I> {
    /// Its restriction for this cause.
    pub fn restriction(&self, cause: RestrictionCause) -> Option<&Restriction> {
        self.restrictions.iter().find(|it| it.cause == cause)
    }

    /// Whether it is restricted for this cause, and for no other.
    pub fn is_restricted_only_by(&self, cause: RestrictionCause) -> bool {
        matches!(self.restrictions.as_slice(), [only] if only.cause == cause)
    }

    /// Restricts the case. If it is already restricted for the same cause, the earlier day is kept.
    pub fn restrict(&mut self, new: Restriction) {
        // An earlier restriction that was stored without a cause must remain when the new one is lifted.
        if self.restricted && self.restrictions.is_empty() {
            self.restrictions.push(Restriction::new(RestrictionCause::Unknown, new.on));
        }
        if self.restriction(new.cause).is_none() {
            self.restrictions.push(new);
        }
        self.restricted = true;
    }

    /// Lifts the restriction for one cause. The case stays restricted if it has another.
    pub fn lift(&mut self, cause: RestrictionCause) {
        self.restricted &= !self.is_restricted_only_by(cause);
        self.restrictions.retain(|it| it.cause != cause);
    }

    /// Lifts every restriction.
    pub fn lift_all(&mut self) {
        self.restricted = false;
        self.restrictions.clear();
    }
}

/// The further details of a case. `M` is the type of the notes that an import keeps about it; the importing crate chooses that
/// type.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CaseDetails<M: Default + PartialEq> {
    /// All other members, with the ids in other systems, which every kind of record keeps in the same way.
    #[serde(flatten)]
    other: Map<String, Value>,
    /// What the next import needs to know about the case.
    #[serde(default, skip_serializing_if = "is_default")]
    pub imported: M,
    /// The last closure that was undone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reopened: Option<Reopening>,
    /// The questions about the records that a manager has answered by confirming them, at most one for each code.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub confirmations: Vec<Confirmation>,
}

/// A manager's confirmation that unusual records are right. The audit log has the reason.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Confirmation {
    /// The code of the question.
    pub code: String,
    /// The day on which it was given.
    pub on: NaiveDate,
    /// The day on which the child left care, if that is what it confirms.
    pub left_on: Option<NaiveDate>,
    /// A digest of each record that it covers.
    pub digests: BTreeSet<String>,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// A closure that a user undid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Reopening {
    /// Day on which the case was reopened.
    pub on: NaiveDate,
    /// Date of the closure.
    pub closed_on: Option<NaiveDate>,
}

impl<M: Default + PartialEq + Serialize + DeserializeOwned> CaseDetails<M> {
    /// Reads [`Case::details`].
    ///
    /// # Errors
    ///
    /// If a known member has another format.
    pub fn read(details: &Value) -> serde_json::Result<Self> {
        if details.is_null() { Ok(Self::default()) } else { Self::deserialize(details) }
    }

    /// Replaces [`Case::details`].
    pub fn write(&self, details: &mut Value) {
        *details = serde_json::json!(self);
    }
}

impl<I: Ids> Case<I> {
    /// Its ids in other systems.
    pub fn external_refs(&self) -> Vec<I::External> {
        external_refs_in(&self.details)
    }

    /// The child's names, or a note that they are not recorded.
    pub fn full_name(&self) -> String {
        let names = [&self.given_name, &self.family_name];
        let names: Vec<&str> = names.into_iter().flatten().map(String::as_str).collect();
        if names.is_empty() { "(name not recorded)".to_owned() } else { names.join(" ") }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    type Details = CaseDetails<Vec<String>>;

    #[test]
    fn details_are_written_as_they_were_read() {
        let full = json!({
            "externalRefs": [{ "system": "case_system", "id": "4711" }],
            "unknown": null,
            "imported": ["mark"],
            "reopened": { "on": "2025-02-01", "closedOn": null },
        });
        for stored in [json!({}), full] {
            let mut written = Value::Null;
            Details::read(&stored).unwrap().write(&mut written);
            assert_eq!(written, stored);
        }
    }

    #[test]
    fn a_member_in_another_format_is_an_error() {
        assert!(Details::read(&json!({ "reopened": "yesterday" })).is_err());
        assert_eq!(Details::read(&Value::Null).unwrap(), Details::default());
    }
}
