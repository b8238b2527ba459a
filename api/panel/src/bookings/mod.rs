//! Bookings of cases on sittings.

pub(crate) mod additions;
pub mod adjournment;
pub(crate) mod continuation;
pub mod external;
pub mod item;
pub mod judgement;
pub mod lists;
pub mod moves;
pub(crate) mod offers;
pub mod record;
mod retrospective;
pub mod routes;
pub mod routes_external;
pub mod service;
pub(crate) mod siblings;
pub mod store;
mod tasks;
pub(crate) mod terms;
pub mod views;
