//! A connection type for both databases, and the macro that runs a query on either.

use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use futures_util::future::try_join;

use super::postgres::PgConn;
use super::postgres::turns::Turns;
use super::sqlite::SqliteConn;
use crate::StoreError;
use crate::audit::chain::append_recorded_in_txn;
use crate::audit::rows::PendingEvents;
use crate::idempotency::KeyWithResponse;

pub enum Conn {
    /// PostgreSQL: shared, so that queries of several callers can be pipelined.
    Pg(Arc<PgConn>),
    /// SQLite: one caller at a time.
    Sqlite(SqliteConn),
}

/// A connection with an open transaction.
///
/// Functions named `_in_txn` require this type, so they cannot be called without a transaction.
pub struct Tx {
    pub(crate) conn: Conn,
    /// Audit events of the transaction.
    pub(crate) recorded: Vec<PendingEvents>,
    /// The idempotency key, which is written with the events.
    pub(crate) key: Option<Box<KeyWithResponse>>,
    /// The transaction's place in this process's queues for the audit chains; `None` on SQLite.
    pub(crate) turns: Option<Turns>,
}

impl Tx {
    pub(crate) fn new(conn: Conn) -> Self {
        Self { conn, recorded: Vec::new(), key: None, turns: None }
    }

    /// Runs two steps of which the second does not need the result of the first. PostgreSQL gets their first statements in one round
    /// trip, and runs them in this order. Only `second` may record audit events.
    pub async fn in_order<A, B, E>(
        &mut self,
        first: impl AsyncFnOnce(&mut Self) -> Result<A, E>,
        second: impl AsyncFnOnce(&mut Self) -> Result<B, E>,
    ) -> Result<(A, B), E> {
        let Conn::Pg(shared) = &self.conn else {
            return Ok((Box::pin(first(self)).await?, Box::pin(second(self)).await?));
        };
        // The statements stay in order even if one has to be prepared first, because the driver locks its statement cache
        // meanwhile.
        let mut same = Self::new(Conn::Pg(Arc::clone(shared)));
        try_join(Box::pin(first(&mut same)), Box::pin(second(self))).await
    }

    /// Writes what ends a transaction: its idempotency key and its audit events.
    pub(crate) async fn finish(&mut self) -> Result<(), StoreError> {
        let Some(key) = self.key.take() else { return append_recorded_in_txn(self).await };
        let keep = async |tx: &mut Self| key.keep_in_txn(tx).await;
        self.in_order(keep, append_recorded_in_txn).await.map(drop)
    }
}

impl Deref for Tx {
    type Target = Conn;

    fn deref(&self) -> &Conn {
        &self.conn
    }
}

impl DerefMut for Tx {
    fn deref_mut(&mut self) -> &mut Conn {
        &mut self.conn
    }
}

/// Runs a query on the database of the connection.
///
/// The query is written once and compiled for both databases, with diesel's own methods:
/// `let rows: Vec<CaseRow> = on!(conn, load(cases::table.select(CaseRow::as_select())))?;`
///
/// Within the query, `Db` is the current database: `.into_boxed::<Db>()`.
#[macro_export]
macro_rules! on {
    ($conn:expr, $method:ident($query:expr)) => {
        match $conn.either() {
            $crate::conn::Conn::Pg(shared) => {
                #[allow(dead_code, reason = "only boxed queries use it")]
                type Db = ::diesel::pg::Pg;
                let mut pg = shared.diesel();
                shared.noted(::diesel_async::RunQueryDsl::$method($query, &mut pg).await)
            }
            $crate::conn::Conn::Sqlite(sqlite) => {
                #[allow(dead_code, reason = "only boxed queries use it")]
                type Db = ::diesel::sqlite::Sqlite;
                let answer = ::diesel::RunQueryDsl::$method($query, &mut **sqlite);
                sqlite.noted(answer)
            }
        }
    };
}

pub use on;

/// The rows of a query, as [`on!`] loads them, or a [`StoreError`].
#[macro_export]
macro_rules! load {
    ($conn:expr, $query:expr) => {
        $crate::on!($conn, load($query)).map_err($crate::StoreError::from)
    };
}

impl Conn {
    /// Returns the connection itself, so that macros can match on a `Conn` and a [`Tx`] alike.
    #[must_use]
    pub fn either(&mut self) -> &mut Self {
        self
    }

    /// Runs two reads that do not depend on each other. PostgreSQL gets their statements together, in any order.
    pub async fn both<A, B, E>(
        &mut self,
        one: impl AsyncFnOnce(&mut Self) -> Result<A, E>,
        other: impl AsyncFnOnce(&mut Self) -> Result<B, E>,
    ) -> Result<(A, B), E> {
        let Self::Pg(shared) = self else {
            return Ok((Box::pin(one(self)).await?, Box::pin(other(self)).await?));
        };
        let mut same = Self::Pg(Arc::clone(shared));
        try_join(Box::pin(one(self)), Box::pin(other(&mut same))).await
    }

    pub(crate) async fn batch(&mut self, sql: &str) -> diesel::QueryResult<()> {
        match self {
            Self::Pg(shared) => shared.batch(sql).await,
            Self::Sqlite(sqlite) => {
                let answer =
                    diesel::connection::SimpleConnection::batch_execute(&mut **sqlite, sql);
                sqlite.noted(answer)
            }
        }
    }
}
