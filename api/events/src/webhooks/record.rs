//! The records of webhooks and deliveries.

use std::fmt;

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use permanence_store::ids::{AuditEventId, PersonId, ServerId, WebhookDeliveryId, WebhookId};
use serde::Serialize;
use uuid::Uuid;

/// A URL with this fragment gets its events as `application/json` instead of the CloudEvents media type.
/// The fragment itself is not sent.
pub(super) const PLAIN_JSON: &str = "#json";

/// The id of the hidden webhook under which a council's mail is queued.
/// It sorts before all other ids, and the API shows only its deliveries.
pub(crate) fn mail_webhook() -> WebhookId {
    Uuid::from_u128(0x0000_0000_0000_7000_8000_0000_0000_0001).into()
}

/// Status of a webhook.
#[dto(code)]
pub enum WebhookStatus {
    /// It receives changes.
    Active,
    /// It receives nothing. Changes are kept for it until it is active again.
    Disabled,
}

/// A key that signs deliveries. `Debug` does not print it. When read from the database, it may still be encrypted.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(pub String);

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret")
    }
}

/// An address that receives each change. The audit log stores its JSON form, without the keys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Webhook {
    pub id: WebhookId,
    pub url: String,
    pub description: Option<String>,
    /// The kinds of record whose changes the webhook receives; all if empty.
    pub record_kinds: Vec<String>,
    pub status: WebhookStatus,
    /// Why the server disabled the webhook.
    pub status_reason: Option<String>,
    #[serde(skip)]
    pub secret: Secret,
    /// The previous key, and the time until which deliveries are signed with it too.
    #[serde(skip)]
    pub former: Option<(Secret, DateTime<Utc>)>,
    /// The caller who set the URL. The webhook receives only the changes that this caller may see.
    pub created_by: String,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// The delivery progress of a webhook. It is stored apart from the webhook, because it changes with every delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WebhookState {
    /// Position in the audit trail of the last change that was sent.
    pub position: i64,
    /// Number of failed attempts since the last one that succeeded.
    pub failures: i64,
    /// Nothing is sent before this time.
    pub paused_until: Option<DateTime<Utc>>,
    /// The server that is delivering to the webhook, and when its claim expires.
    pub claim: Option<(ServerId, DateTime<Utc>)>,
}

/// Status of a delivery.
#[dto(code)]
pub enum DeliveryStatus {
    /// The receiver accepted it.
    Delivered,
    /// It failed, and will be tried again.
    Retrying,
    /// It failed too often.
    Failed,
}

/// The delivery of one change to one webhook, or of one e-mail.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Delivery {
    pub id: WebhookDeliveryId,
    pub webhook_id: WebhookId,
    /// Position of the change in the audit trail.
    pub event_seq: i64,
    /// Id of the change.
    pub event_id: AuditEventId,
    /// Type of the event, such as `permanence.booking.created`.
    pub event_type: String,
    /// The recipient of an e-mail.
    pub person_id: Option<PersonId>,
    pub status: DeliveryStatus,
    pub attempts: i64,
    /// HTTP or SMTP status of the last response.
    pub response_status: Option<i64>,
    /// Code of the last problem, and after a colon that of its cause if it has one: `not_reached:dns`.
    pub problem: Option<String>,
    /// Time of the next attempt.
    pub next_at: Option<DateTime<Utc>>,
    /// Time of the first attempt.
    pub created_at: DateTime<Utc>,
    /// Time of the last attempt.
    pub updated_at: DateTime<Utc>,
}

impl Delivery {
    /// A delivery before its first attempt.
    pub(crate) fn new(
        webhook_id: WebhookId,
        event_id: AuditEventId,
        event_type: String,
        now: DateTime<Utc>,
    ) -> Self {
        Self {
            id: WebhookDeliveryId::generate(),
            webhook_id,
            event_seq: 0,
            event_id,
            event_type,
            person_id: None,
            status: DeliveryStatus::Retrying,
            attempts: 0,
            response_status: None,
            problem: None,
            next_at: None,
            created_at: now,
            updated_at: now,
        }
    }

    /// Ends the delivery as failed, without a further attempt.
    pub(crate) fn withheld(self) -> Self {
        let problem = Some("withheld".to_owned());
        Self { status: DeliveryStatus::Failed, problem, next_at: None, ..self }
    }

    /// Whether the delivery can be sent again.
    /// The text of an e-mail is not stored, so it can be repeated only while it is still waiting.
    pub(super) fn can_be_repeated(&self) -> bool {
        self.webhook_id != mail_webhook() || self.status == DeliveryStatus::Retrying
    }
}
