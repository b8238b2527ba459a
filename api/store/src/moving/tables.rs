//! The tables that both databases have, and how each type of column is written as JSON.

use diesel::RunQueryDsl as _;
use diesel::connection::SimpleConnection as _;
use diesel::sql_types::{BigInt, Text};
use itertools::Itertools as _;

use super::MoveError;
use crate::migrations::Migrating;
use crate::sqlite::SqliteConn;

/// The tables that are not copied. Each database has its own migrations and recovery state, and `audit_read_cases` is SQLite's
/// substitute for an index.
const NOT_COPIED: [&str; 3] = ["__diesel_schema_migrations", "__continuity", "audit_read_cases"];

const OF_SQLITE: &str = "SELECT it.name AS \"table\", own.name AS name, own.type AS kind \
    FROM sqlite_schema AS it, pragma_table_xinfo(it.name) AS own WHERE it.type = 'table' AND it.name NOT LIKE 'sqlite%'";
const OF_POSTGRES: &str = "SELECT table_name::text AS \"table\", column_name::text AS name, udt_name::text AS kind \
    FROM information_schema.columns WHERE table_schema = current_schema() ORDER BY table_name, ordinal_position";
/// The foreign keys in PostgreSQL: each row has a table, and under `name` a table to which it refers.
const PARENTS: &str = "SELECT own.relname::text AS \"table\", parent.relname::text AS name, '' AS kind FROM pg_constraint \
    JOIN pg_class AS own ON own.oid = conrelid JOIN pg_class AS parent ON parent.oid = confrelid \
    WHERE connamespace = current_schema()::regnamespace AND conrelid <> confrelid";

pub(super) struct Table {
    pub name: String,
    pub columns: Vec<(String, &'static Kind)>,
}

/// A type of column. In the expressions, `@` stands for the value.
pub(super) struct Kind {
    /// The name of the type in PostgreSQL, and in SQLite.
    names: (&'static str, &'static str),
    /// From SQLite to JSON.
    pub from_sqlite: &'static str,
    /// From that JSON value, as text, to PostgreSQL.
    pub to_postgres: &'static str,
    /// From PostgreSQL to the same JSON.
    pub from_postgres: &'static str,
}

const HEX: &str = "iif(@ IS NULL, NULL, lower(hex(@)))";

const fn kind(
    in_postgres: &'static str,
    in_sqlite: &'static str,
    steps: [&'static str; 3],
) -> Kind {
    let [from_sqlite, to_postgres, from_postgres] = steps;
    Kind { names: (in_postgres, in_sqlite), from_sqlite, to_postgres, from_postgres }
}

static KINDS: [Kind; 10] = [
    kind("text", "TEXT", ["@", "@", "@"]),
    kind("date", "TEXT", ["@", "@::date", "to_char(@::timestamp, 'YYYY-MM-DD')"]),
    kind("jsonb", "TEXT", ["@", "@::jsonb", "@::text"]),
    kind("int4", "INTEGER", ["@", "@::int4", "@"]),
    kind("int8", "INTEGER", ["@", "@::int8", "@"]),
    kind("bool", "INTEGER", ["@", "@::bool", "@::int4"]),
    // A timestamp is passed as whole microseconds, which a floating-point number could not hold exactly.
    kind(
        "timestamptz",
        "INTEGER",
        [
            "@",
            "to_timestamp(@::int8 / 1000000) + @::int8 % 1000000 * interval '1 microsecond'",
            "extract(epoch FROM date_trunc('second', @))::int8 * 1000000 + extract(microseconds FROM @)::int8 % 1000000",
        ],
    ),
    kind("uuid", "BLOB", [HEX, "@::uuid", "replace(@::text, '-', '')"]),
    kind("bytea", "BLOB", [HEX, "decode(@, 'hex')", "encode(@, 'hex')"]),
    kind(
        "_uuid",
        "BLOB",
        [
            HEX,
            "ARRAY(SELECT id[1]::uuid FROM regexp_matches(@, '.{32}', 'g') AS id)",
            "replace(array_to_string(@, ''), '-', '')",
        ],
    ),
];

#[derive(diesel::QueryableByName)]
struct Column {
    #[diesel(sql_type = Text)]
    table: String,
    #[diesel(sql_type = Text)]
    name: String,
    #[diesel(sql_type = Text)]
    kind: String,
}

#[derive(diesel::QueryableByName)]
struct Count {
    #[diesel(sql_type = BigInt)]
    count: i64,
}

impl Kind {
    /// Whether the column is JSON, of which PostgreSQL keeps the value but not the exact text.
    pub(super) fn is_document(&self) -> bool {
        self.names.0 == "jsonb"
    }
}

impl Table {
    /// The SQL for this table's rows in SQLite. It leaves out the emptied rows that SQLite keeps for removed files.
    pub(super) fn in_sqlite(&self) -> String {
        match self.name.as_str() {
            "file_chunks" => "file_chunks WHERE council <> ''".to_owned(),
            name => format!("\"{name}\""),
        }
    }

    pub(super) fn count(&self, source: &mut SqliteConn) -> Result<u64, MoveError> {
        let query =
            diesel::sql_query(format!("SELECT count(*) AS count FROM {}", self.in_sqlite()));
        Ok(query.get_result::<Count>(&mut **source)?.count.unsigned_abs())
    }
}

/// The tables to copy, each after those to which it refers; and the names of the tables that only the target has.
pub(super) fn read(
    source: &mut SqliteConn,
    target: &mut Migrating,
) -> Result<(Vec<Table>, Vec<String>), MoveError> {
    let by_table = |all: Vec<Column>| {
        let all = all.into_iter().filter(|it| !NOT_COPIED.contains(&it.table.as_str()));
        all.into_group_map_by(|it| it.table.clone())
    };
    let own = by_table(diesel::sql_query(OF_SQLITE).load(&mut **source)?);
    let mut theirs = by_table(diesel::sql_query(OF_POSTGRES).load(target)?);
    let mut left = Vec::new();
    for (name, columns) in own.into_iter().sorted_by(|one, next| one.0.cmp(&next.0)) {
        let same = theirs.remove(&name).filter(|it| it.len() == columns.len());
        let same = same.ok_or_else(|| MoveError::OtherSchema(format!("the table {name}")))?;
        let column = |it: Column| {
            let own = columns.iter().find(|own| own.name == it.name);
            let kind =
                own.and_then(|own| KINDS.iter().find(|kind| kind.names == (&it.kind, &own.kind)));
            let unknown = MoveError::OtherSchema(format!("the column {name}.{}", it.name));
            Ok::<_, MoveError>((it.name, kind.ok_or(unknown)?))
        };
        left.push(Table { columns: same.into_iter().map(column).try_collect()?, name });
    }
    let parents: Vec<Column> = diesel::sql_query(PARENTS).load(target)?;
    let mut tables = Vec::new();
    while !left.is_empty() {
        let waits = |table: &Table| {
            let mut own = parents.iter().filter(|it| it.table == table.name);
            own.any(|parent| left.iter().any(|it: &Table| it.name == parent.name))
        };
        let next = left.iter().position(|it| !waits(it));
        let circle = || MoveError::OtherSchema("tables that refer to each other".to_owned());
        tables.push(left.remove(next.ok_or_else(circle)?));
    }
    Ok((tables, theirs.into_keys().sorted().collect()))
}

/// Keeps servers out of the target until the transaction ends. Returns a table that has rows.
pub(super) fn lock_and_find_used(
    target: &mut Migrating,
    tables: &[Table],
) -> Result<Option<String>, MoveError> {
    let names = tables.iter().map(|it| format!("\"{}\"", it.name)).join(", ");
    target.batch_execute(&format!(
        "SET LOCAL lock_timeout = '10s'; LOCK TABLE {names} IN EXCLUSIVE MODE"
    ))?;
    for Table { name, .. } in tables {
        let query =
            format!("SELECT count(*) AS count FROM (SELECT FROM \"{name}\" LIMIT 1) AS first");
        if diesel::sql_query(query).get_result::<Count>(target)?.count > 0 {
            return Ok(Some(name.clone()));
        }
    }
    Ok(None)
}
