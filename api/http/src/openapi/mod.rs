//! The API description, generated from the types that implement the API.
//!
//! Extractors and return types describe themselves ([`Takes`], [`Answers`]). `#[op]` collects this in a [`Sketch`], and
//! [`document()`] builds the API description.
//! Nothing is described twice, so the description cannot differ from the code.

mod code_lists;
mod codes;
pub mod document;
pub mod downgrade;
mod examples;
pub mod grouped;
mod live;
mod open;
pub mod postman;
mod sketch;
pub mod subset;
pub(crate) mod swagger;
mod values;

use serde_json::{Map, Value};

pub use document::document;
pub use live::{CouncilExamples, LiveExamples};
pub use sketch::Sketch;
pub use sketch::content;
pub(crate) use sketch::text_schema;

/// Describes an extractor: what it adds to the operations that use it.
pub trait Takes {
    fn describe(sketch: &mut Sketch);
}

/// Describes a return type. Handlers can only return types that implement it.
pub trait Answers {
    /// Media types of the response; empty if it has no body.
    const PRODUCES: &'static [&'static str];

    fn describe(sketch: &mut Sketch);
}

impl<T> Takes for actix_web::web::Data<T> {
    fn describe(_: &mut Sketch) {}
}

impl Takes for actix_web::HttpRequest {
    fn describe(_: &mut Sketch) {}
}

pub fn set(object: &mut Value, name: &str, value: Value) {
    if let Value::Object(members) = object {
        members.insert(name.to_owned(), value);
    }
}

/// The members of a JSON object; empty for any other value.
pub fn members(value: Option<&Value>) -> impl Iterator<Item = (&String, &Value)> {
    value.and_then(Value::as_object).into_iter().flatten()
}

/// The entries of a JSON array; empty for any other value.
pub fn list(value: Option<&Value>) -> impl Iterator<Item = &Value> {
    value.and_then(Value::as_array).into_iter().flatten()
}

/// A member that is a text.
pub fn text<'a>(value: &'a Value, member: &str) -> Option<&'a str> {
    value.get(member)?.as_str()
}

fn list_mut(value: Option<&mut Value>) -> impl Iterator<Item = &mut Value> {
    value.and_then(Value::as_array_mut).into_iter().flatten()
}

/// The operations of an API description.
pub fn operations(document: &Value) -> impl Iterator<Item = &Value> {
    let methods = members(document.get("paths")).flat_map(|(_, item)| members(Some(item)));
    methods.map(|(_, operation)| operation)
}

fn members_mut(object: Option<&mut Value>) -> impl Iterator<Item = &mut Value> {
    object.and_then(Value::as_object_mut).into_iter().flat_map(Map::values_mut)
}

fn operations_mut(document: &mut Value) -> impl Iterator<Item = &mut Value> {
    members_mut(document.get_mut("paths")).flat_map(|item| members_mut(Some(item)))
}
