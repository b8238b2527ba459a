//! The unit of work: one transaction that knows its caller and time, checks versions and writes the audit events.

use std::sync::Arc;

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_store::audit::audit_cases_changed_in_txn;
use permanence_store::keyed::{Create, Update};
use permanence_store::{CaseScope, Conn, Store, StoreError, Tx};
use serde::Serialize;

use crate::access::readers::{AcceptedAccess, withheld};
use crate::access::sealed::Seal;
use crate::audit::changed::note_changed;
use crate::pages::one_more;
use crate::{Audited, Caller, Creation, Idempotent, ServiceError, Subject};

/// Checks whether a request applies to this version of a record.
pub type Admits = Arc<dyn Fn(i64) -> bool + Send + Sync>;

/// The record, if it exists and has the version that the request names.
pub fn current<T: Audited>(found: Option<T>, admits: &Admits) -> Result<T, ServiceError> {
    let record = found.ok_or(ServiceError::NotFound)?;
    admits(record.subject().version).then_some(record).ok_or(ServiceError::Stale)
}

/// Starts reads and transactions for a caller. Use its `now` for records that are prepared before the transaction, so that they
/// agree with their audit events.
pub struct Work {
    pub(crate) store: Store,
    pub(crate) caller: Caller,
    pub now: DateTime<Utc>,
}

impl Work {
    /// Runs a transaction; see [`Store::write`] for what `work` may do.
    pub async fn write<T: Send + 'static>(
        self,
        work: impl AsyncFnOnce(&mut Unit<'_>) -> Result<T, ServiceError> + Clone + Send + 'static,
    ) -> Result<T, ServiceError> {
        let Self { store, caller, now } = self;
        let noting = async move |tx: &mut Tx| {
            let done = Box::pin(work(&mut Unit::new(tx, &caller, now))).await?;
            let changed = audit_cases_changed_in_txn(tx, &caller.actor, caller.operation);
            Ok::<_, ServiceError>((done, caller, changed))
        };
        let (done, caller, changed) = store.write(noting).await?;
        note_changed(caller, changed);
        Ok(done)
    }

    /// Runs a transaction that creates something, unless it has already run with this idempotency key.
    ///
    /// The key is written last. A repeated request fails there or earlier, is rolled back, and then gets the first response.
    pub async fn create<T: Send + 'static>(
        self,
        once: Idempotent<T>,
        work: impl AsyncFnOnce(&mut Unit<'_>) -> Result<T, ServiceError> + Clone + Send + 'static,
    ) -> Result<Creation<T>, ServiceError> {
        let (store, now, key) = (self.store.clone(), self.now, once.clone());
        let made = self.write(async move |unit| {
            let made = work(unit).await?;
            key.keep_in_txn(unit.tx, now, &made).map(|()| made)
        });
        match made.await {
            Ok(made) => Ok(Creation::New(made)),
            Err(refusal) => once.replay_or(&store, now, refusal).await.map(Creation::Again),
        }
    }

    /// Runs longer reads; see [`Store::list`]. It leaves out nothing, so the records for a response need [`Self::shown`].
    pub async fn list<
        T: Send + 'static,
        E: From<StoreError> + Into<ServiceError> + Send + 'static,
    >(
        self,
        work: impl AsyncFnOnce(&mut Conn, &Caller) -> Result<T, E> + Send + 'static,
    ) -> Result<T, ServiceError> {
        let Self { store, caller, .. } = self;
        store.list(async move |conn: &mut Conn| work(conn, &caller).await).await.map_err(E::into)
    }

    /// Reads records for a response. `work` receives the caller's [`Seal`], to leave out the sealed records.
    pub async fn shown<
        T: Send + 'static,
        E: From<StoreError> + Into<ServiceError> + Send + 'static,
    >(
        self,
        work: impl AsyncFnOnce(&mut Conn, &Caller, &Seal) -> Result<T, E> + Send + 'static,
    ) -> Result<T, ServiceError> {
        let seal = self.seal().await?;
        self.list(async move |conn, caller| work(conn, caller, &seal).await).await
    }

    /// Reads a page of a list without the sealed records; `rows` receives the number of rows to query. Also returns the key of the
    /// last row, if another page follows.
    pub async fn page<
        R: Audited + Send + 'static,
        K,
        E: From<StoreError> + Into<ServiceError> + Send + 'static,
    >(
        self,
        limit: u16,
        key: impl FnOnce(&R) -> K,
        rows: impl AsyncFnOnce(&mut Conn, &Caller, i64) -> Result<Vec<R>, E> + Send + 'static,
    ) -> Result<(Vec<R>, Option<K>), ServiceError> {
        let seal = self.seal().await?;
        let found = self.list(async move |conn, caller| rows(conn, caller, one_more(limit)).await);
        Ok(seal.page(found.await?, limit, key))
    }

    /// The records that are sealed for the caller. They are loaded from the database if necessary.
    pub async fn seal(&self) -> Result<Seal, ServiceError> {
        let Caller { council, actor, access, .. } = &self.caller;
        if access.seal.is_known() {
            return Ok(access.seal.clone());
        }
        let read = async |conn: &mut Conn| {
            withheld(conn, council, &actor.id, self.now, AcceptedAccess::ALL).await
        };
        Ok(Box::pin(self.store.read(read)).await?.sealed.into())
    }
}

/// An open transaction of a caller.
pub struct Unit<'a> {
    pub tx: &'a mut Tx,
    pub caller: &'a Caller,
    pub council: &'a CouncilCode,
    pub scope: &'a CaseScope,
    pub now: DateTime<Utc>,
}

impl<'a> Unit<'a> {
    pub fn new(tx: &'a mut Tx, caller: &'a Caller, now: DateTime<Utc>) -> Self {
        Self { tx, caller, council: &caller.council, scope: &caller.scope, now }
    }

    /// Inserts a record with its audit event, which gives `why` as the reason.
    pub async fn create<R, T: Audited + Create<R>>(
        &mut self,
        record: &T,
        why: Option<String>,
    ) -> Result<(), ServiceError> {
        record.create(self.tx, self.council).await?;
        self.audit(record, why)
    }

    /// Stores a changed record with its audit event, and returns it with its next version and the time of the change.
    ///
    /// # Errors
    ///
    /// [`ServiceError::Stale`] if another request has changed it since it was read.
    pub async fn update<R, T: Audited + Update<R>>(
        &mut self,
        record: T,
        why: Option<String>,
    ) -> Result<T, ServiceError> {
        let record =
            record.update(self.tx, self.council, self.now).await?.ok_or(ServiceError::Stale)?;
        self.audit(&record, why)?;
        Ok(record)
    }

    /// Writes the audit event for a record that was stored without [`Self::create`] or [`Self::update`].
    pub fn audit(
        &mut self,
        record: &impl Audited,
        why: Option<String>,
    ) -> Result<(), ServiceError> {
        self.caller.record(self.tx, self.now, record, why)
    }

    /// Writes an audit event whose document is not the record itself.
    pub fn audit_as(
        &mut self,
        subject: Subject,
        document: &impl Serialize,
        why: Option<String>,
    ) -> Result<(), ServiceError> {
        self.caller.record_as(self.tx, self.now, subject, document, why)
    }
}
