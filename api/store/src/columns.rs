//! Conversions between the Rust types of a record's fields and the SQL types of its columns. [`row!`](crate::row!) uses them.

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use diesel::dsl::SqlTypeOf;
use diesel::sql_types::{BigInt, Binary, Bool, Date, Integer, Nullable, Text};
use permanence_core::care::FactSource;
use permanence_core::case::{CaseKind, CaseStatus};
use permanence_core::panel::{BookingStatus, Capacity, FollowUpKind, SittingStatus, TaskState};
use permanence_core::{Code, FactName};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::ids::{AnyId, Id};
use crate::types::{JsonDoc, Stamp, Uid};
use crate::{Document, Moment, StoreError};

/// An SQL type, with the Rust type in which diesel passes its values.
pub trait SqlValue {
    type Value;
}

pub type ValueOf<Column> = <SqlTypeOf<Column> as SqlValue>::Value;

/// A type that a column of the SQL type `S` can hold.
pub trait Field<S: SqlValue>: Sized {
    fn write(&self) -> Result<S::Value, StoreError>;
    fn read(value: S::Value) -> Result<Self, StoreError>;
}

impl<S: SqlValue> SqlValue for Nullable<S> {
    type Value = Option<S::Value>;
}

impl<S: SqlValue, T: Field<S>> Field<Nullable<S>> for Option<T> {
    fn write(&self) -> Result<Option<S::Value>, StoreError> {
        self.as_ref().map(T::write).transpose()
    }

    fn read(value: Option<S::Value>) -> Result<Self, StoreError> {
        value.map(T::read).transpose()
    }
}

impl<K: Copy> Field<Uid> for Id<K> {
    fn write(&self) -> Result<AnyId, StoreError> {
        Ok(self.untyped())
    }

    fn read(id: AnyId) -> Result<Self, StoreError> {
        Ok(Self::from(*id.as_uuid()))
    }
}

impl<T: Serialize + DeserializeOwned> Field<JsonDoc> for T {
    fn write(&self) -> Result<Document, StoreError> {
        Ok(Document::of(self)?)
    }

    fn read(document: Document) -> Result<Self, StoreError> {
        Ok(document.read()?)
    }
}

macro_rules! sql_values {
    ($($sql:ty => $value:ty,)+) => {$(
        impl SqlValue for $sql {
            type Value = $value;
        }
    )+};
}

sql_values! {
    BigInt => i64,
    Binary => Vec<u8>,
    Bool => bool,
    Date => NaiveDate,
    Integer => i32,
    JsonDoc => Document,
    Stamp => Moment,
    Text => String,
    Uid => AnyId,
}

/// Implements [`Field`] from two functions. The second returns `None` for a value that the type does not allow.
#[macro_export]
macro_rules! field {
    ($type:ty as $sql:ty, $write:expr, $read:expr) => {
        impl $crate::columns::Field<$sql> for $type {
            fn write(
                &self,
            ) -> Result<<$sql as $crate::columns::SqlValue>::Value, $crate::StoreError> {
                Ok($write(self))
            }

            fn read(
                value: <$sql as $crate::columns::SqlValue>::Value,
            ) -> Result<Self, $crate::StoreError> {
                $read(value).ok_or($crate::StoreError::Corrupt(stringify!($type)))
            }
        }
    };
}

/// Implements [`Field`] for enums that have `as_str` and `from_code`.
#[macro_export]
macro_rules! code_fields {
    ($($type:ty),+) => {$(
        $crate::field!(
            $type as ::diesel::sql_types::Text,
            |code: &$type| code.as_str().to_owned(),
            |text: String| <$type>::from_code(&text)
        );
    )+};
}

field!(i64 as BigInt, Clone::clone, Some);
field!(i32 as Integer, Clone::clone, Some);
field!(bool as Bool, Clone::clone, Some);
field!(String as Text, Clone::clone, Some);
field!(Vec<u8> as Binary, Clone::clone, Some);
field!(NaiveDate as Date, Clone::clone, Some);
field!(u16 as BigInt, |count: &u16| i64::from(*count), |count| u16::try_from(count).ok());
field!(DateTime<Utc> as Stamp, |at: &Self| Moment::new(*at), |at: Moment| Some(at.utc()));
field!(NaiveTime as Text, |time: &Self| time.format(TIME).to_string(), time);
field!(Code as Text, Code::to_string, |text| Code::new(text).ok());
field!(FactName as Text, FactName::to_string, |text| FactName::new(text).ok());
field!(FactSource as Text, |it: &Self| it.as_str().to_owned(), |text: String| Some(
    FactSource::of(&text)
));
code_fields!(BookingStatus, Capacity, CaseStatus, FollowUpKind, TaskState, SittingStatus);
code_fields!(CaseKind);

const TIME: &str = "%H:%M";

fn time(text: String) -> Option<NaiveTime> {
    NaiveTime::parse_from_str(&text, TIME).ok()
}

/// Reads a code from a query that selects single columns.
pub fn code(text: String) -> Result<Code, StoreError> {
    <Code as Field<Text>>::read(text)
}
