//! Stores the deliveries of webhooks, in the table `webhook_deliveries`.
//!
//! A change has a delivery once it was sent for the first time; those that wait are read from the audit trail.

use chrono::{DateTime, Utc};
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{Delivery, DeliveryStatus};
use crate::store::conn::on;
use crate::store::ids::{AuditEventId, WebhookDeliveryId, WebhookId};
use crate::store::keyed::row_by_id;
use crate::store::prepared::Prepared;
use crate::store::schema::webhook_deliveries;
use crate::store::{Conn, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = webhook_deliveries, treat_none_as_null = true, primary_key(council, id))]
struct DeliveryRow {
    council: String,
    id: WebhookDeliveryId,
    webhook_id: WebhookId,
    event_seq: i64,
    event_id: AuditEventId,
    event_type: String,
    status: String,
    attempts: i64,
    response_status: Option<i64>,
    problem: Option<String>,
    next_at: Option<Moment>,
    created_at: Moment,
    updated_at: Moment,
}

/// Inserts or replaces a delivery.
pub async fn delivery_put_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    delivery: &Delivery,
) -> Result<(), StoreError> {
    let row = DeliveryRow::of(council, delivery);
    let stored = webhook_deliveries::table.find((council.as_str(), delivery.id));
    let replaced = on!(tx, execute(Prepared(diesel::update(stored).set(&row))))?;
    if replaced == 0 {
        on!(tx, execute(Prepared(diesel::insert_into(webhook_deliveries::table).values(&row))))?;
    }
    Ok(())
}

/// Returns the delivery with this id.
pub async fn delivery_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: WebhookDeliveryId,
) -> Result<Option<Delivery>, StoreError> {
    let row = row_by_id!(conn, webhook_deliveries, DeliveryRow, council, id);
    row.map(Delivery::try_from).transpose()
}

/// Returns the delivery whose next attempt was due first; `None` if none is due.
pub async fn delivery_next_due(
    conn: &mut Conn,
    council: &CouncilCode,
    webhook_id: WebhookId,
    now: DateTime<Utc>,
) -> Result<Option<Delivery>, StoreError> {
    let row: Option<DeliveryRow> = on!(
        conn,
        get_result(
            webhook_deliveries::table
                .filter(webhook_deliveries::council.eq(council.as_str()))
                .filter(webhook_deliveries::webhook_id.eq(webhook_id))
                .filter(webhook_deliveries::next_at.le(Moment::new(now)))
                .order(webhook_deliveries::next_at.asc())
                .limit(1)
                .select(DeliveryRow::as_select())
        )
    )
    .optional()?;
    row.map(Delivery::try_from).transpose()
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
    let rows: Vec<DeliveryRow> = on!(
        conn,
        load({
            let mut query = webhook_deliveries::table
                .filter(webhook_deliveries::council.eq(council.as_str()))
                .filter(webhook_deliveries::webhook_id.eq(webhook_id))
                .order(webhook_deliveries::id.desc())
                .limit(limit)
                .select(DeliveryRow::as_select())
                .into_boxed::<Db>();
            if !status.is_empty() {
                query = query.filter(webhook_deliveries::status.eq_any(&status));
            }
            if let Some(before) = before {
                query = query.filter(webhook_deliveries::id.lt(before));
            }
            query
        })
    )?;
    rows.into_iter().map(Delivery::try_from).collect()
}

/// Deletes the deliveries that ended before a time.
pub async fn delivery_forget_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    before: DateTime<Utc>,
) -> Result<(), StoreError> {
    on!(
        tx,
        execute(diesel::delete(
            webhook_deliveries::table
                .filter(webhook_deliveries::council.eq(council.as_str()))
                .filter(webhook_deliveries::next_at.is_null())
                .filter(webhook_deliveries::updated_at.lt(Moment::new(before)))
        ))
    )?;
    Ok(())
}

impl DeliveryRow {
    fn of(council: &CouncilCode, delivery: &Delivery) -> Self {
        Self {
            council: council.to_string(),
            id: delivery.id,
            webhook_id: delivery.webhook_id,
            event_seq: delivery.event_seq,
            event_id: delivery.event_id,
            event_type: delivery.event_type.clone(),
            status: delivery.status.as_str().to_owned(),
            attempts: delivery.attempts,
            response_status: delivery.response_status,
            problem: delivery.problem.clone(),
            next_at: delivery.next_at.map(Moment::new),
            created_at: Moment::new(delivery.created_at),
            updated_at: Moment::new(delivery.updated_at),
        }
    }
}

impl TryFrom<DeliveryRow> for Delivery {
    type Error = StoreError;

    fn try_from(row: DeliveryRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            webhook_id: row.webhook_id,
            event_seq: row.event_seq,
            event_id: row.event_id,
            event_type: row.event_type,
            status: DeliveryStatus::from_code(&row.status)
                .ok_or(StoreError::Corrupt("the status of a delivery"))?,
            attempts: row.attempts,
            response_status: row.response_status,
            problem: row.problem,
            next_at: row.next_at.map(Moment::utc),
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
