//! Every crate logs under the server's name.

use super::{Source, assert_finds, assert_none, server_sources};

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
