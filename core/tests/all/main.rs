//! The tests of `core` through its public items. They are one program, so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod mechanisms;
mod mistakes;
mod panel;
mod proclaimed_days;
mod timeline;
