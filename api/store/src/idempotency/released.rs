//! A key that is written in two steps, which the server no longer does. It is kept for the Rust paths of a release.

use chrono::{DateTime, Utc};
use diesel::{ExpressionMethods as _, QueryDsl as _};

use super::{Claim, Claimed, FirstAnswer, idempotency_get, idempotency_keep_in_txn, primary_key};
use crate::conn::on;
use crate::schema::idempotency_keys::dsl;
use crate::{StoreError, Tx};

/// Claims a key. If it is new, do the work, and then call [`idempotency_answer_in_txn`].
pub async fn idempotency_claim_in_txn(
    tx: &mut Tx,
    claim: &Claim,
    now: DateTime<Utc>,
) -> Result<Claimed, StoreError> {
    match idempotency_keep_in_txn(tx, claim, None, now).await? {
        true => Ok(Claimed::New),
        false => idempotency_get(tx, claim, now).await,
    }
}

pub async fn idempotency_answer_in_txn(
    tx: &mut Tx,
    claim: &Claim,
    answer: &FirstAnswer,
) -> Result<(), StoreError> {
    let row = dsl::idempotency_keys.find(primary_key(claim));
    let kept = (
        dsl::status.eq(i32::from(answer.status)),
        dsl::body.eq(&answer.body),
        dsl::location.eq(answer.location.as_ref()),
        dsl::etag.eq(answer.etag.as_ref()),
    );
    on!(tx, execute(diesel::update(row).set(kept)))?;
    Ok(())
}
