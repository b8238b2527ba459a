//! The reader of returns gives the same children for every format in which a file can be saved. These tests need no server.

mod any_form;
mod cells;
mod forms;
