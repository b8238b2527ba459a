//! `./demo` compiles `core` once, and `./test` compiles nothing of it again. `tests/same-features` sees to both.

use std::process::Command;

use serde_json::Value;

use super::manifests::{manifest, members};
use super::{assert_none, root, sources};

const PROGRAM: &str = "--package permanence-api --package permanence-council-*";

/// Each library that a build compiles, with its features. `cargo tree` does not tell the libraries of build scripts apart.
fn libraries(selection: &str) -> Vec<(String, String)> {
    let output = Command::new(std::env::var_os("CARGO").unwrap_or("cargo".into()))
        .args(["build", "--locked", "-Zunstable-options", "--unit-graph"])
        .env("RUSTC_BOOTSTRAP", "1")
        .args(selection.split(' '))
        .current_dir(root())
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let graph: Value = serde_json::from_slice(&output.stdout).unwrap();
    let units = graph["units"].as_array().unwrap().iter();
    units
        .filter(|unit| unit["mode"] == "build" && unit["target"]["kind"][0] == "lib")
        .map(|unit| {
            (unit["target"]["name"].as_str().unwrap().to_owned(), unit["features"].to_string())
        })
        .collect()
}

fn compiled_twice(selection: &str) -> Vec<String> {
    let (demo, tests) =
        (libraries(selection), libraries("--workspace --lib --bins --tests --examples"));
    let is_double = |name: &str| demo.iter().filter(|(other, _)| other == name).count() > 1;
    // If the SDK is compiled twice, the cause is among the other libraries that are.
    let shares_sdk = !is_double("permanence_plugin");
    demo.iter()
        .filter(|library| !tests.contains(library) || (!shares_sdk && is_double(&library.0)))
        .map(|(name, features)| format!("{name} is compiled twice, once with {features}"))
        .collect()
}

#[test]
fn the_program_its_build_scripts_and_the_tests_share_their_libraries() {
    assert_none(&compiled_twice(&format!("{PROGRAM} --package permanence-same-features")));
}

#[test]
fn a_library_with_two_sets_of_features_is_found() {
    assert!(compiled_twice(PROGRAM).iter().any(|it| it.starts_with("permanence_core ")));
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
