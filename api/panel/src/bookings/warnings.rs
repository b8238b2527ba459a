//! Warnings about the sitting, time or sibling that a request chooses for a booking.
//! They point out likely mistakes, and do not forbid the booking.

use chrono::NaiveTime;
use permanence_cases::facts::stated::PanelOrFormRecord;
use permanence_cases::service::visible;
use permanence_core::contract::record::RecordKind;
use permanence_core::panel::places::overlaps;
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::BookingId;

use super::item::Item;
use super::kin::is_sibling;
use super::record::{Booking, BookingStatus};
use crate::before_birth;
use crate::sittings::page::{date_text, hours_text};
use crate::sittings::record::Sitting;
use crate::unusual::Unusual;

const SLOT: &str = "/slotStartTime";

/// All warnings about what the request has chosen: a new sitting, a time, or a booking to join.
pub(super) async fn of_place(
    context: &CouncilContext,
    item: &Item,
    is_new_sitting: bool,
    has_time: bool,
    with: Option<BookingId>,
) -> Result<Vec<Unusual>, ServiceError> {
    let mut warnings = Vec::new();
    if is_new_sitting {
        warnings.extend(of_sitting(context, item).await?);
    }
    if has_time && with.is_none() {
        warnings.extend(of_slot(context, &item.booking, &item.sitting, &item.others).await?);
    }
    warnings.extend(of_sibling(context, item, with).await?);
    Ok(warnings)
}

async fn of_sitting(context: &CouncilContext, item: &Item) -> Result<Vec<Unusual>, ServiceError> {
    let (child, booking) = (&item.child, &item.booking);
    let born = before_birth::warning(&child.case, "/sittingId", "sitting", item.sitting.held_on);
    let mut warnings = Vec::from_iter(born);
    let is_listed = |id: BookingId| {
        child.records_of(RecordKind::Booking).any(|it| {
            it.booking_id == Some(id)
                && it.record.text("status") == Some(BookingStatus::Listed.as_str())
        })
    };
    for stated in &child.stated {
        if let PanelOrFormRecord::Booking(other) = stated
            && other.id != booking.id
            && other.request_type == booking.request_type
            // A second booking on the same sitting is refused elsewhere, so it needs no warning.
            && item.others.iter().all(|it| it.id != other.id)
            && is_listed(other.id)
            && !context.work().seal().await?.hides(other.id.untyped())
        {
            let day = date_text(other.held_on);
            warnings.push(Unusual {
                pointer: "/sittingId".to_owned(),
                code: "request_booked_twice",
                message: format!("The child is already booked for this request on {day}."),
                next_step: "To change the day, that booking can be moved with its papers.",
            });
        }
    }
    Ok(warnings)
}

async fn of_sibling(
    context: &CouncilContext,
    item: &Item,
    with: Option<BookingId>,
) -> Result<Option<Unusual>, ServiceError> {
    let Some(other) = item.others.iter().find(|it| Some(it.id) == with) else { return Ok(None) };
    let is_linked = item.booking.details.formerly_with.contains(&other.id)
        || is_sibling(context, &item.child, other.case_id).await?;
    Ok((!is_linked).then(|| Unusual {
        pointer: "/withBookingId".to_owned(),
        code: "siblings_not_linked",
        message: "No record says that these children are brothers or sisters.".to_owned(),
        next_step: "Check that you chose the right child, because they share one item and can share the carers' papers.",
    }))
}

/// Warns of a requested time that is outside its session, or overlaps an item of another session.
/// An overlap within one session is an error instead.
pub(super) async fn of_slot(
    context: &CouncilContext,
    booking: &Booking,
    sitting: &Sitting,
    others: &[Booking],
) -> Result<Vec<Unusual>, ServiceError> {
    let Some(start) = booking.slot_starts_at else { return Ok(Vec::new()) };
    let policy = context.policy(sitting.held_on)?;
    let hours = |booking: &Booking| {
        hours_text(booking.slot_starts_at, booking.slot_ends_at).unwrap_or_default()
    };
    let mut warnings = Vec::new();
    if let Some(session) = sitting.session(booking.session.as_ref()) {
        let time = |time: NaiveTime| time.format("%H:%M");
        let from = session.starts_at.filter(|from| start < *from);
        let before = session.starts_before.filter(|before| start >= *before);
        let usual = from.map(|it| format!("from {}", time(it)));
        let usual = usual.or(before.map(|it| format!("before {}", time(it))));
        let name = label(policy, session.session.as_str());
        warnings.extend(usual.map(|usual| Unusual {
            pointer: SLOT.to_owned(),
            code: "outside_session",
            message: format!(
                "The item starts at {}, but its session ({name}) is {usual}.",
                time(start)
            ),
            next_step: "The agenda prints it under that session.",
        }));
    }
    let is_parallel = |other: &&Booking| {
        overlaps(&Booking { session: other.session.clone(), ..booking.clone() }, other)
    };
    let parallel: Vec<&Booking> = others.iter().filter(is_parallel).collect();
    if parallel.is_empty() {
        return Ok(warnings);
    }
    let cases = parallel.iter().map(|it| it.case_id).collect();
    let seen = visible(&context.services, &context.caller, cases).await?;
    let other = parallel.iter().find(|it| seen.iter().any(|case| case.id == it.case_id));
    warnings.extend(other.map(|other| Unusual {
        pointer: SLOT.to_owned(),
        code: "times_overlap",
        message: format!(
            "The time ({}) overlaps with an item of another session ({}).",
            hours(booking),
            hours(other)
        ),
        next_step: "That is right only if the sessions run side by side.",
    }));
    Ok(warnings)
}

/// Warns that a sibling is still off the agenda when a booking is put back on it.
pub(crate) async fn of_return(
    context: &CouncilContext,
    item: &Item,
) -> Result<Option<Unusual>, ServiceError> {
    let is_left = |booking: &&Booking| {
        booking.status == BookingStatus::RemovedFromList && booking.is_heard_with(&item.booking)
    };
    let cases: Vec<_> = item.others.iter().filter(is_left).map(|it| it.case_id).collect();
    if cases.is_empty() || visible(&context.services, &context.caller, cases).await?.is_empty() {
        return Ok(None);
    }
    Ok(Some(Unusual {
        pointer: String::new(),
        code: "sibling_off_agenda",
        message: "A brother or sister who was to be heard with this child is still off the agenda."
            .to_owned(),
        next_step: "To hear them together, put that booking back too. The sitting's page lists it.",
    }))
}
