//! The tests of the readers through their public items. They are one program, so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod any_form;
mod cells;
mod forms;
mod outside_samples;
