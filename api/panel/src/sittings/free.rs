//! The next sitting on which a type of request can still be booked.

use chrono::{NaiveDate, NaiveTime};
use permanence_core::Code;
use permanence_core::panel::Hours;
use permanence_core::panel::places::{free_slots, places_left};
use permanence_core::rulebook::{Panel, Policy};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;

use super::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use super::store::sitting_list;
use crate::bookings::record::Booking;
use crate::bookings::store::booking_list_of_sitting;

/// Maximum number of sittings of a panel that are searched: more than two years of weekly ones.
const MAX_SITTINGS: i64 = 120;

/// How many sittings ahead a deferred item can be put.
const MAX_AHEAD: i64 = 50;

const MAX_SLOTS: usize = 100;

/// The booking for which a free place is sought.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SittingSearch {
    pub request_type: Code,
    /// Service of the case, if sessions are divided by service.
    pub service: Option<String>,
    /// Panel. Default: all panels that hear this type of request.
    pub panel: Option<Code>,
    pub from: NaiveDate,
}

#[derive(Debug, Clone, PartialEq)]
pub struct FreeSitting {
    pub sitting: Sitting,
    /// The session that hears this type of request.
    pub session: Option<Code>,
    /// Free slots in order; empty if the start or the length of slots is not known.
    pub slots: Vec<(NaiveTime, NaiveTime)>,
    /// How many more items fit; `None` without a limit.
    pub places_left: Option<u16>,
}

impl SittingSearch {
    /// The panels that hear this type of request.
    pub(crate) fn panels<'a>(&'a self, policy: &'a Policy) -> impl Iterator<Item = &'a Panel> {
        policy.rulebook.panels.iter().filter(|panel| {
            self.panel.as_ref().is_none_or(|code| panel.code == *code)
                && panel.hears(&self.request_type)
        })
    }

    fn room(
        &self,
        mut sitting: Sitting,
        bookings: &[Booking],
        policy: &Policy,
    ) -> Option<FreeSitting> {
        sitting.know_parts_of_day(policy);
        let fitting = sitting.sessions_for(&self.request_type, self.service.as_deref());
        let whole = sitting.sessions.is_empty().then_some(None);
        let (session, slots, places_left) =
            fitting.into_iter().map(Some).chain(whole).find_map(|session| {
                let places_left = places_left(&sitting, session, bookings);
                let hours = Hours::of(&sitting, session);
                // Without an end, each slot would be followed by another one, so only the next is listed.
                let most = if hours.ends() { MAX_SLOTS } else { 1 };
                let slots: Vec<_> = free_slots(&hours, session, bookings).take(most).collect();
                let full = places_left == Some(0) || (hours.has_slots() && slots.is_empty());
                (!full).then(|| (session.map(|it| it.session.clone()), slots, places_left))
            })?;
        Some(FreeSitting { sitting, session, slots, places_left })
    }
}

/// Returns the next scheduled sittings of a panel after a day, each with whether it has room for a booking.
pub(crate) async fn rooms_after(
    context: &CouncilContext,
    wanted: SittingSearch,
    day: NaiveDate,
) -> Result<Vec<(Sitting, bool)>, ServiceError> {
    let owner = context.council.clone();
    let work = context.work();
    work.list(async move |conn, caller| {
        let filter = SittingFilter::scheduled_after(day, wanted.panel.clone());
        let page = SittingPage { descending: false, after: None, limit: MAX_AHEAD };
        let mut rooms = Vec::new();
        for sitting in sitting_list(conn, &caller.council, &filter, page).await? {
            let bookings = booking_list_of_sitting(conn, &caller.council, sitting.id).await?;
            let policy = owner.policy().on(wanted.from);
            let room = policy.and_then(|policy| wanted.room(sitting.clone(), &bookings, policy));
            rooms.push((sitting, room.is_some()));
        }
        Ok::<_, StoreError>(rooms)
    })
    .await
}

/// Returns the next scheduled sitting that has room for a booking, and whose papers are not yet late; `None` if there is none.
pub async fn next_free(
    context: &CouncilContext,
    wanted: SittingSearch,
) -> Result<Option<FreeSitting>, ServiceError> {
    let owner = context.council.clone();
    let work = context.work();
    let now = work.now;
    work.list(async move |conn, caller| {
        let Some(policy) = owner.policy().on(wanted.from) else { return Ok(None) };
        let mut sittings = Vec::new();
        for panel in wanted.panels(policy) {
            let filter = SittingFilter {
                from: Some(wanted.from),
                to: None,
                panel: Some(panel.code.clone()),
                status: vec![SittingStatus::Scheduled],
            };
            let page = SittingPage { descending: false, after: None, limit: MAX_SITTINGS };
            let found = sitting_list(conn, &caller.council, &filter, page).await?;
            sittings.extend(found.into_iter().filter(|it| !panel.is_late(it.held_on, now)));
        }
        sittings.sort_by_key(|sitting| (sitting.held_on, sitting.id));
        for sitting in sittings {
            let bookings = booking_list_of_sitting(conn, &caller.council, sitting.id).await?;
            if let Some(free) = wanted.room(sitting, &bookings, policy) {
                return Ok(Some(free));
            }
        }
        Ok::<_, StoreError>(None)
    })
    .await
}
