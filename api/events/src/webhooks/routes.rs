//! Webhooks. Permission: `webhooks.manage`.

use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::clearing::Members;
use permanence_http::outcome::{admits, once};
use permanence_http::{
    Changes, Clearable, Created, ETag, Idempotency, IfMatch, Json, Listing, NoContent, Operations,
    Page, Patch, Path, PublicAddress, Query, RemovalCondition, Reply, Routes, Tagged, given,
};
use permanence_service::audit::kinds::in_feed;
use uuid::Uuid;

use super::record::{PLAIN_JSON, Webhook, WebhookStatus};
use super::service;
use super::service::{NewWebhook, WebhookChanges};
use crate::kinds::nearest;

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_webhooks)
        .add(create_webhook)
        .add(get_webhook)
        .add(update_webhook)
        .add(remove_webhook)
        .add(rotate_webhook_secret);
}

/// Path of a webhook.
#[dto(path)]
pub struct WebhookPath {
    /// Id of the webhook.
    pub webhook_id: Uuid,
}

/// Paging of the list of webhooks.
#[dto(query, paged)]
pub struct ListWebhooks {}

/// A new webhook.
#[dto(input)]
pub struct WebhookCreate {
    /// Address that receives each change, as an `https://` URL.
    #[rule(len(1, 2000))]
    #[schema(format = "uri", example = "https://systems.example.org/permanence")]
    pub url: String,
    /// What it is for.
    #[rule(len(1, 200))]
    #[schema(example = "Updates the case system.")]
    pub description: Option<String>,
    /// Types of records whose changes it receives, as in `recordKind` of events. Default: all. An unknown one is accepted
    /// with a warning.
    #[serde(default)]
    #[rule(items(0, 50))]
    #[schema(example = json!(["booking", "decision"]))]
    pub record_kinds: Vec<String>,
    /// It receives the changes after this `sequence`; with 0 all that there ever were. Default: only changes from now on.
    #[rule(range(0, 9_007_199_254_740_991_i64))]
    #[schema(example = json!(null))]
    pub since: Option<i64>,
    /// Whether it is the trigger of a flow in Power Automate. `Location` is then a whole URL, and `#json` is added to `url`:
    /// deliveries to an address with this ending have the media type `application/json`.
    #[serde(default)]
    #[schema(example = false)]
    pub power_platform: bool,
}

/// Changes to a webhook.
#[dto(input)]
pub struct WebhookUpdate {
    /// Address that receives each change.
    #[rule(len(1, 2000))]
    #[serde(default, deserialize_with = "given")]
    #[schema(format = "uri", example = "https://systems.example.org/permanence", value_type = String, required = false)]
    pub url: Option<String>,
    /// What it is for.
    #[rule(len(1, 200))]
    #[schema(example = "Updates the case system.")]
    pub description: Patch<String>,
    /// Types of records whose changes it receives.
    #[rule(items(0, 50))]
    #[schema(example = json!(["booking", "decision"]))]
    pub record_kinds: Option<Vec<String>>,
    /// Status. A webhook that is active again goes on where it stopped.
    pub status: Option<WebhookStatus>,
    /// Names of the fields to clear: `description`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
}

impl Clearable for WebhookUpdate {
    const MEMBERS: Members = Members { clearable: &["/description"], ..Members::NONE };
}

/// A webhook.
#[dto(from(webhook: &Webhook))]
pub struct WebhookView {
    /// Unique id.
    pub id: Uuid,
    /// Address that receives each change.
    #[rule(len(1, 2005))]
    #[schema(format = "uri", example = "https://systems.example.org/permanence")]
    pub url: String,
    /// What it is for.
    #[rule(len(1, 200))]
    #[schema(example = "Updates the case system.")]
    pub description: Option<String>,
    /// Types of records whose changes it receives; all if empty.
    #[rule(items(0, 50))]
    #[schema(example = json!(["booking", "decision"]))]
    pub record_kinds: Vec<String>,
    /// One for each entry of `recordKinds` that no event has.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    #[value(warnings(&webhook.record_kinds))]
    pub warnings: Vec<WebhookWarning>,
    /// Status of the webhook.
    pub status: WebhookStatus,
    /// Why the server disabled it.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub status_reason: Option<String>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateWebhook"]))]
    #[value(operations())]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the webhook.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(webhook.version).into())]
    pub etag: String,
}

/// A setting of a webhook that has no effect.
#[dto]
pub struct WebhookWarning {
    /// Stable code.
    #[rule(len(1, 80))]
    #[schema(example = "unknown_record_kind")]
    pub code: String,
    /// JSON pointer to the setting.
    #[rule(len(1, 80))]
    #[schema(example = "/recordKinds/0")]
    pub pointer: String,
    /// Explanation, with the nearest kind if there is one.
    #[rule(len(1, 200))]
    #[schema(example = "No event has this kind. Did you mean `decision`?")]
    pub message: String,
}

fn warnings(record_kinds: &[String]) -> Vec<WebhookWarning> {
    let warning = |(index, name): (usize, &String)| WebhookWarning {
        code: "unknown_record_kind".to_owned(),
        pointer: format!("/recordKinds/{index}"),
        message: match nearest(name) {
            Some(meant) => format!("No event has this kind. Did you mean `{meant}`?"),
            None => {
                "No event has this kind. The API description lists the kinds under `recordKind`."
                    .to_owned()
            }
        },
    };
    let named = record_kinds.iter().enumerate();
    named.filter(|(_, name)| in_feed().all(|(kind, _)| kind != *name)).map(warning).collect()
}

/// A webhook with the key that signs its deliveries. The key is returned only here.
#[dto]
pub struct WebhookSecretView {
    /// Id of the webhook.
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// The webhook.
    pub webhook: WebhookView,
    /// Key to verify the signatures, as in Standard Webhooks.
    #[rule(len(1, 100))]
    #[schema(example = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")]
    pub signing_key: String,
}

fn operations() -> Operations {
    Operations::of([
        ("updateWebhook", Right::WebhooksManage, true),
        ("rotateWebhookSecret", Right::WebhooksManage, true),
        ("removeWebhook", Right::WebhooksManage, true),
    ])
}

impl From<&Webhook> for WebhookSecretView {
    fn from(webhook: &Webhook) -> Self {
        let (signing_key, webhook) = (webhook.secret.0.clone(), WebhookView::from(webhook));
        Self { id: webhook.id, etag: webhook.etag.clone(), webhook, signing_key }
    }
}

/// List webhooks
///
/// Returns the addresses that receive the council's changes, oldest first.
#[op(get "/v1/councils/{council}/webhooks", tag = "Integration")]
async fn list_webhooks(
    who: Authz<scope::WebhooksManage>,
    query: Query<ListWebhooks>,
    listing: Listing,
) -> Reply<Page<WebhookView>> {
    let after = listing.after(&query.0)?;
    let (found, next) = service::list(who.services(), &who.caller(), after, query.limit).await?;
    listing.page(found.iter().map(WebhookView::from), next)
}

/// Create a webhook
///
/// Each change to the council's records is sent to the address, as the same CloudEvent that `listEvents` returns: ids and types,
/// no content. Deliveries are signed as in Standard Webhooks; `signingKey` is the key, and is returned only once. A delivery
/// that fails is repeated for several days.
///
/// The webhook has the access of the caller who last set its address. A redirect counts as a failed delivery. If the receiver
/// answers 410, the webhook is disabled until you resume it with `updateWebhook`. The server respects the receiver's
/// `Retry-After`. A failing address gets at most one attempt a second, and later one in five minutes.
#[op(post "/v1/councils/{council}/webhooks", tag = "Integration")]
async fn create_webhook(
    who: Authz<scope::WebhooksManage>,
    key: Idempotency,
    address: PublicAddress,
    body: Json<WebhookCreate>,
) -> Reply<Created<WebhookSecretView>> {
    let caller = who.caller();
    let council = caller.council.clone();
    let WebhookCreate { url, description, record_kinds, since, power_platform } = body.0;
    let url = if power_platform { url + PLAIN_JSON } else { url };
    let answer = move |webhook: &Webhook| {
        let location = format!("/v1/councils/{council}/webhooks/{}", webhook.id);
        let location = if power_platform { address.of(&location) } else { location };
        Ok(Created::new(WebhookSecretView::from(webhook), location, webhook.version))
    };
    let new = NewWebhook { url, description, record_kinds, since };
    let (once, created) = once(&key, &caller, answer);
    created(service::create(who.services(), &caller, new, once).await?)
}

/// Get a webhook
///
/// Returns the current state of the webhook, with its version as `ETag`.
#[op(get "/v1/councils/{council}/webhooks/{webhookId}", tag = "Integration")]
async fn get_webhook(
    who: Authz<scope::WebhooksManage>,
    path: Path<WebhookPath>,
) -> Reply<Tagged<WebhookView>> {
    let webhook = service::get(who.services(), &who.caller(), path.webhook_id.into()).await?;
    Ok(Tagged::new(WebhookView::from(&webhook), webhook.version))
}

/// Update a webhook
///
/// Applies a JSON merge patch: absent fields keep their value, null clears a field. While a webhook is disabled, changes are
/// kept for it.
#[op(patch "/v1/councils/{council}/webhooks/{webhookId}", tag = "Integration")]
async fn update_webhook(
    who: Authz<scope::WebhooksManage>,
    path: Path<WebhookPath>,
    version: IfMatch,
    body: Changes<WebhookUpdate>,
) -> Reply<Tagged<WebhookView>> {
    let (caller, id) = (who.caller(), path.webhook_id.into());
    let WebhookUpdate { url, description, record_kinds, status, .. } = body.0;
    let changes =
        WebhookChanges { url, description: description.into_change(), record_kinds, status };
    let webhook = service::update(who.services(), &caller, id, admits(version), changes).await?;
    Ok(Tagged::new(WebhookView::from(&webhook), webhook.version))
}

/// Remove a webhook
///
/// Nothing more is sent to the address, and the list of its deliveries is deleted.
#[op(delete "/v1/councils/{council}/webhooks/{webhookId}", tag = "Integration")]
async fn remove_webhook(
    who: Authz<scope::WebhooksManage>,
    path: Path<WebhookPath>,
    version: RemovalCondition,
) -> Reply<NoContent> {
    let (caller, id) = (who.caller(), path.webhook_id.into());
    service::remove(who.services(), &caller, id, admits(version.0)).await?;
    Ok(NoContent)
}

/// Replace the key of a webhook
///
/// Returns a new `signingKey`. For 24 hours each delivery has two signatures, also one with the former key, so that the receiver
/// can change the key in the meantime.
#[op(post "/v1/councils/{council}/webhooks/{webhookId}/secret-rotation", tag = "Integration")]
async fn rotate_webhook_secret(
    who: Authz<scope::WebhooksManage>,
    path: Path<WebhookPath>,
    version: IfMatch,
) -> Reply<Tagged<WebhookSecretView>> {
    let (caller, id) = (who.caller(), path.webhook_id.into());
    let webhook = service::rotate(who.services(), &caller, id, admits(version)).await?;
    Ok(Tagged::new(WebhookSecretView::from(&webhook), webhook.version))
}
