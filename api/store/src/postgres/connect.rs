//! Opens connections to a PostgreSQL server, with the settings that all of them have.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use diesel_async::AsyncPgConnection;
use itertools::Itertools as _;
use tokio::task::AbortHandle;
use tokio_postgres::config::SslMode;
use tokio_postgres::{Client, Config, Connection, SimpleQueryMessage, Socket};

use super::address::{Address, TlsMode};
use super::connection::{Ended, PgConn};
use super::refusal::{UNANSWERED, explain, is_about_encryption};
use super::tls::Tls;
use crate::StoreError;

const LOG_TARGET: &str = "permanence_api::store::postgres::connect";

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Limits the duration of a statement, because a statement that hangs delays all reads behind it.
pub(super) const STATEMENT_TIMEOUT: Duration = Duration::from_secs(30);
/// Maximum time to wait for a row lock before the "busy" error.
const LOCK_TIMEOUT: Duration = Duration::from_secs(5);
/// TCP keep-alives let both sides notice that the other has gone without closing the connection.
const KEEPALIVE_IDLE: Duration = Duration::from_secs(4);
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(2);
const KEEPALIVE_RETRIES: u32 = 3;
/// How long sent data may stay unacknowledged. It must not be shorter, because a busy program may leave received data unread for
/// a while.
const TCP_USER_TIMEOUT: Duration = Duration::from_secs(20);
/// Ends a transaction that this program has left open, for example because it hangs, so that its locks are released.
const IDLE_IN_TRANSACTION_TIMEOUT: Duration = Duration::from_secs(30);

pub(crate) struct Connector {
    config: Config,
    mode: TlsMode,
    tls: Tls,
    purpose: Purpose,
    is_remote: bool,
    warned: AtomicBool,
}

#[derive(Debug)]
pub(crate) struct NotConnected {
    /// The reason with a hint, without the URL.
    pub(crate) why: String,
    /// Whether the server returned this error. Otherwise it did not answer.
    pub(crate) is_answer: bool,
}

impl From<NotConnected> for StoreError {
    fn from(fault: NotConnected) -> Self {
        Self::unavailable(fault.why)
    }
}

impl From<tokio_postgres::Error> for NotConnected {
    fn from(fault: tokio_postgres::Error) -> Self {
        Self { why: explain(&fault), is_answer: fault.as_db_error().is_some() }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Requests and jobs, with limits for each statement.
    Work,
    /// Migrations, which may take long.
    Migration,
}

impl Connector {
    pub(crate) fn new(url: &str, purpose: Purpose) -> Result<Self, StoreError> {
        let Address { mut config, mode, roots, is_remote } = Address::parse(url)?;
        config
            .connect_timeout(CONNECT_TIMEOUT)
            .tcp_user_timeout(TCP_USER_TIMEOUT)
            .keepalives(true)
            .keepalives_idle(KEEPALIVE_IDLE)
            .keepalives_interval(KEEPALIVE_INTERVAL)
            .keepalives_retries(KEEPALIVE_RETRIES)
            .application_name("permanence");
        let tls = Tls::new(mode, roots.as_ref())?;
        Ok(Self { config, mode, tls, purpose, is_remote, warned: AtomicBool::new(false) })
    }

    /// Opens a connection. Its driver runs on the current runtime.
    pub(crate) async fn open(&self) -> Result<PgConn, NotConnected> {
        in_time(async {
            let Session { client, closed, driver } = self.connect().await?;
            // The settings are sent as statements, because connection poolers refuse or ignore them as start-up parameters.
            client.batch_execute(&settings(self.purpose)).await?;
            let inner =
                AsyncPgConnection::try_from(client).await.map_err(|fault| NotConnected {
                    why: format!("the server closed the new connection: {fault}"),
                    is_answer: false,
                })?;
            Ok(PgConn::new(inner, closed, driver))
        })
        .await
    }

    /// Whether each connection has a session of its own, which a pooler in transaction mode does not provide.
    ///
    /// Such a pooler lends two connections the same server process, or one of them several in turn.
    pub(super) async fn has_own_sessions(&self) -> Result<bool, NotConnected> {
        let (one, other) = (in_time(self.connect()).await?, in_time(self.connect()).await?);
        in_time(async {
            let first = (one.process().await?, other.process().await?);
            let second = (one.process().await?, other.process().await?);
            Ok(first == second && first.0 != first.1)
        })
        .await
    }

    async fn connect(&self) -> Result<Session, NotConnected> {
        let (first, second) = match self.mode {
            TlsMode::Disable => (SslMode::Disable, None),
            TlsMode::Allow => (SslMode::Disable, Some(SslMode::Require)),
            TlsMode::Prefer => (SslMode::Prefer, Some(SslMode::Disable)),
            TlsMode::Require | TlsMode::VerifyCa | TlsMode::VerifyFull => (SslMode::Require, None),
        };
        let mut fault = match self.connect_as(first).await {
            Ok(opened) => return Ok(opened),
            Err(fault) => fault,
        };
        if let Some(second) = second.filter(|_| is_about_encryption(&fault)) {
            match self.connect_as(second).await {
                Ok(opened) => return Ok(opened),
                // The first attempt failed because of encryption, and the second for another reason, which is the one to report.
                Err(other) if !is_about_encryption(&other) => fault = other,
                Err(_) => {}
            }
        }
        Err(fault.into())
    }

    async fn connect_as(&self, encryption: SslMode) -> Result<Session, tokio_postgres::Error> {
        let mut config = self.config.clone();
        config.ssl_mode(encryption);
        let tls = self.tls.for_connection();
        let (client, driver) = config.connect(tls.clone()).await?;
        if self.is_remote && !tls.encrypted() && !self.warned.swap(true, Ordering::Relaxed) {
            tracing::warn!(
                target: LOG_TARGET, "the connection to the database on another machine is not encrypted; turn on TLS there, and remove `sslmode` \
                from `database.url`"
            );
        }
        Ok(drive(client, driver))
    }
}

struct Session {
    client: Client,
    closed: Arc<AtomicBool>,
    driver: AbortHandle,
}

impl Session {
    /// The id of the server's process that answers now.
    async fn process(&self) -> Result<Option<String>, NotConnected> {
        let answer = self.client.simple_query("SELECT pg_backend_pid()").await?;
        Ok(answer.iter().find_map(|message| match message {
            SimpleQueryMessage::Row(row) => row.get(0).map(str::to_owned),
            _ => None,
        }))
    }
}

async fn in_time<T>(
    work: impl Future<Output = Result<T, NotConnected>>,
) -> Result<T, NotConnected> {
    let late = |_| NotConnected { why: UNANSWERED.to_owned(), is_answer: false };
    tokio::time::timeout(CONNECT_TIMEOUT, work).await.map_err(late)?
}

/// Runs the driver of a connection until it ends.
fn drive<S>(client: Client, driver: Connection<Socket, S>) -> Session
where
    S: tokio_postgres::tls::TlsStream + Unpin + Send + 'static,
{
    let closed = Arc::new(AtomicBool::new(false));
    let ended = Ended(Arc::clone(&closed));
    let driver = tokio::spawn(async move {
        let _ended = ended;
        if let Err(fault) = driver.await {
            tracing::warn!(
                target: LOG_TARGET, error = &fault as &dyn std::error::Error,
                "connection to PostgreSQL lost"
            );
        }
    });
    Session { client, closed, driver: driver.abort_handle() }
}

/// Turns off sequential scans and JIT compilation.
///
/// Every query has an index, but a plan that was cached while a table was small would go on scanning it as it grows. With scans
/// turned off, an unavoidable scan looks so costly that PostgreSQL would compile it, which takes longer than running it.
const PLANNER: [(&str, &str); 3] =
    [("enable_seqscan", "off"), ("jit", "off"), ("random_page_cost", "1.1")];

/// Settings of the session. Those of the server and of the role must not change how the program works.
fn settings(purpose: Purpose) -> String {
    let limit = |timeout: Duration| match purpose {
        Purpose::Work => timeout.as_millis().to_string(),
        Purpose::Migration => "0".to_owned(),
    };
    let settings = [
        ("default_transaction_isolation", "read committed".to_owned()),
        ("tcp_keepalives_idle", KEEPALIVE_IDLE.as_secs().to_string()),
        ("tcp_keepalives_interval", KEEPALIVE_INTERVAL.as_secs().to_string()),
        ("tcp_keepalives_count", KEEPALIVE_RETRIES.to_string()),
        ("tcp_user_timeout", TCP_USER_TIMEOUT.as_millis().to_string()),
        ("statement_timeout", limit(STATEMENT_TIMEOUT)),
        ("lock_timeout", limit(LOCK_TIMEOUT)),
        ("idle_in_transaction_session_timeout", limit(IDLE_IN_TRANSACTION_TIMEOUT)),
    ];
    let planner = PLANNER.into_iter().filter(|_| matches!(purpose, Purpose::Work));
    let all = settings.iter().map(|(name, value)| (*name, value.as_str())).chain(planner);
    all.map(|(name, value)| format!("SET {name} = '{value}';")).join(" ")
}
