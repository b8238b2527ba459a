//! The delivery queue that webhooks and mail share: the claim that lets only one server send, the pause after failures, and the schedule of retries.

use chrono::{DateTime, TimeDelta, Utc};
use permanence_core::CouncilCode;
use permanence_service::{ServiceError, Services};
use permanence_store::Tx;
use permanence_store::clock::Clock;
use permanence_store::ids::{ServerId, WebhookId};

use super::record::{Delivery, DeliveryStatus, WebhookState};
use super::sender::Outcome;
use super::store::{webhook_claim_in_txn, webhook_state_in_txn};

/// The longest pause after failed attempts, in seconds. It begins with one second and doubles.
const MAX_PAUSE: i64 = 300;

/// Takes or renews a claim, and returns the state; `None` if another server has the claim.
pub(crate) async fn claim(
    services: &Services,
    council: &CouncilCode,
    id: WebhookId,
    server: ServerId,
    lasts: TimeDelta,
) -> Result<Option<WebhookState>, ServiceError> {
    let (now, council) = (Clock::System.now(), council.clone());
    let work = async move |tx: &mut Tx| {
        if !webhook_claim_in_txn(tx, &council, id, server, now, now + lasts).await? {
            return Ok(None);
        }
        webhook_state_in_txn(tx, &council, id, server).await
    };
    Ok(services.store.write(work).await?)
}

/// The pause after a number of failed attempts in a row.
pub fn pause(failures: i64, retry_after: Option<u32>) -> Option<TimeDelta> {
    let doublings = u32::try_from(failures.checked_sub(1).filter(|count| *count >= 0)?).ok()?;
    let doubled = 1_i64.checked_shl(doublings.min(30)).unwrap_or(MAX_PAUSE).min(MAX_PAUSE);
    Some(TimeDelta::seconds(doubled.max(retry_after.map_or(0, i64::from))))
}

/// The delivery after an attempt.
pub fn attempted(
    delivery: Delivery,
    outcome: &Outcome,
    schedule: &[u32],
    now: DateTime<Utc>,
) -> Delivery {
    let attempts = delivery.attempts + 1;
    let wait = usize::try_from(delivery.attempts).ok().and_then(|index| schedule.get(index));
    let (status, next_at) = match (outcome.problem, wait) {
        (None, _) => (DeliveryStatus::Delivered, None),
        (Some(_), None) => (DeliveryStatus::Failed, None),
        (Some(_), Some(wait)) => {
            let wait = i64::from((*wait).max(outcome.retry_after.unwrap_or_default()));
            // A jitter of up to a tenth keeps deliveries that failed together from being retried together.
            let spread = wait / 10 * i64::from(delivery.id.as_uuid().as_bytes()[15]) / 255;
            (DeliveryStatus::Retrying, Some(now + TimeDelta::seconds(wait + spread)))
        }
    };
    Delivery {
        status,
        attempts,
        response_status: outcome.status.map(i64::from),
        problem: outcome.problem.map(str::to_owned),
        next_at,
        updated_at: now,
        ..delivery
    }
}
