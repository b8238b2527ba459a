//! The released functions that add papers or legal advice to a booking. The server does not call them.

use permanence_service::external::record::ExternalRef;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::{BookingId, PaperworkId};

use super::bookings::{created, for_live};
use super::bookings_record::Judged;
use crate::legal_advice::service::{self as advice, NewAdvice};
use crate::papers::service::{self, DatedPaper, Keeping};
use crate::papers::{external, withdrawal};

/// Records a paper for a booking.
pub async fn submit(
    context: &CouncilContext,
    id: BookingId,
    new: impl Into<DatedPaper>,
    once: Idempotent<Judged>,
) -> Result<Creation<Judged>, ServiceError> {
    service::submit(context, id, new, for_live(once)).await.map(created)
}

/// Restores an item that was removed from the agenda because of missing papers.
pub async fn keep_on_list(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    keeping: Keeping,
) -> Result<Judged, ServiceError> {
    service::keep_on_list(context, id, admits, keeping).await.map(Judged::from)
}

/// Returns the booking of the paper with an id of another system.
pub async fn get_by(context: &CouncilContext, key: &ExternalRef) -> Result<Judged, ServiceError> {
    external::get_by(context, key).await.map(Judged::from)
}

/// Records the paper with an id of another system, or updates it.
pub async fn put(
    context: &CouncilContext,
    booking: BookingId,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: impl Into<DatedPaper>,
) -> Result<Judged, ServiceError> {
    external::put(context, booking, key, admits, new).await.map(Judged::from)
}

/// Withdraws a paper.
pub async fn withdraw(
    context: &CouncilContext,
    id: PaperworkId,
    admits: Admits,
    reason: String,
    right_booking: Option<BookingId>,
) -> Result<Judged, ServiceError> {
    withdrawal::withdraw(context, id, admits, reason, right_booking).await.map(Judged::from)
}

/// Records legal advice on an item.
pub async fn record(
    context: &CouncilContext,
    id: BookingId,
    new: NewAdvice,
    once: Idempotent<Judged>,
) -> Result<Creation<Judged>, ServiceError> {
    advice::record(context, id, new, for_live(once)).await.map(created)
}
