//! Limits who reads free text about a whole sitting, such as the reason for moving it or the opening of its minutes.
//!
//! Such text can name any child on the agenda.
//! So it is only for callers whose scope is the council, for the sitting's chair, and for people who attend the whole sitting.
//! It is filtered when it is read, because audit events cannot be changed.

use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::SittingId;
use serde_json::Value;

use super::record::Sitting;
use crate::attendance::store::attendance_whole_sittings;
use crate::minutes::record::Minutes;

/// The operations whose reason is about a whole sitting, and is copied into the audit events of its cases.
/// `recordAttendanceLists` is not in the API, but occurs in old events.
pub const ON_WHOLE_SITTINGS: [&str; 4] =
    ["recordAttendance", "recordAttendanceLists", "updateSitting", "reinstateSitting"];

/// The sittings whose texts a caller may read; `None` for all.
#[derive(Debug)]
pub struct SittingTexts(Option<Vec<SittingId>>);

impl SittingTexts {
    /// Loads the sittings whose texts the caller may read.
    pub async fn of(context: &CouncilContext) -> Result<Self, ServiceError> {
        let caller = &context.caller;
        if caller.scope.all {
            return Ok(Self(None));
        }
        let me = &caller.actor.id;
        let own =
            context.read(async |conn, council| attendance_whole_sittings(conn, council, me).await);
        let chaired =
            caller.access.chairing.as_ref().map(|it| it.sittings.clone()).unwrap_or_default();
        Ok(Self(Some(own.await?.into_iter().chain(chaired).collect())))
    }

    pub fn hides(&self, id: SittingId) -> bool {
        self.0.as_ref().is_some_and(|own| !own.contains(&id))
    }

    /// Removes the reasons for a sitting and for its apologies, unless the caller may read them.
    pub(crate) fn limit_sitting(&self, sitting: &mut Sitting) {
        if self.hides(sitting.id) {
            sitting.off_pattern_reason = None;
            remove_reasons(&mut sitting.details);
        }
    }

    /// Removes the opening and closing text of minutes, the reason for their revision and the chair's comment, unless the caller may read them.
    pub(crate) fn limit_minutes(&self, minutes: &mut Minutes) {
        if self.hides(minutes.sitting_id) {
            (minutes.content.opening, minutes.content.closing) = (None, None);
            (minutes.details.reason, minutes.details.sent_back) = (None, None);
        }
    }
}

/// Removes the reasons from the details of a sitting, or from a part of them.
pub fn remove_reasons(details: &mut Value) {
    match details {
        Value::Object(members) => {
            members.shift_remove("reason");
            members.values_mut().for_each(remove_reasons);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_reasons),
        _ => {}
    }
}
