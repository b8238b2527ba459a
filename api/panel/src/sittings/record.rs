//! The sitting record, with its sessions.

use chrono::NaiveDate;
use permanence_core::Code;
pub use permanence_core::panel::{SittingSession, SittingStatus};
use permanence_store::ids::SittingId;

pub use permanence_service::records::Sitting;

/// Filter for a list of sittings; an empty field does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct SittingFilter {
    pub from: Option<NaiveDate>,
    pub to: Option<NaiveDate>,
    pub panel: Option<Code>,
    /// The statuses to list; all if empty.
    pub status: Vec<SittingStatus>,
}

impl SittingFilter {
    pub(crate) fn scheduled_after(day: NaiveDate, panel: Option<Code>) -> Self {
        Self { from: day.succ_opt(), to: None, panel, status: vec![SittingStatus::Scheduled] }
    }
}

#[derive(Debug, Clone, Copy)]
pub struct SittingPage<'a> {
    /// Latest first.
    pub descending: bool,
    /// Position of the last sitting of the previous page.
    pub after: Option<&'a (NaiveDate, SittingId)>,
    pub limit: i64,
}

/// The role that chairs a session: as the attendance list says, otherwise as planned, unless they sent apologies.
pub(crate) fn chair_role(sitting: &Sitting, session: Option<&Code>) -> Option<Code> {
    let is_expected = |post: &Code| sitting.apologies().iter().all(|it| it.role != *post);
    sitting.chaired_by(session).or_else(|| planned_chair(sitting, session).filter(is_expected))
}

pub(crate) fn planned_chair(sitting: &Sitting, session: Option<&Code>) -> Option<Code> {
    sitting
        .session(session)
        .and_then(|it| it.chair_role.clone())
        .or_else(|| sitting.chair_role.clone())
}
