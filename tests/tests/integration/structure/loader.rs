//! The loader keeps the calls of Linux in one file, and every crate logs under the server's name.

use super::{Source, assert_finds, assert_none, server_sources, sources};

const LINUX: &str = "api/host/src/plugins/platform/linux.rs";

const LINUX_ONLY: &[&str] = &[
    "/proc/",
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

fn stray_linux_calls(files: &[Source]) -> Vec<String> {
    let mut found = Vec::new();
    for file in files.iter().filter(|file| file.path != LINUX) {
        for (number, line) in file.code_lines() {
            let words = LINUX_ONLY.iter().filter(|word| line.contains(*word));
            found.extend(
                words.map(|word| format!("{}:{number}: `{word}` belongs in {LINUX}", file.path)),
            );
        }
    }
    found
}

/// Files with log lines that a filter such as `permanence_api=debug` would not select.
fn foreign_log_targets(files: &[Source]) -> Vec<String> {
    let is_wrong = |file: &&Source| {
        let count = |word: &str| file.text.matches(word).count();
        let lines: usize = ["error!(", "warn!(", "info!(", "debug!(", "trace!(", "_span!("]
            .map(count)
            .iter()
            .sum();
        let is_declared = file.text.contains("const LOG_TARGET: &str = \"permanence_api::");
        lines > 0 && (!is_declared || lines != count("target: LOG_TARGET"))
    };
    let wrong = files.iter().filter(is_wrong);
    wrong
        .map(|file| format!("{}: log with a `LOG_TARGET` below permanence_api", file.path))
        .collect()
}

#[test]
fn the_calls_of_linux_are_in_one_file() {
    let files = sources("api/host/src", "rs");
    assert!(files.iter().any(|file| file.path == LINUX), "the loader was not read");
    assert_none(&stray_linux_calls(&files));
}

#[test]
fn a_call_of_linux_in_another_file_is_found() {
    let planted = [LINUX, "api/host/src/plugins/probe.rs"]
        .map(|path| Source::planted(path, "prlimit(child);\n"));
    assert_finds(&stray_linux_calls(&planted), "probe.rs:1: `prlimit`");
}

#[test]
fn every_crate_logs_under_the_name_of_the_server() {
    let mut files = server_sources();
    files.retain(|file| !file.path.starts_with("api/src/"));
    assert_none(&foreign_log_targets(&files));
}

#[test]
fn a_log_line_without_its_target_is_found() {
    let right =
        "const LOG_TARGET: &str = \"permanence_api::a\";\ninfo!(target: LOG_TARGET, \"a\");\n";
    let planted = [
        Source::planted("a.rs", right),
        Source::planted("b.rs", &format!("{right}warn!(\"b\");\n")),
    ];
    assert_finds(&foreign_log_targets(&planted), "b.rs");
}
