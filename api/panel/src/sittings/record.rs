//! The sitting record, with its sessions.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::panel::Apology;
pub use permanence_core::panel::{SittingSession, SittingStatus};
use permanence_store::ids::SittingId;

pub use permanence_service::records::Sitting;

/// Filter for a list of sittings; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct SittingFilter {
    /// First date.
    pub from: Option<NaiveDate>,
    /// Last date.
    pub to: Option<NaiveDate>,
    /// Sittings of this panel.
    pub panel: Option<Code>,
    /// Matches any of these values.
    pub status: Vec<SittingStatus>,
}

/// The people who sent their apologies for a sitting.
#[must_use]
pub fn apologies(sitting: &Sitting) -> Vec<Apology> {
    sitting.apologies()
}

/// Request for a page of sittings.
#[derive(Debug, Clone, Copy)]
pub struct SittingPage<'a> {
    /// Latest first.
    pub descending: bool,
    /// Position of the last sitting of the previous page.
    pub after: Option<&'a (NaiveDate, SittingId)>,
    /// Maximum number of entries.
    pub limit: i64,
}
