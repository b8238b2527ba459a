//! The public keys of one issuer, refreshed in the background.
//!
//! The last valid set is used while the issuer cannot be reached. Without one, no caller can be authenticated.

use std::collections::HashSet;
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock};
use std::time::{Duration, Instant};

use actix_web::http::header::{HeaderValue, RETRY_AFTER};
use jsonwebtoken::{Algorithm, DecodingKey};
use tokio::sync::Notify;

use super::jwks_backoff::Backoff;
use super::key_set::KeySet;
use super::key_source;
use super::key_source::KeySource;
use super::token_cache::TokenCache;
use crate::problem::{Problem, ProblemCode};

const LOG_TARGET: &str = "permanence_api::auth::jwks";

/// Maximum time that a caller waits for a key that is not known yet.
const NEW_KEY_TIMEOUT: Duration = Duration::from_secs(5);

/// Maximum time that a caller waits for a refresh if the key is known.
const REFRESH_TIMEOUT: Duration = Duration::from_secs(1);

/// Age at which a key set is fetched again, so that revoked keys stop working.
const MAX_KEY_AGE: Duration = Duration::from_secs(600);

/// Maximum number of unknown key ids that are remembered, and maximum length of each.
const MAX_UNKNOWN_KEYS: usize = 1000;
const MAX_ID_LENGTH: usize = 200;

pub(super) struct Jwks(Arc<Shared>);

struct Shared {
    source: KeySource,
    /// The longest pause between two requests to the issuer while tokens name unknown keys.
    pause: Duration,
    known: RwLock<Option<Arc<FetchedKeys>>>,
    pace: Mutex<Backoff>,
    /// Notified at the end of each request to the issuer.
    ended: Notify,
    checked: Arc<TokenCache>,
}

/// The last keys that the issuer returned.
struct FetchedKeys {
    /// When the request that returned these keys began.
    at: Instant,
    keys: KeySet,
    /// Key ids that tokens have named and that the issuer does not have.
    unknown: Mutex<HashSet<String>>,
}

/// A running request to the issuer. It also ends if its task is dropped.
struct RunningFetch(Arc<Shared>);

impl Jwks {
    /// The keys of an issuer; `checked` is cleared when they change.
    pub(super) fn new(source: KeySource, pause: Duration, checked: Arc<TokenCache>) -> Self {
        if let Err(cause) = key_source::client(&source.issuer) {
            tracing::error!(target: LOG_TARGET, issuer = source.issuer.as_str(), cause, "tokens cannot be checked");
        }
        Self(Arc::new(Shared {
            source,
            pause,
            known: RwLock::default(),
            pace: Mutex::new(Backoff::new(pause)),
            ended: Notify::new(),
            checked,
        }))
    }

    /// The key with this id and algorithm; `None` if the issuer does not have it, and 503 if it could not be asked.
    pub(super) async fn find(
        &self,
        id: Option<&str>,
        algorithm: Algorithm,
    ) -> Result<Option<DecodingKey>, Problem> {
        let shared = &self.0;
        let asked = Instant::now();
        let known = shared.known();
        if let Some(known) = &known {
            let age = asked.saturating_duration_since(known.at);
            match known.keys.pick(id, algorithm) {
                Some(key) if age < MAX_KEY_AGE => return Ok(Some(key)),
                Some(key) => {
                    if shared.pace().has_failed() {
                        shared.begin();
                        return Ok(Some(key));
                    }
                    shared.refreshed(REFRESH_TIMEOUT).await;
                    return Ok(shared.known().and_then(|known| known.keys.pick(id, algorithm)));
                }
                None if age < shared.pause && known.lacks(id) => return Ok(None),
                None => {}
            }
        }
        shared.refreshed(NEW_KEY_TIMEOUT).await;
        let known = shared.known();
        if let Some(key) = known.as_deref().and_then(|known| known.keys.pick(id, algorithm)) {
            return Ok(Some(key));
        }
        match known.filter(|known| known.at >= asked) {
            Some(known) => {
                known.remember_unknown(id);
                Ok(None)
            }
            None => Err(shared.unavailable()),
        }
    }
}

impl Shared {
    fn known(&self) -> Option<Arc<FetchedKeys>> {
        self.known.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn pace(&self) -> MutexGuard<'_, Backoff> {
        self.pace.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts to fetch the issuer's keys, unless the back-off forbids it. The fetch continues if the caller disconnects.
    fn begin(self: &Arc<Self>) {
        let now = Instant::now();
        if self.pace().begin(now) {
            let running = RunningFetch(Arc::clone(self));
            tokio::spawn(async move { running.0.refresh(now).await });
        }
    }

    /// Waits until new keys have arrived or every request to the issuer has ended. If a request hangs, further ones are started.
    async fn refreshed(self: &Arc<Self>, longest: Duration) {
        let before = self.known().map(|known| known.at);
        let ended = async {
            loop {
                let mut ended = pin!(self.ended.notified());
                ended.as_mut().enable();
                self.begin();
                if !self.pace().is_running() || self.known().map(|known| known.at) != before {
                    return;
                }
                let next = self.pace().wait(Instant::now());
                let has_ended = tokio::time::timeout(next, ended).await.is_ok();
                if has_ended && !self.pace().is_running() {
                    return;
                }
            }
        };
        // If the time is over, the caller continues with the keys that are known.
        let _ = tokio::time::timeout(longest, ended).await;
    }

    async fn refresh(&self, begun: Instant) {
        let issuer = self.source.issuer.as_str();
        let fetched = self.source.fetch().await;
        let before = self.known();
        if before.as_ref().is_some_and(|before| before.at > begun) {
            // A later request has already returned newer keys.
            return;
        }
        match fetched {
            Ok(keys) => {
                let changed = before.as_ref().is_none_or(|before| !before.keys.is_same_as(&keys));
                let unknown = before.map(|before| before.unknown().clone()).unwrap_or_default();
                let known = FetchedKeys { at: begun, keys, unknown: Mutex::new(unknown) };
                *self.known.write().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(known));
                if changed {
                    tracing::info!(target: LOG_TARGET, issuer, "issuer keys changed");
                    self.checked.clear();
                }
                self.pace().succeeded(begun, changed);
            }
            Err(cause) => {
                let failures = self.pace().failed(begun);
                // The issuer is asked every few seconds, so not every failure is logged.
                if failures.is_power_of_two() {
                    tracing::warn!(target: LOG_TARGET, issuer, failures, cause, "issuer keys could not be fetched");
                }
            }
        }
    }

    fn unavailable(&self) -> Problem {
        let seconds = self.pace().wait(Instant::now()).as_secs().saturating_add(1);
        Problem::new(
            ProblemCode::Unavailable,
            "The token cannot be checked at the moment, because its issuer's keys could not be fetched. Try again later.",
        )
        .header(RETRY_AFTER, HeaderValue::from(seconds))
    }
}

impl FetchedKeys {
    fn unknown(&self) -> MutexGuard<'_, HashSet<String>> {
        self.unknown.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn lacks(&self, id: Option<&str>) -> bool {
        self.unknown().contains(id.unwrap_or_default())
    }

    fn remember_unknown(&self, id: Option<&str>) {
        let id = id.unwrap_or_default();
        if id.len() > MAX_ID_LENGTH {
            return;
        }
        let mut unknown = self.unknown();
        if unknown.len() >= MAX_UNKNOWN_KEYS {
            unknown.clear();
        }
        unknown.insert(id.to_owned());
    }
}

impl Drop for RunningFetch {
    fn drop(&mut self) {
        self.0.pace().end();
        self.0.ended.notify_waiters();
    }
}
