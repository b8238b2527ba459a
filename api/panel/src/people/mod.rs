//! People whom records refer to: members of staff, carers and others.

mod authority;
mod cover;
mod cover_warnings;
pub mod external;
pub mod names;
pub mod record;
pub mod routes;
mod routes_duplicate;
pub mod routes_external;
pub mod service;
pub mod store;
pub(crate) mod store_users;
mod unusual;
mod views;
