//! Linux, and other Unix systems. `linux` has the calls that only Linux has.

pub mod files;
pub mod library;
#[cfg(target_os = "linux")]
mod linux;
pub mod machine;
mod portable;
pub mod process;
pub mod signals;
