//! Tests of the store, on both databases.

mod audit;
mod cases;
mod idempotency;
mod migrations;
pub(crate) mod query_plans;
mod reads;
mod released;
mod released_facts;
mod released_pilot;
mod released_responses;
mod roles;
mod schema;
pub(crate) mod statement_counts;
mod transactions;
mod units;
