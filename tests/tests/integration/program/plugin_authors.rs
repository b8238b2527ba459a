//! The author of a plugin needs only the program and Rust, and is warned of mistakes in the rulebook.

use std::env::consts::{DLL_PREFIX, DLL_SUFFIX};
use std::fs;
use std::path::Path;
use std::process::Command;

use permanence_api::cases::care_events::kinds::CareEventKind;
use permanence_core::contract::record::CARE_EVENT_KINDS;
use serde_json::{Value, json};

use crate::support::{Sandbox, build_folder, library};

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

/// The blocks of a page in one language.
fn blocks(page: &Path, language: &str) -> String {
    let (page, start) = (fs::read_to_string(page).unwrap(), format!("{language}\n"));
    page.split("```").filter_map(|block| block.strip_prefix(&start)).collect()
}

/// Runs the shell blocks of a page, and returns what they print.
fn follow(page: &Path, folder: &Path) -> String {
    run(&blocks(page, "sh"), folder)
}

/// The same with the sandbox that the page starts, and the commands of the first panel.
fn follow_in_sandbox(page: &Path, folder: &Path) -> String {
    let start = blocks(page, "console");
    let start = start.lines().find_map(|it| it.strip_prefix("$ permanence sandbox ")).unwrap();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let _sandbox = runtime.block_on(Sandbox::start(folder, &Vec::from_iter(start.split(' '))));
    let commands = blocks(&page.with_file_name("first-panel.md"), "sh");
    let commands = &commands[commands.find("URL=").unwrap()..commands.find("CASE=").unwrap()];
    run(&format!("{commands}{}", blocks(page, "sh")), folder)
}

fn run(script: &str, folder: &Path) -> String {
    let programs = library("permanence").parent().unwrap().to_owned();
    let path = format!("{}:{}", programs.display(), std::env::var("PATH").unwrap());
    output(
        Command::new("bash")
            .args(["-ec", script])
            .env_clear()
            .env("PATH", path)
            .current_dir(folder),
    )
}

#[test]
fn a_rulebook_with_a_misspelt_role_can_be_used_with_a_warning() {
    let folder = tempfile::tempdir().unwrap();
    plugin(folder.path(), &["new", "anytown"]);
    let built = permanence_plugin::build::compile(&folder.path().join("anytown/rulebook")).unwrap();
    fs::write(
        folder.path().join("anytown.json"),
        built.replace(r#":"team_manager""#, r#":"team_manger""#),
    )
    .unwrap();
    let text = plugin(folder.path(), &["check", "anytown.json"]);
    assert!(
        text.contains("(ANY-MEETING-01): team_manger is not a role. Did you mean team_manager?"),
        "{text}"
    );
}

#[test]
fn the_example_in_c_is_built_and_checked_as_its_page_says() {
    let folder = tempfile::tempdir().unwrap();
    plugin(folder.path(), &["new", "anytown"]);
    let abi = folder.path().join("anytown/sdk/permanence-plugin-abi");
    let printed = follow(&abi.join("README.md"), &abi.join("example"));
    assert!(
        printed.contains("No mistakes. 2 examples") && !printed.contains("warning"),
        "{printed}"
    );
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
    assert!(cargo(&["test"]).contains("the_examples_of_the_rulebook_hold ... ok"));

    let file = target.join(format!("debug/{DLL_PREFIX}permanence_council_anytown{DLL_SUFFIX}"));
    cargo(&["build"]);
    fs::copy(&file, written.join(file.file_name().unwrap())).unwrap();
    let tutorial = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/plugins.md");
    assert!(
        fs::read_to_string(written.join("src/rules.rs"))
            .unwrap()
            .contains(&blocks(&tutorial, "rust"))
    );
    let printed = follow_in_sandbox(&tutorial, &written);
    assert!(printed.contains("1 story passed") && !printed.contains("warning"), "{printed}");
    let coded = written.join("rulebook/coded.yaml");
    let lower = "quorum_percent: { initially: 75, 2026-03-02: 60 }";
    assert!(fs::read_to_string(&tutorial).unwrap().contains(lower));
    fs::write(&coded, fs::read_to_string(&coded).unwrap().replace("quorum_percent: 75", lower))
        .unwrap();
    let again = follow_in_sandbox(&tutorial, &written);
    let last = |text: &str| format!("{}\n", text.lines().last().unwrap());
    assert_eq!(last(&printed) + &last(&again), blocks(&tutorial, "text"), "{printed}{again}");

    add_threshold_with_misspelt_value(&written);
    cargo(&["build"]);
    let mut check = Command::new(library("permanence"));
    check.current_dir(&written).args(["rulebook", "check", "rulebook", "--library"]).arg(file);
    let printed = String::from_utf8(check.output().unwrap().stderr).unwrap();
    assert!(
        printed.contains("would stop the weekly list") && printed.contains("young_limit"),
        "{printed}"
    );
}

/// The clause has no example, and the code reads the value only for some children.
fn add_threshold_with_misspelt_value(plugin: &Path) {
    let code = r#"
fn young(child: &typed::Child, values: &typed::Values) -> typed::Outcome<typed::Threshold> {
    if !child.is_under(typed::LegalStatus::Section20)? {
        return Ok(typed::Threshold::DoesNotApply);
    }
    let limit = values.period(if child.age()? < 5 { "young_limit" } else { "limit" })?;
    Ok(typed::Threshold::After(child.legal_status_started_on()?, limit))
}"#;
    let clause = "clauses:
  - id: ANY-YOUNG-01
    says: No child stays long under section 20.
    coded: { threshold: young }
    values: { yong_limit: 3 calendar_months, limit: 6 calendar_months }
";
    let source = fs::read_to_string(plugin.join("src/lib.rs")).unwrap();
    let source = source.replace("_ =>", r#""young" => typed::answer(context, rule, young), _ =>"#);
    fs::write(plugin.join("src/lib.rs"), source + code).unwrap();
    fs::write(plugin.join("rulebook/young.yaml"), clause).unwrap();
}
