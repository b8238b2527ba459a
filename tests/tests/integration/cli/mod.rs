//! The program, as operators and analysts run it.

mod backups;
mod commands;
mod coverage;
mod installing;
mod many_children;
mod operating;
