//! The pack of a sitting: all that one reader has to read for it, as one PDF file or as a zip file.

mod binding;
mod page;
mod paper;
mod record;
pub mod routes;
mod service;
mod summary;
