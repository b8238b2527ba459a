//! Restricts request types to JSON objects.

use serde::de::Visitor;
use serde::{Deserializer, forward_to_deserialize_any};

/// Deserialises a type from an object only.
///
/// The code derived by serde for a struct also accepts an array of its members' values, in the order in which the members are
/// declared.
/// `#[dto]` wraps the derived code of each request type in this, so that arrays are rejected at every depth.
#[derive(Debug)]
pub struct FromObject<D>(pub D);

impl<'de, D: Deserializer<'de>> Deserializer<'de> for FromObject<D> {
    type Error = D::Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, D::Error> {
        self.0.deserialize_map(visitor)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map struct enum identifier ignored_any
    }
}
