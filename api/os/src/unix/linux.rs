//! All calls of the loader that only Linux has.

use std::ffi::c_int;
use std::fs::File;
use std::io::{Read, Result, copy};
use std::os::fd::{IntoRawFd as _, OwnedFd};
use std::process::Child;

use rustix::fs::{MemfdFlags, OFlags, SealFlags, fcntl_add_seals, memfd_create};
use rustix::process::{Pid, Resource, Rlimit, prlimit};

use super::library::Loadable;

/// `O_PATH` needs no permission to read the folder. Together with `NOFOLLOW` it opens a symbolic link itself instead of its
/// target.
pub const FOLDER_FLAGS: OFlags = OFlags::PATH;

/// The value in the C libraries of Linux; `libloading` does not define it.
const RTLD_NODELETE: c_int = 0x1000;

/// Copies the content into memory that cannot be changed afterwards.
pub fn sealed_file(name: &str, content: &mut impl Read) -> Result<File> {
    let flags = MemfdFlags::CLOEXEC | MemfdFlags::ALLOW_SEALING;
    let mut file = File::from(memfd_create(name, flags)?);
    copy(content, &mut file)?;
    let seals = SealFlags::WRITE | SealFlags::GROW | SealFlags::SHRINK | SealFlags::SEAL;
    fcntl_add_seals(&file, seals)?;
    Ok(file)
}

/// Gives the dynamic linker a path to the open file. The descriptor is never closed: the linker identifies libraries by their
/// path, so a reused descriptor number would return the earlier library.
pub fn loadable(library: OwnedFd) -> Loadable {
    let path = format!("/proc/self/fd/{}", library.into_raw_fd()).into();
    Loadable { path, flags: RTLD_NODELETE, _folder: None }
}

/// The kernel sends `SIGXCPU` at the limit, and `SIGKILL` one second later.
pub fn limit_processor_time(process: &Child, seconds: u64) -> Result<()> {
    let limit = Rlimit { current: Some(seconds), maximum: Some(seconds.saturating_add(1)) };
    prlimit(Some(Pid::from_child(process)), Resource::Cpu, limit)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::FileExt as _;

    use super::*;
    use crate::library::Platform;

    #[test]
    fn linux_uses_its_own_calls() {
        assert_eq!(Platform::NATIVE, Platform::Linux);
    }

    #[test]
    fn a_sealed_file_cannot_be_changed() {
        let file = sealed_file("libanytown.so", &mut b"library".as_slice()).unwrap();
        assert!(file.write_at(b"L", 0).is_err());
        assert!(file.set_len(0).is_err());
        assert!(file.set_len(100).is_err());
    }
}
