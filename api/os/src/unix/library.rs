//! Opens and loads a library, so that the file that was checked is the one that runs.
#![expect(unsafe_code, reason = "loading a library runs its code")]

use std::ffi::{OsStr, c_int};
use std::fs::File;
use std::io::{Read, Result};
use std::os::fd::{AsFd, OwnedFd};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::process::Child;

use libloading::os::unix::{Library, RTLD_LOCAL, RTLD_NOW};
use rustix::fs::{CWD, FileType, Mode, OFlags, fstat, openat};
use rustix::io::Errno;
use tempfile::TempDir;

#[cfg(target_os = "linux")]
use super::linux;
use super::portable;
use crate::{NotOpened, Opened, Ownership};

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
pub struct Loadable {
    pub path: PathBuf,
    /// Flags for `dlopen` that only this platform has.
    pub(super) flags: c_int,
    /// The folder of a copy, which is removed with this value.
    pub(super) _folder: Option<TempDir>,
}

impl Platform {
    /// The platform that this program was built for.
    #[cfg(target_os = "linux")]
    pub const NATIVE: Self = Self::Linux;
    /// The platform that this program was built for.
    #[cfg(not(target_os = "linux"))]
    pub const NATIVE: Self = Self::Portable;

    /// Opens the file with this name in a folder. It follows no symbolic link.
    pub fn open(self, folder: &Path, name: &OsStr) -> std::result::Result<Opened, NotOpened> {
        let folder = self.open_folder(folder).map_err(at("its folder"))?;
        // Without NONBLOCK, opening a named pipe would block until there is a writer.
        let flags = OFlags::RDONLY | OFlags::NONBLOCK | OFlags::NOFOLLOW | OFlags::CLOEXEC;
        let file = File::from(openat(&folder, name, flags, Mode::empty()).map_err(at("the file"))?);
        let status = |open: &File| open.metadata().map_err(|it| NotOpened::Failed("the file", it));
        let mut current = File::from(folder);
        let mut all = vec![status(&file)?, status(&current)?];
        loop {
            let flags = self.folder_flags() | OFlags::DIRECTORY | OFlags::CLOEXEC;
            let above = openat(&current, "..", flags, Mode::empty());
            current = above.map_err(at("a folder above it"))?.into();
            let above = status(&current)?;
            if all.last().is_some_and(|it| (it.dev(), it.ino()) == (above.dev(), above.ino())) {
                break;
            }
            all.push(above);
        }
        let ownership = all.iter().map(|it| Ownership {
            user: it.uid(),
            mode: it.mode() & 0o777,
            is_sticky: it.is_dir() && it.mode() & 0o1000 != 0,
        });
        Ok(Opened { file, ownership: ownership.collect() })
    }

    /// Opens one part of the path after the other, and fails with `LOOP` at a symbolic link.
    ///
    /// `openat2` does this in one call, but systemd's `RestrictSUIDSGID`, some containers and older kernels do not allow it.
    fn open_folder(self, path: &Path) -> rustix::io::Result<OwnedFd> {
        let flags = self.folder_flags() | OFlags::NOFOLLOW | OFlags::CLOEXEC;
        let mut folder: Option<OwnedFd> = None;
        for part in path {
            let next =
                openat(folder.as_ref().map_or(CWD, AsFd::as_fd), part, flags, Mode::empty())?;
            match FileType::from_raw_mode(fstat(&next)?.st_mode) {
                FileType::Directory => folder = Some(next),
                FileType::Symlink => return Err(Errno::LOOP),
                _ => return Err(Errno::NOTDIR),
            }
        }
        folder.ok_or(Errno::NOENT)
    }

    /// Flags that open a part of a path in order to examine it, and to open the next part.
    fn folder_flags(self) -> OFlags {
        match self {
            #[cfg(target_os = "linux")]
            Self::Linux => linux::FOLDER_FLAGS,
            Self::Portable => portable::FOLDER_FLAGS,
        }
    }

    /// A file with this content that no path leads to. The name is for debuggers.
    #[cfg_attr(not(target_os = "linux"), expect(unused_variables, reason = "only Linux names it"))]
    pub fn anonymous_file(self, name: &str, content: &mut impl Read) -> Result<File> {
        match self {
            #[cfg(target_os = "linux")]
            Self::Linux => linux::sealed_file(name, content),
            Self::Portable => portable::temporary_file(content),
        }
    }

    pub fn loadable(self, library: OwnedFd) -> Result<Loadable> {
        match self {
            #[cfg(target_os = "linux")]
            Self::Linux => Ok(linux::loadable(library)),
            Self::Portable => portable::loadable(library),
        }
    }

    /// Limits the processor time of a child process. The parent sets it, so that the library in the child cannot evade it.
    #[cfg_attr(not(target_os = "linux"), expect(unused_variables, reason = "only Linux can"))]
    pub fn limit_processor_time(self, process: &Child, seconds: u64) -> Result<()> {
        match self {
            #[cfg(target_os = "linux")]
            Self::Linux => linux::limit_processor_time(process, seconds),
            Self::Portable => Err(std::io::ErrorKind::Unsupported.into()),
        }
    }
}

impl Loadable {
    /// Loads the library. An error is the message of the dynamic linker.
    ///
    /// # Safety
    ///
    /// This runs the constructors of the library, so it must be trusted.
    pub unsafe fn load(&self) -> std::result::Result<libloading::Library, String> {
        let flags = RTLD_NOW | RTLD_LOCAL | self.flags;
        // SAFETY: the caller trusts the library.
        let loaded = unsafe { Library::open(Some(self.path.as_os_str()), flags) };
        loaded.map(Into::into).map_err(|error| match error {
            libloading::Error::DlOpen { source } => source.to_string(),
            other => other.to_string(),
        })
    }
}

fn at(part: &'static str) -> impl Fn(Errno) -> NotOpened {
    move |errno| match errno {
        Errno::LOOP => NotOpened::Link(part),
        other => NotOpened::Failed(part, other.into()),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_link_is_refused_at_any_place_of_the_path() {
        let folder = tempfile::tempdir().unwrap();
        let home = folder.path().canonicalize().unwrap();
        std::fs::create_dir_all(home.join("a/b")).unwrap();
        std::fs::write(home.join("a/b/c"), "").unwrap();
        for (target, link) in [("a", "link"), ("b", "a/link"), ("c", "a/b/link")] {
            std::os::unix::fs::symlink(target, home.join(link)).unwrap();
        }
        for platform in [Platform::NATIVE, Platform::Portable] {
            let open =
                |path: &Path| platform.open(path.parent().unwrap(), path.file_name().unwrap());
            for path in ["link/b/c", "a/link/c", "a/b/link", "link/../a/b/c"] {
                assert!(matches!(open(&home.join(path)), Err(NotOpened::Link(_))), "{path}");
            }
            for path in [home.join("a/../a/./b/c"), "./Cargo.toml".into(), "src/lib.rs".into()] {
                let opened = open(&path).unwrap();
                assert_eq!(opened.ownership.len(), path.canonicalize().unwrap().iter().count());
            }
        }
    }
}
