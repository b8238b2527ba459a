//! Stores the deliveries of webhooks, in the table `webhook_deliveries`.
//!
//! A delivery is stored at the first attempt. Events that have not been attempted yet are read from the audit trail.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{AuditEventId, WebhookDeliveryId, WebhookId};
use permanence_store::schema::webhook_deliveries;
use permanence_store::{
    Conn, Filters as _, Moment, Prepared, Row as _, StoreError, Tx, code_fields, load, on, row,
};

use super::record::{Delivery, DeliveryStatus, mail_webhook};

row! {
    Delivery in webhook_deliveries {
        key { id }
        fields {
            webhook_id, event_seq, event_id, event_type, status, attempts, response_status, problem,
            next_at, created_at, updated_at, person_id,
        }
    }
    get delivery_get(WebhookDeliveryId);
}

code_fields!(DeliveryStatus);

pub async fn delivery_put_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    delivery: &Delivery,
) -> Result<(), StoreError> {
    let stored = webhook_deliveries::table.find((council.as_str(), delivery.id));
    let replaced =
        on!(tx, execute(Prepared(diesel::update(stored).set(Delivery::changes(delivery)?))))?;
    if replaced == 0 {
        let row = Delivery::insertion(council, delivery)?;
        on!(tx, execute(Prepared(diesel::insert_into(webhook_deliveries::table).values(row))))?;
    }
    Ok(())
}

/// Returns the delivery whose next attempt was due first; `None` if none is due.
pub async fn delivery_next_due(
    conn: &mut Conn,
    council: &CouncilCode,
    webhook_id: WebhookId,
    now: DateTime<Utc>,
) -> Result<Option<Delivery>, StoreError> {
    let first = webhook_deliveries::table
        .filter(webhook_deliveries::council.eq(council.as_str()))
        .filter(webhook_deliveries::webhook_id.eq(webhook_id))
        .filter(webhook_deliveries::next_at.le(Moment::new(now)))
        .order(webhook_deliveries::next_at.asc())
        .limit(1);
    Ok(on!(conn, get_result(first.select(Delivery::as_select()))).optional()?)
}

/// Lists the deliveries of a webhook, latest first.
pub async fn delivery_list(
    conn: &mut Conn,
    council: &CouncilCode,
    webhook_id: WebhookId,
    status: &[DeliveryStatus],
    before: Option<WebhookDeliveryId>,
    limit: i64,
) -> Result<Vec<Delivery>, StoreError> {
    let status: Vec<&str> = status.iter().map(|status| status.as_str()).collect();
    load!(
        conn,
        webhook_deliveries::table
            .filter(webhook_deliveries::council.eq(council.as_str()))
            .filter(webhook_deliveries::webhook_id.eq(webhook_id))
            .order(webhook_deliveries::id.desc())
            .limit(limit)
            .select(Delivery::as_select())
            .into_boxed::<Db>()
            .filter_if(!status.is_empty(), webhook_deliveries::status.eq_any(&status))
            .filter_some(before, |id| webhook_deliveries::id.lt(id))
    )
}

/// The mail deliveries that are waiting, and those of these messages. A delivery that is both appears twice.
pub(crate) async fn delivery_list_of_mail(
    conn: &mut Conn,
    council: &CouncilCode,
    messages: &[AuditEventId],
) -> Result<Vec<Delivery>, StoreError> {
    let of_mail = || {
        webhook_deliveries::table
            .filter(webhook_deliveries::council.eq(council.as_str()))
            .filter(webhook_deliveries::webhook_id.eq(mail_webhook()))
    };
    let waiting = webhook_deliveries::next_at.is_not_null();
    let mut found: Vec<Delivery> =
        load!(conn, of_mail().filter(waiting).select(Delivery::as_select()))?;
    for ids in messages.chunks(1000) {
        let named = webhook_deliveries::event_id.eq_any(ids);
        let more: Vec<Delivery> =
            load!(conn, of_mail().filter(named).select(Delivery::as_select()))?;
        found.extend(more);
    }
    Ok(found)
}

/// Deletes the deliveries that ended before a time.
pub async fn delivery_forget_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    before: DateTime<Utc>,
) -> Result<(), StoreError> {
    let ended = webhook_deliveries::table
        .filter(webhook_deliveries::council.eq(council.as_str()))
        .filter(webhook_deliveries::next_at.is_null())
        .filter(webhook_deliveries::updated_at.lt(Moment::new(before)));
    on!(tx, execute(diesel::delete(ended)))?;
    Ok(())
}
