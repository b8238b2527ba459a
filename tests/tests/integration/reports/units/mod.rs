//! Tests of single functions. In their own crate they would make Cargo compile it a second time.

mod differences;
mod earlier_values;
mod redacted_text;
mod small_counts;
mod tables;
