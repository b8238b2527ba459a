//! The tests of this council's policy. They are one program, so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod follow_ups;
mod register;
