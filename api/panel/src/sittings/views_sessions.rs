//! Sessions of a sitting in requests and responses.

use permanence_api_macros::dto;
use permanence_core::panel::SessionSettings;
use permanence_http::Reply;
use permanence_http::values::{code, time, time_text};

use super::record::SittingSession;

/// A session of a sitting.
#[dto(from(session: &SittingSession))]
pub struct SessionView {
    /// Code of the session.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering")]
    pub session: String,
    /// Types of request that the session hears.
    #[rule(items(0, 100))]
    #[schema(example = json!(["permanent_fostering_match"]))]
    pub request_types: Vec<String>,
    /// Services whose cases the session hears; all if empty.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub services: Vec<String>,
    /// Role that chairs the session.
    #[rule(len(1, 80))]
    #[schema(example = "head_of_service")]
    pub chair_role: Option<String>,
    /// Whether the chair is assumed because the policy does not name one.
    pub chair_assumed: bool,
    /// Length of a slot, in minutes.
    #[schema(example = 30)]
    pub slot_minutes: Option<u16>,
    /// Start time, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "12:00")]
    #[value(time_text(session.starts_at))]
    pub start_time: Option<String>,
    /// End time, in local time; null if the session ends with the sitting.
    #[rule(len(5, 5))]
    #[schema(example = "15:00")]
    #[value(time_text(session.ends_at))]
    pub end_time: Option<String>,
    /// Maximum number of cases; null without a limit of its own.
    #[schema(example = 6)]
    pub capacity: Option<u16>,
}

/// Settings of a session. An absent field has the value of the council's policy, or none.
#[dto(both)]
pub struct SessionInput {
    /// Code of the session.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanent_fostering")]
    pub session: String,
    /// Start time, in local time. Default: as in the policy, or the start of the sitting.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "13:30")]
    pub start_time: Option<String>,
    /// End time, in local time. No slot ends later. Default: the end of the sitting.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "15:00")]
    pub end_time: Option<String>,
    /// Maximum number of cases. Default: no limit.
    #[rule(range(1, 500))]
    #[schema(example = 6)]
    pub capacity: Option<u16>,
    /// Length of a slot, in minutes. Default: as in the policy.
    #[rule(range(5, 480))]
    #[schema(example = 30)]
    pub slot_minutes: Option<u16>,
}

pub(crate) fn settings(sessions: &[SessionInput]) -> Reply<Vec<SessionSettings>> {
    let read = |(index, one): (usize, &SessionInput)| {
        let at = |member: &str| format!("/sessions/{index}/{member}");
        Ok(SessionSettings {
            session: code(&at("session"), &one.session)?,
            starts_at: time(&at("startTime"), one.start_time.as_ref())?,
            ends_at: time(&at("endTime"), one.end_time.as_ref())?,
            capacity: one.capacity,
            slot_minutes: one.slot_minutes,
        })
    };
    sessions.iter().enumerate().map(read).collect()
}
