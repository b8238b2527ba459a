//! Giving ids of other systems to records, and finding records by them.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use permanence_store::ids::{AnyId, Id};
use permanence_store::{Conn, StoreError, Tx};

use super::record::{ABSENT, ExternalRef, ReferredKind};
use super::store::{
    external_ref_create_in_txn, external_ref_create_unused_in_txn, external_ref_find,
    external_ref_release_in_txn, external_ref_set_day_in_txn, external_ref_take_all_in_txn,
};
use crate::{Admits, Caller, Creation, Idempotent, ServiceError, Services};

/// How often a request by an id is tried, because another one may create the record at the same time.
const MAX_TRIES: usize = 3;

/// Returns the record of this kind that has this id.
pub async fn find<K>(
    services: &Services,
    caller: &Caller,
    kind: ReferredKind,
    key: &ExternalRef,
) -> Result<Option<Id<K>>, ServiceError> {
    let council = &caller.council;
    let read = async |conn: &mut Conn| external_ref_find(conn, council, kind, key).await;
    Ok(services.store.read(read).await?.map(|id| Id::from(*id.as_uuid())))
}

/// Sets the external ids of a record. A paper takes an id over from an earlier paper, because one document can be submitted for
/// several bookings.
///
/// # Errors
///
/// [`ServiceError::ConflictAt`] if another record of this kind has one of the ids.
pub async fn claim_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    kind: ReferredKind,
    record: AnyId,
    refs: &[ExternalRef],
) -> Result<(), ServiceError> {
    claim_together_in_txn(tx, caller, kind, &[(record, refs)]).await
}

/// Like [`claim_in_txn`] for several records, which may swap ids with each other. Each id keeps the day of its last sync.
///
/// # Errors
///
/// As for [`claim_in_txn`].
pub fn claim_together_in_txn<'a>(
    tx: &'a mut Tx,
    caller: &'a Caller,
    kind: ReferredKind,
    records: &'a [(AnyId, &'a [ExternalRef])],
) -> BoxFuture<'a, Result<(), ServiceError>> {
    Box::pin(async move {
        let mut taken = Vec::new();
        for (record, _) in records {
            taken.extend(external_ref_take_all_in_txn(tx, &caller.council, kind, *record).await?);
        }
        let had = |key: &ExternalRef| taken.iter().any(|it| it.0 == key.system && it.1 == key.id);
        for (record, refs) in records {
            assign_ids(tx, caller, kind, *record, refs, had).await?;
        }
        for (system, id, day) in taken {
            if let Some(day) = day {
                external_ref_set_day_in_txn(tx, &caller.council, kind, &system, &id, day).await?;
            }
        }
        Ok(())
    })
}

/// `had` tells whether the records had an id before. Such an id is kept even if another record has it with other padding.
async fn assign_ids(
    tx: &mut Tx,
    caller: &Caller,
    kind: ReferredKind,
    record: AnyId,
    refs: &[ExternalRef],
    had: impl Fn(&ExternalRef) -> bool,
) -> Result<(), ServiceError> {
    for (index, key) in refs.iter().enumerate() {
        if kind == ReferredKind::Paper {
            external_ref_release_in_txn(tx, &caller.council, kind, key).await?;
        }
        let created = match had(key) {
            true => external_ref_create_in_txn(tx, &caller.council, kind, record, key)
                .await
                .map(|()| true),
            false => {
                external_ref_create_unused_in_txn(tx, &caller.council, kind, record, key).await
            }
        };
        if matches!(created, Ok(false) | Err(StoreError::Duplicate(_))) {
            return Err(ServiceError::conflict_at(
                format!("/externalRefs/{index}"),
                "already_used",
                "Another record has this id of the other system.",
            ));
        }
        created?;
    }
    Ok(())
}

/// Updates the record that `existing` finds, or else creates one. Repeats this after a conflict, because another request may have
/// created the record at the same time.
///
/// # Errors
/// Those of the last try; [`ServiceError::Stale`] if the request names a version of a record that does not exist.
pub async fn update_or_create<K, T>(
    admits: Option<Admits>,
    existing: impl AsyncFn() -> Result<Option<K>, ServiceError>,
    update: impl AsyncFn(K, Admits) -> Result<T, ServiceError>,
    create: impl AsyncFn(Idempotent<T>) -> Result<Creation<T>, ServiceError>,
) -> Result<T, ServiceError> {
    let admits = admits.unwrap_or_else(|| Arc::new(|_| true));
    let put_once = async || match existing().await? {
        Some(found) => update(found, Arc::clone(&admits)).await,
        None if admits(ABSENT) => newly_created(create(Idempotent::unkeyed()).await?),
        None => Err(ServiceError::Stale),
    };
    for _ in 1..MAX_TRIES {
        let done = put_once().await;
        if !matches!(done, Err(ServiceError::AlreadyExists(_) | ServiceError::ConflictAt(_))) {
            return done;
        }
    }
    put_once().await
}

/// The record from a creation without an idempotency key, which has no earlier response.
pub fn newly_created<T>(creation: Creation<T>) -> Result<T, ServiceError> {
    match creation {
        Creation::New(record) => Ok(record),
        Creation::Again(_) => Err(ServiceError::StillRunning),
    }
}
