//! The facts of a case, from all its records. Some follow from its bookings.

pub mod known;
pub mod routes;
mod uncounted;
