//! `./demo` compiles `core` once, and `./test` compiles nothing of it again. `tests/same-features` sees to both.

use std::collections::BTreeSet;
use std::process::Command;

use super::manifests::{manifest, members};
use super::{assert_none, root, sources};

const PROGRAM: &str = "--edges no-dev --package permanence-api --package permanence-council-*";

/// Each library of a build with its features, as `name version|features`.
fn libraries(selection: &str) -> BTreeSet<String> {
    let output = Command::new(std::env::var_os("CARGO").unwrap_or("cargo".into()))
        .args(["tree", "--locked", "--color", "never", "--prefix", "none", "--format", "{p}|{f}"])
        .args(selection.split(' '))
        .current_dir(root())
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8(output.stdout).unwrap();
    text.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

fn compiled_twice(selection: &str) -> Vec<String> {
    let name = |line: &String| line.split('|').next().unwrap().to_owned();
    let (demo, tests) = (libraries(selection), libraries("--workspace"));
    let of_sdk = libraries("--edges no-dev --package permanence-plugin");
    let in_build_scripts = of_sdk
        .iter()
        .map(name)
        .filter(|library| demo.iter().filter(|it| name(it) == *library).count() > 1);
    let in_tests = demo.difference(&tests).map(name);
    in_build_scripts
        .chain(in_tests)
        .map(|library| format!("{library} is compiled with two sets of features"))
        .collect()
}

#[test]
fn the_program_its_build_scripts_and_the_tests_share_their_libraries() {
    assert_none(&compiled_twice(&format!("{PROGRAM} --package permanence-same-features")));
}

#[test]
fn a_library_with_two_sets_of_features_is_found() {
    assert!(compiled_twice(PROGRAM).iter().any(|it| it.starts_with("permanence-core ")));
}

#[test]
fn a_library_that_is_not_compiled_for_tests_has_none() {
    let is_untested = |folder: &String| {
        manifest(folder)
            .text
            .split("\n\n")
            .any(|table| table.contains("[lib]") && table.contains("\ntest = false"))
    };
    let code = members()
        .into_iter()
        .filter(is_untested)
        .flat_map(|it| sources(&format!("{it}/src"), "rs"));
    let with_tests = code.filter(|source| source.text.contains("#[cfg(test)]"));
    assert_none(
        &with_tests
            .map(|it| format!("{}: remove `test = false` from its crate", it.path))
            .collect::<Vec<_>>(),
    );
}
