//! Tests of single functions. In their own crate they would make Cargo compile it a second time.

mod file_names;
mod issue_order;
mod pace;
mod summary;
mod table_codes;
