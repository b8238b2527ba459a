//! Delivers changes to webhooks.
//!
//! A server claims a webhook, sends the changes after its position one after the other, and stores the new position with the
//! outcome of each. So nothing is lost if the server, the database or the receiver fails; at most the last change is sent twice,
//! with the same id. Each webhook has its own task, so a receiver that hangs delays only itself.

use std::cell::RefCell;
use std::collections::{HashMap, HashSet};
use std::rc::Rc;
use std::time::Duration;

use chrono::TimeDelta;
use permanence_core::CouncilCode;
use permanence_service::access::hidden_cases;
use permanence_service::access::readers::AcceptedAccess;
use permanence_service::audit::service::is_shown;
use permanence_service::{Caller, ServiceError, Services, Unit};
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::{AuditFilter, audit_head, audit_list};
use permanence_store::clock::Clock;
use permanence_store::ids::{ServerId, WebhookId};
use permanence_store::{Conn, StoreError, Tx};

use super::queue::{attempted, claim, pause};
use super::record::{Delivery, Webhook, WebhookState, WebhookStatus};
use super::sender::{Outcome, Sender};
use super::store::{
    webhook_get, webhook_list_active, webhook_progress, webhook_state_in_txn,
    webhook_state_update_in_txn, webhook_update_in_txn,
};
use super::store_deliveries::{delivery_next_due, delivery_put_in_txn};
use crate::views::EventView;

const LOG_TARGET: &str = "permanence_api::events::webhooks::worker";

/// Time between two looks for changes. A failing receiver gets at most one attempt in this time.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// Number of changes read at a time.
const EVENTS_AT_ONCE: i64 = 100;

/// Delivers changes for as long as the server runs.
pub async fn deliver_forever(services: Services) {
    let sender = Sender::new(&services.webhooks);
    let worker = Rc::new(Worker {
        services,
        sender,
        server: ServerId::generate(),
        busy: RefCell::default(),
        examined: RefCell::default(),
        unreadable: RefCell::default(),
    });
    let mut is_failing = false;
    loop {
        tokio::time::sleep(LOOK_EVERY).await;
        match worker.look().await {
            Ok(()) => is_failing = false,
            Err(cause) if !is_failing => {
                is_failing = true;
                tracing::warn!(target: LOG_TARGET, error = &cause as &dyn std::error::Error, "webhooks have to wait");
            }
            Err(_) => {}
        }
    }
}

struct Worker {
    services: Services,
    sender: Sender,
    server: ServerId,
    /// The webhooks to which this server is delivering at the moment.
    busy: RefCell<HashSet<WebhookId>>,
    /// For each webhook, the position up to which the audit log has no change for it, so that those events are not read again.
    examined: RefCell<HashMap<WebhookId, i64>>,
    /// Webhooks whose keys this server cannot decrypt, so that the log names each once.
    unreadable: RefCell<HashSet<WebhookId>>,
}

struct NextDelivery {
    event: AuditEvent,
    /// The delivery, if the event was sent before.
    delivery: Option<Delivery>,
}

impl Worker {
    /// Spawns a delivery loop for each webhook that has something to send.
    async fn look(self: &Rc<Self>) -> Result<(), ServiceError> {
        for council in self.councils_with_work().await? {
            let now = Clock::System.now();
            let read = async |conn: &mut Conn| webhook_list_active(conn, &council).await;
            let active = self.services.store.read::<_, StoreError, _>(read).await?;
            for (webhook, state) in active {
                let Some(webhook) = self.opened(&council, webhook) else { continue };
                let is_paused = state.paused_until.is_some_and(|until| until > now);
                let is_claimed =
                    state.claim.is_some_and(|(server, until)| server != self.server && until > now);
                if is_paused || is_claimed || !self.busy.borrow_mut().insert(webhook.id) {
                    continue;
                }
                let (worker, council) = (Rc::clone(self), council.clone());
                actix_web::rt::spawn(async move {
                    let id = webhook.id;
                    if let Err(cause) = worker.work(&council, webhook, state).await {
                        tracing::warn!(target: LOG_TARGET, webhook = %id, error = &cause as &dyn std::error::Error, "deliveries interrupted; will go on");
                    }
                    worker.busy.borrow_mut().remove(&id);
                });
            }
        }
        Ok(())
    }

    /// Decrypts a webhook's signing keys. That fails if another server has encrypted them with a key that this one lacks.
    fn opened(&self, council: &CouncilCode, stored: Webhook) -> Option<Webhook> {
        let id = stored.id;
        let opened = stored.opened(&self.services.secrets, council).ok();
        if opened.is_none() && self.unreadable.borrow_mut().insert(id) {
            tracing::error!(target: LOG_TARGET, webhook = %id, "this server cannot sign for the webhook; give all servers the same `secrets.key_file`, and restart");
        }
        opened
    }

    /// The councils of this server with a webhook that has a new event to examine or a delivery to repeat.
    async fn councils_with_work(&self) -> Result<HashSet<CouncilCode>, ServiceError> {
        let read = async |conn: &mut Conn| webhook_progress(conn, Clock::System.now()).await;
        let all = self.services.store.read::<_, StoreError, _>(read).await?;
        let (councils, examined) = (self.services.latest().councils, self.examined.borrow());
        let with_work = all.iter().filter(|webhook| {
            webhook.repeats
                || webhook.head
                    > webhook.position.max(examined.get(&webhook.id).copied().unwrap_or_default())
        });
        Ok(with_work.filter_map(|it| Some(councils.get(&it.council)?.code().clone())).collect())
    }

    /// Sends a webhook's pending changes, until there are no more or an attempt fails.
    async fn work(
        &self,
        council: &CouncilCode,
        webhook: Webhook,
        mut state: WebhookState,
    ) -> Result<(), ServiceError> {
        let mut is_claimed = false;
        while let Some(next) = self.next(council, &webhook, state.position).await? {
            if !is_claimed {
                match claim(&self.services, council, webhook.id, self.server, self.claim_lasts())
                    .await?
                {
                    // If the position has moved, another server has sent this change in the meantime.
                    Some(current) if current.position == state.position => is_claimed = true,
                    _ => return Ok(()),
                }
            }
            let now = Clock::System.now();
            let id = next.event.id.to_string();
            let view = EventView::new(council, next.event.clone());
            let body = serde_json::to_string(&view).map_err(StoreError::from)?;
            let outcome = self.sender.send(&webhook, &id, body, now).await;
            let delivery = next.delivery.unwrap_or_else(|| Delivery {
                event_seq: next.event.seq,
                ..Delivery::new(webhook.id, next.event.id, view.event_type, now)
            });
            match self.store_attempt(council, &webhook, delivery, &outcome).await? {
                Some(kept) if kept.paused_until.is_none() => state = kept,
                _ => return Ok(()),
            }
        }
        if is_claimed {
            self.release(council, webhook.id).await?;
        }
        Ok(())
    }

    /// The delivery that is to be repeated now, or the next change.
    async fn next(
        &self,
        council: &CouncilCode,
        webhook: &Webhook,
        position: i64,
    ) -> Result<Option<NextDelivery>, ServiceError> {
        let now = Clock::System.now();
        let examined = self.examined.borrow().get(&webhook.id).copied().unwrap_or_default();
        let read = async |conn: &mut Conn| {
            let due = delivery_next_due(conn, council, webhook.id, now).await?;
            let head = audit_head(conn, council).await?;
            Ok::<_, StoreError>((due, head.map_or(0, |head| head.seq)))
        };
        let (due, head) = self.services.store.read(read).await?;
        if let Some(delivery) = due {
            let event = self.changes_after(council, delivery.event_seq - 1, 1).await?.pop();
            let hidden = hidden_cases(
                &self.services,
                council,
                &webhook.created_by,
                AcceptedAccess::OF_SYSTEM,
            )
            .await?;
            if event.as_ref().is_none_or(|event| is_shown(event, &hidden)) {
                return Ok(event.map(|event| NextDelivery { event, delivery: Some(delivery) }));
            }
            // The event's case has become hidden from the webhook's owner, so the delivery is not repeated.
            let (council, ended) = (council.clone(), delivery.withheld());
            let end = async move |tx: &mut Tx| delivery_put_in_txn(tx, &council, &ended).await;
            self.services.store.write(end).await?;
        }
        let mut after = position.max(examined);
        while after < head {
            let events = self.changes_after(council, after, EVENTS_AT_ONCE).await?;
            let is_last = i64::try_from(events.len()).is_ok_and(|count| count < EVENTS_AT_ONCE);
            let last = events.last().map(|event| event.seq);
            // The hidden cases are read after the events, so that a restriction among those events already applies.
            let hidden = hidden_cases(
                &self.services,
                council,
                &webhook.created_by,
                AcceptedAccess::OF_SYSTEM,
            )
            .await?;
            let wanted = |event: &AuditEvent| {
                let kinds = &webhook.record_kinds;
                is_shown(event, &hidden)
                    && (kinds.is_empty() || kinds.contains(&event.subject_kind))
            };
            if let Some(event) = events.into_iter().find(wanted) {
                return Ok(Some(NextDelivery { event, delivery: None }));
            }
            after = if is_last { head } else { last.unwrap_or(head) };
        }
        self.examined.borrow_mut().insert(webhook.id, after);
        Ok(None)
    }

    async fn changes_after(
        &self,
        council: &CouncilCode,
        after: i64,
        limit: i64,
    ) -> Result<Vec<AuditEvent>, ServiceError> {
        let (council, filter) =
            (council.clone(), AuditFilter { changes_only: true, ..AuditFilter::default() });
        let read = async move |conn: &mut Conn| {
            audit_list(conn, &council, &filter, Some(after), false, limit).await
        };
        Ok(self.services.store.list(read).await?)
    }

    /// Time for which a claim is valid. Each attempt renews it.
    fn claim_lasts(&self) -> TimeDelta {
        let seconds = self.services.webhooks.timeout_seconds.saturating_mul(2).min(3_600);
        TimeDelta::seconds(i64::try_from(seconds).unwrap_or(60))
    }

    async fn release(&self, council: &CouncilCode, id: WebhookId) -> Result<(), ServiceError> {
        let (council, server) = (council.clone(), self.server);
        let work = async move |tx: &mut Tx| {
            if let Some(state) = webhook_state_in_txn(tx, &council, id, server).await? {
                let free = WebhookState { claim: None, ..state };
                webhook_state_update_in_txn(tx, &council, id, free).await?;
            }
            Ok::<_, StoreError>(())
        };
        Ok(self.services.store.write(work).await?)
    }

    /// Stores the outcome of an attempt and the new position. Returns the new state; `None` if the webhook was removed, changed
    /// or taken over by another server.
    async fn store_attempt(
        &self,
        council: &CouncilCode,
        webhook: &Webhook,
        delivery: Delivery,
        outcome: &Outcome,
    ) -> Result<Option<WebhookState>, ServiceError> {
        let now = Clock::System.now();
        let delivery =
            attempted(delivery, outcome, &self.services.webhooks.retry_after_seconds, now);
        let (server, webhook, outcome) = (self.server, webhook.clone(), outcome.clone());
        let until = now + self.claim_lasts();
        // Deliveries follow the real time; a change of the webhook itself is dated like every other change.
        let caller = Caller { operation: "deliverWebhooks", ..Caller::of_jobs(council) };
        let work = async move |unit: &mut Unit<'_>| {
            let Some(before) =
                webhook_state_in_txn(unit.tx, unit.council, webhook.id, server).await?
            else {
                return Ok(None);
            };
            let failures = if outcome.problem.is_some() { before.failures + 1 } else { 0 };
            let state = WebhookState {
                position: before.position.max(delivery.event_seq),
                failures,
                paused_until: pause(failures, outcome.retry_after).map(|pause| now + pause),
                claim: (failures == 0).then_some((server, until)),
            };
            webhook_state_update_in_txn(unit.tx, unit.council, webhook.id, state).await?;
            delivery_put_in_txn(unit.tx, unit.council, &delivery).await?;
            let current = webhook_get(unit.tx, unit.council, webhook.id).await?;
            if outcome.status == Some(GONE)
                && let Some(current) = current.clone()
            {
                let reason = "The receiver answered 410 Gone.";
                let disabled = Webhook {
                    status: WebhookStatus::Disabled,
                    status_reason: Some(reason.to_owned()),
                    updated_at: unit.now,
                    ..current
                };
                if let Some(kept) = webhook_update_in_txn(unit.tx, unit.council, disabled).await? {
                    unit.audit(&kept, Some(reason.to_owned()))?;
                }
                return Ok(None);
            }
            let is_unchanged = current.is_some_and(|current| current.version == webhook.version);
            Ok::<_, ServiceError>(is_unchanged.then_some(state))
        };
        self.services.work(&caller).write(work).await
    }
}

/// The HTTP status with which a receiver asks for the webhook to be disabled.
const GONE: u16 = 410;
