//! The code that the docs of 1.4.0 gave to the authors of plugins still builds and answers.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::{Home, of_release};
use crate::support::library;

fn copy(from: &Path, home: &Home) {
    assert!(Command::new("cp").arg("-r").arg(from).arg(home.path("")).status().unwrap().success());
}

/// Cargo has compiled it as the example `template_of_1_4`.
#[test]
fn the_template_passes_its_checks_its_examples_and_its_story() {
    let home = Home::new();
    copy(&of_release("template/."), &home);
    fs::copy(library("examples/libtemplate_of_1_4.so"), home.path("anytown.so")).unwrap();
    home.succeeds("plugin check anytown.so", &[]);
    let printed = home.succeeds("rulebook check rulebook --library anytown.so", &[]);
    assert!(printed.contains("No mistakes. 3 examples and 1 story passed"), "{printed}");
    assert!(!printed.contains("warning"), "{printed}");
}

/// The code of the README is private, so its test is in the same module.
mod readme {
    include!(concat!(env!("CARGO_MANIFEST_DIR"), "/released/01c0ec76/readme/example.rs"));

    #[test]
    fn the_example_of_the_sdk_answers() {
        use permanence_plugin::RulebookOnly;
        use permanence_plugin::build::failed_examples;

        let rulebook = super::of_release("readme/anytown.yaml");
        assert_eq!(failed_examples::<Anytown>(&rulebook), [""; 0]);
        assert!(!failed_examples::<RulebookOnly>(&rulebook).is_empty());
    }
}

#[test]
fn the_example_in_c_loads_with_a_file_that_1_4_built() {
    let (home, abi) = (Home::new(), Path::new(env!("CARGO_MANIFEST_DIR")).join("../plugins/abi"));
    copy(&of_release("c/."), &home);
    let mut compiler = Command::new("cc");
    compiler.args(["-shared", "-fPIC", "-o", "anytown.so", "-I"]).arg(abi.join("include"));
    let compiled =
        compiler.arg(abi.join("example/plugin.c")).current_dir(&home.0).output().unwrap();
    assert!(compiled.status.success(), "{compiled:?}");
    home.succeeds("plugin check anytown.so", &[]);
    let printed = home.succeeds("rulebook check anytown.yaml --library anytown.so", &[]);
    assert!(
        printed.contains("No mistakes. 2 examples") && !printed.contains("warning"),
        "{printed}"
    );
}
