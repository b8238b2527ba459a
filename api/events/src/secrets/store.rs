//! The secrets in the tables `webhooks` and `idempotency_keys`, of all councils.

use diesel::prelude::*;
use permanence_service::secrets::{SEALED, response_record};
use permanence_store::ids::WebhookId;
use permanence_store::schema::{idempotency_keys, webhooks};
use permanence_store::{Conn, StoreError, Tx, load, on};

use crate::webhooks::record::mail_webhook;

/// A row with secrets: the key of a webhook and its former key, or the body of a response and its address.
pub(super) struct SecretRow {
    pub(super) council: String,
    pub(super) owner: SecretOwner,
    pub(super) first: String,
    pub(super) second: Option<String>,
}

pub(super) enum SecretOwner {
    Webhook(WebhookId),
    Response { caller: String, operation: String, key: String },
}

impl SecretRow {
    /// The name of the row. Encryption binds each secret to it, so that a secret cannot be copied to another row.
    pub(super) fn record(&self) -> String {
        match &self.owner {
            SecretOwner::Webhook(id) => webhook_record(&self.council, *id),
            SecretOwner::Response { caller, operation, key } => {
                response_record(&self.council, caller, operation, key)
            }
        }
    }

    pub(super) fn secrets(&self) -> impl Iterator<Item = &String> {
        std::iter::once(&self.first).chain(&self.second)
    }
}

pub(super) fn webhook_record(council: &str, id: WebhookId) -> String {
    format!("webhook\n{council}\n{id}")
}

pub(super) async fn secret_list(conn: &mut Conn) -> Result<Vec<SecretRow>, StoreError> {
    use idempotency_keys::dsl;
    type Response = (String, String, String, String, Option<String>, Option<String>);
    let registered = webhooks::table.filter(webhooks::id.ne(mail_webhook()));
    let columns = (webhooks::council, webhooks::id, webhooks::secret, webhooks::former_secret);
    let hooks: Vec<(String, WebhookId, String, Option<String>)> =
        load!(conn, registered.select(columns))?;
    let columns = (dsl::council, dsl::caller, dsl::operation, dsl::key, dsl::body, dsl::location);
    let responses: Vec<Response> = load!(
        conn,
        dsl::idempotency_keys
            .filter(dsl::operation.like("POST %/webhooks"))
            .or_filter(dsl::operation.like("POST %/calendar-feeds"))
            .or_filter(dsl::location.like(format!("{SEALED}%")))
            .select(columns)
    )?;
    let hooks = hooks.into_iter().map(|(council, id, first, second)| SecretRow {
        council,
        owner: SecretOwner::Webhook(id),
        first,
        second,
    });
    let responses = responses.into_iter().filter_map(|row| {
        let (council, caller, operation, key, body, second) = row;
        let owner = SecretOwner::Response { caller, operation, key };
        Some(SecretRow { council, owner, first: body?, second })
    });
    Ok(hooks.chain(responses).collect())
}

/// Replaces a row's secrets with their newly encrypted form, unless another server has changed them. The record keeps its version.
pub(super) async fn secret_replace_in_txn(
    tx: &mut Tx,
    held: &SecretRow,
    first: &str,
    second: Option<&str>,
) -> Result<(), StoreError> {
    match &held.owner {
        SecretOwner::Webhook(id) => {
            let row = webhooks::table
                .find((held.council.as_str(), *id))
                .filter(webhooks::secret.eq(&held.first));
            let new = (webhooks::secret.eq(first), webhooks::former_secret.eq(second));
            on!(tx, execute(diesel::update(row).set(new)))?;
        }
        SecretOwner::Response { caller, operation, key } => {
            let row = idempotency_keys::table
                .find((held.council.as_str(), caller, operation, key))
                .filter(idempotency_keys::body.eq(&held.first));
            let new = (idempotency_keys::body.eq(first), idempotency_keys::location.eq(second));
            on!(tx, execute(diesel::update(row).set(new)))?;
        }
    }
    Ok(())
}

/// Removes a stored response with its idempotency key.
pub(super) async fn response_remove_in_txn(
    tx: &mut Tx,
    council: &str,
    caller: &str,
    operation: &str,
    key: &str,
) -> Result<(), StoreError> {
    let id = (council, caller, operation, key);
    on!(tx, execute(diesel::delete(idempotency_keys::table.find(id))))?;
    Ok(())
}
