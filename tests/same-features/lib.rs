//! Has no code: `Cargo.toml` says what the crate is for.
