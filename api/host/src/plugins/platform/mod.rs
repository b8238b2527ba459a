//! The steps of loading a library that differ between Linux and other Unix systems.

#[cfg(target_os = "linux")]
mod linux;
mod portable;

use std::ffi::c_int;
use std::fs::File;
use std::io::{Read, Result};
use std::os::fd::OwnedFd;
use std::path::PathBuf;

use rustix::fs::OFlags;
use rustix::process::Pid;
use tempfile::TempDir;

use super::file::Trust;
use super::problem::{LoadCode, LoadProblem};

/// The system calls with which libraries are loaded. The server always uses [`Platform::NATIVE`]; no setting changes that.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Platform {
    /// Loads the very file that was checked, and limits the processor time of the checks.
    #[cfg(target_os = "linux")]
    Linux,
    /// Loads a temporary copy with POSIX calls alone. It works in development mode only.
    Portable,
}

/// A library in the form that the dynamic linker needs.
#[derive(Debug)]
pub(super) struct Loadable {
    pub path: PathBuf,
    /// Flags for `dlopen` that only this platform has.
    pub flags: c_int,
    /// The folder of a copy, which is removed with this value.
    _folder: Option<TempDir>,
}

impl Platform {
    /// The platform that this program was built for.
    #[cfg(target_os = "linux")]
    pub const NATIVE: Self = Self::Linux;
    /// The platform that this program was built for.
    #[cfg(not(target_os = "linux"))]
    pub const NATIVE: Self = Self::Portable;

    /// Refuses to load where protection is required and this platform cannot give it.
    pub(super) fn check_trust(self, trust: Trust) -> std::result::Result<(), LoadProblem> {
        if self == Self::Portable && !trust.only_warn {
            let message =
                "production mode needs the loader for Linux; on other systems use development mode";
            return Err(LoadProblem::new(LoadCode::NotProtected, message));
        }
        Ok(())
    }

    /// Flags that open a part of a path in order to examine it, and to open the next part.
    pub(super) fn folder_flags(self) -> OFlags {
        match self {
            #[cfg(target_os = "linux")]
            Self::Linux => linux::FOLDER_FLAGS,
            Self::Portable => portable::FOLDER_FLAGS,
        }
    }

    /// A file with this content that no path leads to. The name is for debuggers.
    #[cfg_attr(not(target_os = "linux"), expect(unused_variables, reason = "only Linux names it"))]
    pub(super) fn anonymous_file(self, name: &str, content: &mut impl Read) -> Result<File> {
        match self {
            #[cfg(target_os = "linux")]
            Self::Linux => linux::sealed_file(name, content),
            Self::Portable => portable::temporary_file(content),
        }
    }

    pub(super) fn loadable(self, library: OwnedFd) -> Result<Loadable> {
        match self {
            #[cfg(target_os = "linux")]
            Self::Linux => Ok(linux::loadable(library)),
            Self::Portable => portable::loadable(library),
        }
    }

    /// Sets the limit from outside, so that a library cannot miss it.
    #[cfg_attr(not(target_os = "linux"), expect(unused_variables, reason = "only Linux can"))]
    pub(super) fn limit_processor_time(self, process: Pid, seconds: u64) -> Result<()> {
        match self {
            #[cfg(target_os = "linux")]
            Self::Linux => linux::limit_processor_time(process, seconds),
            Self::Portable => Err(std::io::ErrorKind::Unsupported.into()),
        }
    }
}
