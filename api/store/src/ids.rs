//! Record ids: UUIDv7, with a separate type for each kind of record, so that ids cannot be confused.

use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;

use chrono::{DateTime, Utc};
use diesel::deserialize::FromSqlRow;
use diesel::expression::AsExpression;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use uuid::Uuid;

use super::types::Uid;

/// The id of a record of kind `K`.
///
/// New ids are greater than all earlier ones, so sorting by id sorts by time of creation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, AsExpression, FromSqlRow)]
#[diesel(sql_type = Uid)]
pub struct Id<K> {
    raw: Uuid,
    kind: PhantomData<K>,
}

impl<K> Id<K> {
    #[must_use]
    pub fn generate() -> Self {
        Self::from(Uuid::now_v7())
    }

    #[must_use]
    pub fn as_uuid(&self) -> &Uuid {
        &self.raw
    }

    /// Time at which the id was generated, in milliseconds; `None` for an id from elsewhere.
    #[must_use]
    pub fn made_at(&self) -> Option<DateTime<Utc>> {
        let (seconds, nanos) = self.raw.get_timestamp()?.to_unix();
        DateTime::from_timestamp(i64::try_from(seconds).ok()?, nanos)
    }

    /// The id without its kind, for records that refer to any kind of record.
    #[must_use]
    pub fn untyped(self) -> AnyId {
        AnyId::from(self.raw)
    }
}

impl<K> From<Uuid> for Id<K> {
    fn from(raw: Uuid) -> Self {
        Self { raw, kind: PhantomData }
    }
}

impl<K> From<Id<K>> for Uuid {
    fn from(id: Id<K>) -> Self {
        id.raw
    }
}

impl<K> FromStr for Id<K> {
    type Err = uuid::Error;

    fn from_str(text: &str) -> Result<Self, uuid::Error> {
        Uuid::parse_str(text).map(Self::from)
    }
}

impl<K> fmt::Display for Id<K> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.raw.fmt(out)
    }
}

impl<K> fmt::Debug for Id<K> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.raw.fmt(out)
    }
}

impl<K> Serialize for Id<K> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        self.raw.serialize(to)
    }
}

impl<'de, K> Deserialize<'de> for Id<K> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Uuid::deserialize(from).map(Self::from)
    }
}

macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident, $id:ident;)*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $kind {}
        #[doc = concat!("The id of a record of kind [`", stringify!($kind), "`].")]
        pub type $id = Id<$kind>;
    )*};
}

kinds! {
    AnyKind, AnyId;
    CaseKind, CaseId;
    CareEventKind, CareEventId;
    SittingKind, SittingId;
    /// A case booked for a sitting.
    BookingKind, BookingId;
    /// A paper submitted for a booking.
    PaperKind, PaperId;
    /// The content of a file of a paper.
    FileKind, FileId;
    AttendanceKind, AttendanceId;
    LegalAdviceKind, LegalAdviceId;
    DecisionKind, DecisionId;
    /// A task.
    TaskKind, TaskId;
    FormSubmissionKind, FormSubmissionId;
    /// A member of staff with a role on a panel.
    PanelMemberKind, PanelMemberId;
    /// A member of staff, a carer or another person whom records refer to.
    PersonKey, PersonId;
    MinutesKind, MinutesId;
    /// A council's text for a letter.
    TemplateKind, TemplateId;
    IssuedLetterKind, IssuedLetterId;
    /// A person's access to a restricted case.
    CaseAccessKind, CaseAccessId;
    /// Bookings that are heard together.
    ItemKind, ItemId;
    /// A child's entry on a tracker.
    TrackerEntryKind, TrackerEntryId;
    ExceptionReportKind, ExceptionReportId;
    ImportKind, ImportId;
    /// One run of a job on one subject.
    JobRunKind, JobRunId;
    JournalKind, JournalId;
    /// An address that receives each change.
    WebhookKind, WebhookId;
    WebhookDeliveryKind, WebhookDeliveryId;
    /// A server process, while it delivers the events of a webhook.
    ServerKind, ServerId;
    /// A calendar feed, which has its own URL.
    CalendarFeedKind, CalendarFeedId;
    AuditEventKind, AuditEventId;
    /// A request to remove data.
    RedactionKind, RedactionId;
    /// An order not to remove data.
    HoldKind, HoldId;
}
