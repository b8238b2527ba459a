//! Deliveries of webhooks and of mail. Permission: `webhooks.manage`.

use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::{Json, Listing, Operations, Page, Path, Query, Reply, Routes};
use permanence_store::ids::WebhookId;
use uuid::Uuid;

use super::record::{Delivery, DeliveryStatus, mail_webhook};
use super::routes::WebhookPath;
use super::service;

pub fn configure(routes: &mut Routes) {
    routes.add(list_webhook_deliveries).add(list_mail_deliveries).add(redeliver_webhook);
}

/// Path of a delivery.
#[dto(path)]
pub struct WebhookDeliveryPath {
    /// Id of the delivery.
    pub delivery_id: Uuid,
}

/// Filters of a list of deliveries.
#[dto(query, paged)]
pub struct ListWebhookDeliveries {
    /// Only deliveries with this status. Repeat the parameter for several.
    #[rule(items(0, 3))]
    pub status: Vec<DeliveryStatus>,
}

/// The delivery of an event to a webhook, or of an e-mail.
#[dto(from(delivery: &Delivery))]
pub struct WebhookDeliveryView {
    /// Unique id.
    pub id: Uuid,
    /// Id of the webhook.
    pub webhook_id: Uuid,
    /// Id of the event, as in the header `webhook-id`; of an e-mail, the start of its `Message-ID`. It is the same for every attempt.
    pub event_id: Uuid,
    /// Type of the event.
    #[rule(len(1, 120))]
    #[schema(example = "permanence.booking.created")]
    pub event_type: String,
    /// Id of the person who receives an e-mail; null for an event.
    pub person_id: Option<Uuid>,
    /// Position of the event in the feed; 0 for an e-mail.
    #[rule(len(1, 20))]
    #[schema(example = "4711")]
    #[value(delivery.event_seq.to_string())]
    pub sequence: String,
    /// Status of the delivery.
    pub status: DeliveryStatus,
    /// Number of attempts.
    #[schema(minimum = 0, example = 1)]
    pub attempts: i64,
    /// HTTP or SMTP status of the last response; null if there was none.
    #[schema(minimum = 100, maximum = 999, example = 204)]
    pub response_status: Option<i64>,
    /// Problem of the last attempt: `refused` by the receiver, `not_reached`, `timeout`, `address_not_allowed`, or
    /// `withheld` because its case is now hidden from the webhook.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    #[value(problem_codes(delivery).next())]
    pub problem: Option<String>,
    /// Why the receiver was `not_reached`: `dns`, `connection`, `certificate`, `tls`, `proxy` or `no_response`; for an e-mail also
    /// `sign_in` or `sender`.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    #[value(problem_codes(delivery).nth(1))]
    pub cause: Option<String>,
    /// Time of the next attempt.
    pub next_at: Option<DateTime<Utc>>,
    /// Time of the first attempt.
    pub created_at: DateTime<Utc>,
    /// Time of the last attempt.
    pub updated_at: DateTime<Utc>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["redeliverWebhook"]))]
    #[value(operations(delivery))]
    pub operations: Operations,
}

/// The code of the last problem, and then that of its cause.
fn problem_codes(delivery: &Delivery) -> impl Iterator<Item = String> {
    delivery.problem.iter().flat_map(|problem| problem.split(':')).map(str::to_owned)
}

fn operations(delivery: &Delivery) -> Operations {
    Operations::of([("redeliverWebhook", Right::WebhooksManage, delivery.can_be_repeated())])
}

/// List the deliveries of a webhook
///
/// Returns the events that were sent, latest first. Those that were delivered are kept for 30 days; events that still wait for
/// their first attempt are not listed.
///
/// With the webhook id `00000000-0000-7000-8000-000000000001` it returns the same as `listMailDeliveries`.
///
/// The cause `certificate` means that the receiver's certificate has expired, is for another name, or comes from an authority
/// that is not installed on the server. `tls` can mean that the port has no TLS. The server's log has each failure as `webhook
/// not delivered`.
#[op(get "/v1/councils/{council}/webhooks/{webhookId}/deliveries", tag = "Integration")]
async fn list_webhook_deliveries(
    who: Authz<scope::WebhooksManage>,
    path: Path<WebhookPath>,
    query: Query<ListWebhookDeliveries>,
    listing: Listing,
) -> Reply<Page<WebhookDeliveryView>> {
    deliveries(who, path.webhook_id.into(), query, listing).await
}

/// List the deliveries of mail
///
/// Returns the council's e-mails of the last 30 days and those that wait, latest first. Each has its kind in `eventType` and its
/// recipient in `personId`, but no text or address.
///
/// A message that expires while it waits is `withheld`. If a booking is removed from the agenda, its unsent notices are cancelled
/// until it is put back.
///
/// Mail for the chair goes to the chair on the attendance list, or else to the post that is to chair that sitting, or else to the
/// other chairs. If a case names no family finder or supervising social worker, mail for that post is sent only if exactly one
/// person holds it. That person gets no reminders of the case's tasks, because they could not open them.
///
/// With several servers, only one sends at a time. After a crash, the last message can arrive twice, with the same
/// `Message-ID`. After a restore, unexpired messages since the backup are sent again.
#[op(get "/v1/councils/{council}/mail-deliveries", tag = "Integration")]
async fn list_mail_deliveries(
    who: Authz<scope::WebhooksManage>,
    query: Query<ListWebhookDeliveries>,
    listing: Listing,
) -> Reply<Page<WebhookDeliveryView>> {
    deliveries(who, mail_webhook(), query, listing).await
}

async fn deliveries(
    who: Authz<scope::WebhooksManage>,
    id: WebhookId,
    query: Query<ListWebhookDeliveries>,
    listing: Listing,
) -> Reply<Page<WebhookDeliveryView>> {
    let before = listing.after(&query.0)?;
    let (caller, status) = (who.caller(), query.status.clone());
    let found =
        service::deliveries(who.services(), &caller, id, status, before, query.limit).await?;
    listing.page(found.0.iter().map(WebhookDeliveryView::from), found.1)
}

/// Deliver an event again
///
/// Sends the event to the webhook again within seconds, also if it was delivered. It has the same id. If its case has become
/// hidden from the caller who set the address of the webhook, the delivery fails with the problem `withheld`.
///
/// An e-mail can be repeated only while it is `retrying`; it is then tried at the next poll.
#[op(post "/v1/councils/{council}/webhook-deliveries/{deliveryId}/redelivery", tag = "Integration", also(409))]
async fn redeliver_webhook(
    who: Authz<scope::WebhooksManage>,
    path: Path<WebhookDeliveryPath>,
) -> Reply<Json<WebhookDeliveryView>> {
    let id = path.delivery_id.into();
    let delivery = service::redeliver(who.services(), &who.caller(), id).await?;
    Ok(Json(WebhookDeliveryView::from(&delivery)))
}
