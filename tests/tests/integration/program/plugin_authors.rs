//! The author of a plugin needs only the program and Rust, and is warned of mistakes in the rulebook.

use std::env::consts::{DLL_PREFIX, DLL_SUFFIX};
use std::fs;
use std::path::Path;
use std::process::Command;

use permanence_api::cases::care_events::kinds::CareEventKind;
use permanence_core::contract::record::CARE_EVENT_KINDS;
use serde_json::{Value, json};

use crate::support::{build_folder, library};

const WARNING: &str = "edition 1.0, rule 1 (ANYTOWN-CHECKPOINT-01): team_manger is not a role. Did you mean team_manager?";

/// What a command prints; it must succeed.
fn output(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{text}{}", String::from_utf8_lossy(&output.stderr));
    text
}

fn plugin(folder: &Path, arguments: &[&str]) -> String {
    output(Command::new(library("permanence")).arg("plugin").args(arguments).current_dir(folder))
}

fn warnings(file: &Path) -> Value {
    let report = plugin(Path::new("/"), &["check", "--json", file.to_str().unwrap()]);
    serde_json::from_str::<Value>(&report).unwrap()["warnings"].take()
}

fn misspell_a_role(plugin: &Path) {
    let file = plugin.join("rulebook/checkpoints.yaml");
    let text = fs::read_to_string(&file).unwrap();
    fs::write(file, text.replacen("    when:", "    responsible: team_manger\n    when:", 1))
        .unwrap();
}

#[test]
fn a_rulebook_with_a_misspelt_role_can_be_used_with_a_warning() {
    let folder = tempfile::tempdir().unwrap();
    plugin(folder.path(), &["new", "anytown"]);
    let written = folder.path().join("anytown");
    misspell_a_role(&written);
    let built = permanence_plugin::build::compile(&written.join("rulebook")).unwrap();
    let mut built: Value = serde_json::from_str(&built).unwrap();
    built["editions"][0]["rules"]
        .as_array_mut()
        .unwrap()
        .retain(|it| it["rule"]["coded"].is_null());
    fs::write(folder.path().join("anytown.json"), built.to_string()).unwrap();
    let text = plugin(folder.path(), &["check", "anytown.json"]);
    assert!(text.contains(&format!("  warning {WARNING}\n")), "{text}");
}

#[test]
fn the_check_knows_every_kind_of_care_event() {
    let kinds = CareEventKind::ALL.iter().map(|kind| json!(kind));
    assert_eq!(kinds.collect::<Value>(), json!(CARE_EVENT_KINDS));
}

#[test]
fn a_new_plugin_can_use_an_sdk_in_another_place() {
    let folder = tempfile::tempdir().unwrap();
    plugin(folder.path(), &["new", "anytown"]);
    plugin(folder.path(), &["new", "othertown", "--sdk", "anytown/sdk/permanence-plugin"]);
    let manifest = fs::read_to_string(folder.path().join("othertown/Cargo.toml")).unwrap();
    assert!(manifest.contains("/anytown/sdk/permanence-plugin\" }"), "{manifest}");
    assert!(!folder.path().join("othertown/sdk").exists());
}

#[test]
#[ignore = "compiles the SDK, which takes minutes"]
fn a_new_plugin_builds_from_what_the_command_wrote() {
    let folder = tempfile::tempdir().unwrap();
    plugin(folder.path(), &["new", "anytown"]);
    // It does not depend on its place.
    let written = folder.path().join("moved");
    fs::rename(folder.path().join("anytown"), &written).unwrap();
    let header = written.join("sdk/permanence-plugin-abi/include/permanence_plugin.h");
    assert!(fs::read_to_string(header).unwrap().contains("#ifndef"));

    let target = build_folder().join("new-plugin");
    let cargo = |arguments: &[&str]| {
        let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or("cargo".into()));
        cargo.args(arguments).arg("--offline").env("CARGO_TARGET_DIR", &target);
        output(cargo.current_dir(&written))
    };
    let tree = cargo(&["tree", "--edges", "normal,build", "--prefix", "none"]);
    let paths = tree.lines().filter_map(|line| line.split_once(" (/"));
    let own = written.canonicalize().unwrap();
    assert_eq!(
        paths.filter(|(_, path)| !format!("/{path}").starts_with(own.to_str().unwrap())).count(),
        0,
        "{tree}"
    );
    assert!(cargo(&["test"]).contains("the_officers_page_is_up_to_date ... ok"));

    let file = target.join(format!("debug/{DLL_PREFIX}permanence_council_anytown{DLL_SUFFIX}"));
    cargo(&["build"]);
    assert_eq!(warnings(&file), json!([]));
    misspell_a_role(&written);
    cargo(&["build"]);
    assert_eq!(warnings(&file), json!([WARNING]));
}
