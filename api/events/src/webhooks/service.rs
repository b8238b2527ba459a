//! The use cases of webhooks: registering, changing and removing them, rotating their keys, and listing and repeating their deliveries.

use chrono::TimeDelta;
use permanence_service::pages::{one_more, whole_page};
use permanence_service::{
    Admits, Caller, Creation, Idempotent, ServiceError, Services, audited, current,
};
use permanence_store::Conn;
use permanence_store::audit::audit_head;
use permanence_store::clock::Clock;
use permanence_store::ids::{WebhookDeliveryId, WebhookId};

use super::addresses::check;
use super::record::{Delivery, DeliveryStatus, Secret, Webhook, WebhookStatus, mail_webhook};
use super::store::{
    webhook_create_in_txn, webhook_get_registered, webhook_list, webhook_remove_in_txn,
};
use super::store_deliveries::{delivery_get, delivery_list, delivery_put_in_txn};

/// How long the former key signs beside the new one.
const BOTH_KEYS: TimeDelta = TimeDelta::hours(24);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewWebhook {
    pub url: String,
    pub description: Option<String>,
    /// Types of records; all if empty.
    pub record_kinds: Vec<String>,
    /// Position of the last change that the webhook does not receive. Default: the latest change.
    pub since: Option<i64>,
}

/// Changes to a webhook: `None` keeps a field.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WebhookChanges {
    pub url: Option<String>,
    pub description: Option<Option<String>>,
    pub record_kinds: Option<Vec<String>>,
    pub status: Option<WebhookStatus>,
}

fn checked(services: &Services, url: &str) -> Result<(), ServiceError> {
    check(url, &services.webhooks)
        .map(drop)
        .map_err(|(code, message)| ServiceError::invalid("/url", code, message))
}

/// Registers a webhook.
pub async fn create(
    services: &Services,
    caller: &Caller,
    new: NewWebhook,
    once: Idempotent<Webhook>,
) -> Result<Creation<Webhook>, ServiceError> {
    let work = services.work(caller);
    let checked = checked(services, &new.url);
    let webhook = Webhook {
        id: WebhookId::generate(),
        url: new.url,
        description: new.description,
        record_kinds: new.record_kinds,
        status: WebhookStatus::Active,
        status_reason: None,
        secret: Secret::generate()?,
        former: None,
        created_by: caller.actor.id.clone(),
        version: 1,
        created_at: work.now,
        updated_at: work.now,
    };
    let since = new.since;
    let secret = webhook.secret.sealed(&services.secrets, &caller.council, webhook.id)?;
    let stored = Webhook { secret, ..webhook.clone() };
    work.create(once.with_secret(&services.secrets), async move |unit| {
        checked?;
        let latest = audit_head(unit.tx, unit.council).await?.map_or(0, |head| head.seq);
        webhook_create_in_txn(unit.tx, unit.council, &stored, since.unwrap_or(latest)).await?;
        unit.audit(&webhook, None)?;
        Ok(webhook)
    })
    .await
}

pub async fn get(
    services: &Services,
    caller: &Caller,
    id: WebhookId,
) -> Result<Webhook, ServiceError> {
    let read = async |conn: &mut Conn| webhook_get_registered(conn, &caller.council, id).await;
    services.store.read(read).await?.ok_or(ServiceError::NotFound)
}

/// Lists webhooks. Also returns the cursor of the next page, if there is one.
pub async fn list(
    services: &Services,
    caller: &Caller,
    after: Option<WebhookId>,
    limit: u16,
) -> Result<(Vec<Webhook>, Option<WebhookId>), ServiceError> {
    let key = |webhook: &Webhook| webhook.id;
    let found = services.work(caller).page(limit, key, async move |conn, caller, rows| {
        webhook_list(conn, &caller.council, after, rows).await
    });
    found.await
}

/// Changes a webhook.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Invalid`] if the address is not allowed.
pub async fn update(
    services: &Services,
    caller: &Caller,
    id: WebhookId,
    admits: Admits,
    changes: WebhookChanges,
) -> Result<Webhook, ServiceError> {
    if let Some(url) = &changes.url {
        checked(services, url)?;
    }
    change(services, caller, id, admits, move |webhook| {
        webhook.url = changes.url.unwrap_or(std::mem::take(&mut webhook.url));
        webhook.description = changes.description.unwrap_or(webhook.description.take());
        webhook.record_kinds =
            changes.record_kinds.unwrap_or(std::mem::take(&mut webhook.record_kinds));
        if let Some(status) = changes.status {
            webhook.status = status;
            webhook.status_reason = None;
        }
    })
    .await
}

/// Gives a webhook a new key. The former one signs too for a day, so that the receiver can change it in the meantime.
pub async fn rotate(
    services: &Services,
    caller: &Caller,
    id: WebhookId,
    admits: Admits,
) -> Result<Webhook, ServiceError> {
    let fresh = Secret::generate()?;
    // Deliveries are signed at the real time, even if the service's clock is fixed.
    let until = Clock::System.now() + BOTH_KEYS;
    let stored = fresh.sealed(&services.secrets, &caller.council, id)?;
    let changed = change(services, caller, id, admits, move |webhook| {
        let former = std::mem::replace(&mut webhook.secret, stored);
        webhook.former = Some((former, until));
    });
    Ok(Webhook { secret: fresh, ..changed.await? })
}

async fn change(
    services: &Services,
    caller: &Caller,
    id: WebhookId,
    admits: Admits,
    edit: impl FnOnce(&mut Webhook) + Clone + Send + 'static,
) -> Result<Webhook, ServiceError> {
    let changed = services.work(caller).write(async move |unit| {
        let before = current(webhook_get_registered(unit.tx, unit.council, id).await?, &admits)?;
        let mut webhook = before.clone();
        edit(&mut webhook);
        if webhook == before {
            return Ok(before);
        }
        // Otherwise a new address would receive events with another person's access.
        if webhook.url != before.url {
            webhook.created_by.clone_from(&unit.caller.actor.id);
        }
        unit.update(webhook, None).await
    });
    changed.await
}

/// Removes a webhook with its deliveries.
pub async fn remove(
    services: &Services,
    caller: &Caller,
    id: WebhookId,
    admits: Admits,
) -> Result<(), ServiceError> {
    let removed = services.work(caller).write(async move |unit| {
        let mut webhook =
            current(webhook_get_registered(unit.tx, unit.council, id).await?, &admits)?;
        webhook_remove_in_txn(unit.tx, unit.council, id).await?;
        webhook.status = WebhookStatus::Disabled;
        webhook.version += 1;
        unit.audit(&webhook, Some("The webhook was removed.".to_owned()))
    });
    removed.await
}

/// Lists the deliveries of a webhook, latest first. Also returns the cursor of the next page, if there is one.
pub async fn deliveries(
    services: &Services,
    caller: &Caller,
    id: WebhookId,
    status: Vec<DeliveryStatus>,
    before: Option<WebhookDeliveryId>,
    limit: u16,
) -> Result<(Vec<Delivery>, Option<WebhookDeliveryId>), ServiceError> {
    let found = services.work(caller).list(async move |conn, caller| {
        if id != mail_webhook() {
            webhook_get_registered(conn, &caller.council, id)
                .await?
                .ok_or(ServiceError::NotFound)?;
        }
        let found = delivery_list(conn, &caller.council, id, &status, before, one_more(limit));
        Ok::<_, ServiceError>(found.await?)
    });
    Ok(whole_page(found.await?, limit, |delivery| delivery.id))
}

/// Sends a delivery again, as soon as the receiver can be reached.
pub async fn redeliver(
    services: &Services,
    caller: &Caller,
    id: WebhookDeliveryId,
) -> Result<Delivery, ServiceError> {
    let now = Clock::System.now();
    let again = services.work(caller).write(async move |unit| {
        let found = delivery_get(unit.tx, unit.council, id).await?;
        let mut delivery = found.ok_or(ServiceError::NotFound)?;
        if !delivery.can_be_repeated() {
            let why = "This e-mail no longer waits. A refused one is sent again when its address is corrected or its task is completed.";
            return Err(ServiceError::Conflict(why.to_owned()));
        }
        delivery.status = DeliveryStatus::Retrying;
        delivery.attempts = 0;
        delivery.next_at = Some(now);
        delivery_put_in_txn(unit.tx, unit.council, &delivery).await?;
        Ok(delivery)
    });
    again.await
}

audited!(Webhook as WEBHOOK);
