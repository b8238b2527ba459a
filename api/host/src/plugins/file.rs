//! Opens a library in such a way that the checked file is the one that is loaded.
//!
//! The path is resolved once, without symbolic links. Everything afterwards uses the open file descriptor, so replacing the file
//! after the check has no effect.

use std::io::{ErrorKind, Read as _};
use std::path::Path;

use permanence_os::files::Descriptor;
use permanence_os::library::Platform;
use permanence_os::{NotOpened, Opened, Ownership};

use super::digest::Digest;
use super::problem::{LoadCode, LoadProblem};

/// A larger file is rejected before it is read.
pub const MAX_LIBRARY_BYTES: u64 = 64 * 1024 * 1024;

/// Who may own a library and the folders above it, and whether a violation is an error or a warning.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Trust {
    /// A user other than root who may own the library and its folders.
    pub owner: Option<u32>,
    /// Report missing protection as a warning instead of an error, for checkouts below a shared temporary folder.
    pub only_warn: bool,
}

/// A library that was opened, checked and hashed, but not loaded yet.
#[derive(Debug)]
pub struct CheckedFile {
    /// The open file descriptor from which the library is loaded.
    pub descriptor: Descriptor,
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
        Self { owner: permanence_os::machine::user(), only_warn: true }
    }

    /// Refuses to load where protection is required and the platform cannot give it.
    pub(super) fn check_platform(self, platform: Platform) -> Result<(), LoadProblem> {
        if platform == Platform::Portable && !self.only_warn {
            let message =
                "production mode needs the loader for Linux; on other systems use development mode";
            return Err(LoadProblem::new(LoadCode::NotProtected, message));
        }
        Ok(())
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
    let name = path.file_name().ok_or_else(|| refused("the path does not name a file"))?;
    let folder = path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let Opened { mut file, ownership } = platform.open(folder, name).map_err(cannot_open)?;
    let status = file
        .metadata()
        .map_err(|error| refused(format!("the file cannot be examined: {error}")))?;
    if !status.is_file() {
        return Err(refused("it is not a regular file").into());
    }
    let size = status.len();
    if size > MAX_LIBRARY_BYTES {
        return Err(refused(format!(
            "the file has {size} bytes; the maximum is {MAX_LIBRARY_BYTES}"
        ))
        .into());
    }

    let mut unprotected = Vec::new();
    for (height, ownership) in ownership.into_iter().enumerate() {
        let what = match height {
            0 => "the file".to_owned(),
            1 => "its folder".to_owned(),
            height => format!("the folder {} level(s) above its folder", height - 1),
        };
        check_owner_and_mode(ownership, &what, trust, &mut unprotected);
    }

    let mut problems = if trust.only_warn { Vec::new() } else { std::mem::take(&mut unprotected) };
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

/// Reports users other than the trusted owners who can change this file or folder.
fn check_owner_and_mode(
    Ownership { user: owner, mode, is_sticky }: Ownership,
    what: &str,
    trust: Trust,
    unprotected: &mut Vec<LoadProblem>,
) {
    if owner != 0 && Some(owner) != trust.owner {
        unprotected.push(LoadProblem::new(
            LoadCode::NotProtected,
            format!("{what} belongs to user {owner}, who is not trusted; it must belong to root"),
        ));
    }
    if mode & 0o022 != 0 && !is_sticky {
        unprotected.push(LoadProblem::new(
            LoadCode::NotProtected,
            format!(
                "{what} is writable by its group or by everyone (mode {mode:04o}); run chmod go-w"
            ),
        ));
    }
}

fn cannot_open(why: NotOpened) -> LoadProblem {
    refused(match why {
        NotOpened::Link(what) => {
            format!("the path of {what} contains a symbolic link; use the real path")
        }
        NotOpened::Failed(what, error) if error.kind() == ErrorKind::NotFound => {
            format!("{what} does not exist")
        }
        NotOpened::Failed(what, error) => format!("{what} cannot be opened: {error}"),
    })
}

pub(super) fn refused(message: impl Into<String>) -> LoadProblem {
    LoadProblem::new(LoadCode::FileRefused, message)
}
