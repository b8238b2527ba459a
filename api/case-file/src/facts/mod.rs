//! The facts of a case, from all its records. Some follow from its bookings.

mod days;
pub mod known;
pub mod routes;
mod uncounted;
