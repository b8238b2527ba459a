//! Macros for tables whose key is the council and an id.
//!
//! They take the name of the table in `schema` and the type of its row.

/// The row with this id, or `None`.
#[macro_export]
macro_rules! row_by_id {
    ($conn:expr, $table:ident, $row:ty, $council:expr, $id:expr) => {{
        let row: Option<$row> = on!(
            $conn,
            get_result($table::table.find(($council.as_str(), $id)).select(<$row>::as_select()))
        )
        .optional()?;
        row
    }};
}

/// Updates a record if its version is still the stored one, and returns it with the next version; `None` if it was changed in the
/// meantime.
///
/// The row is built from the record with its new version.
#[macro_export]
macro_rules! keep_changed {
    ($tx:expr, $table:ident, $council:expr, $record:ident => $row:expr) => {{
        let stored = $table::table
            .find(($council.as_str(), $record.id))
            .filter($table::version.eq($record.version));
        let mut $record = $record;
        $record.version += 1;
        let row = $row;
        let count =
            on!($tx, execute($crate::prepared::Prepared(diesel::update(stored).set(&row))))?;
        (count == 1).then_some($record)
    }};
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

pub use {keep_changed, page_by_id, row_by_id};
