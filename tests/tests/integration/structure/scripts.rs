//! Scripts still run at the paths that they had in a release.

use std::fs;
use std::process::{Command, Output};

use super::root;

/// The released path of each script that has moved, and its path now.
const MOVED: [(&str, &str); 7] = [
    (".ci/bench", "tests/bench/run"),
    (".ci/command-speed", "tests/bench/command-speed"),
    (".ci/footprint", "tests/bench/footprint"),
    (".ci/licences", "api/package/licences"),
    (".ci/package", "api/package/deb"),
    (".ci/release", "api/package/release"),
    (".ci/scale", "tests/bench/scale"),
];

/// Runs a script from a folder outside the repository.
fn run(script: &str, argument: &str) -> Output {
    let mut command = Command::new(root().join(script));
    command.arg(argument).current_dir("/").output().unwrap()
}

#[test]
fn a_released_path_leads_to_its_script() {
    let real = |path: &str| fs::canonicalize(root().join(path)).unwrap();
    for (released, now) in MOVED {
        assert_eq!(real(released), real(now));
    }
}

/// They read the version from the workspace's manifest first, so they fail unless they find the repository.
#[test]
fn the_release_scripts_print_their_usage_at_both_paths() {
    for (released, now) in
        [(".ci/package", "api/package/deb"), (".ci/release", "api/package/release")]
    {
        for script in [released, now] {
            let output = run(script, "--help");
            let usage = String::from_utf8_lossy(&output.stderr);
            assert_eq!(output.status.code(), Some(2), "{script}: {usage}");
            assert!(usage.contains(&format!("{now} --no-build")), "{script}: {usage}");
        }
    }
}

#[test]
fn the_benchmark_lists_its_parts_at_both_paths() {
    for script in [".ci/bench", "tests/bench/run"] {
        let output = run(script, "--list");
        assert!(output.status.success(), "{script}: {output:?}");
        assert!(output.stdout.starts_with(b"requests\n"), "{script}: {output:?}");
    }
}
