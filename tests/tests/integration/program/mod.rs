//! The program, as operators, analysts and the authors of rulebooks run it.

mod alerts;
mod backups;
mod commands;
mod coverage;
mod evaluate;
pub(crate) mod faults;
mod first_use;
mod included_councils;
mod installing;
mod operating;
mod plugin_authors;
mod rulebook_commands;
mod sandbox;
mod sandbox_screens;
mod sandbox_starts;
mod scheduled_backups;
mod secrets;
mod stories;
mod unattended;
mod upgrading;
