//! The view of one agenda item while the panel hears it: who is in the room, and the forms to record or correct its decision.

mod obstacles;
mod room;
pub mod routes;
mod views;
mod views_correction;
mod views_forms;
mod views_room;
