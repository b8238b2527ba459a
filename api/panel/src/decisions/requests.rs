//! The type of request that each decision of a list answers.

use std::collections::BTreeMap;

use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::BookingId;

use super::record::Decision;
use crate::bookings::store::booking_request_types;

/// The types of request of the bookings that some decisions are on.
pub struct RequestTypes(BTreeMap<BookingId, String>);

impl RequestTypes {
    pub async fn load(context: &CouncilContext, all: &[Decision]) -> Result<Self, ServiceError> {
        let ids: Vec<BookingId> = all.iter().filter_map(|it| it.booking_id).collect();
        let read =
            context.read(async |conn, council| booking_request_types(conn, council, &ids).await);
        Ok(Self(read.await?.into_iter().collect()))
    }

    /// That of the decision's booking. A decision without a booking has its own, if one was recorded.
    pub(super) fn of(&self, decision: &Decision) -> Option<String> {
        let booked = decision.booking_id.and_then(|id| self.0.get(&id).cloned());
        booked.or_else(|| decision.details.request_type.clone().map(String::from))
    }
}
