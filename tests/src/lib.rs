//! What the integration tests and the simulation share: databases, servers and a client.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

pub mod databases;
pub mod support;

/// The program's allocator, because most servers run inside the tests.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
