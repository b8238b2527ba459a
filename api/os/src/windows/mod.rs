//! Windows, for development mode and the commands. The functions of the same names in `unix` say what each is for.
#![expect(unsafe_code, reason = "the functions of Windows have no safe form")]

mod cleaner;
pub mod files;
pub mod library;
pub mod machine;
pub mod process;
pub mod signals;
mod wildcards;

use std::io;

/// The error of a function of Windows that returns 0 if it fails.
fn checked(result: i32) -> io::Result<()> {
    if result == 0 { Err(io::Error::last_os_error()) } else { Ok(()) }
}
