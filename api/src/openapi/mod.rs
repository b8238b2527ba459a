//! The API description, generated from the types that implement the API.
//!
//! Extractors and return types describe themselves ([`Takes`], [`Answers`]). `#[op]` collects this in a [`Sketch`], and
//! [`document()`] builds the API description.
//! Nothing is described twice, so the description cannot differ from the code.

mod codes;
mod document;
pub mod downgrade;
mod examples;
mod live;
mod open;
pub mod postman;
mod sketch;
mod values;

pub use document::document;
pub use live::{CouncilExamples, LiveExamples};
pub use sketch::Sketch;
pub(crate) use sketch::content;

// Released name.
#[doc(hidden)]
pub use self::downgrade as older;

/// Describes an extractor: what it adds to the operations that use it.
pub trait Takes {
    /// Adds the description.
    fn describe(sketch: &mut Sketch);
}

/// Describes a return type. Handlers can only return types that implement it.
pub trait Answers {
    /// Media types of the response; empty if it has no body.
    const PRODUCES: &'static [&'static str];

    /// Adds the description.
    fn describe(sketch: &mut Sketch);
}

impl<T> Takes for actix_web::web::Data<T> {
    fn describe(_: &mut Sketch) {}
}

/// Sets a member of an object.
pub(crate) fn set(object: &mut serde_json::Value, name: &str, value: serde_json::Value) {
    if let serde_json::Value::Object(members) = object {
        members.insert(name.to_owned(), value);
    }
}
