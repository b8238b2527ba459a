//! What must be true on the PostgreSQL server, checked once at the start.

use diesel::dsl::sql;
use diesel::sql_types::Text;

use super::PgPool;
use crate::conn::on;
use crate::work::typed;
use crate::{Conn, StoreError};

const LOG_TARGET: &str = "permanence_api::store::postgres::checks";

/// The tables of this database on which the role lacks a right, separated by commas.
const TABLES_WITHOUT_RIGHTS: &str = "coalesce((SELECT string_agg(relname::text, ', ' ORDER BY relname) FROM pg_class \
    WHERE relkind IN ('r', 'p') AND relnamespace = \
    (SELECT relnamespace FROM pg_class WHERE oid = to_regclass('__diesel_schema_migrations')) \
    AND NOT (has_table_privilege(oid, 'SELECT') AND has_table_privilege(oid, 'INSERT') \
    AND has_table_privilege(oid, 'UPDATE') AND has_table_privilege(oid, 'DELETE'))), '')";

impl PgPool {
    /// Checks the sessions, the rights of the role and the language of the server.
    ///
    /// # Errors
    ///
    /// If connections share sessions, or the role may not even read which migrations were applied. Other findings are warnings,
    /// because a table may belong to another program.
    pub(crate) async fn check(&self) -> Result<(), StoreError> {
        if !self.connector.has_own_sessions().await? {
            return Err(StoreError::unavailable(
                "a pooler shares sessions between connections, so prepared statements and time limits would be lost. \
                Set `pool_mode = session` for this database in PgBouncer, or connect to PostgreSQL itself",
            ));
        }
        let ask = async |conn: &mut Conn| {
            let language = sql::<Text>("current_setting('lc_messages')");
            let found = diesel::select((language, sql::<Text>(TABLES_WITHOUT_RIGHTS)));
            Ok::<(String, String), StoreError>(on!(conn, get_result(found))?)
        };
        let (language, tables) =
            typed::<(String, String), StoreError>(self.read(Box::new(ask)).await)?;
        if tables.split(", ").any(|table| table == "__diesel_schema_migrations") {
            return Err(StoreError::unavailable(
                "the role has no rights on the tables. Run the GRANT statements of `docs/deployment.md` as their owner",
            ));
        }
        if !tables.is_empty() {
            tracing::warn!(
                target: LOG_TARGET, tables,
                "the role has no rights on some tables; run the GRANT statements of `docs/deployment.md` as their owner"
            );
        }
        // Some errors, such as deadlocks, are recognised only by their text.
        let is_english = ["", "C", "POSIX"].contains(&language.as_str())
            || language.starts_with("C.")
            || language.starts_with("en");
        if !is_english {
            tracing::warn!(
                target: LOG_TARGET, language,
                "the messages of PostgreSQL are not in English, so conflicts are not recognised; set `lc_messages` to `C` there"
            );
        }
        Ok(())
    }
}
