//! Problems that prevent a library from being loaded, with messages for the person who deploys it.

use std::fmt;

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{message}")]
pub struct LoadProblem {
    pub code: LoadCode,
    /// Description of the problem and, if known, how to fix it.
    pub message: String,
}

/// Code of the failed check. The codes are stable and part of the output of `permanence plugin check --json`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LoadCode {
    /// The file cannot be opened, is not a regular file, is reached through a symbolic link or is too large.
    FileRefused,
    /// An untrusted user can change the file or a folder above it.
    NotProtected,
    DigestMismatch,
    NotALibrary,
    NoEntry,
    /// The entry function does not return a valid plugin descriptor.
    BadDescriptor,
    WrongVersion,
    /// The manifest is invalid or requires something that this server does not support.
    BadManifest,
    Crashed,
    TimedOut,
    CreateFailed,
    BadRulebook,
    RulebookContradiction,
    /// The plugin loads, but violates the plugin interface.
    Misbehaves,
    CouncilTaken,
    ProbeUnavailable,
    /// A running server cannot replace a library.
    NeedsRestart,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefusedLibrary {
    /// The file, as named in the configuration.
    pub file: String,
    pub problems: Vec<LoadProblem>,
}

/// The server does not start, because these libraries were rejected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoadError {
    /// The rejected libraries, in the order of the configuration.
    pub refused: Vec<RefusedLibrary>,
}

impl LoadProblem {
    /// The message calls the library "it", because it is shown below the name of the file.
    pub fn new(code: LoadCode, message: impl Into<String>) -> Self {
        Self { code, message: message.into() }
    }
}

impl fmt::Display for RefusedLibrary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:", self.file)?;
        self.problems.iter().try_for_each(|problem| write!(f, "\n  - {problem}"))
    }
}

impl fmt::Display for LoadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("council plugins were rejected")?;
        self.refused.iter().try_for_each(|library| write!(f, "\n{library}"))
    }
}

impl std::error::Error for LoadError {}

impl From<LoadProblem> for Vec<LoadProblem> {
    fn from(problem: LoadProblem) -> Self {
        vec![problem]
    }
}
