//! Bank holidays that were proclaimed, moved or withdrawn after this version was built.
//!
//! They are one setting for the whole process, set once at startup, before any working day is counted.
//! Rules, deadlines, sitting patterns and the code of councils all count working days, and must agree on the calendar.
//! A parameter would have to pass through every one of these calls, and a forgotten one would give a date that is a day
//! out. The setting cannot change afterwards, so a question has the same answer for as long as the process runs.
//! Without the setting only the published calendar counts, which is what tests use. A test of the setting runs in its
//! own process.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use chrono::{Datelike, NaiveDate};
use serde::{Deserialize, Serialize};

static CHANGES: OnceLock<Changes> = OnceLock::new();
static NONE: Changes = Changes { added: BTreeSet::new(), removed: BTreeSet::new() };

/// How the calendar differs from the one that is built in.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Changes {
    /// Days that are bank holidays.
    pub added: BTreeSet<NaiveDate>,
    /// Days that are no longer bank holidays, because their bank holiday was moved.
    pub removed: BTreeSet<NaiveDate>,
}

/// The calendar is already set to something else.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the bank holidays of this process are already set to different days")]
pub struct AlreadySet;

/// Sets the changes for this process. Setting the same changes again does nothing.
///
/// # Errors
/// [`AlreadySet`] if different changes were set before; those remain in force.
pub fn set(changes: Changes) -> Result<(), AlreadySet> {
    match CHANGES.get_or_init(|| changes.clone()) == &changes {
        true => Ok(()),
        false => Err(AlreadySet),
    }
}

/// The changes of this process; empty if none were set.
pub fn current() -> &'static Changes {
    CHANGES.get().unwrap_or(&NONE)
}

impl Changes {
    /// Whether no day is added or removed.
    pub fn is_empty(&self) -> bool {
        self.added.is_empty() && self.removed.is_empty()
    }

    /// Whether a day is a bank holiday, if the changes decide that.
    pub(super) fn answer(&self, day: NaiveDate) -> Option<bool> {
        match (self.added.contains(&day), self.removed.contains(&day)) {
            (true, _) => Some(true),
            (false, true) => Some(false),
            (false, false) => None,
        }
    }

    pub(super) fn apply(&self, year: i32, published: Vec<NaiveDate>) -> Vec<NaiveDate> {
        if self.is_empty() {
            return published;
        }
        let added = self.added.iter().copied().filter(|day| day.year() == year);
        let kept = published.into_iter().filter(|day| !self.removed.contains(day));
        let days: BTreeSet<NaiveDate> = kept.chain(added).collect();
        days.into_iter().collect()
    }
}
