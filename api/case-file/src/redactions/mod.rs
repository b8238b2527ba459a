//! Removes a text, a record or a whole case from the records, their history and every copy.
//!
//! Every place that can have data of a child becomes a [`piece::Piece`] of JSON. A [`plan`] edits the pieces in memory, so the
//! preview and the removal are the same code. [`apply`] stores them in one transaction.
//!
//! An approval is checked against the audit log. A digest of the preview would also change when the approver is given access. A
//! disposal deletes rows, so no reader has to expect an empty record.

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
