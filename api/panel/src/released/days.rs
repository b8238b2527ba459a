//! Dates from policy answers, and the deadline for a panel's papers, under their released paths.

use chrono::{DateTime, NaiveDate, Utc};
pub use permanence_core::contract::{NamedDay, named_days};
use permanence_core::rulebook::Panel;

/// See [`Panel::papers_due`].
#[must_use]
pub fn papers_due(panel: &Panel, sitting: NaiveDate) -> Option<NamedDay> {
    panel.papers_due(sitting)
}

/// See [`Panel::is_late`].
#[must_use]
pub fn is_late(panel: &Panel, sitting: NaiveDate, received_at: DateTime<Utc>) -> bool {
    panel.is_late(sitting, received_at)
}
