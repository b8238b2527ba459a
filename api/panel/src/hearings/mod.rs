//! One item while the panel hears it: who is in the room, and what a form for its decision begins with.

mod obstacles;
mod room;
pub mod routes;
mod views;
mod views_correction;
mod views_forms;
mod views_room;
