//! Authentication and permissions.

mod every_operation;
mod issuers;
mod key_file;
mod me;
pub(crate) mod process;
pub(crate) mod provider;
mod refusals;
mod set_up;
mod teams;
