//! Idempotency keys: a repeated request gets the first response.
//!
//! Table `idempotency_keys`. A key and its response are stored in the transaction of the effect. If the transaction is rolled
//! back, so is the key, and the caller can try again.
//! A concurrent request with the same key waits for the first one, and is then rolled back.

use chrono::{DateTime, TimeDelta, Utc};
use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;

use super::conn::on;
use super::schema::idempotency_keys;
use super::{Conn, Moment, StoreError, Tx, written};

/// Minimum time for which a key is stored.
pub const KEPT_FOR: TimeDelta = TimeDelta::hours(24);

/// Identifies a request with an idempotency key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    pub council: CouncilCode,
    /// The caller, because two callers can use the same key.
    pub caller: String,
    /// Method and path.
    pub operation: String,
    pub key: String,
    /// SHA-256 of the body: the same key with a different body is rejected.
    pub request_hash: Vec<u8>,
}

/// The first response, which is repeated byte for byte.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FirstAnswer {
    pub status: u16,
    pub body: String,
    pub location: Option<String>,
    pub etag: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Claimed {
    /// The key is new, or has expired.
    New,
    /// The key was used for the same request: return its response.
    Again(FirstAnswer),
    /// The key was used for a different request.
    Reused,
}

/// A key with its response.
pub(crate) struct KeyWithResponse {
    claim: Claim,
    answer: FirstAnswer,
    at: DateTime<Utc>,
}

impl KeyWithResponse {
    pub(crate) async fn keep_in_txn(&self, tx: &mut Tx) -> Result<(), StoreError> {
        let is_new = idempotency_keep_in_txn(tx, &self.claim, &self.answer, self.at).await?;
        is_new
            .then_some(())
            .ok_or_else(|| StoreError::busy("another request has the idempotency key"))
    }
}

/// Stores a key with its response when the transaction ends. That fails with [`StoreError::Busy`] if another request has the key.
pub fn idempotency_keep_at_end(tx: &mut Tx, claim: Claim, answer: FirstAnswer, at: DateTime<Utc>) {
    tx.key = Some(Box::new(KeyWithResponse { claim, answer, at }));
}

/// Stores a key with its response, in place of an expired one. Returns false if another request has it.
///
/// # Errors
///
/// [`StoreError::Busy`] if the first request with this key is still in progress; database errors.
pub async fn idempotency_keep_in_txn(
    tx: &mut Tx,
    claim: &Claim,
    answer: &FirstAnswer,
    now: DateTime<Utc>,
) -> Result<bool, StoreError> {
    use idempotency_keys::dsl;
    let row = (
        dsl::council.eq(claim.council.as_str()),
        dsl::caller.eq(&claim.caller),
        dsl::operation.eq(&claim.operation),
        dsl::key.eq(&claim.key),
        dsl::request_hash.eq(&claim.request_hash),
        dsl::created_at.eq(Moment::new(now)),
        dsl::expires_at.eq(Moment::new(now + KEPT_FOR)),
        dsl::status.eq(i32::from(answer.status)),
        dsl::body.eq(&answer.body),
        dsl::location.eq(answer.location.as_ref()),
        dsl::etag.eq(answer.etag.as_ref()),
    );
    let insert = diesel::insert_into(dsl::idempotency_keys).values(row).on_conflict_do_nothing();
    if on!(tx, execute(written!(insert)))? == 1 {
        return Ok(true);
    }
    let stored = dsl::idempotency_keys.find(primary_key(claim));
    on!(tx, execute(diesel::delete(stored.filter(dsl::expires_at.le(Moment::new(now))))))?;
    // The insert is tried even if nothing was deleted, because another transaction may have removed the expired key.
    Ok(on!(tx, execute(written!(insert)))? == 1)
}

/// What an earlier request has done with this key.
pub async fn idempotency_get(
    conn: &mut Conn,
    claim: &Claim,
    now: DateTime<Utc>,
) -> Result<Claimed, StoreError> {
    use idempotency_keys::dsl;
    type First = (Vec<u8>, Option<i32>, Option<String>, Option<String>, Option<String>);
    let row = dsl::idempotency_keys.find(primary_key(claim));
    let row = row.filter(dsl::expires_at.gt(Moment::new(now)));
    let columns = (dsl::request_hash, dsl::status, dsl::body, dsl::location, dsl::etag);
    let first: Option<First> = on!(conn, get_result(row.select(columns))).optional()?;
    let Some((request_hash, status, body, location, etag)) = first else { return Ok(Claimed::New) };
    // `request_hash` has the digest of the body as it was sent, optionally followed by a digest of its normalised JSON. A match
    // of either means the same request.
    let mut digests = request_hash.chunks(32).zip(claim.request_hash.chunks(32));
    if request_hash != claim.request_hash && !digests.any(|(first, now)| first == now) {
        return Ok(Claimed::Reused);
    }
    let (Some(status), Some(body)) = (status, body) else {
        return Err(StoreError::Corrupt("an idempotency key has no stored response"));
    };
    let status = u16::try_from(status)
        .map_err(|_| StoreError::Corrupt("a stored response has an invalid HTTP status"))?;
    Ok(Claimed::Again(FirstAnswer { status, body, location, etag }))
}

/// Removes expired keys of a council and returns their number.
pub async fn idempotency_forget_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    now: DateTime<Utc>,
) -> Result<usize, StoreError> {
    use idempotency_keys::dsl;
    let expired = dsl::idempotency_keys
        .filter(dsl::council.eq(council.as_str()))
        .filter(dsl::expires_at.le(Moment::new(now)));
    Ok(on!(tx, execute(diesel::delete(expired)))?)
}

fn primary_key(claim: &Claim) -> (&str, &str, &str, &str) {
    (claim.council.as_str(), &claim.caller, &claim.operation, &claim.key)
}
