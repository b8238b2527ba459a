//! Tests of single functions. In their own crate they would make Cargo compile it a second time.

mod addresses;
mod mail_headers;
mod retries;
mod retry_after;
mod signature;
