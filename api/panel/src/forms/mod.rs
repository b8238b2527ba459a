//! The forms that a policy defines, and submitted forms.

pub mod check;
mod days;
mod of_item;
pub mod page;
pub mod record;
pub mod routes;
pub mod routes_submissions;
pub mod service;
mod signatures;
pub mod store;
pub mod views;
