//! Permanence panels: sittings, bookings, papers, attendance, legal advice, decisions, minutes, tasks and members.

pub mod attendance;
mod before_birth;
pub mod bookings;
pub mod calendars;
pub mod decisions;
pub mod due_work;
pub mod duties;
pub mod forms;
pub mod hearings;
pub mod legal_advice;
pub mod letters;
pub mod mail;
pub mod members;
pub mod minutes;
pub mod offers;
pub(crate) mod panel_file;
pub mod papers;
pub mod people;
pub mod posts;
pub(crate) mod refusal;
pub mod sittings;
pub mod task_lists;
pub mod tasks;
pub mod trackers;
pub mod unusual;
pub(crate) mod views;
pub mod wording;
