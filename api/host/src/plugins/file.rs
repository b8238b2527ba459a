//! Opens a library in such a way that the checked file is the one that is loaded.
//!
//! The path is resolved once, without symbolic links. Everything afterwards uses the open file descriptor, so replacing the file
//! after the check has no effect.

use std::fs::File;
use std::io::Read as _;
use std::os::fd::{AsFd, OwnedFd};
use std::path::Path;

use rustix::fs::{CWD, FileType, Mode, OFlags, Stat, fstat, openat};

use super::digest::Digest;
use super::platform::Platform;
use super::problem::{LoadCode, LoadProblem};

/// A larger file is rejected before it is read.
pub const MAX_LIBRARY_BYTES: u64 = 64 * 1024 * 1024;

/// The earlier name of [`MAX_LIBRARY_BYTES`].
#[doc(hidden)]
pub const LIBRARY_LIMIT: u64 = MAX_LIBRARY_BYTES;

/// Trusted owners of a library and the folders above it, and the reaction to missing protection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Trust {
    /// A user other than root who can own them.
    pub owner: Option<u32>,
    /// Report missing protection as a warning instead of an error, for checkouts below a shared temporary folder.
    pub only_warn: bool,
}

/// A library that was opened, checked and hashed, but not loaded yet.
#[derive(Debug)]
pub struct CheckedFile {
    /// The open file descriptor from which the library is loaded.
    pub descriptor: OwnedFd,
    pub digest: Digest,
    /// Missing protection, if it is only a warning.
    pub warnings: Vec<LoadProblem>,
}

impl Trust {
    /// Everything must be owned by root, and not writable by others.
    pub const PRODUCTION: Self = Self { owner: None, only_warn: false };

    /// The developer can own the files, and missing protection is a warning.
    #[must_use]
    pub fn development() -> Self {
        Self { owner: Some(rustix::process::geteuid().as_raw()), only_warn: true }
    }
}

/// Opens a library, checks that only trusted users can change it, and compares it with its pinned digest.
pub fn open(
    path: &Path,
    trust: Trust,
    pin: Option<Digest>,
) -> Result<CheckedFile, Vec<LoadProblem>> {
    open_on(Platform::NATIVE, path, trust, pin)
}

pub(super) fn open_on(
    platform: Platform,
    path: &Path,
    trust: Trust,
    pin: Option<Digest>,
) -> Result<CheckedFile, Vec<LoadProblem>> {
    let (folder, file) = open_without_links(platform, path)?;
    let status = stat(&file)?;
    if FileType::from_raw_mode(status.st_mode) != FileType::RegularFile {
        return Err(refused("it is not a regular file").into());
    }
    let size = u64::try_from(status.st_size).unwrap_or(u64::MAX);
    if size > MAX_LIBRARY_BYTES {
        return Err(refused(format!(
            "the file has {size} bytes; the maximum is {MAX_LIBRARY_BYTES}"
        ))
        .into());
    }

    let mut unprotected = Vec::new();
    check_owner_and_mode(&status, "the file", trust, &mut unprotected);
    check_folders(platform, folder, trust, &mut unprotected)?;

    let mut problems = if trust.only_warn { Vec::new() } else { std::mem::take(&mut unprotected) };
    let mut file = File::from(file);
    let digest = Digest::of_all(&mut file.by_ref().take(MAX_LIBRARY_BYTES + 1))
        .map_err(|error| refused(format!("the file cannot be read: {error}")))?;
    if let Some(pin) = pin.filter(|pin| *pin != digest) {
        problems.push(LoadProblem::new(
            LoadCode::DigestMismatch,
            format!("the configuration pins the SHA-256 {pin}, but the file has {digest}"),
        ));
    }
    if problems.is_empty() {
        Ok(CheckedFile { descriptor: file.into(), digest, warnings: unprotected })
    } else {
        Err(problems)
    }
}

/// Opens the folder and then the file in it, without following symbolic links.
fn open_without_links(platform: Platform, path: &Path) -> Result<(OwnedFd, OwnedFd), LoadProblem> {
    let name = path.file_name().ok_or_else(|| refused("the path does not name a file"))?;
    let parent = match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent,
        _ => Path::new("."),
    };
    let folder = open_folder(platform, parent).map_err(|errno| cannot_open("its folder", errno))?;
    // Without NONBLOCK, opening a named pipe would block until there is a writer.
    let flags = OFlags::RDONLY | OFlags::NONBLOCK | OFlags::NOFOLLOW | OFlags::CLOEXEC;
    let file = openat(&folder, name, flags, Mode::empty())
        .map_err(|errno| cannot_open("the file", errno))?;
    Ok((folder, file))
}

/// Opens one part of the path after the other, and fails with `LOOP` at a symbolic link.
///
/// `openat2` does this in one call, but systemd's `RestrictSUIDSGID`, some containers and older kernels do not allow it.
fn open_folder(platform: Platform, path: &Path) -> rustix::io::Result<OwnedFd> {
    let flags = platform.folder_flags() | OFlags::NOFOLLOW | OFlags::CLOEXEC;
    let mut folder: Option<OwnedFd> = None;
    for part in path {
        let next = openat(folder.as_ref().map_or(CWD, AsFd::as_fd), part, flags, Mode::empty())?;
        match FileType::from_raw_mode(fstat(&next)?.st_mode) {
            FileType::Directory => folder = Some(next),
            FileType::Symlink => return Err(rustix::io::Errno::LOOP),
            _ => return Err(rustix::io::Errno::NOTDIR),
        }
    }
    folder.ok_or(rustix::io::Errno::NOENT)
}

/// Checks the folder and every folder above it, starting from the open file descriptor.
fn check_folders(
    platform: Platform,
    folder: OwnedFd,
    trust: Trust,
    unprotected: &mut Vec<LoadProblem>,
) -> Result<(), LoadProblem> {
    let mut current = folder;
    let mut status = stat(&current)?;
    let mut height = 0_usize;
    loop {
        let what = match height {
            0 => "its folder".to_owned(),
            height => format!("the folder {height} level(s) above its folder"),
        };
        check_owner_and_mode(&status, &what, trust, unprotected);
        let flags = platform.folder_flags() | OFlags::DIRECTORY | OFlags::CLOEXEC;
        let above = openat(&current, "..", flags, Mode::empty())
            .map_err(|errno| cannot_open("a folder above it", errno))?;
        let above_status = stat(&above)?;
        if (above_status.st_dev, above_status.st_ino) == (status.st_dev, status.st_ino) {
            return Ok(());
        }
        (current, status, height) = (above, above_status, height + 1);
    }
}

/// Reports users other than the trusted owners who can change this file or folder.
fn check_owner_and_mode(
    status: &Stat,
    what: &str,
    trust: Trust,
    unprotected: &mut Vec<LoadProblem>,
) {
    let owner = status.st_uid;
    if owner != 0 && Some(owner) != trust.owner {
        unprotected.push(LoadProblem::new(
            LoadCode::NotProtected,
            format!("{what} belongs to user {owner}, who is not trusted; it must belong to root"),
        ));
    }
    // In a sticky folder such as /tmp, other users can add files but not replace this one.
    let is_folder = FileType::from_raw_mode(status.st_mode) == FileType::Directory;
    let sticky = is_folder && status.st_mode & 0o1000 != 0;
    let mode = status.st_mode & 0o777;
    if mode & 0o022 != 0 && !sticky {
        unprotected.push(LoadProblem::new(
            LoadCode::NotProtected,
            format!(
                "{what} is writable by its group or by everyone (mode {mode:04o}); run chmod go-w"
            ),
        ));
    }
}

fn stat(descriptor: impl AsFd) -> Result<Stat, LoadProblem> {
    fstat(descriptor).map_err(|errno| refused(format!("the file cannot be examined: {errno}")))
}

fn cannot_open(what: &str, errno: rustix::io::Errno) -> LoadProblem {
    match errno {
        rustix::io::Errno::LOOP => {
            refused(format!("the path of {what} contains a symbolic link; use the real path"))
        }
        rustix::io::Errno::NOENT => refused(format!("{what} does not exist")),
        errno => refused(format!("{what} cannot be opened: {errno}")),
    }
}

pub(super) fn refused(message: impl Into<String>) -> LoadProblem {
    LoadProblem::new(LoadCode::FileRefused, message)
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
            for path in ["link/b/c", "a/link/c", "a/b/link", "link/../a/b/c"] {
                let problem = open_without_links(platform, &home.join(path)).unwrap_err();
                assert!(problem.message.contains("symbolic link"), "{path}: {problem}");
            }
            for path in [home.join("a/../a/./b/c"), "Cargo.toml".into(), "src/lib.rs".into()] {
                assert!(open_without_links(platform, &path).is_ok(), "{}", path.display());
            }
        }
    }
}
