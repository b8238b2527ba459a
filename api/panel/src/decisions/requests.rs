//! Loads, for a list of decisions, the request that each one answers: its type, and whether it is still open.

use std::collections::{BTreeMap, HashSet};

use permanence_core::CouncilCode;
use permanence_core::panel::RequestStanding;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, DecisionId};
use permanence_store::{Conn, StoreError};

use super::record::Decision;
use super::store_standing::only_recommending;
use crate::bookings::record::BookingStatus;
use crate::bookings::store::booking_requests;

pub struct Requests {
    /// The type and the status of each booking.
    bookings: BTreeMap<BookingId, (String, BookingStatus)>,
    recommending: HashSet<DecisionId>,
}

impl Requests {
    pub async fn load(context: &CouncilContext, all: &[Decision]) -> Result<Self, ServiceError> {
        context.read(async |conn, council| Self::read(conn, council, all).await).await
    }

    pub async fn read(
        conn: &mut Conn,
        council: &CouncilCode,
        all: &[Decision],
    ) -> Result<Self, StoreError> {
        let booked = all.iter().filter_map(|it| Some((it.booking_id?, it.id)));
        let (bookings, decisions): (Vec<BookingId>, Vec<DecisionId>) = booked.unzip();
        let bookings = booking_requests(conn, council, &bookings).await?.into_iter();
        Ok(Self {
            bookings: bookings.map(|(id, kind, status)| (id, (kind, status))).collect(),
            recommending: only_recommending(conn, council, &decisions).await?,
        })
    }

    /// The type of request from the decision's booking. A decision without a booking has its own, if one was recorded.
    #[must_use]
    pub fn request_type(&self, decision: &Decision) -> Option<String> {
        let booked = self.booking(decision).map(|(kind, _)| kind.clone());
        booked.or_else(|| decision.details.request_type.clone().map(String::from))
    }

    /// Whether the policy treats a decision as only a recommendation.
    #[must_use]
    pub fn only_recommends(&self, decision: &Decision) -> bool {
        self.recommending.contains(&decision.id)
    }

    #[must_use]
    pub fn standing(&self, decision: &Decision) -> Option<RequestStanding> {
        decision.standing(self.only_recommends(decision), self.booking(decision).map(|it| it.1))
    }

    fn booking(&self, decision: &Decision) -> Option<&(String, BookingStatus)> {
        self.bookings.get(&decision.booking_id?)
    }
}
