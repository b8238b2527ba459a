//! Sends the messages that are due.
//!
//! Each poll computes the due messages from the records, so a crash or a long outage loses none and sends none that is out
//! of date. The webhook queue provides the retries, the list of deliveries, and the claim that lets only one server send at
//! a time.

use std::collections::{HashMap, HashSet};
use std::pin::pin;
use std::time::Duration;

use chrono::TimeDelta;
use permanence_core::CouncilCode;
use permanence_panel::mail::{self, Message};
use permanence_service::{Caller, CouncilContext, LastSuccess, ServiceError, Services};
use permanence_store::clock::Clock;
use permanence_store::ids::{AuditEventId, ServerId};
use permanence_store::{StoreError, Tx};

use super::Mailer;
use super::mime::id_of;
use super::smtp::{Blame, Failure};
use crate::webhooks::queue::{attempted, claim, pause};
use crate::webhooks::record::{Delivery, DeliveryStatus, WebhookState, mail_webhook};
use crate::webhooks::sender::Outcome;
use crate::webhooks::store::{
    webhook_create_mail_in_txn, webhook_state_in_txn, webhook_state_update_in_txn,
};
use crate::webhooks::store_deliveries::{
    delivery_list, delivery_list_of_mail, delivery_put_in_txn,
};

const LOG_TARGET: &str = "permanence_api::events::mail";

/// How long a claim on the mail queue lasts. After a crash, no other server sends for this long.
const CLAIM_LASTS: TimeDelta = TimeDelta::seconds(15);

/// Time between two renewals of the claim while the mail server is slow.
const RENEW_EVERY: Duration = Duration::from_secs(5);

/// Time between two attempts to get a claim that another server has.
const ASK_EVERY: Duration = Duration::from_millis(200);

/// For this long after it accepted a message, the mail server is assumed to be set up correctly.
const WORKS_FOR: TimeDelta = TimeDelta::days(30);

/// What became of the messages of a council.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MailTotals {
    pub accepted: usize,
    /// Messages that became a task for the administrator.
    pub refused: usize,
    /// Messages that are tried again later.
    pub waiting: usize,
    /// Why the mail server cannot be used, as in the list of deliveries.
    pub outage: Option<&'static str>,
}

/// Sends messages for as long as the server runs.
pub async fn send_forever(services: Services) {
    loop {
        tokio::time::sleep(Duration::from_secs(services.mail.look_every_seconds)).await;
        let (services, mut all) = (services.latest(), true);
        for council in services.councils.iter() {
            match round(&services, council.code(), false).await {
                Ok(sent) => all &= sent.outage.is_none(),
                Err(cause) => {
                    all = false;
                    tracing::warn!(target: LOG_TARGET, council = %council.code(), error = &cause as &dyn std::error::Error, "mail has to wait");
                }
            }
        }
        if all {
            LastSuccess::now(&services.last_success.mail);
        }
    }
}

/// Sends what is due now, without the pause after an outage. If another server is sending, it waits for that first.
pub async fn send_due(
    services: &Services,
    council: &CouncilCode,
) -> Result<MailTotals, ServiceError> {
    match services.mail.is_on() {
        true => round(services, council, true).await,
        false => Ok(MailTotals::default()),
    }
}

async fn round(
    services: &Services,
    council: &CouncilCode,
    ignores_pause: bool,
) -> Result<MailTotals, ServiceError> {
    let mut mailer =
        Mailer::new(&services.mail).map_err(|cause| StoreError::unavailable(cause.to_string()))?;
    let context = services.context(Caller { operation: "sendMail", ..Caller::of_jobs(council) })?;
    let round = Round { context, server: ServerId::generate() };
    let create = services.work(&round.context.caller).write(async move |unit| {
        Ok(webhook_create_mail_in_txn(unit.tx, unit.council, unit.now).await?)
    });
    create.await?;
    let mut state = loop {
        match round.claim().await? {
            Some(state) => break state,
            None => tokio::time::sleep(ASK_EVERY).await,
        }
    };
    if !ignores_pause && state.paused_until.is_some_and(|until| until > Clock::System.now()) {
        round.release(state).await?;
        return Ok(MailTotals { outage: Some("not_reached"), ..MailTotals::default() });
    }
    let sent = round.send_all(&mut mailer).await;
    if let Ok(sent) = &sent {
        state.failures = if sent.outage.is_some() { state.failures + 1 } else { 0 };
        state.paused_until = pause(state.failures, None).map(|pause| Clock::System.now() + pause);
    }
    round.release(state).await?;
    sent
}

/// One pass over the due messages of one council.
struct Round {
    context: CouncilContext,
    server: ServerId,
}

impl Round {
    /// Takes or renews the claim; `None` if another server has it.
    async fn claim(&self) -> Result<Option<WebhookState>, ServiceError> {
        let CouncilContext { services, caller, .. } = &self.context;
        claim(services, &caller.council, mail_webhook(), self.server, CLAIM_LASTS).await
    }

    async fn release(&self, state: WebhookState) -> Result<(), ServiceError> {
        let (council, server) = (self.context.caller.council.clone(), self.server);
        let work = async move |tx: &mut Tx| {
            if webhook_state_in_txn(tx, &council, mail_webhook(), server).await?.is_some() {
                let free = WebhookState { claim: None, ..state };
                webhook_state_update_in_txn(tx, &council, mail_webhook(), free).await?;
            }
            Ok::<_, StoreError>(())
        };
        Ok(self.context.services.store.write(work).await?)
    }

    async fn send_all(&self, mailer: &mut Mailer) -> Result<MailTotals, ServiceError> {
        let due = mail::due(&self.context, &mailer.sender()).await?;
        let (mut sent, mut is_down) = (MailTotals::default(), false);
        // Finding the due messages can take longer than a claim lasts, so it is renewed.
        if self.claim().await?.is_none() {
            return Ok(sent);
        }
        let mut unclear = Vec::new();
        for (message, delivery) in due.iter().zip(self.queue(&due).await?) {
            let is_early = delivery.next_at.is_some_and(|next| next > Clock::System.now());
            let status = match delivery.status {
                DeliveryStatus::Retrying if !is_early && !is_down => {
                    if self.claim().await?.is_none() {
                        // The server that has the claim now tries these again.
                        unclear.clear();
                        break;
                    }
                    let failure = match self.hand_over(mailer, message).await {
                        Err(failure) if failure.blame == Blame::AddressOrRelay => {
                            unclear.push((message, delivery, failure));
                            continue;
                        }
                        result => result.err(),
                    };
                    if let Some(it @ Failure { blame: Blame::Server | Blame::Relay, .. }) = &failure
                    {
                        (sent.outage, is_down) = (Some(it.problem), it.blame == Blame::Server);
                    }
                    self.store_attempt(delivery, failure).await?
                }
                // A delivery can already be `Delivered` if a server stopped before it recorded that in the message's task.
                status => status,
            };
            match status {
                DeliveryStatus::Delivered => {
                    mail::accepted(&self.context, message).await?;
                    sent.accepted += 1;
                }
                DeliveryStatus::Failed => {
                    mail::refused(&self.context, message).await?;
                    sent.refused += 1;
                }
                DeliveryStatus::Retrying => sent.waiting += 1,
            }
        }
        self.settle_unclear(unclear, &mut sent).await?;
        mail::outage::settle(&self.context, sent.outage.is_some(), sent.accepted).await?;
        Ok(sent)
    }

    /// Decides whether refused recipients mean wrong addresses or an outage.
    /// The addresses are blamed if the server accepted another message in this round, or has worked lately and refused only one person.
    async fn settle_unclear(
        &self,
        refusals: Vec<(&Message, Delivery, Failure)>,
        sent: &mut MailTotals,
    ) -> Result<(), ServiceError> {
        let people: HashSet<_> = refusals.iter().map(|(message, ..)| message.person_id).collect();
        let is_address = sent.accepted > 0
            || (people.len() == 1 && sent.outage.is_none() && self.has_accepted_lately().await?);
        for (message, delivery, failure) in refusals {
            if is_address {
                let is_for_good = failure.status >= Some(500);
                let blame = if is_for_good { Blame::Address } else { Blame::Message };
                match self.store_attempt(delivery, Some(Failure { blame, ..failure })).await? {
                    DeliveryStatus::Failed => {
                        mail::refused(&self.context, message).await?;
                        sent.refused += 1;
                    }
                    _ => sent.waiting += 1,
                }
            } else {
                sent.outage.get_or_insert(failure.problem);
                self.store_attempt(delivery, Some(failure)).await?;
                sent.waiting += 1;
            }
        }
        Ok(())
    }

    async fn has_accepted_lately(&self) -> Result<bool, ServiceError> {
        let last = self.context.read(async |conn, council| {
            delivery_list(conn, council, mail_webhook(), &[DeliveryStatus::Delivered], None, 1)
                .await
        });
        Ok(last.await?.iter().any(|it| it.updated_at > Clock::System.now() - WORKS_FOR))
    }

    /// Returns a delivery for each due message, creating it if needed, and ends the waiting deliveries whose message has stopped being due.
    async fn queue(&self, due: &[Message]) -> Result<Vec<Delivery>, ServiceError> {
        let now = Clock::System.now();
        let fresh = |message: &Message| {
            let id = id_of(&self.context.caller.council, message);
            let new =
                Delivery::new(mail_webhook(), id, format!("permanence.mail.{}", message.code), now);
            Delivery { person_id: Some(message.person_id), next_at: Some(now), ..new }
        };
        let wanted: Vec<Delivery> = due.iter().map(fresh).collect();
        let queued = self.context.work().write(async move |unit| {
            let ids: Vec<AuditEventId> = wanted.iter().map(|new| new.event_id).collect();
            let known = delivery_list_of_mail(unit.tx, unit.council, &ids).await?;
            let mut known: HashMap<_, _> =
                known.into_iter().map(|old| (old.event_id, old)).collect();
            let mut queued = Vec::new();
            for new in wanted {
                match known.remove(&new.event_id) {
                    Some(old) if old.status != DeliveryStatus::Failed => queued.push(old),
                    old => {
                        let new = Delivery { id: old.map_or(new.id, |old| old.id), ..new };
                        delivery_put_in_txn(unit.tx, unit.council, &new).await?;
                        queued.push(new);
                    }
                }
            }
            for old in known.into_values() {
                let ended = Delivery { updated_at: now, ..old.withheld() };
                delivery_put_in_txn(unit.tx, unit.council, &ended).await?;
            }
            Ok(queued)
        });
        queued.await
    }

    /// Sends a message, and keeps the claim for as long as that takes.
    async fn hand_over(&self, mailer: &mut Mailer, message: &Message) -> Result<(), Failure> {
        let CouncilContext { services, caller, .. } = &self.context;
        let mut sending = pin!(mailer.send(&caller.council, message, services.now()));
        loop {
            match tokio::time::timeout(RENEW_EVERY, &mut sending).await {
                Ok(result) => return result,
                // The message is on its way, so its result counts even if the claim is lost.
                Err(_) => drop(self.claim().await),
            }
        }
    }

    /// Stores the result of an attempt, and returns the new status.
    async fn store_attempt(
        &self,
        delivery: Delivery,
        failure: Option<Failure>,
    ) -> Result<DeliveryStatus, ServiceError> {
        let now = Clock::System.now();
        let schedule = &self.context.services.webhooks.retry_after_seconds;
        let delivery = match failure {
            None => {
                let accepted = Outcome { status: Some(250), ..Outcome::default() };
                attempted(delivery, &accepted, schedule, now)
            }
            Some(Failure { blame, problem, status, detail }) => {
                tracing::warn!(target: LOG_TARGET, council = %self.context.caller.council, delivery = %delivery.id, problem, detail, "mail not sent");
                let outcome = Outcome { status, problem: Some(problem), retry_after: None };
                match blame {
                    Blame::Address => attempted(delivery, &outcome, &[], now),
                    Blame::Message => attempted(delivery, &outcome, schedule, now),
                    // An outage uses up no attempt, however long it lasts.
                    Blame::Server | Blame::Relay | Blame::AddressOrRelay => Delivery {
                        response_status: status.map(i64::from),
                        problem: Some(problem.to_owned()),
                        updated_at: now,
                        ..delivery
                    },
                }
            }
        };
        let kept = self.context.work().write(async move |unit| {
            delivery_put_in_txn(unit.tx, unit.council, &delivery).await?;
            Ok(delivery.status)
        });
        kept.await
    }
}
