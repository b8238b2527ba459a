//! The id that a record has in another system, and functions for the list of such ids in a record's `details`.

use std::sync::LazyLock;

use itertools::Itertools as _;
use permanence_core::case::{EXTERNAL_REFS, external_refs_in};
use permanence_core::identifier;
use regex::Regex;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Value, json};
use utoipa::ToSchema;
use validator::Validate;

use crate::FromObject;

/// The version of a record that does not exist, for the condition of a request that creates or updates it.
pub const ABSENT: i64 = -1;

#[expect(clippy::expect_used, reason = "the pattern is a literal")]
static SYSTEM: LazyLock<Regex> =
    LazyLock::new(|| Regex::new("^[a-z0-9_.-]+$").expect("a valid pattern"));

// Records contain this type, so it cannot use `#[dto(both)]`, which needs the HTTP crate.
/// The id of a record in another system.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields, remote = "Self", expecting = "an object")]
pub struct ExternalRef {
    /// Code of the other system, chosen by the council.
    #[schema(min_length = 1, max_length = 80, pattern = "^[a-z0-9_.-]+$", example = "case_system")]
    #[validate(length(min = 1, max = 80), regex(path = *SYSTEM))]
    pub system: String,
    /// Id of the record there.
    #[schema(min_length = 1, max_length = 200, example = "4711")]
    #[validate(length(min = 1, max = 200))]
    pub id: String,
}

impl ExternalRef {
    /// Whether both are the same id, ignoring white space around them.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.system == other.system && identifier::is_same_id(&self.id, &other.id)
    }

    /// Normalises an id from a request for storing. If the record already has this id with other padding, the stored spelling is
    /// kept, because the keys of its care events contain it.
    #[must_use]
    pub fn read(&self, stored: &[Self]) -> Self {
        let alike = stored.iter().filter(|it| it.is_same(self));
        identifier::closest(&self.id, alike, |it| &it.id).cloned().unwrap_or_else(|| Self {
            system: self.system.clone(),
            id: identifier::owned_id(&self.id),
        })
    }
}

impl Serialize for ExternalRef {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Self::serialize(self, serializer)
    }
}

impl<'de> Deserialize<'de> for ExternalRef {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::deserialize(FromObject(deserializer))
    }
}

/// A kind of record that has ids in other systems. The same id can belong to one record of each kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum ReferredKind {
    Case,
    Person,
    Booking,
    Paper,
    Action,
}

impl ReferredKind {
    /// Code, as in the database.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The ids in the further details of a record.
#[must_use]
pub fn refs_in(details: &Value) -> Vec<ExternalRef> {
    external_refs_in(details)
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

/// The ids from a request, each as [`ExternalRef::read`] gives it, without repetitions.
#[must_use]
pub fn read_refs(sent: &[ExternalRef], stored: &[ExternalRef]) -> Vec<ExternalRef> {
    sent.iter().map(|it| it.read(stored)).unique().collect()
}

/// The ids without repetitions, in their order.
#[must_use]
pub fn distinct(refs: Vec<ExternalRef>) -> Vec<ExternalRef> {
    refs.into_iter().unique().collect()
}

/// Adds an id to a list, unless it is already there.
#[must_use]
pub fn with_ref(mut refs: Vec<ExternalRef>, key: ExternalRef) -> Vec<ExternalRef> {
    refs.push(key);
    distinct(refs)
}
