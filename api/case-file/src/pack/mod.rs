//! The pack of a sitting: the agenda, a summary of each child and their papers, as one PDF file or as a zip file.
//! It is built for one reader, and has only what they may see. `service` collects the contents, and `binding` writes the file.

mod binding;
mod page;
mod paper;
mod record;
pub mod routes;
mod service;
mod summary;
