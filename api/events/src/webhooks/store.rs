//! Stores webhooks and how far each has got, in the tables `webhooks` and `webhook_states`.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{ServerId, WebhookId};
use permanence_store::schema::{audit_heads, webhook_deliveries, webhook_states, webhooks};
use permanence_store::{
    Conn, Moment, Prepared, Row as _, StoreError, Tx, code_fields, load, on, page_by_id, row,
};

use super::record::{Secret, Webhook, WebhookState, WebhookStatus, mail_webhook};

row! {
    Webhook in webhooks {
        key { id }
        fields {
            url, description, record_kinds, status, status_reason, created_by, version, created_at,
            updated_at,
        }
        write |webhook| {
            secret: webhook.secret.0.clone(),
            former_secret: webhook.former.as_ref().map(|(secret, _)| secret.0.clone()),
            former_until: webhook.former.as_ref().map(|(_, until)| Moment::new(*until)),
        }
        read {
            secret: Secret(secret),
            former: former_secret.map(Secret).zip(former_until.map(Moment::utc)),
        }
    }
    get webhook_get(WebhookId);
    update webhook_update_in_txn;
}

code_fields!(WebhookStatus);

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
    let row = Webhook::insertion(council, webhook)?;
    on!(tx, execute(diesel::insert_into(webhooks::table).values(row)))?;
    let state = WebhookState { position, failures: 0, paused_until: None, claim: None };
    let row = StateRow::of(council, webhook.id, state);
    on!(tx, execute(diesel::insert_into(webhook_states::table).values(&row)))?;
    Ok(())
}

/// Inserts the webhook of mail, unless it exists. It is disabled, so no event is sent to it.
pub(crate) async fn webhook_create_mail_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    now: DateTime<Utc>,
) -> Result<(), StoreError> {
    let webhook = Webhook {
        id: mail_webhook(),
        url: "mailto:".to_owned(),
        description: None,
        record_kinds: Vec::new(),
        status: WebhookStatus::Disabled,
        status_reason: None,
        secret: Secret(String::new()),
        former: None,
        created_by: permanence_service::JOBS_ACTOR.to_owned(),
        version: 1,
        created_at: now,
        updated_at: now,
    };
    let row = Webhook::insertion(council, &webhook)?;
    let insert = diesel::insert_into(webhooks::table);
    if on!(tx, execute(insert.values(row).on_conflict_do_nothing()))? == 1 {
        let state = WebhookState { position: 0, failures: 0, paused_until: None, claim: None };
        let row = StateRow::of(council, webhook.id, state);
        on!(tx, execute(diesel::insert_into(webhook_states::table).values(&row)))?;
    }
    Ok(())
}

/// A webhook that a caller has registered.
pub(super) async fn webhook_get_registered(
    conn: &mut Conn,
    council: &CouncilCode,
    id: WebhookId,
) -> Result<Option<Webhook>, StoreError> {
    Ok(webhook_get(conn, council, id).await?.filter(|_| id != mail_webhook()))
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

/// Lists the registered webhooks in the order of their creation.
pub async fn webhook_list(
    conn: &mut Conn,
    council: &CouncilCode,
    after: Option<WebhookId>,
    limit: i64,
) -> Result<Vec<Webhook>, StoreError> {
    let after = after.max(Some(mail_webhook()));
    load!(conn, page_by_id!(webhooks, Webhook, council, after, limit))
}

pub async fn webhook_list_active(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<(Webhook, WebhookState)>, StoreError> {
    let rows: Vec<(Webhook, StateRow)> = load!(
        conn,
        webhooks::table
            .inner_join(
                webhook_states::table.on(webhook_states::council
                    .eq(webhooks::council)
                    .and(webhook_states::webhook_id.eq(webhooks::id)))
            )
            .filter(webhooks::council.eq(council.as_str()))
            .filter(webhooks::status.eq(WebhookStatus::Active.as_str()))
            .select((Webhook::as_select(), StateRow::as_select()))
    )?;
    Ok(rows.into_iter().map(|(webhook, state)| (webhook, state.into())).collect())
}

/// How far an active webhook has got.
#[derive(diesel::Queryable)]
pub(super) struct Progress {
    pub council: String,
    pub id: WebhookId,
    pub position: i64,
    /// The latest position in the council's audit log.
    pub head: i64,
    /// Whether a delivery is to be repeated now.
    pub repeats: bool,
}

/// The active webhooks of all councils, in one query.
pub(super) async fn webhook_progress(
    conn: &mut Conn,
    now: DateTime<Utc>,
) -> Result<Vec<Progress>, StoreError> {
    let due = webhook_deliveries::table
        .filter(webhook_deliveries::council.eq(webhooks::council))
        .filter(webhook_deliveries::webhook_id.eq(webhooks::id))
        .filter(webhook_deliveries::next_at.le(Moment::new(now)));
    let of_webhook = webhook_states::council
        .eq(webhooks::council)
        .and(webhook_states::webhook_id.eq(webhooks::id));
    let active = webhooks::table
        .inner_join(webhook_states::table.on(of_webhook))
        .inner_join(audit_heads::table.on(audit_heads::council.eq(webhooks::council)))
        .filter(webhooks::status.eq(WebhookStatus::Active.as_str()))
        .select((
            webhooks::council,
            webhooks::id,
            webhook_states::position,
            audit_heads::seq,
            diesel::dsl::exists(due),
        ));
    load!(conn, active)
}

/// The state of a webhook, if this server has claimed it.
pub async fn webhook_state_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: WebhookId,
    server: ServerId,
) -> Result<Option<WebhookState>, StoreError> {
    let claimed = webhook_states::table
        .find((council.as_str(), id))
        .filter(webhook_states::claimed_by.eq(server));
    let row: Option<StateRow> =
        on!(tx, get_result(claimed.select(StateRow::as_select()))).optional()?;
    Ok(row.map(WebhookState::from))
}

/// Claims a webhook for a server. Returns false if another server holds the claim.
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
    let free = webhook_states::table.find((council.as_str(), id)).filter(is_free);
    let claim = (
        webhook_states::claimed_by.eq(server),
        webhook_states::claimed_until.eq(Moment::new(until)),
    );
    Ok(on!(tx, execute(diesel::update(free).set(claim)))? == 1)
}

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
