//! Writes the councils' libraries that come with this program to a folder.

use std::path::Path;

use permanence_core::CouncilCode;
pub use permanence_host::plugins::export::{LIST, NO_COUNCILS};

/// Writes the libraries and their list, and returns the councils.
///
/// # Errors
///
/// If the program has no libraries, one of them is faulty, or a file cannot be written.
pub fn write(folder: &Path) -> std::io::Result<Vec<CouncilCode>> {
    permanence_host::plugins::export::write(folder, super::EMBEDDED)
}
