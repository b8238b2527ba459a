//! A loaded plugin: its instance, threads and circuit breaker.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use super::breaker::{Admission, Breaker, BreakerLimits};
use super::failure::{CallFault, EvaluateError};
use super::library::{Instance, Library};
use super::manifest::Manifest;
use super::pool::{Pool, PoolLimits};

const LOG_TARGET: &str = "permanence_api::plugins::handle";

#[derive(Debug)]
pub(super) struct Handle {
    name: String,
    library: &'static Library,
    /// The rulebook file that was passed to the plugin's instance when it was created.
    rulebook: Option<Arc<str>>,
    instance: Arc<Mutex<Arc<Instance>>>,
    pool: Pool,
    breaker: Breaker,
    /// Whether the plugin's rules declare when they need the list of sittings. If not, every rule is sent that list.
    pub(super) declares_sittings: bool,
    sent_bytes: AtomicUsize,
}

/// What the health check and the metrics show of a plugin.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PluginHealth {
    /// Whether the plugin is called; false while it is out of service after repeated failures, and for good if too many of its
    /// calls never returned.
    pub serving: bool,
    /// Number of failures since the last successful call.
    pub faults_in_a_row: u32,
    /// Number of threads stuck in calls that never returned.
    pub lost_threads: usize,
}

impl Handle {
    pub fn new(
        name: &str,
        library: &'static Library,
        rulebook: Option<&str>,
        instance: Instance,
        pool: PoolLimits,
        breaker: BreakerLimits,
    ) -> Self {
        let threads = if library.is_serial() { 1 } else { pool.threads };
        Self {
            name: name.to_owned(),
            library,
            rulebook: rulebook.map(Arc::from),
            instance: Arc::new(Mutex::new(Arc::new(instance))),
            pool: Pool::new(name, PoolLimits { threads, ..pool }),
            breaker: Breaker::new(breaker),
            declares_sittings: Manifest::read(library.manifest())
                .is_ok_and(|manifest| manifest.accepts.iter().any(|it| it == "declaredSittings")),
            sent_bytes: AtomicUsize::new(0),
        }
    }

    pub fn sent_bytes(&self) -> usize {
        self.sent_bytes.load(Ordering::Relaxed)
    }

    pub fn library(&self) -> &'static Library {
        self.library
    }

    pub fn health(&self) -> PluginHealth {
        PluginHealth {
            // With too many threads stuck, the plugin is not called until the server restarts, although its breaker is closed.
            serving: !self.breaker.is_open() && !self.pool.is_exhausted(),
            faults_in_a_row: self.breaker.faults_in_a_row(),
            lost_threads: self.pool.lost_threads(),
        }
    }

    /// Calls an operation of the plugin with each request and parses each response, until a call fails. All requests go to the
    /// plugin's thread as one job. This blocks for at most the time budget of one call for each request, and one more for the
    /// wait.
    ///
    /// Parsing is part of the call, so an invalid response counts as a failure.
    pub fn call<T: Send + 'static>(
        &self,
        operation: u32,
        requests: Vec<(Vec<u8>, impl FnOnce(Vec<u8>) -> Result<T, CallFault> + Send + 'static)>,
    ) -> Result<Vec<T>, EvaluateError> {
        let answer = self.pool.run(requests.len(), self.admit(operation, requests)?);
        self.judge(answer.unwrap_or_else(|error| Err(error.into())))
    }

    /// Like [`Self::call`], without blocking the thread.
    pub async fn call_async<T: Send + 'static>(
        self: Arc<Self>,
        operation: u32,
        requests: Vec<(Vec<u8>, impl FnOnce(Vec<u8>) -> Result<T, CallFault> + Send + 'static)>,
    ) -> Result<Vec<T>, EvaluateError> {
        // The call runs as a separate task, so that the breaker gets its result even if the request is cancelled.
        let call = tokio::spawn(async move {
            let answer = self.pool.run_async(requests.len(), self.admit(operation, requests)?);
            self.judge(answer.await.unwrap_or_else(|error| Err(error.into())))
        });
        call.await.unwrap_or(Err(EvaluateError::ServerFault))
    }

    /// Returns the job for the plugin's thread, or an error if the plugin is out of service.
    fn admit<T, R: FnOnce(Vec<u8>) -> Result<T, CallFault>>(
        &self,
        operation: u32,
        requests: Vec<(Vec<u8>, R)>,
    ) -> Result<impl FnOnce() -> Result<Vec<T>, CallFault> + use<T, R>, EvaluateError> {
        let restart = match self.breaker.admit(Instant::now()) {
            Admission::Call => false,
            Admission::Restart => true,
            Admission::Refuse => return Err(EvaluateError::PluginFailed),
        };
        self.sent_bytes.fetch_add(requests.iter().map(|(it, _)| it.len()).sum(), Ordering::Relaxed);
        let (library, slot) = (self.library, Arc::clone(&self.instance));
        let rulebook = self.rulebook.clone();
        Ok(move || {
            if restart {
                // The old instance can contain the cause of the failures. It is kept until the calls that use it have ended.
                let fresh = library
                    .create(rulebook.as_deref())
                    .map_err(|problem| CallFault::Plugin(problem.message))?;
                let old = std::mem::replace(&mut *lock(&slot), Arc::new(fresh));
                drop(old);
            }
            let instance = Arc::clone(&lock(&slot));
            let requests = requests.into_iter();
            requests.map(|(request, read)| read(instance.call(operation, &request)?)).collect()
        })
    }

    fn judge<T>(&self, answer: Result<T, CallFault>) -> Result<T, EvaluateError> {
        let plugin = self.name.as_str();
        match answer {
            Ok(answer) => {
                self.breaker.succeeded();
                Ok(answer)
            }
            Err(CallFault::Refused { code, message, clause }) => {
                self.breaker.succeeded();
                Err(EvaluateError::Refused {
                    code: code.to_string(),
                    message,
                    clause: Some(clause),
                })
            }
            Err(CallFault::Plugin(reason)) => {
                if self.breaker.failed(Instant::now()) {
                    tracing::error!(
                        target: LOG_TARGET,
                        plugin,
                        reason,
                        "plugin out of service after repeated failures; it will be restarted"
                    );
                } else {
                    tracing::warn!(target: LOG_TARGET, plugin, reason, "plugin call failed");
                }
                Err(EvaluateError::PluginFailed)
            }
            Err(CallFault::NotCalled(reason)) => {
                self.breaker.not_called();
                tracing::warn!(target: LOG_TARGET, plugin, reason, "plugin not called");
                Err(EvaluateError::PluginFailed)
            }
            Err(CallFault::Server(reason)) => {
                self.breaker.not_called();
                tracing::error!(target: LOG_TARGET, plugin, reason, "plugin rejected a request of this server");
                Err(EvaluateError::ServerFault)
            }
        }
    }
}

fn lock(slot: &Mutex<Arc<Instance>>) -> MutexGuard<'_, Arc<Instance>> {
    // No code that can panic runs while this lock is held.
    slot.lock().unwrap_or_else(PoisonError::into_inner)
}
