use permanence_plugin::build::{reference, schema};
use serde_json::Value;

use crate::{ANYTOWN, edited};

fn errors(text: &str) -> Vec<String> {
    let options = serde_saphyr::options! { strict_booleans: true };
    let file: Value = serde_saphyr::from_str_with_options(text, options).unwrap();
    let validator = jsonschema::validator_for(&schema()).unwrap();
    validator
        .iter_errors(&file)
        .map(|error| format!("{}: {error}", error.instance_path()))
        .collect()
}

#[test]
fn the_schema_accepts_rulebooks_and_no_unknown_key() {
    assert_eq!(errors(ANYTOWN), Vec::<String>::new());
    for folder in ["../../docs/examples", "../somerset/rulebook", "../dudley/rulebook"] {
        let files = std::fs::read_dir(format!("{}/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
        for file in files.map(|file| file.unwrap().path()).filter(|file| file.is_file()) {
            assert_eq!(
                errors(&std::fs::read_to_string(&file).unwrap()),
                Vec::<String>::new(),
                "{file:?}"
            );
        }
    }
    assert_eq!(errors(&edited(ANYTOWN, "    task: {", "    tasks: {")).len(), 1);
}

#[test]
fn the_reference_page_is_up_to_date() {
    let page = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/rulebook-reference.md");
    if std::env::var_os("PERMANENCE_WRITE_PAGES").is_some() {
        std::fs::write(page, reference()).unwrap();
    }
    let is_same = std::fs::read_to_string(page).unwrap() == reference();
    assert!(is_same, "run this test with PERMANENCE_WRITE_PAGES=1 and commit the page");
}
