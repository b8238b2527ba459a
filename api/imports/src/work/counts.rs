//! How many records an import or a sync has written.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Counts {
    pub(crate) cases_created: u32,
    pub(crate) cases_updated: u32,
    pub(crate) cases_closed: u32,
    pub(crate) cases_reopened: u32,
    pub(crate) cases_restricted: u32,
    /// New cases that no list of restricted records has cleared.
    pub(crate) cases_waiting: u32,
    pub(crate) cases_cleared: u32,
    pub(crate) events_created: u32,
    pub(crate) events_changed: u32,
    pub(crate) events_withdrawn: u32,
    pub(crate) records_created: u32,
    pub(crate) records_changed: u32,
}

impl Counts {
    pub(crate) fn add(&mut self, other: &Self) {
        self.cases_created += other.cases_created;
        self.cases_updated += other.cases_updated;
        self.cases_closed += other.cases_closed;
        self.cases_reopened += other.cases_reopened;
        self.cases_restricted += other.cases_restricted;
        self.cases_waiting += other.cases_waiting;
        self.cases_cleared += other.cases_cleared;
        self.events_created += other.events_created;
        self.events_changed += other.events_changed;
        self.events_withdrawn += other.events_withdrawn;
        self.records_created += other.records_created;
        self.records_changed += other.records_changed;
    }

    /// Counts a record from a plain table as created if its next version is 1, and otherwise as changed.
    pub(crate) const fn record(&mut self, version: i64) {
        *(if version == 1 { &mut self.records_created } else { &mut self.records_changed }) += 1;
    }
}
