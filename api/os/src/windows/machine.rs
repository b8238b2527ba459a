//! The Windows counterpart of `unix::machine`. It reads only the name of the machine; users and memory are not inspected.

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
