//! Letters: the council's templates, drafting and issuing, and the letters as they were issued.

mod carers;
pub mod issuing;
pub(crate) mod people;
pub mod record;
pub mod routes;
pub mod sample;
pub mod service;
pub mod store;
pub(crate) mod text;
