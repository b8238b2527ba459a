//! Makes a request that creates a record safe to repeat: with the same `Idempotency-Key`, it returns the first response and
//! creates nothing.

use std::sync::Arc;

use chrono::{DateTime, Utc};
use permanence_store::idempotency::{
    Claim, Claimed, FirstAnswer, idempotency_get, idempotency_keep_at_end,
};
use permanence_store::{CaseScope, Conn, Store, StoreError, Tx};

use crate::secrets::{SecretKeys, convert_response, response_record};
use crate::{ServiceError, replay};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Creation<T> {
    New(T),
    /// Created earlier with the same idempotency key; contains the stored response.
    Again(FirstAnswer),
}

/// Builds the response to store for a created record.
pub(crate) type BuildResponse<T> =
    Arc<dyn Fn(&T) -> Result<FirstAnswer, ServiceError> + Send + Sync>;

/// Ensures that a creation happens once: the idempotency key, and the response to store with it.
///
/// A transaction may run again after a conflict with another one, so clones share the function that builds the response.
pub struct Idempotent<T> {
    pub(crate) keyed: Option<(Claim, CaseScope, BuildResponse<T>)>,
    /// The keys for a response that contains a secret.
    pub(crate) secrets: Option<Arc<SecretKeys>>,
}

impl<T> Clone for Idempotent<T> {
    fn clone(&self) -> Self {
        Self { keyed: self.keyed.clone(), secrets: self.secrets.clone() }
    }
}

impl<T> Idempotent<T> {
    /// Without a key: every request creates a new record.
    #[must_use]
    pub fn unkeyed() -> Self {
        Self { keyed: None, secrets: None }
    }

    /// With a key; `answer` builds the response for the first request and all repetitions within `scope`.
    pub fn keyed(
        claim: Claim,
        scope: CaseScope,
        answer: impl Fn(&T) -> Result<FirstAnswer, ServiceError> + Send + Sync + 'static,
    ) -> Self {
        Self { keyed: Some((claim, scope, Arc::new(answer))), secrets: None }
    }

    /// For a response that contains a secret, so that it is stored encrypted.
    #[must_use]
    pub fn with_secret(self, keys: &Arc<SecretKeys>) -> Self {
        Self { secrets: Some(Arc::clone(keys)), ..self }
    }

    /// Converts this for a record in an `Arc`, so that a repeated transaction does not copy a large record.
    #[must_use]
    pub fn shared(self) -> Idempotent<Arc<T>>
    where
        T: 'static,
    {
        let keyed = self.keyed.map(|(claim, scope, answer)| {
            let answer: BuildResponse<Arc<T>> = Arc::new(move |made| answer(made));
            (claim, scope, answer)
        });
        Idempotent { keyed, secrets: self.secrets }
    }

    /// Encrypts or decrypts a response, if it contains a secret.
    fn convert(
        &self,
        claim: &Claim,
        answer: FirstAnswer,
        how: fn(&SecretKeys, &str, &str) -> Result<String, StoreError>,
    ) -> Result<FirstAnswer, StoreError> {
        let Some(keys) = &self.secrets else { return Ok(answer) };
        let Claim { council, caller, operation, key, .. } = claim;
        let record = response_record(council.as_str(), caller, operation, key);
        convert_response(answer, |text| how(keys, &record, text))
    }

    /// The key, and the response in the form in which it is stored.
    pub(crate) fn to_store(&self, made: &T) -> Result<Option<(&Claim, FirstAnswer)>, ServiceError> {
        let Some((claim, _, answer)) = &self.keyed else { return Ok(None) };
        Ok(Some((claim, self.convert(claim, answer(made)?, SecretKeys::seal)?)))
    }

    /// Stores the key with the response, as the last step of a transaction.
    pub(crate) fn keep_in_txn(
        &self,
        tx: &mut Tx,
        now: DateTime<Utc>,
        made: &T,
    ) -> Result<(), ServiceError> {
        let Some((claim, stored)) = self.to_store(made)? else { return Ok(()) };
        idempotency_keep_at_end(tx, claim.clone(), stored, now);
        Ok(())
    }

    /// After a creation has failed: returns the stored response if the request repeats an earlier one, and otherwise the error.
    pub(crate) async fn replay_or(
        self,
        store: &Store,
        now: DateTime<Utc>,
        refusal: ServiceError,
    ) -> Result<FirstAnswer, ServiceError>
    where
        T: 'static,
    {
        if self.keyed.is_none() {
            return Err(refusal);
        }
        let first = store.list(async move |conn: &mut Conn| self.first_response(conn, now).await);
        Box::pin(first).await?.ok_or(refusal)
    }

    /// The response of an earlier request with this key.
    ///
    /// # Errors
    ///
    /// [`ServiceError::KeyReused`]; [`ServiceError::NotFound`] if the caller has lost access to a case in that response.
    pub(crate) async fn first_response(
        &self,
        conn: &mut Conn,
        now: DateTime<Utc>,
    ) -> Result<Option<FirstAnswer>, ServiceError> {
        let Some((claim, scope, _)) = &self.keyed else { return Ok(None) };
        let first = match idempotency_get(conn, claim, now).await? {
            Claimed::Again(first) => self.convert(claim, first, SecretKeys::open)?,
            Claimed::Reused => return Err(ServiceError::KeyReused),
            Claimed::New => return Ok(None),
        };
        let body = serde_json::from_str(&first.body).map_err(StoreError::from)?;
        let cases = replay::cases_in(first.location.as_deref().unwrap_or_default(), &body);
        replay::require_all(conn, &claim.council, scope, cases).await?;
        Ok(Some(first))
    }
}
