//! Tests of single functions. In their own crate they would make Cargo compile it a second time.

mod bulk;
mod clock;
mod errors;
mod location;
mod postgres_address;
