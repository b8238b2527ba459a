//! The days on which an event that staff record cannot have happened. Imports and syncs do not ask here, because they can bring
//! a planned review.

use chrono::NaiveDate;
use permanence_service::ServiceError;

use super::kinds::CareEventKind;
use super::record::CareEvent;
use crate::record::Case;

/// A planned meeting would count as held once its day has passed, and so hide a missed one.
pub(super) fn refuse_impossible_day(
    case: &Case,
    event: &CareEvent,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    use CareEventKind::{PlanningMeeting, Review};
    let (code, message) = match (CareEventKind::parse(&event.kind), event.started_on) {
        (Some(Review | PlanningMeeting), Some(day)) if day > today => (
            "in_the_future",
            "This day has not come yet. Record the meeting after it has been held.",
        ),
        (Some(Review), Some(day)) if Some(day) < case.date_of_birth => (
            "out_of_order",
            "This day is before the child's birth. Check the year, or correct the date of birth.",
        ),
        _ => return Ok(()),
    };
    Err(ServiceError::invalid("/startedOn", code, message))
}
