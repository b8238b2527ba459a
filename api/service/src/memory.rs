//! Releases the memory that is left over from reading the councils' rulebooks.
#![expect(unsafe_code, reason = "the allocator's own function has no safe form")]

/// Returns free memory to the system.
///
/// The allocator does so only while it is used, and a server that has just read five rulebooks may be idle for hours.
pub fn return_free_memory() {
    // SAFETY: the function may be called at any time and from any thread; it only looks at the allocator's own lists.
    unsafe { libmimalloc_sys::mi_collect(true) };
    permanence_os::machine::trim_memory();
}
