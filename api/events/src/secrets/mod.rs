//! Encrypts the secrets in the database with the current key in `secrets.key_file`, and discards those whose key is lost.
//!
//! The secrets are the signing keys of webhooks, and the stored responses to `createWebhook` and `createCalendarFeed`.

mod store;

use std::sync::Arc;

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_service::secrets::SecretKeys;
use permanence_service::{Caller, ServiceError, Unit};
use permanence_store::ids::WebhookId;
use permanence_store::{Conn, Store, StoreError, Tx};

use self::store::{
    SecretOwner, SecretRow, response_remove_in_txn, secret_list, secret_replace_in_txn,
    webhook_record,
};
use crate::webhooks::record::{Secret, Webhook, WebhookStatus};
use crate::webhooks::store::webhook_get;

const LOST: &str = "Its key was lost. Replace the key, give the new one to the receiver, and make the webhook active again.";

#[derive(Debug, thiserror::Error)]
pub enum SecretsError {
    #[error(
        "{0} record(s) of the database have secrets whose key is not in `secrets.key_file`. Set it to the file with that key. \
        If the key is lost, run `permanence secrets discard-lost`"
    )]
    Lost(usize),
    #[error(
        "{0} record(s) of the database have secrets that are encrypted, but `secrets.key_file` is not set. Set it to the file \
        with their key; see docs/operations.md"
    )]
    NoKey(usize),
    #[error("the secrets in the database cannot be checked or encrypted: {0}")]
    Store(#[from] StoreError),
}

impl Secret {
    /// Encrypts a webhook's signing key for storage, if the server has an encryption key.
    pub(crate) fn sealed(
        &self,
        keys: &SecretKeys,
        council: &CouncilCode,
        id: WebhookId,
    ) -> Result<Self, StoreError> {
        keys.seal(&webhook_record(council.as_str(), id), &self.0).map(Self)
    }
}

impl Webhook {
    /// Decrypts the signing keys of a stored webhook.
    pub(crate) fn opened(
        mut self,
        keys: &SecretKeys,
        council: &CouncilCode,
    ) -> Result<Self, StoreError> {
        let record = webhook_record(council.as_str(), self.id);
        let former = self.former.as_mut().map(|(secret, _)| secret);
        for secret in std::iter::once(&mut self.secret).chain(former) {
            secret.0 = keys.open(&record, &secret.0)?;
        }
        Ok(self)
    }
}

impl SecretRow {
    fn is_lost(&self, keys: &SecretKeys) -> bool {
        self.secrets().any(|stored| keys.open(&self.record(), stored).is_err())
    }

    fn is_outdated(&self, keys: &SecretKeys) -> bool {
        self.secrets().any(|stored| !keys.is_current(&self.record(), stored))
    }
}

/// Checks that all secrets can be read, and returns the number of records that [`encrypt`] would change.
pub async fn check(store: &Store, keys: &SecretKeys) -> Result<usize, SecretsError> {
    let all = store.list(async |conn: &mut Conn| secret_list(conn).await).await?;
    match all.iter().filter(|held| held.is_lost(keys)).count() {
        0 => Ok(all.iter().filter(|held| held.is_outdated(keys)).count()),
        lost if keys.is_empty() => Err(SecretsError::NoKey(lost)),
        lost => Err(SecretsError::Lost(lost)),
    }
}

/// Encrypts with the first key every secret that is unencrypted or uses another key.
/// Returns the number of records; if it is 0, nothing is written.
pub async fn encrypt(store: &Store, keys: &Arc<SecretKeys>) -> Result<usize, SecretsError> {
    let outdated = check(store, keys).await?;
    if outdated > 0 {
        let keys = Arc::clone(keys);
        let work = async move |tx: &mut Tx| {
            for held in secret_list(tx).await?.iter().filter(|held| held.is_outdated(&keys)) {
                let record = held.record();
                let again = |stored: &str| keys.seal(&record, &keys.open(&record, stored)?);
                let first = again(&held.first)?;
                let second = held.second.as_deref().map(again).transpose()?;
                secret_replace_in_txn(tx, held, &first, second.as_deref()).await?;
            }
            Ok::<_, StoreError>(())
        };
        store.write(work).await?;
    }
    Ok(outdated)
}

/// What [`discard_lost`] has changed.
#[derive(Debug, Default)]
pub struct Discarded {
    /// The webhooks that were disabled. Each has a new signing key that is known to no one.
    pub webhooks: Vec<(CouncilCode, WebhookId)>,
    pub responses: usize,
}

/// Discards the secrets that none of the keys can decrypt.
pub async fn discard_lost(
    store: &Store,
    keys: Arc<SecretKeys>,
    now: DateTime<Utc>,
) -> Result<Discarded, ServiceError> {
    let work = async move |tx: &mut Tx| {
        let mut discarded = Discarded::default();
        for held in secret_list(tx).await?.iter().filter(|held| held.is_lost(&keys)) {
            match &held.owner {
                SecretOwner::Response { caller, operation, key } => {
                    response_remove_in_txn(tx, &held.council, caller, operation, key).await?;
                    discarded.responses += 1;
                }
                SecretOwner::Webhook(id) => {
                    let council = CouncilCode::new(held.council.clone()).map_err(|_| {
                        StoreError::Corrupt("a webhook has an invalid council code")
                    })?;
                    let stored = webhook_get(tx, &council, *id).await?;
                    let disabled = Webhook {
                        status: WebhookStatus::Disabled,
                        status_reason: Some(LOST.to_owned()),
                        secret: Secret::generate()?.sealed(&keys, &council, *id)?,
                        former: None,
                        ..stored.ok_or(ServiceError::Stale)?
                    };
                    let caller =
                        Caller { operation: "discardLostSecrets", ..Caller::of_jobs(&council) };
                    Unit::new(tx, &caller, now).update(disabled, Some(LOST.to_owned())).await?;
                    discarded.webhooks.push((council, *id));
                }
            }
        }
        Ok(discarded)
    };
    store.write(work).await
}
