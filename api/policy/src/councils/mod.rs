//! The councils on this server, with their panels.

pub mod routes;
mod views_page;
