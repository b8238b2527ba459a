//! Council plugins: the loader of [`permanence_host`], with the libraries inside this program.

pub mod export;
mod memory;

pub use memory::return_free_memory;
pub use permanence_host::plugins::*;

/// Packed by `build.rs`. It is empty in a checkout, where the libraries lie beside the program.
static EMBEDDED: &[EmbeddedLibrary] = include!(concat!(env!("OUT_DIR"), "/embedded_libraries.rs"));

/// Loads all libraries. Blocks for up to the maximum duration of a check.
///
/// # Errors
///
/// All problems of all pinned libraries; for a folder only if it cannot be read.
pub fn load(settings: &LoadSettings) -> Result<Loaded, LoadError> {
    load_on(Platform::NATIVE, settings, EMBEDDED)
}
