//! Refuses a care event from staff that is dated in the future or before the child's birth. Imports and syncs skip
//! this check, because refusing a record there could lose a child.

use chrono::NaiveDate;
use permanence_core::contract::record::day;
use permanence_service::ServiceError;

use super::kinds::CareEventKind::{
    self, Adoption, Episode, Missing, PermanencePlan, PlacedForAdoption, PlanningMeeting, Review,
};
use super::kinds::member_pointer;
use super::record::CareEvent;
use super::values::MATCHED_ON;
use crate::record::Case;

/// Refuses an impossible date. A planned event would otherwise count as done once its date has passed, and hide that
/// it was missed. A date that the event already had `before` is not checked, so that its other values can be
/// corrected.
pub(super) fn refuse_impossible_day(
    case: &Case,
    before: Option<&CareEvent>,
    event: &CareEvent,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    let Some(kind) = CareEventKind::parse(&event.kind).filter(|_| event.withdrawn_on.is_none())
    else {
        return Ok(());
    };
    let before = before.filter(|it| it.withdrawn_on.is_none());
    let new = |of: fn(&CareEvent) -> Option<NaiveDate>| {
        of(event).filter(|on| Some(*on) != before.and_then(of))
    };
    let (started_on, matched_on) =
        (new(|it| it.started_on), new(|it| day(it.details.get(MATCHED_ON)?)));
    let has_happened = matches!(
        kind,
        Review | PlanningMeeting | PermanencePlan | PlacedForAdoption | Adoption | Missing
    );
    let days = [
        (
            "/startedOn".to_owned(),
            started_on,
            has_happened,
            matches!(kind, Review | Episode | Missing),
        ),
        (member_pointer(MATCHED_ON), matched_on, true, false),
    ];
    for (pointer, on, has_happened, needs_birth) in days {
        if has_happened && on > Some(today) {
            let message = "This day has not come yet. Record it after it has happened.";
            return Err(ServiceError::invalid(pointer, "in_the_future", message));
        }
        if needs_birth && on.is_some() && on < case.date_of_birth {
            let message = "This day is before the child's birth. Check the year, or correct the date of birth.";
            return Err(ServiceError::invalid(pointer, "out_of_order", message));
        }
    }
    Ok(())
}
