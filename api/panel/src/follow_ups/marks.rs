//! What only the server reads in the details of a task. A response never has a field of [`Marks`], also not a new one.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::record::FollowUp;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Marks {
    /// Whether it is about the child's carers, so that siblings with the same carers can share it.
    pub(crate) about_carers: Option<bool>,
    /// The digest of an issued letter.
    pub(crate) issued_sha256: Option<String>,
    /// The digest of the letter that was issued for all siblings.
    pub(crate) joint_sha256: Option<String>,
    /// For a sitting's minutes: whether only the approval meets the policy's clauses.
    pub(crate) met_by_approval: Option<bool>,
    /// For the last child's distribution: the version that its completion gave the minutes.
    pub(crate) minutes_version: Option<i64>,
    /// For an imported action: the values of its row.
    pub(crate) imported_row: Option<Value>,
}

impl Marks {
    pub(crate) fn of(task: &FollowUp) -> Self {
        Self::deserialize(&task.details).unwrap_or_default()
    }

    /// The members that `set` gives a value.
    pub(crate) fn members(set: impl FnOnce(&mut Self)) -> Map<String, Value> {
        let mut marks = Self::default();
        set(&mut marks);
        let mut members = marks.all();
        members.retain(|_, value| !value.is_null());
        members
    }

    pub(crate) fn remove_from(details: &mut Map<String, Value>) {
        let own = Self::default().all();
        details.retain(|name, _| !own.contains_key(name));
    }

    fn all(&self) -> Map<String, Value> {
        json!(self).as_object().cloned().unwrap_or_default()
    }
}
