//! The councils on this server, with their panels and code lists.

pub mod routes;
mod views_page;
