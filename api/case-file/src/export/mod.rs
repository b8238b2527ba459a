//! Everything that is held on one child, for a subject access request.

mod archive;
mod choices;
pub mod earlier;
mod glossary;
pub mod leaving_out;
mod listed_facts;
mod marks;
mod opening;
mod page;
mod parts;
mod quotes;
mod repeats;
pub mod routes;
pub mod service;
mod withdrawn;
mod wording;
