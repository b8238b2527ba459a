//! Only the crate `api/os` knows on which operating system the program runs. CI does not build for Windows, so this guards it.

use std::collections::BTreeSet;

use super::{Source, assert_finds, assert_none, sources};

const OS: &str = "api/os/";
const LINUX: &str = "api/os/src/unix/linux.rs";

/// What only some systems have. The last ones compile everywhere, but do not work on Windows.
const NOT_PORTABLE: &[&str] = &[
    "os::unix",
    "os::fd",
    "os::linux",
    "os::windows",
    "signal::unix",
    "signal::windows",
    "UnixStream",
    "UnixListener",
    "rustix",
    "libc::",
    "windows_sys",
    "(unix",
    "(windows",
    "target_os",
    "target_env",
    "target_family",
    "\"/dev/",
    "\"/etc/",
    "\"/proc/",
    "\"/tmp",
    ".tempdir()",
    "::tempdir()",
];

const LINUX_ONLY: &[&str] = &[
    "os::linux",
    "memfd",
    "SealFlags",
    "OFlags::PATH",
    "openat2",
    "prctl",
    "prlimit",
    "pidfd",
    "RTLD_NODELETE",
];

fn stray_calls(files: &[Source], words: &[&str], place: &str) -> Vec<String> {
    let mut found = Vec::new();
    for file in files.iter().filter(|file| !file.path.starts_with(place)) {
        for (number, line) in file.code_lines() {
            let is_longer_name = |word: &str| line.contains(&format!("{word}_time"));
            let words = words.iter().filter(|word| line.contains(*word) && !is_longer_name(word));
            found.extend(
                words.map(|word| format!("{}:{number}: `{word}` belongs in {place}", file.path)),
            );
        }
    }
    found
}

/// The public items below a folder, each with the name of its file.
fn public_names(files: &[Source], folder: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for module in ["files", "library", "machine", "process", "signals"] {
        let path = format!("{OS}src/{folder}/{module}.rs");
        let lines = files.iter().filter(|file| file.path == path).flat_map(Source::code_lines);
        for item in lines.filter_map(|(_, line)| line.trim().strip_prefix("pub ")) {
            let head = item.split(['(', '<', ':', '{', '=']).next().unwrap_or_default();
            names.insert(format!("{module}: {}", head.trim()));
        }
    }
    names
}

fn unequal_names(files: &[Source]) -> Vec<String> {
    let [unix, windows] = ["unix", "windows"].map(|folder| public_names(files, folder));
    unix.symmetric_difference(&windows).map(|name| format!("only one system has {name}")).collect()
}

#[test]
fn what_differs_between_systems_is_in_one_crate() {
    let files: Vec<_> =
        ["api", "core", "plugins"].into_iter().flat_map(|it| sources(it, "rs")).collect();
    assert!(files.iter().any(|file| file.path == LINUX), "the crate was not read");
    assert_none(&stray_calls(&files, NOT_PORTABLE, OS));
    assert_none(&stray_calls(&files, LINUX_ONLY, LINUX));
}

#[test]
fn a_call_of_unix_in_another_crate_is_found() {
    let planted = ["api/os/src/unix/files.rs", "api/store/src/place.rs"]
        .map(|path| Source::planted(path, "use std::os::unix::fs::MetadataExt;\n"));
    assert_finds(&stray_calls(&planted, NOT_PORTABLE, OS), "place.rs:1: `os::unix`");
}

#[test]
fn a_call_of_linux_in_another_file_is_found() {
    let planted = [LINUX, "api/os/src/unix/process.rs"]
        .map(|path| Source::planted(path, "prlimit(child);\n"));
    assert_finds(&stray_calls(&planted, LINUX_ONLY, LINUX), "process.rs:1: `prlimit`");
}

#[test]
fn unix_and_windows_have_the_same_functions() {
    let files = sources(OS, "rs");
    assert!(public_names(&files, "windows").contains("files: fn sync"), "they were not read");
    assert_none(&unequal_names(&files));
}

#[test]
fn a_function_that_windows_lacks_is_found() {
    let planted = [Source::planted("api/os/src/unix/files.rs", "pub fn link(to: &Path) {}\n")];
    assert_finds(&unequal_names(&planted), "files: fn link");
}
