//! Maps a record to its table. The columns' types come from `schema`, so a field is named once.
//!
//! The derives of diesel would need an attribute on every code and time, because `core` does not depend on diesel.

use permanence_core::CouncilCode;

use crate::StoreError;

/// A type that queries select: a record, or a wrapper around a record of `core`, for which this repository's crates may not
/// implement diesel's traits.
pub trait Row {
    type Record;
    /// The values of all columns, for `insert_into(..).values(..)`.
    type Insertion;
    /// The values of all columns outside the key, for `update(..).set(..)`.
    type Changes;

    fn insertion(council: &CouncilCode, of: &Self::Record) -> Result<Self::Insertion, StoreError>;
    fn changes(of: &Self::Record) -> Result<Self::Changes, StoreError>;
    fn record(self) -> Self::Record;

    fn records(rows: Vec<Self>) -> Vec<Self::Record>
    where
        Self: Sized,
    {
        rows.into_iter().map(Self::record).collect()
    }
}

/// Implements [`Row`] and diesel's traits for reading, and defines the usual queries (see [`query!`](crate::query)).
///
/// `key` and `fields` name the fields that have a column of the same name; every key begins with the council. `write` computes
/// further columns from the record, and `read` computes further fields from those columns.
///
/// ```text
/// row! {
///     Person in people {
///         key { id }
///         fields { name, version, created_at, updated_at }
///         write |person| { name_key: folded(&person.name) }
///     }
///     create person_create_in_txn;
///     get person_get(PersonId);
///     list person_list_of_team(team_id: TeamId);
/// }
/// ```
///
/// `BookingRow(Booking) in bookings` also defines the wrapper.
#[macro_export]
macro_rules! row {
    ($record:ident in $($rest:tt)+) => {
        $crate::row!(@with $record, $record, std::convert::identity, std::convert::identity, $($rest)+);
    };
    ($row:ident($record:ident) in $($rest:tt)+) => {
        #[derive(Debug)]
        pub struct $row($record);

        $crate::row!(@with $row, $record, $row, |row: $row| row.0, $($rest)+);
    };
    (@with $row:ident, $record:ident, $wrap:expr, $unwrap:expr, $table:ident $columns:tt $($query:ident $name:ident $(($($parameter:tt)+))?;)*) => {
        $crate::row!(@traits $row, $record, $wrap, $unwrap, $table $columns);
        $($crate::query!($query $name $(($($parameter)+))?, $row, $record, $table, $columns);)*
    };
    (@traits $row:ident, $record:ident, $wrap:expr, $unwrap:expr, $table:ident {
        key { $($key:ident),+ }
        fields { $($field:ident),+ $(,)? }
        $(write |$this:ident| { $($column:ident: $written:expr),+ $(,)? })?
        $(read { $($computed:ident: $read:expr),+ $(,)? })?
    }) => {
        const _: () = {
            use ::diesel::dsl::{Eq, SqlTypeOf};
            use ::diesel::{ExpressionMethods as _, deserialize};
            use $crate::StoreError;
            use $crate::columns::{Field, ValueOf};

            type Types = ($(SqlTypeOf<$table::$key>,)+ $(SqlTypeOf<$table::$field>,)+ $($(SqlTypeOf<$table::$column>,)+)?);
            type Values = ($(ValueOf<$table::$key>,)+ $(ValueOf<$table::$field>,)+ $($(ValueOf<$table::$column>,)+)?);

            impl<DB: ::diesel::backend::Backend> ::diesel::Selectable<DB> for $row {
                type SelectExpression = $crate::ColumnList<($($table::$key,)+ $($table::$field,)+ $($($table::$column,)+)?)>;

                fn construct_selection() -> Self::SelectExpression {
                    static TEXT: std::sync::LazyLock<String> = std::sync::LazyLock::new(|| {
                        $crate::ColumnList::text_of(&($($table::$key,)+ $($table::$field,)+ $($($table::$column,)+)?))
                    });
                    $crate::ColumnList::new(&TEXT)
                }
            }

            impl<DB: ::diesel::backend::Backend> ::diesel::Queryable<Types, DB> for $row
            where
                Values: deserialize::FromStaticSqlRow<Types, DB>,
            {
                type Row = Values;

                fn build(values: Values) -> deserialize::Result<Self> {
                    let key = Clone::clone(&values.0);
                    Ok($wrap(from_values(values).map_err(|fault| fault.in_row(stringify!($table), key))?))
                }
            }

            #[allow(unused_variables, reason = "some columns exist only for searching")]
            fn from_values(($($key,)+ $($field,)+ $($($column,)+)?): Values) -> Result<$record, StoreError> {
                Ok($record {
                    $($key: Field::<SqlTypeOf<$table::$key>>::read($key)?,)+
                    $($field: Field::<SqlTypeOf<$table::$field>>::read($field)?,)+
                    $($($computed: $read,)+)?
                })
            }

            impl $crate::Row for $row {
                type Record = $record;
                type Insertion = (Eq<$table::council, String>, $(Eq<$table::$key, ValueOf<$table::$key>>,)+ Self::Changes);
                type Changes = (
                    $(Eq<$table::$field, ValueOf<$table::$field>>,)+
                    $($(Eq<$table::$column, ValueOf<$table::$column>>,)+)?
                );

                fn insertion(council: &::permanence_core::CouncilCode, of: &$record) -> Result<Self::Insertion, StoreError> {
                    Ok((
                        $table::council.eq(council.to_string()),
                        $($table::$key.eq(Field::<SqlTypeOf<$table::$key>>::write(&of.$key)?),)+
                        <Self as $crate::Row>::changes(of)?,
                    ))
                }

                fn changes(of: &$record) -> Result<Self::Changes, StoreError> {
                    $(let $this = of;)?
                    Ok((
                        $($table::$field.eq(Field::<SqlTypeOf<$table::$field>>::write(&of.$field)?),)+
                        $($($table::$column.eq::<ValueOf<$table::$column>>($written),)+)?
                    ))
                }

                fn record(self) -> $record {
                    $unwrap(self)
                }
            }
        };
    };
}
