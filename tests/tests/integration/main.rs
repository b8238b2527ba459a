//! Integration tests. A test belongs to the module of the crate whose behaviour it asserts.
//!
//! | Module | Tests of |
//! | --- | --- |
//! | `store` | transactions, migrations, the audit chain, query plans |
//! | `host` | loading and calling plugins and rulebook files |
//! | `service` | scope and restrictions in all operations, the audit of reads, external ids |
//! | `http` | tokens, bodies, errors, idempotency, the API description |
//! | `policy` | clauses, evaluations, editions, the law |
//! | `cases` | cases, care events, stated facts, retention |
//! | `panel` | people, sittings, bookings, papers, decisions, follow-ups, calendars |
//! | `events` | the feed, webhooks, the sending of mail |
//! | `imports` | returns, extracts, spreadsheets, sync |
//! | `drift` | findings, the weekly list, trackers |
//! | `reports` | exports, datasets, merges, redactions, verification, packs, drafts |
//! | `program` | the crate in `api/src`: commands, stories, secrets, faults in production |
//! | `journeys` | a whole job of a user or of another system, through every crate |
//! | `structure` | the repository: dependencies, layers, documents |
//!
//! Send requests with `support::Client`, and create records with its builders.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod cases;
mod drift;
mod events;
mod host;
mod http;
mod imports;
mod journeys;
mod panel;
mod policy;
mod program;
mod reports;
mod service;
mod store;
mod structure;

use permanence_tests::{databases, on_both_databases, on_both_servers, support};

// If only the build script of `core` used it, `cargo test --test integration` would compile it, and then everything, again.
use chrono_tz as _;
