//! Tests of the store, on both databases.

mod audit;
mod cases;
mod idempotency;
mod migrations;
pub(crate) mod query_plans;
mod reads;
mod releases;
mod releases_decisions;
mod releases_facts;
mod releases_pilot;
mod releases_responses;
mod roles;
mod schema;
pub(crate) mod statement_counts;
mod transactions;
mod units;
