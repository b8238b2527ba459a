//! The text of letters: the council's templates, and the letters as they were issued.

pub mod record;
pub mod routes;
pub mod service;
pub mod store;
pub(crate) mod text;
