//! Council plugins: loading, evaluation and isolation of failures.
//!
//! [`load`](load()) builds the [`Councils`] from libraries and rulebook files, and the rest of the server uses [`Council`] to evaluate a policy.
//! A faulty library is rejected before it is loaded here, because a child process runs the start-up check first.
//! A failed call affects only its own request, which gets [`EvaluateError::PluginFailed`] and never a default answer.
//! Nevertheless a plugin is native code with all permissions of this process, so load only trusted libraries.

mod breaker;
pub mod check;
mod coded;
mod config;
mod council;
mod councils;
pub mod digest;
pub mod draft;
mod embedded;
mod examine;
pub mod export;
mod failure;
pub mod file;
mod handle;
mod host;
mod library;
mod list;
mod load;
mod manifest;
mod pair;
mod pool;
pub mod probe;
pub mod problem;
mod rulebook;
mod schemas;
mod source;
pub mod template;

pub use breaker::BreakerLimits;
pub use config::{LibraryConfig, PluginsConfig, PluginsConfigError};
pub use council::{Council, EditionQuestion, PluginIdentity, QuestionError};
pub use councils::Councils;
pub use digest::Digest;
pub use embedded::EmbeddedLibrary;
pub use examine::{CheckResult, Examination, examine};
pub use failure::EvaluateError;
pub use handle::PluginHealth;
pub use load::{LoadSettings, Loaded, load, load_again, load_on};
pub use pair::with_library;
pub use permanence_os::library::Platform;
pub use pool::PoolLimits;
pub use problem::{LoadError, RefusedLibrary};
pub use rulebook::{
    Compile, FileKind, MAX_RULEBOOK_BYTES, MAX_RULEBOOK_DEPTH, RULEBOOK_SUFFIX, from_archive,
    from_document, without_library,
};
pub use schemas::{Schemas, What};
pub use source::{PinnedLibrary, Source, name_of};
