//! Shared types of the services. A service function is the only place where the store, core and the plugins are combined.
//!
//! A function takes [`Services`], the [`Caller`] and its input, or a `CouncilContext` with all of these.
//! It makes its changes in one [`Unit`] of work.
//! Services do not depend on HTTP.

pub mod access;
pub mod ask;
pub mod audit;
pub mod board;
pub mod calendar;
pub mod case_people;
pub mod codes;
pub mod config;
pub mod cursor_keys;
pub mod data_files;
pub mod destruction_log;
pub mod error;
pub mod external;
pub mod fact_sheet;
pub mod failures;
mod idempotent;
pub mod import_queue;
pub mod judged_by;
pub mod kept;
mod last_success;
mod memory;
pub mod merge_patch;
mod object;
pub mod outbound;
pub mod pages;
pub mod records;
pub mod replay;
pub mod rights;
pub mod rules;
pub mod schema_check;
pub mod secrets;
pub mod signs;
pub mod small_numbers;
pub mod store;
pub mod store_changes;
pub mod store_padding;
mod unit;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use access::CallerAccess;
use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::CouncilCode;
use permanence_host::plugins::{Council, Councils};
use permanence_store::audit::audit_record_in_txn;
use permanence_store::audit::read_journal::{ReadJournal, ReadKind};
use permanence_store::audit::record::{Actor, Event};
use permanence_store::clock::Clock;
use permanence_store::ids::{AnyId, BookingId, CaseId};
use permanence_store::{CaseScope, Moment, Store, StoreError, Tx};
use serde::Serialize;

use crate::board::CaseCache;
use crate::config::{Mail, Webhooks};
use crate::import_queue::Queue;
use crate::rights::Rights;
use crate::secrets::SecretKeys;

pub use ask::CouncilContext;
pub use cursor_keys::CursorKeys;
pub use error::{Fault, ServiceError};
pub use idempotent::{Creation, Idempotent};
pub use last_success::LastSuccess;
pub use memory::return_free_memory;
pub use object::FromObject;
pub use unit::{Admits, Unit, Work, current};

/// The dependencies shared by all services; clones share the same state.
#[derive(Clone)]
pub struct Services {
    pub store: Store,
    pub reads: Arc<ReadJournal>,
    pub clock: Clock,
    /// The councils on this server, with their policies. A reload does not change them: see [`Services::latest`].
    pub councils: Councils,
    /// Settings by the code of a council.
    pub council_settings: Arc<BTreeMap<String, config::CouncilSettings>>,
    pub reloads: Arc<rules::Reloads>,
    pub logs: Arc<destruction_log::state::LogStates>,
    pub failures: Arc<failures::Failures>,
    pub last_success: Arc<LastSuccess>,
    pub cursor_keys: Arc<CursorKeys>,
    pub secrets: Arc<SecretKeys>,
    /// The caches of each council, such as the findings on its children.
    pub kept: Arc<kept::CouncilCaches>,
    /// Bookings for which nothing is due today, kept until the records change.
    pub settled: Arc<CaseCache<Vec<BookingId>>>,
    /// Undecided bookings on past sittings for which nothing was due. Time alone cannot change that, so they are not checked
    /// again in this version.
    pub settled_for_good: Arc<Mutex<BTreeSet<BookingVersion>>>,
    /// The cases whose tasks are up to date for today. An entry is dropped when the case's records change.
    pub followed_up: Arc<CaseCache<()>>,
    pub imports: Arc<Queue>,
    /// Settings for the delivery of changes to other systems.
    pub webhooks: Arc<Webhooks>,
    pub mail: Arc<Mail>,
    /// Folder in which the worker stores the files of an import while reading them.
    pub scratch: PathBuf,
    /// Folder of the destruction log and the checkpoints; `None` for a copy or a temporary database.
    pub checkpoints: Option<PathBuf>,
}

/// Identifies a version of a booking. It includes the time of the change, because after a failover a version number can be used
/// again.
pub type BookingVersion = (BookingId, i64, DateTime<Utc>);

/// The caller, the council and the caller's scope.
#[derive(Debug, Clone)]
pub struct Caller {
    pub council: CouncilCode,
    /// The caller, for the audit log.
    pub actor: Actor,
    /// The cases that the caller can see. Every query is limited to them.
    pub scope: CaseScope,
    pub access: CallerAccess,
    pub rights: Rights,
    pub request_id: Option<String>,
    /// Operation id of the API, such as `createCase`; for a job, its own name.
    pub operation: &'static str,
}

impl Services {
    /// The current time in the precision of the database, so that the history and the record have the same value.
    #[must_use]
    pub fn now(&self) -> DateTime<Utc> {
        Moment::new(self.clock.now()).utc()
    }

    #[must_use]
    pub fn work(&self, caller: &Caller) -> Work {
        Work { store: self.store.clone(), caller: caller.clone(), now: self.now() }
    }

    pub fn context(&self, caller: Caller) -> Result<CouncilContext, ServiceError> {
        let council = self.council(&caller)?.clone();
        Ok(CouncilContext { services: self.clone(), caller, council })
    }

    /// The current date in England.
    #[must_use]
    pub fn today(&self) -> NaiveDate {
        self.clock.today()
    }

    /// The caller's council, with its policy.
    pub fn council(&self, caller: &Caller) -> Result<&Arc<Council>, ServiceError> {
        self.councils.get(caller.council.as_str()).ok_or(ServiceError::NotFound)
    }

    /// Records a read of these cases by background work. For a request, the router records the reads.
    pub fn record_read(
        &self,
        caller: &Caller,
        cases: impl IntoIterator<Item = CaseId>,
    ) -> Result<(), ServiceError> {
        let mut cases = cases.into_iter().peekable();
        match cases.peek() {
            Some(_) => crate::audit::access::record(self, caller, ReadKind::Case, cases),
            None => Ok(()),
        }
    }
}

/// The caller recorded in the audit log for jobs.
pub const JOBS_ACTOR: &str = permanence_core::tasks::SERVER;

impl Caller {
    /// The server itself, when it does due work.
    #[must_use]
    pub fn of_jobs(council: &CouncilCode) -> Self {
        Self {
            council: council.clone(),
            actor: Actor { id: JOBS_ACTOR.to_owned(), role: None },
            scope: CaseScope::all(),
            access: CallerAccess::of_server(),
            rights: Rights::default(),
            request_id: None,
            operation: "runJobs",
        }
    }

    /// The server, when it works for a user or a folder outside a request.
    #[must_use]
    pub fn of_background(council: &CouncilCode, actor_id: &str, operation: &'static str) -> Self {
        let actor = Actor { id: actor_id.to_owned(), role: None };
        Self { actor, operation, access: CallerAccess::unread(), ..Self::of_jobs(council) }
    }

    /// Records a changed record in the audit log, as part of the transaction of the change.
    pub fn record(
        &self,
        tx: &mut Tx,
        now: DateTime<Utc>,
        record: &impl Audited,
        why: Option<String>,
    ) -> Result<(), ServiceError> {
        self.record_as(tx, now, record.subject(), record, why)
    }

    /// Records a change whose document is not the record itself.
    pub fn record_as(
        &self,
        tx: &mut Tx,
        now: DateTime<Utc>,
        subject: Subject,
        document: &impl Serialize,
        why: Option<String>,
    ) -> Result<(), ServiceError> {
        let mut document = serde_json::to_value(document).map_err(StoreError::from)?;
        audit::seal::seal(subject.kind, &mut document)?;
        let event = Event {
            council: self.council.clone(),
            occurred_at: now,
            actor: self.actor.clone(),
            operation: self.operation.to_owned(),
            subject_kind: subject.kind,
            subject_id: Some(subject.id),
            subject_version: Some(subject.version),
            case_id: subject.case_id,
            after_document: Some(document),
            why,
            request_id: self.request_id.clone(),
        };
        audit_record_in_txn(tx, event);
        Ok(())
    }
}

/// A record whose changes are part of the audit log.
pub trait Audited: Serialize {
    /// The record, as the audit log refers to it.
    fn subject(&self) -> Subject;
}

/// The record that an event is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Subject {
    /// Type of the record, such as `case`, `care_event` or `booking`.
    pub kind: &'static str,
    pub id: AnyId,
    /// Version of the record after the event.
    pub version: i64,
    pub case_id: Option<CaseId>,
}
