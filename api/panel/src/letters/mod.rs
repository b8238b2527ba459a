//! The text of letters: the council's templates, and the letters as they were issued.

pub(crate) mod people;
pub mod record;
pub mod routes;
pub mod sample;
pub mod service;
pub mod store;
pub(crate) mod text;
