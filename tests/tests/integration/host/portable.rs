//! The way of loading that other Unix systems use works for development, and is refused in production mode.

use std::path::Path;

use permanence_api::plugins::file::Trust;
use permanence_api::plugins::problem::{LoadCode, LoadProblem};
use permanence_api::plugins::{LoadError, LoadSettings, Loaded, Platform, load_on};

use super::in_calls::answered;
use super::workshop::*;

fn load_portably(libraries: &[&Path], trust: Trust) -> Result<Loaded, LoadError> {
    load_on(Platform::Portable, &LoadSettings { trust, ..settings(libraries) }, &[])
}

#[test]
fn a_library_is_loaded_from_a_copy_and_answers() {
    let library = c_plugin(&[]);
    let loaded = load_portably(&[&library], Trust::development()).unwrap();
    let council = loaded.councils.get("anytown").unwrap();
    assert_eq!(council.plugin().digest, digest(&library));
    assert!(answered(council, "good"));
    if cfg!(target_os = "linux") {
        let mapped = std::fs::read_to_string("/proc/self/maps").unwrap();
        let is_copy = |line: &str| {
            line.contains("/permanence-plugin-") && line.ends_with("/plugin.so (deleted)")
        };
        assert!(mapped.lines().any(is_copy), "{mapped}");
    }
}

#[test]
fn each_library_is_loaded_as_itself() {
    let libraries = [c_plugin(&[]), rust_plugin("panics_in_calls")];
    let [first, second] = libraries.map(|library| {
        let loaded = load_portably(&[&library], Trust::development()).unwrap();
        loaded.councils.get("anytown").unwrap().plugin().id.clone()
    });
    assert_eq!(first, "c");
    assert_ne!(second, first);
}

#[test]
fn a_crash_while_loading_ends_only_the_probe_process() {
    let library = c_plugin(&["CRASH_IN_CONSTRUCTOR"]);
    let refused = load_portably(&[&library], Trust::development()).unwrap_err().refused;
    assert_eq!(refused[0].problems[0].code, LoadCode::Crashed);
}

#[test]
fn production_mode_is_refused() {
    let refused = load_portably(&[&c_plugin(&[])], Trust::PRODUCTION).unwrap_err().refused;
    let message =
        "production mode needs the loader for Linux; on other systems use development mode";
    assert_eq!(refused[0].problems, [LoadProblem::new(LoadCode::NotProtected, message)]);
}
