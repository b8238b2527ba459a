//! Integration tests.

// Dependencies for their features alone; `Cargo.toml` says why.
use {either as _, time as _, zerocopy as _};
