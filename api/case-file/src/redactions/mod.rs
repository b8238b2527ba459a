//! Removes a text, a record or a whole case from the records, their history and every copy.
//!
//! One person asks for a redaction and another approves it (`service`).
//! Everything that can have data of the child becomes a [`piece::Piece`] of JSON (`gather`).
//! A [`plan`] edits the pieces in memory, so the preview and the removal are the same code. [`apply`] stores them in one transaction.
//! The disposal of a whole case deletes its rows, so no other code has to expect an empty record.
//!
//! Approved redactions are also written to the destruction log (`log`), a file outside the database.
//! After a restore, `review` finds what the database has lost, and `restore` applies it again.

mod again;
mod apply;
mod earlier;
mod gather;
mod lacking;
pub mod log;
pub mod overwrite;
mod papers;
mod person;
mod piece;
mod plan;
mod preview;
pub mod record;
pub mod restore;
pub mod review;
pub mod routes;
pub mod service;
mod shared_texts;
mod store;
mod store_people;
mod store_records;
mod unseen;
mod views;
pub mod waiting;
pub mod watch;
