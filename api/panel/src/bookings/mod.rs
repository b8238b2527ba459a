//! Bookings of cases on sittings.

pub(crate) mod additions;
pub mod adjournment;
pub(crate) mod continuation;
pub mod external;
pub mod item;
pub mod judgement;
pub mod lists;
pub mod moves;
pub mod record;
mod retrospective;
pub mod routes;
pub mod routes_external;
pub mod service;
pub mod store;
mod tasks;
pub mod views;
