//! Stores webhooks and how far each has got, in the tables `webhooks` and `webhook_states`.

use chrono::{DateTime, Utc};
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, OptionalExtension as _,
    QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{Secret, Webhook, WebhookState, WebhookStatus};
use crate::store::conn::on;
use crate::store::ids::{ServerId, WebhookId};
use crate::store::keyed::{keep_changed, page_by_id, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::{webhook_states, webhooks};
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = webhooks, treat_none_as_null = true, primary_key(council, id))]
struct WebhookRow {
    council: String,
    id: WebhookId,
    url: String,
    description: Option<String>,
    record_kinds: Document,
    status: String,
    status_reason: Option<String>,
    secret: String,
    former_secret: Option<String>,
    former_until: Option<Moment>,
    created_by: String,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = webhook_states, treat_none_as_null = true, primary_key(council, webhook_id))]
struct StateRow {
    council: String,
    webhook_id: WebhookId,
    position: i64,
    failures: i64,
    paused_until: Option<Moment>,
    claimed_by: Option<ServerId>,
    claimed_until: Option<Moment>,
}

/// Inserts a new webhook, which begins after this position of the audit trail.
pub async fn webhook_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    webhook: &Webhook,
    position: i64,
) -> Result<(), StoreError> {
    let row = WebhookRow::of(council, webhook)?;
    on!(tx, execute(diesel::insert_into(webhooks::table).values(&row)))?;
    let state = WebhookState { position, failures: 0, paused_until: None, claim: None };
    let row = StateRow::of(council, webhook.id, state);
    on!(tx, execute(diesel::insert_into(webhook_states::table).values(&row)))?;
    Ok(())
}

/// Returns the webhook with this id.
pub async fn webhook_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: WebhookId,
) -> Result<Option<Webhook>, StoreError> {
    let row = row_by_id!(conn, webhooks, WebhookRow, council, id);
    row.map(Webhook::try_from).transpose()
}

/// Updates a webhook if its `version` is still the stored one. Returns it with its new version, or `None` if another request
/// changed it first.
pub async fn webhook_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    webhook: Webhook,
) -> Result<Option<Webhook>, StoreError> {
    let kept = keep_changed!(tx, webhooks, council, webhook => WebhookRow::of(council, &webhook)?);
    Ok(kept)
}

/// Removes a webhook with its deliveries.
pub async fn webhook_remove_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: WebhookId,
) -> Result<(), StoreError> {
    on!(tx, execute(diesel::delete(webhooks::table.find((council.as_str(), id)))))?;
    Ok(())
}

/// Lists webhooks in the order of their creation.
pub async fn webhook_list(
    conn: &mut Conn,
    council: &CouncilCode,
    after: Option<WebhookId>,
    limit: i64,
) -> Result<Vec<Webhook>, StoreError> {
    let rows: Vec<WebhookRow> =
        on!(conn, load(page_by_id!(webhooks, WebhookRow, council, after, limit)))?;
    rows.into_iter().map(Webhook::try_from).collect()
}

/// Lists the active webhooks with their states.
pub async fn webhook_list_active(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<(Webhook, WebhookState)>, StoreError> {
    let rows: Vec<(WebhookRow, StateRow)> = on!(
        conn,
        load(
            webhooks::table
                .inner_join(
                    webhook_states::table.on(webhook_states::council
                        .eq(webhooks::council)
                        .and(webhook_states::webhook_id.eq(webhooks::id)))
                )
                .filter(webhooks::council.eq(council.as_str()))
                .filter(webhooks::status.eq(WebhookStatus::Active.as_str()))
                .select((WebhookRow::as_select(), StateRow::as_select()))
        )
    )?;
    let read = |(webhook, state)| Ok((Webhook::try_from(webhook)?, WebhookState::from(state)));
    rows.into_iter().map(read).collect()
}

/// The state of a webhook, if this server has claimed it.
pub async fn webhook_state_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: WebhookId,
    server: ServerId,
) -> Result<Option<WebhookState>, StoreError> {
    let row: Option<StateRow> = on!(
        tx,
        get_result(
            webhook_states::table
                .find((council.as_str(), id))
                .filter(webhook_states::claimed_by.eq(server))
                .select(StateRow::as_select())
        )
    )
    .optional()?;
    Ok(row.map(WebhookState::from))
}

/// Claims a webhook for a server. Returns false if another one works for it.
pub async fn webhook_claim_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: WebhookId,
    server: ServerId,
    now: DateTime<Utc>,
    until: DateTime<Utc>,
) -> Result<bool, StoreError> {
    let is_free = webhook_states::claimed_until
        .is_null()
        .or(webhook_states::claimed_until.le(Moment::new(now)))
        .or(webhook_states::claimed_by.eq(server));
    let claimed = on!(
        tx,
        execute(
            diesel::update(webhook_states::table.find((council.as_str(), id)).filter(is_free)).set(
                (
                    webhook_states::claimed_by.eq(server),
                    webhook_states::claimed_until.eq(Moment::new(until)),
                )
            )
        )
    )?;
    Ok(claimed == 1)
}

/// Replaces the state of a webhook.
pub async fn webhook_state_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: WebhookId,
    state: WebhookState,
) -> Result<(), StoreError> {
    let row = StateRow::of(council, id, state);
    let stored = webhook_states::table.find((council.as_str(), id));
    on!(tx, execute(Prepared(diesel::update(stored).set(&row))))?;
    Ok(())
}

impl WebhookRow {
    fn of(council: &CouncilCode, webhook: &Webhook) -> Result<Self, StoreError> {
        let former = webhook.former.clone();
        Ok(Self {
            council: council.to_string(),
            id: webhook.id,
            url: webhook.url.clone(),
            description: webhook.description.clone(),
            record_kinds: Document::of(&webhook.record_kinds)?,
            status: webhook.status.as_str().to_owned(),
            status_reason: webhook.status_reason.clone(),
            secret: webhook.secret.0.clone(),
            former_until: former.as_ref().map(|(_, until)| Moment::new(*until)),
            former_secret: former.map(|(secret, _)| secret.0),
            created_by: webhook.created_by.clone(),
            version: webhook.version,
            created_at: Moment::new(webhook.created_at),
            updated_at: Moment::new(webhook.updated_at),
        })
    }
}

impl TryFrom<WebhookRow> for Webhook {
    type Error = StoreError;

    fn try_from(row: WebhookRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            url: row.url,
            description: row.description,
            record_kinds: row.record_kinds.read()?,
            status: WebhookStatus::from_code(&row.status)
                .ok_or(StoreError::Corrupt("the status of a webhook"))?,
            status_reason: row.status_reason,
            secret: Secret(row.secret),
            former: row.former_secret.map(Secret).zip(row.former_until.map(Moment::utc)),
            created_by: row.created_by,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}

impl StateRow {
    fn of(council: &CouncilCode, webhook_id: WebhookId, state: WebhookState) -> Self {
        Self {
            council: council.to_string(),
            webhook_id,
            position: state.position,
            failures: state.failures,
            paused_until: state.paused_until.map(Moment::new),
            claimed_by: state.claim.map(|(server, _)| server),
            claimed_until: state.claim.map(|(_, until)| Moment::new(until)),
        }
    }
}

impl From<StateRow> for WebhookState {
    fn from(row: StateRow) -> Self {
        Self {
            position: row.position,
            failures: row.failures,
            paused_until: row.paused_until.map(Moment::utc),
            claim: row.claimed_by.zip(row.claimed_until.map(Moment::utc)),
        }
    }
}
