//! The machine, and the memory of this process.

pub fn id() -> String {
    std::env::var("COMPUTERNAME").unwrap_or_default()
}

pub fn user() -> Option<u32> {
    None
}

pub fn used_memory_kib() -> Option<u64> {
    None
}

pub fn trim_memory() {}
