//! The released form of minutes, whose entries have only public fields.

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use permanence_core::Code;
use permanence_service::audited;
use permanence_store::ids::{BookingId, CaseId, MinutesId, SittingId};
use serde::{Deserialize, Serialize};

use crate::minutes::record::{
    self as live, MinutesDecision, MinutesDetails, MinutesPerson, MinutesStatus,
};

/// The released form of [`live::Minutes`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Minutes {
    pub id: MinutesId,
    pub sitting_id: SittingId,
    pub revision: i64,
    pub status: MinutesStatus,
    pub content: MinutesContent,
    pub approved_on: Option<NaiveDate>,
    pub approved_by: Option<String>,
    pub distributed_on: Option<NaiveDate>,
    pub details: MinutesDetails,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// The released form of [`live::MinutesContent`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct MinutesContent {
    pub chair: Option<Code>,
    pub present: Vec<MinutesPerson>,
    pub apologies: Vec<MinutesPerson>,
    pub opening: Option<String>,
    pub items: Vec<MinutesItem>,
    pub closing: Option<String>,
}

/// The released form of [`live::MinutesItem`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MinutesItem {
    pub number: Option<u32>,
    pub chair: Option<MinutesPerson>,
    pub booking_id: BookingId,
    pub case_id: CaseId,
    pub reference: String,
    pub child_name: String,
    pub request_type: Code,
    pub starts_at: Option<NaiveTime>,
    pub interests: Vec<String>,
    pub discussion: Option<String>,
    pub decision: Option<MinutesDecision>,
    pub recommendation: Option<MinutesDecision>,
    pub postponed: Option<String>,
    pub privileged: Option<String>,
}

impl Minutes {
    /// The minutes without legally privileged text.
    #[must_use]
    pub fn without_privileged(mut self) -> Self {
        self.content.items.iter_mut().for_each(MinutesItem::remove_privileged);
        self
    }
}

impl MinutesItem {
    pub fn remove_privileged(&mut self) {
        self.privileged = None;
    }
}

audited!(Minutes as MINUTES);

impl From<live::Minutes> for Minutes {
    fn from(live: live::Minutes) -> Self {
        Self {
            id: live.id,
            sitting_id: live.sitting_id,
            revision: live.revision,
            status: live.status,
            content: live.content.into(),
            approved_on: live.approved_on,
            approved_by: live.approved_by,
            distributed_on: live.distributed_on,
            details: live.details,
            version: live.version,
            created_at: live.created_at,
            updated_at: live.updated_at,
        }
    }
}

impl From<Minutes> for live::Minutes {
    fn from(released: Minutes) -> Self {
        Self {
            id: released.id,
            sitting_id: released.sitting_id,
            revision: released.revision,
            status: released.status,
            content: released.content.into(),
            approved_on: released.approved_on,
            approved_by: released.approved_by,
            distributed_on: released.distributed_on,
            details: released.details,
            version: released.version,
            created_at: released.created_at,
            updated_at: released.updated_at,
        }
    }
}

impl From<live::MinutesContent> for MinutesContent {
    fn from(live: live::MinutesContent) -> Self {
        Self {
            chair: live.chair,
            present: live.present,
            apologies: live.apologies,
            opening: live.opening,
            items: live.items.into_iter().map(Into::into).collect(),
            closing: live.closing,
        }
    }
}

impl From<MinutesContent> for live::MinutesContent {
    fn from(released: MinutesContent) -> Self {
        Self {
            chair: released.chair,
            present: released.present,
            apologies: released.apologies,
            opening: released.opening,
            items: released.items.into_iter().map(Into::into).collect(),
            closing: released.closing,
            is_approved_by_successor: false,
        }
    }
}

impl From<live::MinutesItem> for MinutesItem {
    fn from(live: live::MinutesItem) -> Self {
        Self {
            number: live.number,
            chair: live.chair,
            booking_id: live.booking_id,
            case_id: live.case_id,
            reference: live.reference,
            child_name: live.child_name,
            request_type: live.request_type,
            starts_at: live.starts_at,
            interests: live.interests,
            discussion: live.discussion,
            decision: live.decision,
            recommendation: live.recommendation,
            postponed: live.postponed,
            privileged: live.privileged,
        }
    }
}

impl From<MinutesItem> for live::MinutesItem {
    fn from(released: MinutesItem) -> Self {
        Self {
            number: released.number,
            chair: released.chair,
            booking_id: released.booking_id,
            case_id: released.case_id,
            reference: released.reference,
            child_name: released.child_name,
            request_type: released.request_type,
            starts_at: released.starts_at,
            interests: released.interests,
            discussion: released.discussion,
            decision: released.decision,
            recommendation: released.recommendation,
            postponed: released.postponed,
            privileged: released.privileged,
            about: None,
            discussed_with: None,
            earlier_wordings: Vec::new(),
        }
    }
}
