//! Adjourning an item that the panel has begun to hear. What was said so far stays with the booking.

use chrono::NaiveDate;
use permanence_core::life_cycle::BookingMove;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, SittingId};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::moves::{change, target};
use super::record::Booking;
use super::service::{Judged, judged, load};

/// Member of a booking's details that lists its adjournments.
const ADJOURNMENTS: &str = "adjournments";

/// One adjournment of an item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Adjournment {
    /// Date of the sitting.
    pub on: NaiveDate,
    /// Id of the sitting.
    pub sitting_id: SittingId,
    /// Reason.
    pub reason: String,
    /// What the panel has heard so far.
    pub heard: Option<String>,
}

/// The adjournments of a booking, oldest first.
#[must_use]
pub fn adjournments(booking: &Booking) -> Vec<Adjournment> {
    let all = booking.details.get(ADJOURNMENTS).cloned().unwrap_or_default();
    serde_json::from_value(all).unwrap_or_default()
}

/// Adjourns an item. Like a deferred one it is put on an agenda again by moving it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the booking is not on the agenda, or its
/// sitting has not begun.
pub async fn adjourn(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    reason: String,
    heard: Option<String>,
) -> Result<Judged, ServiceError> {
    let item = load(context, id).await?;
    if item.sitting.held_on > context.services.today() {
        let reason = "The sitting has not taken place yet. Use deferBooking.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    let target = target(context, &item).await?;
    let target = target.map(|target| json!({ "on": target.on, "sittingId": target.sitting_id }));
    let (on, sitting_id) = (item.sitting.held_on, item.sitting.id);
    let entry = Adjournment { on, sitting_id, reason: reason.clone(), heard };
    let item = change(context, item, admits, reason, move |booking| {
        booking.status = booking.after(BookingMove::Adjourn)?;
        let mut all = adjournments(booking);
        all.push(entry);
        booking.note(ADJOURNMENTS, json!(all));
        booking.note("target", target.unwrap_or(Value::Null));
        Ok(())
    })
    .await?;
    judged(context, item, None).await
}
