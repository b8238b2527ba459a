//! The export of everything that is held on one child, for a subject access request.
//!
//! `service` gathers the records, and `marks` and `withdrawn` mark what an officer must check.
//! `leaving_out` removes what the officer chooses, and `page` and `archive` write the result.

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
pub mod record;
mod repeats;
pub mod routes;
pub mod service;
mod withdrawn;
mod wording;
