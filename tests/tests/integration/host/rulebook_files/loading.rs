//! A rulebook file is checked, pinned and loaded like a library.

use permanence_api::plugins::{Digest, MAX_RULEBOOK_BYTES, MAX_RULEBOOK_DEPTH, from_document};
use serde_json::{Value, json};

use super::{Home, THREE_LINES, rulebook};

const CHECK: &str = "--config permanence.toml config check";
const DEVELOPMENT: &[(&str, &str)] = &[("PERMANENCE__MODE", "development")];

/// The line of `config check` on the councils, with what follows it.
fn councils(home: &Home, settings: &[(&str, &str)]) -> String {
    let (_, printed) = home.run(CHECK, settings);
    let at = printed.find("plugins: ").unwrap_or_else(|| panic!("{printed}"));
    printed[at - "failed  ".len()..].to_owned()
}

#[test]
fn a_built_file_is_loaded_only_with_the_digest_that_its_check_prints() {
    let home = Home::new();
    let digest = home.deploy(&rulebook(10));
    let checked = home.succeeds("plugin check anytown.rulebook.json", &[]);
    assert!(checked.contains(&format!("SHA-256 {digest}")), "{checked}");
    assert!(councils(&home, DEVELOPMENT).starts_with("ok      plugins: anytown\n"));

    home.write("anytown.rulebook.json", rulebook(11));
    assert!(councils(&home, DEVELOPMENT).contains(&format!("pins the SHA-256 {digest}")));

    home.list(&["{ file = 'anytown.rulebook.json' }"]);
    assert!(councils(&home, DEVELOPMENT).starts_with("ok      plugins: anytown\n"));
    assert!(councils(&home, &[]).contains("without its sha256"));
}

#[test]
fn production_mode_refuses_a_file_that_others_can_change() {
    use std::os::unix::fs::PermissionsExt as _;
    let home = Home::new();
    home.deploy(&rulebook(10));
    std::fs::set_permissions(
        home.path("anytown.rulebook.json"),
        std::fs::Permissions::from_mode(0o666),
    )
    .unwrap();
    assert!(councils(&home, &[]).contains("the file is writable by its group or by everyone"));
}

#[test]
fn only_development_mode_reads_yaml_and_folders() {
    let home = Home::new();
    home.write("anytown.yaml", THREE_LINES);
    home.write("long/council.yaml", THREE_LINES);
    for file in ["anytown.yaml", "long"] {
        home.list(&[&format!("{{ file = '{file}' }}")]);
        assert!(councils(&home, DEVELOPMENT).starts_with("ok      plugins: anytown\n"), "{file}");
        let build = format!("run `permanence rulebook build {file}`");
        assert!(councils(&home, &[]).contains(&build), "{file}");
    }
    home.write("long/wrong.yaml", "pannels: [permanence_panel]\n");
    home.fails("plugin check long", &[], "wrong.yaml");

    home.write("built/anytown.rulebook.json", rulebook(10));
    home.write("permanence.toml", "[plugins]\nfolder = 'built'\n");
    assert!(councils(&home, DEVELOPMENT).starts_with("ok      plugins: anytown\n"));
}

#[test]
fn each_fault_of_a_file_is_named() {
    let with = |pointer: &str, value: Value| {
        let mut document = rulebook(10);
        *document.pointer_mut(pointer).unwrap() = value;
        document.to_string()
    };
    let adding = |name: &str, value: Value| {
        let mut document = rulebook(10);
        document["editions"][0][name] = value;
        document.to_string()
    };
    let form = json!([{ "code": "referral", "title": "Referral", "clauses": ["ANY-PANEL-01"], "schema": { "type": "object", "additionalProperties": false, "properties": { "x": { "pattern": "(" } } } }]);
    let home = Home::new();
    for (document, cause) in [
        (with("/editions/0/rules/0/clauses", json!(["ANY-NONE-01"])), "ANY-NONE-01"),
        (adding("forms", form), "invalid schema"),
        (" ".repeat(MAX_RULEBOOK_BYTES + 1), "at most 8388608 bytes"),
        ("[".repeat(100_000), "more than 64 levels"),
        (String::new(), "its rulebook cannot be read"),
    ] {
        home.write("anytown.rulebook.json", &document);
        home.fails("plugin check anytown.rulebook.json", &[], cause);
        let problems = from_document(&document).unwrap_err();
        assert!(problems.iter().any(|it| it.message.contains(cause)), "{problems:?}");
    }
}

#[test]
fn a_condition_at_the_limit_of_depth_is_loaded_and_evaluated() {
    let mut when = json!({ "fact": "visit_agreed_on", "known": true });
    // The condition itself is on the sixth level.
    for _ in 6..MAX_RULEBOOK_DEPTH {
        when = json!({ "not": when });
    }
    let mut document = rulebook(10);
    document["editions"][0]["rules"][0]["when"] = when;
    let home = Home::new();
    home.write("deep.json", &document);
    home.write("child", json!({ "council": "anytown", "asOf": "2026-03-02", "facts": { "visitAgreedOn": "2026-02-02" } }));
    assert!(home.succeeds("evaluate child --rulebook deep.json", &[]).contains("visit_overdue"));
    let digest = from_document(&document.to_string()).unwrap().plugin().digest;
    assert_eq!(digest, Digest::of(document.to_string().as_bytes()));
}

#[test]
fn the_commands_take_a_rulebook_without_a_configuration() {
    let home = Home::new();
    home.write("anytown.json", rulebook(10));
    let children = home.succeeds("invent --children 3 --rulebook anytown.json", &[]);
    assert_eq!(children.matches(r#""council":"anytown""#).count(), 3);
    home.write("children", children);
    let totals = home.succeeds("evaluate children --count --rulebook anytown.json", &[]);
    assert!(totals.contains("3 children evaluated, 0 lines rejected"), "{totals}");
    let covered = home.succeeds("coverage --rulebook anytown.json --clauses", &[]);
    assert!(covered.contains("ANY-VISIT-01"), "{covered}");
    let demo = home.succeeds("demo --rulebook anytown.json --once --port 0 --children 24", &[]);
    assert!(demo.contains("of 1 council(s)") && demo.contains("Anytown Council: "), "{demo}");
    home.fails("serve --rulebook anytown.json", &[], "export PERMANENCE__MODE=development");
    home.fails("evaluate --rulebook missing.yaml", &[], "it cannot be read");
    home.fails("evaluate --rulebook children", &[], "ends in .yaml or .json");
}
