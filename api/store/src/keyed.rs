//! The usual queries on tables whose key is the council and an id.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;

use crate::{StoreError, Tx};

/// A record that can be inserted. The parameter `R` is its [`Row`](crate::Row) type; it lets a subject crate implement this trait
/// for a type of `core` despite the orphan rule.
pub trait Create<R> {
    fn create(
        &self,
        tx: &mut Tx,
        council: &CouncilCode,
    ) -> impl Future<Output = Result<(), StoreError>>;
}

/// A record that has a version, and a time of its last change.
pub trait Update<R>: Sized {
    /// Returns the record with its next version, or `None` if its version is no longer the stored one.
    fn update(
        self,
        tx: &mut Tx,
        council: &CouncilCode,
        now: DateTime<Utc>,
    ) -> impl Future<Output = Result<Option<Self>, StoreError>>;
}

/// Defines a query that [`row!`](crate::row!) names: `create`, `get`, `list`, `of_cases`, `update`, `create_all` or `update_all`.
#[macro_export]
macro_rules! query {
    (create $name:ident, $row:ident, $record:ident, $table:ident, $columns:tt) => {
        /// Inserts the record.
        pub async fn $name(
            tx: &mut $crate::Tx,
            council: &::permanence_core::CouncilCode,
            record: &$record,
        ) -> Result<(), $crate::StoreError> {
            let insert = ::diesel::insert_into($table::table).values(<$row as $crate::Row>::insertion(council, record)?);
            $crate::on!(tx, execute($crate::written!(insert)))?;
            Ok(())
        }

        impl $crate::keyed::Create<$row> for $record {
            async fn create(
                &self,
                tx: &mut $crate::Tx,
                council: &::permanence_core::CouncilCode,
            ) -> Result<(), $crate::StoreError> {
                $name(tx, council, self).await
            }
        }
    };
    (get $name:ident($id:ty), $row:ident, $record:ident, $table:ident, $columns:tt) => {
        /// Returns the record with this id.
        pub async fn $name(
            conn: &mut $crate::Conn,
            council: &::permanence_core::CouncilCode,
            id: $id,
        ) -> Result<Option<$record>, $crate::StoreError> {
            use ::diesel::{OptionalExtension as _, QueryDsl as _, SelectableHelper as _};
            let stored = $table::table.find((council.as_str(), id));
            let row: Option<$row> = $crate::on!(conn, get_result(stored.select($row::as_select()))).optional()?;
            Ok(row.map($crate::Row::record))
        }
    };
    (list $name:ident($column:ident: $id:ty), $row:ident, $record:ident, $table:ident, $columns:tt) => {
        /// Lists all records with this value, oldest first.
        pub async fn $name(
            conn: &mut $crate::Conn,
            council: &::permanence_core::CouncilCode,
            $column: $id,
        ) -> Result<Vec<$record>, $crate::StoreError> {
            use ::diesel::{ExpressionMethods as _, QueryDsl as _, SelectableHelper as _};
            let all = $table::table.filter($table::council.eq(council.as_str())).filter($table::$column.eq($column));
            let rows: Vec<$row> = $crate::on!(conn, load(all.order($table::id.asc()).select($row::as_select())))?;
            Ok($crate::Row::records(rows))
        }
    };
    (of_cases $name:ident(by $($order:ident),+), $row:ident, $record:ident, $table:ident, $columns:tt) => {
        /// Lists all records of these cases, also withdrawn ones.
        pub async fn $name(
            conn: &mut $crate::Conn,
            council: &::permanence_core::CouncilCode,
            cases: &[$crate::ids::CaseId],
        ) -> Result<Vec<$record>, $crate::StoreError> {
            use ::diesel::{QueryDsl as _, SelectableHelper as _};
            let sorted = $table::table.order(($($table::$order,)+));
            let rows: Vec<$row> = $crate::of_cases!(conn, council, cases, $table, sorted.select($row::as_select()));
            Ok($crate::Row::records(rows))
        }
    };
    (update $name:ident, $row:ident, $record:ident, $table:ident, { key { $key:ident } $($rest:tt)+ }) => {
        /// Returns the record with its next version, or `None` if its version is no longer the stored one.
        pub async fn $name(
            tx: &mut $crate::Tx,
            council: &::permanence_core::CouncilCode,
            mut record: $record,
        ) -> Result<Option<$record>, $crate::StoreError> {
            use ::diesel::{ExpressionMethods as _, QueryDsl as _};
            let stored = $table::table.find((council.as_str(), record.$key)).filter($table::version.eq(record.version));
            record.version += 1;
            let update = ::diesel::update(stored).set(<$row as $crate::Row>::changes(&record)?);
            Ok(($crate::on!(tx, execute($crate::written!(update)))? == 1).then_some(record))
        }

        impl $crate::keyed::Update<$row> for $record {
            async fn update(
                mut self,
                tx: &mut $crate::Tx,
                council: &::permanence_core::CouncilCode,
                now: ::chrono::DateTime<::chrono::Utc>,
            ) -> Result<Option<Self>, $crate::StoreError> {
                self.updated_at = now;
                $name(tx, council, self).await
            }
        }
    };
    ($($bulk:tt)+) => {
        $crate::bulk_query!($($bulk)+);
    };
}

/// A query for a page of a table sorted by id, starting after a given id. Further filters can be added.
#[macro_export]
macro_rules! page_by_id {
    ($table:ident, $row:ty, $council:expr, $after:expr, $limit:expr) => {{
        let mut query = $table::table
            .filter($table::council.eq($council.as_str()))
            .order($table::id.asc())
            .select(<$row>::as_select())
            .limit($limit)
            .into_boxed::<Db>();
        if let Some(after) = $after {
            query = query.filter($table::id.gt(after));
        }
        query
    }};
}
