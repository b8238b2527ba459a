//! The machine, and the memory of this process.

/// The machine's id; empty if it has none, as in a container.
pub fn id() -> String {
    std::fs::read_to_string("/etc/machine-id").unwrap_or_default()
}

/// The number of the user who runs this process; `None` on a system without such numbers.
pub fn user() -> Option<u32> {
    Some(rustix::process::geteuid().as_raw())
}

/// The resident memory without mapped files, such as the program and an SQLite database, which the kernel frees by itself. `None`
/// except on Linux.
pub fn used_memory_kib() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    status.split_once("RssAnon:")?.1.split_whitespace().next()?.parse().ok()
}

/// Returns the free memory of the C library's allocator, which plugins use.
pub fn trim_memory() {
    #[cfg(target_env = "gnu")]
    #[expect(unsafe_code, reason = "the allocator's own function has no safe form")]
    // SAFETY: the function may be called at any time; it takes the allocator's locks itself.
    unsafe {
        libc::malloc_trim(0);
    }
}
