//! Adjourning an item that the panel has begun to hear. What was said so far stays with the booking.

use permanence_core::life_cycle::BookingMove;
use permanence_core::panel;
use permanence_service::records::RecordIds;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::ids::BookingId;

use super::moves::{change, target};
use super::service::{Judged, load};

pub type Adjournment = panel::Adjournment<RecordIds>;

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
    super::offers::has_begun(item.sitting.held_on, context.services.today())?;
    let target = target(context, &item).await?;
    let (on, sitting_id) = (item.sitting.held_on, item.sitting.id);
    let entry = Adjournment { on, sitting_id, reason: reason.clone(), heard };
    change(context, item, admits, reason, move |booking| {
        booking.status = booking.after(BookingMove::Adjourn)?;
        booking.details.adjournments.push(entry);
        booking.details.target = target;
        Ok(())
    })
    .await
}
