//! The caller's posts at the sittings of a list. Nothing is read for a caller whom no check of a post refuses.

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{BookingId, SittingId};
use permanence_store::of_cases::distinct;

use super::Check;
use crate::attendance::record::Attendance;
use crate::attendance::store::attendance_list_of_sittings;
use crate::bookings::record::{Booking, recommendation_of};
use crate::bookings::store::booking_list_of_sittings;
use crate::posts::chair::Chair;
use crate::posts::service::{Appointments, Posts};
use crate::sittings::record::Sitting;
use crate::sittings::store::sitting_list_by_ids;

#[derive(Default)]
pub(super) struct Hearings {
    appointments: Option<Appointments>,
    sittings: Vec<(Sitting, Vec<Attendance>)>,
}

impl Hearings {
    /// Takes the sitting of each check that will follow; `None` for a check without one.
    pub(super) async fn load(
        context: &CouncilContext,
        wanted: Vec<Option<SittingId>>,
    ) -> Result<Self, ServiceError> {
        if wanted.is_empty() || !Posts::are_required(context) {
            return Ok(Self::default());
        }
        let appointments = Some(Appointments::load(context).await?);
        let ids = distinct(wanted.into_iter().flatten());
        if ids.is_empty() {
            return Ok(Self { appointments, sittings: Vec::new() });
        }
        let read = context.work().list(async move |conn, caller| {
            let sittings = sitting_list_by_ids(conn, &caller.council, &ids).await?;
            let mut attendance = attendance_list_of_sittings(conn, &caller.council, &ids).await?;
            let with_list = |sitting: Sitting| {
                let own: Vec<Attendance> =
                    attendance.extract_if(.., |it| it.sitting_id == sitting.id).collect();
                (sitting, own)
            };
            Ok::<_, StoreError>(sittings.into_iter().map(with_list).collect::<Vec<_>>())
        });
        Ok(Self { appointments, sittings: read.await? })
    }

    /// Checks that the caller may act for a post today.
    pub(super) fn holds(&self, context: &CouncilContext, post: &str, case: Option<&Case>) -> Check {
        self.posts(context, context.services.today())
            .map_or(Ok(()), |it| it.require(context, post, case))
    }

    /// Checks that the caller may approve the minutes of a sitting.
    pub(super) fn chairs(&self, context: &CouncilContext, id: Option<SittingId>) -> Check {
        let Some(mut posts) = self.posts(context, context.services.today()) else { return Ok(()) };
        if let Some((sitting, attendance)) = self.sittings.iter().find(|it| Some(it.0.id) == id) {
            posts = posts.with_chair(|policy| Chair::of_sitting(policy, sitting, attendance));
        }
        posts.require(context, PANEL_CHAIR, None)
    }

    /// Each of these bookings with its sitting, and the caller's posts when it was heard.
    pub(super) async fn of_bookings<'a>(
        &self,
        context: &'a CouncilContext,
        wanted: &[BookingId],
    ) -> Result<Vec<(Booking, &Sitting, Posts<'a>)>, ServiceError> {
        let ids: Vec<SittingId> = self.sittings.iter().map(|it| it.0.id).collect();
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let read = context.work().list(async move |conn, caller| {
            booking_list_of_sittings(conn, &caller.council, &ids).await
        });
        let all = read.await?;
        let heard = |booking: &Booking| {
            let (sitting, attendance) =
                self.sittings.iter().find(|it| it.0.id == booking.sitting_id)?;
            let there = Attendance::of_item(attendance, &booking.item_among(&all));
            let posts = self.posts(context, day_of_decision(context, sitting, booking))?;
            Some((
                booking.clone(),
                sitting,
                posts.with_chair(|it| Chair::of_item(it, sitting, booking, &there)),
            ))
        };
        Ok(all.iter().filter(|it| wanted.contains(&it.id)).filter_map(heard).collect())
    }

    fn posts<'a>(&self, context: &'a CouncilContext, on: NaiveDate) -> Option<Posts<'a>> {
        Posts::new(context, self.appointments.as_ref()?, on).ok()
    }
}

/// A decision on a recommendation can be dated after the sitting, and its maker may have been appointed since.
pub(super) fn day_of_decision(
    context: &CouncilContext,
    sitting: &Sitting,
    booking: &Booking,
) -> NaiveDate {
    if recommendation_of(booking).is_some() { context.services.today() } else { sitting.held_on }
}
