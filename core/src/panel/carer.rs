//! The carers whom a request to a panel is about.

use serde::{Deserialize, Serialize};

/// A carer as a booking or a decision names them. The name is a copy, so that the record says whom the panel heard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Carer {
    /// The carer's name. A redaction recognises names by the end of their JSON key, so keep the key as it is.
    #[serde(rename = "carerName")]
    pub name: String,
    /// The reference of the person, if the council has a record of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person_ref: Option<String>,
}

impl Carer {
    /// Whether both are one person: by their references, or else by their names apart from spaces and case.
    pub fn is_same_as(&self, other: &Self) -> bool {
        let plain = |name: &str| name.split_whitespace().collect::<String>().to_lowercase();
        match (&self.person_ref, &other.person_ref) {
            (Some(own), Some(theirs)) => own == theirs,
            _ => plain(&self.name) == plain(&other.name),
        }
    }
}

/// Whether two lists have the same people, in any order.
pub fn are_same_carers(one: &[Carer], other: &[Carer]) -> bool {
    let has_all = |all: &[Carer], of: &[Carer]| {
        of.iter().all(|carer| all.iter().any(|it| it.is_same_as(carer)))
    };
    has_all(one, other) && has_all(other, one)
}
