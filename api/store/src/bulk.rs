//! Bulk statements for PostgreSQL, with one array for each column.
//!
//! Such a statement has the same text for any number of rows, so each connection parses and plans it once.
//! SQLite has no network round trips to save and executes one prepared statement for each row.

use diesel::query_builder::{AstPass, QueryFragment, QueryId};
use diesel::sqlite::Sqlite;
use itertools::Itertools as _;

/// Declares the columns of a row type for bulk writes: `Columns::of(rows).bound_to(&insertion(table, Columns::NAMES))`.
#[macro_export]
macro_rules! columns {
    ($name:ident of $row:ident { $($column:ident: $sql:ty => $rust:ty,)+ }) => {
        #[derive(Default)]
        struct $name {
            $($column: Vec<$rust>,)+
        }

        impl $name {
            const NAMES: &'static [&'static str] = &[$(stringify!($column)),+];

            fn of(rows: impl IntoIterator<Item = $row>) -> Self {
                let mut columns = Self::default();
                for row in rows {
                    $(columns.$column.push(row.$column);)+
                }
                columns
            }

            /// Binds the columns as the first parameters of a statement.
            fn bound_to<'a>(
                self,
                text: &str,
            ) -> diesel::query_builder::BoxedSqlQuery<'a, diesel::pg::Pg, diesel::query_builder::SqlQuery> {
                diesel::sql_query(text).into_boxed()
                    $(.bind::<diesel::sql_types::Array<$sql>, _>(self.$column))+
            }
        }
    };
}

pub use columns;

/// Defines the queries `create_all` and `update_all` of [`row!`](crate::row!).
#[macro_export]
macro_rules! bulk_query {
    (create_all $name:ident, $row:ident, $record:ident, $table:ident, $columns:tt) => {
        /// Inserts the records.
        pub async fn $name(
            tx: &mut $crate::Tx,
            council: &::permanence_core::CouncilCode,
            records: &[$record],
        ) -> Result<(), $crate::StoreError> {
            match tx.either() {
                $crate::Conn::Pg(_) if records.is_empty() => {}
                $crate::Conn::Pg(shared) => {
                    $crate::bulk_query!(@run insertion, shared, council, records, $table, $columns);
                }
                $crate::Conn::Sqlite(sqlite) => {
                    $crate::bulk_query!(@insert_each sqlite, council, records, $table, $columns);
                }
            }
            Ok(())
        }
    };
    (update_all $name:ident, $row:ident, $record:ident, $table:ident, $columns:tt) => {
        /// Updates records that already have their new versions. Returns whether each replaced its previous version; if not,
        /// the transaction must be rolled back.
        pub async fn $name(
            tx: &mut $crate::Tx,
            council: &::permanence_core::CouncilCode,
            records: &[$record],
        ) -> Result<bool, $crate::StoreError> {
            use ::diesel::{ExpressionMethods as _, QueryDsl as _};
            let mut count = 0;
            match tx.either() {
                $crate::Conn::Pg(_) if records.is_empty() => {}
                $crate::Conn::Pg(shared) => {
                    count = $crate::bulk_query!(@run replacement, shared, council, records, $table, $columns);
                }
                $crate::Conn::Sqlite(sqlite) => {
                    for record in records {
                        let stored = $table::table.find((council.as_str(), record.id)).filter($table::version.eq(record.version - 1));
                        count += sqlite.run($crate::Prepared(::diesel::update(stored).set(<$row as $crate::Row>::changes(record)?)))?;
                    }
                }
            }
            Ok(count == records.len())
        }
    };
    (@insert_each $sqlite:ident, $council:ident, $records:ident, $table:ident, {
        key { id }
        fields { $($field:ident),+ $(,)? }
        write |$this:ident| { $($column:ident: $written:expr),+ $(,)? }
        $(read $read:tt)?
    }) => {{
        use ::diesel::dsl::SqlTypeOf;
        let names = ["council", "id", $(stringify!($field),)+ $(stringify!($column),)+];
        let start = format!("INSERT INTO {} ({}) VALUES (", stringify!($table), names.join(", "));
        for $this in $records {
            use ::diesel::IntoSql as _;
            $sqlite.run($crate::bulk::InsertRow { start: &start, values: &[
                &$council.as_str().into_sql::<::diesel::sql_types::Text>(),
                &$this.id.into_sql::<$crate::types::Uid>(),
                $(&$crate::columns::Field::<SqlTypeOf<$table::$field>>::write(&$this.$field)?.into_sql::<SqlTypeOf<$table::$field>>(),)+
                $(&$written.into_sql::<SqlTypeOf<$table::$column>>(),)+
            ] })?;
        }
    }};
    (@run $text:ident, $shared:ident, $council:ident, $records:ident, $table:ident, {
        key { id }
        fields { $($field:ident),+ $(,)? }
        write |$this:ident| { $($column:ident: $written:expr),+ $(,)? }
        $(read $read:tt)?
    }) => {{
        use ::diesel::dsl::SqlTypeOf;
        use ::diesel::sql_types::{Array, Text};
        let names = ["council", "id", $(stringify!($field),)+ $(stringify!($column),)+];
        let statement = ::diesel::sql_query($crate::bulk::$text(stringify!($table), &names))
            .bind::<Array<Text>, _>(vec![$council.to_string(); $records.len()])
            .bind::<Array<$crate::types::Uid>, _>($records.iter().map(|record| record.id).collect::<Vec<_>>())
            $(.bind::<Array<SqlTypeOf<$table::$field>>, _>({
                let values = $records.iter().map(|record| $crate::columns::Field::<SqlTypeOf<$table::$field>>::write(&record.$field));
                values.collect::<Result<Vec<_>, _>>()?
            }))+
            $(.bind::<Array<SqlTypeOf<$table::$column>>, _>($records.iter().map(|$this| $written).collect::<Vec<_>>()))+;
        ::diesel_async::RunQueryDsl::execute($crate::Prepared(statement), &mut $shared.diesel()).await?
    }};
}

/// An insert of one row into SQLite. Diesel's own insert takes longer to build its SQL text than SQLite takes to run it.
pub struct InsertRow<'a> {
    /// The text before the first value.
    pub start: &'a str,
    pub values: &'a [&'a dyn QueryFragment<Sqlite>],
}

impl QueryFragment<Sqlite> for InsertRow<'_> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Sqlite>) -> diesel::QueryResult<()> {
        for (index, value) in self.values.iter().enumerate() {
            out.push_sql(if index == 0 { self.start } else { ", " });
            value.walk_ast(out.reborrow())?;
        }
        out.push_sql(")");
        Ok(())
    }
}

/// The query has no static id, so diesel caches its prepared statement by the SQL text.
impl QueryId for InsertRow<'_> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

pub fn insertion(table: &str, names: &[&str]) -> String {
    // `UNNEST` goes in the select list, because in `FROM` PostgreSQL would first copy each array into a table.
    let arrays: Vec<String> = (1..=names.len()).map(|place| format!("UNNEST(${place})")).collect();
    format!("INSERT INTO {table} ({}) SELECT {}", names.join(", "), arrays.join(", "))
}

/// Builds the statement that replaces rows with the same council and id and the previous version.
pub fn replacement(table: &str, names: &[&str]) -> String {
    let changed = names.iter().filter(|name| !["council", "id"].contains(name));
    format!(
        "UPDATE {table} AS stored SET {} FROM UNNEST({}) AS changed ({}) \
         WHERE stored.council = changed.council AND stored.id = changed.id AND stored.version = changed.version - 1",
        changed.map(|name| format!("{name} = changed.{name}")).join(", "),
        (1..=names.len()).map(|place| format!("${place}")).join(", "),
        names.join(", ")
    )
}
