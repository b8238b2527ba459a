//! Notices a server that has stopped answering.
//!
//! A slow statement and a hung server look the same from one connection. So slow work triggers a separate probe of the
//! server, and fails only if that probe gets no answer.

use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use tokio::time::timeout;

use super::connect::{NotConnected, STATEMENT_TIMEOUT};
use super::{PgConn, PgPool};
use crate::work::typed;
use crate::{Conn, StoreError};

const LOG_TARGET: &str = "permanence_api::store::postgres::attention";

/// Work that takes longer is a reason to ask whether the server still answers.
const CHECK_AFTER: Duration = Duration::from_secs(2);
/// Maximum time for the answer, including a new connection.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(3);
/// Maximum time for the answer on an idle connection, before a new one is opened.
const IDLE_ANSWER_TIMEOUT: Duration = Duration::from_millis(500);
/// A timer that fires later than this shows that its thread was busy.
const MAX_TIMER_DELAY: Duration = Duration::from_secs(1);
/// After this time without a new statement the connection itself has failed, although the server works.
const SILENCE_TIMEOUT: Duration = STATEMENT_TIMEOUT.saturating_add(Duration::from_secs(5));

pub(super) const SILENT: &str = "network: the server has stopped answering";

/// When and why connecting last failed, so that queued requests fail at once instead of each waiting for a timeout.
#[derive(Default)]
pub(super) struct Failures(Mutex<Option<(Instant, String)>>);

impl Failures {
    pub(super) fn note(&self, why: &str) {
        let now = Some((Instant::now(), why.to_owned()));
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = now;
    }

    /// Why connections have failed since then, if they have.
    pub(super) fn since(&self, then: Instant) -> Option<String> {
        let last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        last.as_ref().filter(|(at, _)| *at >= then).map(|(_, why)| why.clone())
    }
}

impl PgPool {
    /// Waits for work on a connection as long as the server answers.
    ///
    /// If the server stops answering, all connections are closed, so that other requests do not wait in vain too.
    pub(super) async fn attended<T, E: From<StoreError>>(
        &self,
        conn: &Arc<PgConn>,
        mut work: Pin<&mut impl Future<Output = Result<T, E>>>,
    ) -> Result<T, E> {
        if let Ok(done) = timeout(CHECK_AFTER, work.as_mut()).await {
            return done;
        }
        self.readers.set_aside(conn);
        let (mut sent, mut since) = (conn.sent(), Instant::now());
        loop {
            let answers = tokio::select! {
                biased;
                done = &mut work => return done,
                answers = self.answers() => answers,
            };
            if sent != conn.sent() {
                (sent, since) = (conn.sent(), Instant::now());
            }
            if !answers || since.elapsed() > SILENCE_TIMEOUT {
                conn.abandon();
                return Err(StoreError::unavailable(SILENT).into());
            }
            if let Ok(done) = timeout(CHECK_AFTER, work.as_mut()).await {
                return done;
            }
        }
    }

    /// Checks that the server answers. A long report on the read connection does not delay this.
    pub(crate) async fn ping(&self) -> Result<(), StoreError> {
        let select = async |conn: &mut Conn| conn.batch("SELECT 1").await.map_err(StoreError::from);
        if let Ok(answer) = timeout(CHECK_AFTER, self.read(Box::new(select))).await {
            return typed(answer);
        }
        match timeout(ANSWER_TIMEOUT, self.ask()).await {
            Ok(answer) => Ok(answer?),
            Err(_) => Err(StoreError::unavailable(SILENT)),
        }
    }

    /// Whether the server answers. Concurrent callers share one probe.
    pub(super) async fn answers(&self) -> bool {
        let waited = Instant::now();
        let mut last = self.asked.lock().await;
        if let Some((_, answers)) = last.filter(|(at, _)| *at >= waited) {
            return answers;
        }
        let asked = Instant::now();
        let answers = match timeout(ANSWER_TIMEOUT, self.ask()).await {
            Ok(Ok(())) => true,
            // A server that refuses the connection has still answered.
            Ok(Err(refusal)) => refusal.is_answer,
            // A timeout that fires late means that this thread was busy, so the server is not blamed.
            Err(_) => asked.elapsed() > ANSWER_TIMEOUT + MAX_TIMER_DELAY,
        };
        *last = Some((Instant::now(), answers));
        if !answers {
            tracing::warn!(target: LOG_TARGET, "PostgreSQL has stopped answering; its connections are replaced");
            self.failures.note(SILENT);
            self.forget();
        }
        answers
    }

    async fn ask(&self) -> Result<(), NotConnected> {
        if let Some(idle) = self.idle() {
            if let Ok(Ok(())) = timeout(IDLE_ANSWER_TIMEOUT, idle.batch("SELECT 1")).await {
                self.give_back(idle);
                return Ok(());
            }
            idle.abandon();
            // The other idle connections are just as old, so they are closed too.
            self.forget();
        }
        self.give_back(Box::pin(self.connector.open()).await?);
        Ok(())
    }
}
