//! Council plugins: a faulty library is rejected with a clear reason or fails a single call, and the server keeps
//! running.

mod at_load;
mod commands;
mod councils;
mod failing;
mod in_calls;
mod in_panic;
mod logging;
mod portable;
mod rulebook_files;
mod sittings;
mod trust;
pub(crate) mod workshop;
