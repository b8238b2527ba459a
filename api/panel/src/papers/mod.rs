//! Papers submitted for bookings.

pub(crate) mod approvals;
pub mod external;
pub mod record;
mod recorded;
pub mod routes;
pub mod routes_external;
pub mod service;
pub mod store;
pub(crate) mod unknown;
pub(crate) mod views;
pub mod withdrawal;
