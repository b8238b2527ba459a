//! The booking record.

use std::ops::{Deref, DerefMut};
use std::sync::OnceLock;

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::fact;
pub use permanence_core::panel::BookingStatus;
use permanence_core::panel::{Adjournment, Target};
use permanence_service::records::RecordIds;
use permanence_service::{Audited, Subject};
use permanence_store::ids::{BookingId, CaseId, DecisionId, SittingId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

/// The columns of a booking, on which the rules of places in `core` work.
pub type Columns = permanence_service::records::Booking;

/// The members of the stored details that `core` does not know.
const CARERS: &str = "siblingCarers";
const FORMERLY_WITH: &str = "formerlyWith";
const DEADLINE_FOR: &str = "papersDueAsFor";

/// The fact that says what a booking is about.
pub(crate) const ABOUT: &str = "hearingAbout";

/// A booking of a case on a sitting. It has the fields of [`Columns`], and can get further ones. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Booking {
    #[serde(flatten)]
    pub(super) columns: Columns,
    #[serde(skip)]
    pub(super) noted: ReadOnce,
}

/// What the server has noted in the details of a booking. A member that cannot be read is absent.
#[derive(Debug, Clone, Default)]
pub(crate) struct Noted {
    /// The sitting to which it should move after it was deferred.
    pub(crate) target: Option<Target<RecordIds>>,
    /// Oldest first.
    pub(crate) adjournments: Vec<Adjournment<RecordIds>>,
    pub(crate) recommendation_id: Option<DecisionId>,
    pub(crate) carers: StatedCarers,
    /// The bookings from whose item it was moved. They go on sharing their papers.
    pub(crate) former_siblings: Vec<BookingId>,
    /// The later day from which the deadline for the papers is still counted, if the item is heard earlier.
    pub(crate) papers_due_as_for: Option<NaiveDate>,
}

/// It only repeats the details, so it makes no difference between two bookings.
#[derive(Debug, Clone, Default)]
pub(super) struct ReadOnce(OnceLock<Box<Noted>>);

/// Filter for a list of bookings; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct BookingFilter {
    pub case_id: Option<CaseId>,
    pub sitting_id: Option<SittingId>,
    pub status: Vec<BookingStatus>,
    pub request_type: Vec<Code>,
}

/// What a booking says about the carers of siblings, whose bookings it names by [`Booking::alias`].
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct StatedCarers {
    #[serde(rename = "sameAsIds")]
    pub same_as: Vec<Uuid>,
    #[serde(rename = "otherThanIds")]
    pub other_than: Vec<Uuid>,
}

impl Booking {
    pub(crate) fn noted(&self) -> &Noted {
        self.noted.0.get_or_init(|| {
            let known = self.read_details().ok();
            Box::new(Noted {
                target: known.as_ref().and_then(|it| it.target.clone().flatten()),
                recommendation_id: known.as_ref().and_then(|it| it.recommendation_id.flatten()),
                adjournments: known.map(|it| it.adjournments).unwrap_or_default(),
                carers: self.detail(CARERS).unwrap_or_default(),
                former_siblings: self.detail(FORMERLY_WITH).unwrap_or_default(),
                papers_due_as_for: self.detail(DEADLINE_FOR),
            })
        })
    }

    /// The option or the carers that it is about, if it says so.
    pub(crate) fn about(&self) -> Option<Code> {
        about_in(&Map::new(), &self.facts)
    }

    /// The ids of the bookings of its item among those of its sitting, its own first.
    #[must_use]
    pub fn item_among(&self, bookings: &[Self]) -> Vec<BookingId> {
        let siblings = bookings.iter().filter(|it| it.id != self.id && it.is_heard_with(self));
        std::iter::once(self).chain(siblings).map(|it| it.id).collect()
    }

    /// A digest in place of the id, because a child's history and export must not lead to a sibling's records.
    pub(crate) fn alias(&self) -> Uuid {
        let digest = Sha256::digest(self.id.to_string());
        Uuid::from_u128(digest.iter().take(16).fold(0, |all, byte| (all << 8) | u128::from(*byte)))
    }

    /// Notes in a new booking whether it has the carers of a sibling, and so of those who have that sibling's.
    pub(super) fn note_carers(&mut self, sibling: &Self, is_same: bool) {
        let mut own = sibling.noted().carers.clone();
        own.same_as.push(sibling.alias());
        if !is_same {
            own = StatedCarers { same_as: Vec::new(), other_than: own.same_as };
        }
        self.set_detail(CARERS, Some(own));
    }

    /// Notes in a booking that is moved with whom it was heard.
    pub(super) fn note_parting(&mut self, siblings: &[BookingId]) {
        if !siblings.is_empty() {
            self.set_detail(FORMERLY_WITH, Some(siblings));
        }
    }

    pub(super) fn set_papers_due_as_for(&mut self, day: Option<NaiveDate>) {
        self.set_detail(DEADLINE_FOR, day);
    }

    fn detail<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        T::deserialize(self.details.get(name)?).ok()
    }

    fn set_detail(&mut self, name: &str, value: Option<impl Serialize>) {
        if let Value::Object(details) = &mut self.details {
            match value {
                Some(value) => details.insert(name.to_owned(), json!(value)),
                None => details.shift_remove(name),
            };
        }
    }
}

impl From<Columns> for Booking {
    fn from(columns: Columns) -> Self {
        Self { columns, noted: ReadOnce::default() }
    }
}

impl From<Booking> for Columns {
    fn from(booking: Booking) -> Self {
        booking.columns
    }
}

impl Deref for Booking {
    type Target = Columns;

    fn deref(&self) -> &Columns {
        &self.columns
    }
}

impl DerefMut for Booking {
    fn deref_mut(&mut self) -> &mut Columns {
        self.noted = ReadOnce::default();
        &mut self.columns
    }
}

impl Audited for Booking {
    fn subject(&self) -> Subject {
        self.columns.subject()
    }
}

impl PartialEq for ReadOnce {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// These bookings for the rules of places.
pub(crate) fn columns_of(bookings: &[Booking]) -> Vec<Columns> {
    bookings.iter().map(|it| it.columns.clone()).collect()
}

/// The reason for deferring the bookings of a closed case, and for cancelling its tasks.
pub(crate) const CASE_CLOSED: &str = "case_closed";

/// The same for the end of the child's time in care.
pub(crate) const CARE_ENDED: &str = "time_in_care_ended";

/// Whether a booking was deferred because its case was closed, or the child left care.
pub(crate) fn is_deferred_by_closure(booking: &Booking) -> bool {
    booking.status == BookingStatus::Deferred
        && matches!(booking.status_reason.as_deref(), Some(CASE_CLOSED | CARE_ENDED))
}

pub(crate) fn recommendation_of(booking: &Booking) -> Option<DecisionId> {
    booking.noted().recommendation_id
}

/// What a hearing is about, from the facts of its decision or else those of its booking.
pub(crate) fn about_in(
    decision: &Map<String, Value>,
    booking: &Map<String, Value>,
) -> Option<Code> {
    let mut said =
        [ABOUT, fact::OPTION].into_iter().flat_map(|it| [decision.get(it), booking.get(it)]);
    Code::new(said.find_map(|it| it?.as_str())?).ok()
}
