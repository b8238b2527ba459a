//! The to-do list: open tasks of all kinds, each with its title, its child and the form that completes it.
//! The folder `tasks` has the tasks themselves.

pub mod routes;
pub mod routes_completion;
pub mod service;
pub mod titles;
mod views;
mod views_filing;
mod views_schema;
