//! What only the server reads in the details of a task. A response never has a field of [`Marks`], also not a new one.

use chrono::{Days, NaiveDate};
use permanence_service::fact_sheet::local_day;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::record::{FollowUp, TASKS};

/// A task without a date is mentioned in a message this long after it arose.
const MENTION_AFTER: Days = Days::new(14);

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
    /// For a task that arose without a date: the day from which a message mentions it. Imports and older versions do not set it.
    pub(crate) mention_on: Option<NaiveDate>,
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

    /// The members for a task that arises now.
    pub(super) fn of_new(task: &FollowUp) -> Map<String, Value> {
        let is_undated = task.due_on.is_none() && TASKS.contains(&task.kind);
        let on = local_day(task.created_at).checked_add_days(MENTION_AFTER);
        Self::members(|it| it.mention_on = on.filter(|_| is_undated))
    }

    pub(crate) fn remove_from(details: &mut Map<String, Value>) {
        let own = Self::default().all();
        details.retain(|name, _| !own.contains_key(name));
    }

    fn all(&self) -> Map<String, Value> {
        json!(self).as_object().cloned().unwrap_or_default()
    }
}
