//! Adjourning an item that the panel has begun to hear. What was said so far stays with the booking.

use permanence_core::life_cycle::BookingMove;
use permanence_core::panel;
use permanence_service::records::RecordIds;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit};
use permanence_store::ids::BookingId;

use super::item::Item;
use super::moves::{Target, change_in_txn, target};
use super::record::Booking;
use super::service::{AssessedItem, judged, load};

pub type Adjournment = panel::Adjournment<RecordIds>;

/// Adjourns a booking, or all that are heard together with it. Like a deferred one it is put on an agenda again by moving it.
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
    for_siblings: bool,
) -> Result<AssessedItem, ServiceError> {
    let item = load(context, id).await?;
    super::offers::has_begun(item.sitting.held_on, context.services.today())?;
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    let own = (item.booking.clone(), target(context, &item).await?);
    let mut others = Vec::new();
    if for_siblings {
        for sibling in item.listed_siblings(context).await? {
            others.push((sibling.booking.clone(), target(context, &sibling).await?));
        }
    }
    let (on, sitting_id) = (item.sitting.held_on, item.sitting.id);
    let entry = Adjournment { on, sitting_id, reason, heard };
    let work = context.work();
    let write = work.write(async move |unit| {
        let adjourned = adjourn_in_txn(unit, &own.0, own.1, entry.clone()).await?;
        for (sibling, target) in others {
            adjourn_in_txn(unit, &sibling, target, entry.clone()).await?;
        }
        Ok(adjourned)
    });
    judged(context, Item { booking: write.await?, ..item }, None).await
}

async fn adjourn_in_txn(
    unit: &mut Unit<'_>,
    seen: &Booking,
    target: Option<Target>,
    entry: Adjournment,
) -> Result<Booking, ServiceError> {
    let why = entry.reason.clone();
    let adjourn = move |booking: &mut Booking| -> Result<(), ServiceError> {
        booking.status = booking.after(BookingMove::Adjourn)?;
        booking.details.adjournments.push(entry);
        booking.details.target = target;
        Ok(())
    };
    change_in_txn(unit, seen, why, adjourn).await
}
