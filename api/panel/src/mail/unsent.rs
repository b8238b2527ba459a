//! Messages about an item that are not sent: it is off the list, or its case is hidden from their recipients.

use itertools::Itertools as _;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER, task};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use super::ignoring_collision;
use super::news::roles_of;
use super::recipients::{Place, Recipient};
use super::state::State;
use crate::bookings::record::{Booking, BookingStatus};
use crate::follow_ups::cancellation::{cancel_in_txn, cancel_overdue_in_txn};
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};
use crate::follow_ups::service::{Draft, Origin, create_in_txn};
use crate::follow_ups::store::follow_up_list_of_booking;

/// Code of the task to give access to a case, or to pass on its messages.
pub const CASE_HIDDEN: &str = "case_hidden_from_recipient";

/// Member of its details: the role that gets no messages.
const ROLE: &str = "hiddenFrom";

/// Cancels the notices of items that are off the list, and keeps one task for each role from which a listed case is hidden.
pub(super) async fn settle(state: &State<'_>) -> Result<(), ServiceError> {
    for day in state.upcoming() {
        for booking in &day.bookings {
            let all = state
                .file
                .tasks(booking.case_id)
                .iter()
                .map(|it| &**it)
                .filter(|it| it.booking_id == Some(booking.id));
            let notices = all.clone().filter(|one| waits(one));
            let place = Place::of(day, booking);
            let roles = notices.clone().flat_map(roles_of).chain([SOCIAL_WORKER]);
            let mut roles: Vec<&str> = roles.sorted().dedup().collect();
            roles.retain(|role| booking.is_listed() && state.is_hidden_from(role, place));
            for role in roles.iter().filter(|role| !all.clone().any(|it| covers(it, role))) {
                create(state, booking, role).await?;
            }
            let is_done = |one: &&FollowUp| {
                one.code == *CASE_HIDDEN
                    && one.status == FollowUpState::Open
                    && !roles.iter().any(|role| covers(one, role))
            };
            // They arise again if the item returns to the list.
            let lapsed = notices.filter(|_| booking.status == BookingStatus::RemovedFromList);
            for one in all.filter(is_done).chain(lapsed).cloned() {
                cancel_unneeded(state.context, one).await?;
            }
        }
    }
    Ok(())
}

/// Cancels a follow-up, and the notices about it.
pub(super) async fn cancel_unneeded(
    context: &CouncilContext,
    one: FollowUp,
) -> Result<(), ServiceError> {
    let write = context.work().write(async move |unit| {
        cancel_overdue_in_txn(unit, &one).await?;
        cancel_in_txn(unit, [one], "no_longer_needed").await
    });
    ignoring_collision(write.await)
}

/// Whether it is an open notice that is sent only while its item is listed.
fn waits(one: &FollowUp) -> bool {
    one.kind == FollowUpKind::Notice
        && one.status == FollowUpState::Open
        && one.decision_id.is_none()
        && one.details().follow_up_id.is_none()
        && one.details().occasion_on.is_none()
        && !one.is_about_removal()
        && ![task::SITTING_CANCELLED, task::ITEM_TAKEN_OFF].contains(&one.code.as_str())
}

/// Whether it is the task for this role. One that a user has closed does not come back.
fn covers(one: &FollowUp, role: &str) -> bool {
    one.code == *CASE_HIDDEN
        && one.details.get(ROLE).and_then(Value::as_str) == Some(role)
        && (one.status != FollowUpState::Cancelled || one.details().cancelled_by.is_some())
}

/// The task belongs to the case, and is hidden with it. If no administrator can see it, it is assigned to a person who can.
async fn create(state: &State<'_>, booking: &Booking, role: &str) -> Result<(), ServiceError> {
    let place = Place { case: Some(booking.case_id), ..Place::default() };
    let sees = |it: &&Recipient| it.id.is_some() && state.may_know(it, place.case);
    let is_restricted = state.file.cases.get(&booking.case_id).is_some_and(|it| it.restricted);
    let assignee = match is_restricted && state.in_role(PANEL_ADMINISTRATOR, place).is_empty() {
        true => state.people.iter().find(sees).and_then(|person| person.id),
        false => None,
    };
    let Some(draft) = Draft::own(CASE_HIDDEN, PANEL_ADMINISTRATOR, state.today) else {
        return Ok(());
    };
    let description = format!(
        "This case is on the list, but it is hidden from everyone in this role: {}. They get no messages about it. Give access to the case, or arrange for another person to act.",
        label(state.policy, role)
    );
    let mut draft = draft.with(|details| {
        details.operation = Some("grantCaseAccess".to_owned());
        details.description = Some(Some(description));
    });
    draft.details.insert(ROLE.to_owned(), json!(role));
    let (origin, id, role) = (Origin::from(booking), booking.id, role.to_owned());
    let work = state.context.work();
    work.write(async move |unit| {
        let known = follow_up_list_of_booking(unit.tx, unit.council, id).await?;
        if known.iter().any(|one| covers(one, &role)) {
            return Ok(());
        }
        let made = create_in_txn(unit, origin, vec![draft]).await?.pop();
        if let Some(one) = made.filter(|_| assignee.is_some()) {
            unit.update(FollowUp { assignee_id: assignee, ..one }, None).await?;
        }
        Ok(())
    })
    .await
}
