//! The hold record.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_service::audited;
use permanence_store::ids::{CaseId, HoldId};
use serde::{Deserialize, Serialize};

/// An order not to remove data. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Hold {
    pub id: HoldId,
    /// `None` for the whole council.
    pub case_id: Option<CaseId>,
    pub reason: String,
    /// Its last day; `None` if it lasts until it is released.
    pub until_on: Option<NaiveDate>,
    pub placed_by: String,
    pub released_by: Option<String>,
    pub released_at: Option<DateTime<Utc>>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// Filter for a list of holds; an empty member does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HoldFilter {
    /// The holds on these cases, and those on the council.
    pub cases: Option<Vec<CaseId>>,
    /// The holds in force on this day.
    pub in_force_on: Option<NaiveDate>,
}

impl Hold {
    #[must_use]
    pub fn is_in_force(&self, today: NaiveDate) -> bool {
        self.released_at.is_none() && self.until_on.is_none_or(|last| today <= last)
    }
}

audited!(Hold as HOLD, case_id);
