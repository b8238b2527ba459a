//! Changes as CloudEvents.

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use permanence_core::CouncilCode;
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::redaction::{REDACTED_BY, REDACTION};
use uuid::Uuid;

use crate::kinds;

/// A change to a record, as a CloudEvent (version 1.0, JSON format).
#[dto]
pub struct EventView {
    /// Version of CloudEvents.
    #[rule(len(1, 10))]
    #[schema(example = "1.0")]
    pub specversion: String,
    /// Unique id of the event.
    pub id: Uuid,
    /// The council, as the path of its records.
    #[rule(len(1, 100))]
    #[schema(example = "/v1/councils/anytown")]
    pub source: String,
    /// `permanence.`, the type of the record, and `.created`, `.changed` or `.removed`. After `.removed` a redaction has
    /// deleted the record: delete your copy, and for a case those of all its records.
    #[serde(rename = "type")]
    #[rule(len(1, 120))]
    #[schema(example = "permanence.booking.created")]
    pub event_type: String,
    /// Id of the record.
    #[rule(len(1, 100))]
    #[schema(example = "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11")]
    pub subject: Option<String>,
    /// Time of the change.
    pub time: DateTime<Utc>,
    /// Position in the feed. It increases with every event of the council and is never used again. Compare it as a 64-bit
    /// number, not as text.
    #[rule(len(1, 20))]
    #[schema(example = "4711")]
    pub sequence: String,
    /// What changed, without any content.
    pub data: EventData,
}

/// What a change was about.
#[dto(from(event: &AuditEvent, council: &CouncilCode))]
pub struct EventData {
    /// Operation id of this API.
    #[rule(len(1, 80))]
    #[schema(example = "createBooking")]
    pub operation: String,
    /// Type of the record.
    #[rule(len(1, 80))]
    #[schema(example = "booking")]
    #[value(event.subject_kind.clone())]
    pub record_kind: String,
    /// Id of the record.
    #[value(event.subject_id.map(Uuid::from))]
    pub record_id: Option<Uuid>,
    /// Where to read the record, or the one that contains it. Append it to the address of the API.
    #[rule(len(1, 300))]
    #[schema(
        format = "uri-reference",
        example = "/v1/councils/anytown/bookings/01980f0e-8a70-7c55-9d36-1b1f5a8f0c11"
    )]
    #[value(format!("/v1/councils/{council}{}", kinds::path(event)))]
    pub path: String,
    /// Version of the record after the change.
    #[schema(minimum = 1, example = 1)]
    #[value(event.subject_version)]
    pub record_version: Option<i64>,
    /// The case to which the record belongs.
    pub case_id: Option<Uuid>,
    /// True if this change restricted the case, false if it ended the restriction, otherwise absent. Clients without access to a
    /// restricted case get only its removals after this: hide your copy unless you can still read the case.
    #[value(event.restriction())]
    pub restricted: Option<bool>,
    /// Only in `permanence.recovery.created`: the last position that the database still had. The changes of events between that
    /// one and this one are lost.
    #[rule(len(1, 20))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "4700")]
    #[value(event.last_kept_seq().map(|seq| seq.to_string()))]
    pub last_kept_sequence: Option<String>,
}

impl EventView {
    /// The event for a change in the audit trail.
    pub(crate) fn new(council: &CouncilCode, event: AuditEvent) -> Self {
        let what = match event.subject_version {
            _ if event.operation == REDACTED_BY && event.is_removed() => "removed",
            Some(1) if event.subject_kind != REDACTION => "created",
            _ => "changed",
        };
        Self {
            specversion: "1.0".to_owned(),
            id: event.id.into(),
            source: format!("/v1/councils/{council}"),
            event_type: format!("permanence.{}.{what}", event.subject_kind),
            subject: event.subject_id.map(|id| Uuid::from(id).to_string()),
            time: event.occurred_at,
            sequence: event.seq.to_string(),
            data: EventData::new(&event, council),
        }
    }
}
