//! Opens and loads a plugin library on Windows.
//!
//! It is loaded from its own path and not from a copy, because many councils' computers run no code from a temporary folder.
//! While it is open for its checks, no other program can change or rename it.

use std::error::Error as _;
use std::ffi::{OsStr, OsString};
use std::fs::File;
use std::io::{Error, ErrorKind, Read, Result, copy};
use std::os::windows::ffi::OsStringExt as _;
use std::os::windows::fs::OpenOptionsExt as _;
use std::os::windows::io::{AsRawHandle as _, OwnedHandle};
use std::path::{Path, PathBuf};
use std::process::Child;

use windows_sys::Win32::Storage::FileSystem::{FILE_SHARE_READ, GetFinalPathNameByHandleW};

use crate::{NotOpened, Opened};

/// The maximum length of a Windows path, including the terminating zero.
const MAX_PATH_LETTERS: u16 = 1 << 15;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Platform {
    /// The only way of loading on Windows. It works in development mode only.
    Portable,
}

#[derive(Debug)]
pub struct Loadable {
    pub path: PathBuf,
    _open: OwnedHandle,
}

impl Platform {
    pub const NATIVE: Self = Self::Portable;

    pub fn open(self, folder: &Path, name: &OsStr) -> std::result::Result<Opened, NotOpened> {
        let opened = File::options().read(true).share_mode(FILE_SHARE_READ).open(folder.join(name));
        let file = opened.map_err(|cause| NotOpened::Failed("the file", cause))?;
        Ok(Opened { file, ownership: Vec::new() })
    }

    pub fn anonymous_file(self, _: &str, content: &mut impl Read) -> Result<File> {
        let mut file = tempfile::tempfile()?;
        copy(content, &mut file)?;
        Ok(file)
    }

    pub fn loadable(self, library: OwnedHandle) -> Result<Loadable> {
        let mut name = vec![0; MAX_PATH_LETTERS.into()];
        let (handle, room) = (library.as_raw_handle(), MAX_PATH_LETTERS.into());
        // SAFETY: the handle is open, and the function writes at most `room` letters.
        let length = unsafe { GetFinalPathNameByHandleW(handle, name.as_mut_ptr(), room, 0) };
        let written = name.get(..length as usize).filter(|it| !it.is_empty());
        let path = OsString::from_wide(written.ok_or_else(Error::last_os_error)?).into();
        Ok(Loadable { path, _open: library })
    }

    pub fn limit_processor_time(self, _: &Child, _: u64) -> Result<()> {
        Err(ErrorKind::Unsupported.into())
    }
}

impl Loadable {
    /// # Safety
    ///
    /// This runs the constructors of the library, so it must be trusted.
    pub unsafe fn load(&self) -> std::result::Result<libloading::Library, String> {
        // SAFETY: the caller trusts the library.
        let loaded = unsafe { libloading::Library::new(self.path.as_os_str()) };
        loaded.map_err(|error| error.source().unwrap_or(&error).to_string())
    }
}
