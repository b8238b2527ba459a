//! Packs the program's relocations where the C library supports that.

use std::env;
use std::process::Command;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if reads_packed_relocations() {
        println!("cargo::rustc-link-arg-bins=-Wl,-z,pack-relative-relocs");
    }
}

/// Whether the program is built for this machine, and its C library reads the short form of the addresses that it corrects at each
/// start. The long form has more than a megabyte.
fn reads_packed_relocations() -> bool {
    let minor = || {
        let said = Command::new("getconf").arg("GNU_LIBC_VERSION").output().ok()?.stdout;
        str::from_utf8(&said).ok()?.trim().strip_prefix("glibc 2.")?.parse::<u32>().ok()
    };
    env::var("HOST") == env::var("TARGET") && minor().is_some_and(|minor| minor >= 36)
}
