//! Releases the memory that is left over from reading the councils' rulebooks.
#![expect(unsafe_code, reason = "the allocators' own functions have no safe form")]

/// Returns free memory to the system.
///
/// The allocator does so only while it is used, and a server that has just read five rulebooks may be idle for hours.
pub fn return_free_memory() {
    // SAFETY: the function may be called at any time and from any thread; it only looks at the allocator's own lists.
    unsafe { libmimalloc_sys::mi_collect(true) };
    // Plugins use the allocator of the C library.
    #[cfg(target_env = "gnu")]
    // SAFETY: the function may be called at any time; it takes the allocator's locks itself.
    unsafe {
        libc::malloc_trim(0);
    }
}
