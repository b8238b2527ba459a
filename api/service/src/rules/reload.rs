//! Replaces the councils of a running server in one step.
//!
//! A [`Services`] never changes. A reload publishes new councils with empty caches, and each request or job takes the latest
//! at its beginning. So work that began earlier can neither see the new rules nor fill their caches.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use permanence_host::plugins::Councils;
use permanence_store::ids::BookingId;

use super::dropped::dropped;
use super::kept::record;
use crate::board::CaseCache;
use crate::kept::CouncilCaches;
use crate::{BookingVersion, ServiceError, Services};

#[derive(Default)]
pub struct Reloads {
    /// `None` before the first reload.
    last: Mutex<Option<Rules>>,
    has_failed: AtomicBool,
}

/// The councils, and everything that is computed from their rules.
#[derive(Clone, Default)]
struct Rules {
    councils: Councils,
    kept: Arc<CouncilCaches>,
    settled: Arc<CaseCache<Vec<BookingId>>>,
    settled_for_good: Arc<Mutex<BTreeSet<BookingVersion>>>,
    followed_up: Arc<CaseCache<()>>,
}

#[derive(Debug, thiserror::Error)]
pub enum ReloadError {
    #[error("{}", .0.join("; "))]
    Drops(Vec<String>),
    #[error(transparent)]
    Store(#[from] ServiceError),
}

/// Checks new councils against the open records, keeps their rulebooks, and puts them in service.
///
/// # Errors
///
/// If they lack a council or something that open records use, or the database fails. The old rules then stay.
pub async fn replace(services: &Services, councils: Councils) -> Result<(), ReloadError> {
    let mut faults = Vec::new();
    for old in services.latest().councils.iter() {
        let code = old.code();
        match councils.get(code.as_str()) {
            None => faults
                .push(format!("the council {code} is missing; to remove it, restart the server")),
            Some(new) if new.plugin().digest == old.plugin().digest => {}
            Some(new) => {
                let lost = dropped(&services.store, services.today(), old, new).await?;
                faults
                    .extend(lost.iter().map(|what| format!("the rulebook of {code} drops {what}")));
            }
        }
    }
    if !faults.is_empty() {
        return Err(ReloadError::Drops(faults));
    }
    record(services, &councils).await?;
    *services.reloads.last() = Some(Rules { councils, ..Rules::default() });
    Ok(())
}

impl Services {
    /// These services with the rules that are in service now.
    #[must_use]
    pub fn latest(&self) -> Self {
        let last = self.reloads.last().clone();
        match last {
            Some(Rules { councils, kept, settled, settled_for_good, followed_up }) => {
                Self { councils, kept, settled, settled_for_good, followed_up, ..self.clone() }
            }
            None => self.clone(),
        }
    }

    /// Whether no reload has replaced the rules of these services.
    pub fn is_latest(&self) -> bool {
        self.reloads.last().as_ref().is_none_or(|last| Arc::ptr_eq(&last.kept, &self.kept))
    }
}

impl Reloads {
    /// Notes the result of a reload for the metrics.
    pub fn note(&self, has_failed: bool) {
        self.has_failed.store(has_failed, Ordering::Relaxed);
    }

    pub fn has_failed(&self) -> bool {
        self.has_failed.load(Ordering::Relaxed)
    }

    fn last(&self) -> MutexGuard<'_, Option<Rules>> {
        self.last.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
