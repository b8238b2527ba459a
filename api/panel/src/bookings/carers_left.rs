//! Detects that a child has moved since being booked, so that the booking may be about carers whom they have left.
//! Staff then withdraw the booking, or confirm it by closing a task.

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_core::care::{About, Timeline};
use permanence_core::contract::code::task::CHECK_BOOKING;
use permanence_core::contract::record::RecordKind;
use permanence_core::facts::Dictionary;
use permanence_core::rulebook::Policy;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::weekly::long_date;
use permanence_core::{Code, Effect, Finding};
use permanence_service::ServiceError;
use permanence_service::fact_sheet::local_day;
use permanence_store::ids::BookingId;

use super::item::Item;
use super::record::Booking;

/// What an undecided booking asks of the panel.
#[derive(Clone, Copy)]
pub struct BookedRequest<'a> {
    pub id: BookingId,
    pub request_type: &'a str,
    pub about: About<'a>,
    pub booked_on: NaiveDate,
    pub held_on: NaiveDate,
}

impl BookedRequest<'_> {
    /// The day on which the child left the carers, unless staff have confirmed the booking since.
    /// A move after the sitting is ignored, because it does not change what the panel heard.
    #[must_use]
    pub fn carers_left_on(
        self,
        child: &Child,
        timeline: &Timeline,
        dictionary: &Dictionary,
    ) -> Option<NaiveDate> {
        let scope = dictionary.scope(Scoped::Requests, self.request_type)?;
        let left_on = timeline.carers_left_on(scope, self.about, self.booked_on)?;
        let answers = child.records_of(RecordKind::FollowUp).filter(|it| {
            it.booking_id == Some(self.id) && it.record.text("code") == Some(CHECK_BOOKING)
        });
        let left_on = match answers.map(|it| local_day(it.at)).max().filter(|on| *on >= left_on) {
            Some(on) => timeline.carers_left_on(scope, About::Unsaid, on.succ_opt()?)?,
            None => left_on,
        };
        (left_on <= self.held_on).then_some(left_on)
    }
}

/// As [`BookedRequest::carers_left_on`]; `None` for a booking that is decided, deferred or withdrawn.
#[must_use]
pub fn carers_left_on(
    booking: &Booking,
    held_on: NaiveDate,
    child: &Child,
    timeline: &Timeline,
    dictionary: &Dictionary,
) -> Option<NaiveDate> {
    let about = booking.about();
    let request = BookedRequest {
        id: booking.id,
        request_type: booking.request_type.as_str(),
        about: about.as_ref().map_or(About::Unsaid, |it| About::from_code(it.as_str())),
        booked_on: booking.booked_on,
        held_on,
    };
    request.carers_left_on(child, timeline, dictionary).filter(|_| booking.is_active())
}

impl Item {
    pub(crate) fn carers_left_on(
        &self,
        policy: &Policy,
        as_of: NaiveDate,
    ) -> Result<Option<NaiveDate>, ServiceError> {
        let (booking, dictionary) = (&self.booking, policy.dictionary());
        let scope = dictionary.scope(Scoped::Requests, booking.request_type.as_str());
        if !booking.is_active() || !scope.is_some_and(Scope::is_about_carers) {
            return Ok(None);
        }
        let timeline = self.child.timeline(dictionary, as_of)?;
        Ok(carers_left_on(booking, self.sitting.held_on, &self.child, &timeline, dictionary))
    }
}

/// The warning for all who read the booking.
pub(crate) fn warning(left_on: NaiveDate) -> String {
    format!(
        "The child moved on {}, after the booking was made. It may be about carers whom they have left.",
        long_date(left_on)
    )
}

pub(super) fn finding(left_on: NaiveDate) -> Option<Finding> {
    Some(Finding::new(Code::new("booked_carers_left").ok()?, Effect::Flag, warning(left_on)))
}
