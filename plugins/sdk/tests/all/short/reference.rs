//! Tests the JSON Schema of a rulebook file, and that the generated reference pages are up to date.

use permanence_plugin::build::{long_reference, reference, schema};
use serde_json::Value;

use crate::short::{ANYTOWN, edited};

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
    for folder in ["example", "../../docs/examples", "../somerset/rulebook", "../dudley/rulebook"] {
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
fn the_reference_pages_are_up_to_date() {
    for (name, text) in [("rulebook-reference", reference()), ("long-form", long_reference())] {
        let page = format!("{}/../../docs/{name}.md", env!("CARGO_MANIFEST_DIR"));
        if std::env::var_os("PERMANENCE_WRITE_PAGES").is_some() {
            std::fs::write(&page, &text).unwrap();
        }
        let is_same = std::fs::read_to_string(page).unwrap() == text;
        assert!(is_same, "run this test with PERMANENCE_WRITE_PAGES=1 and commit the pages");
    }
}

#[test]
fn the_officers_reference_is_short_and_has_each_key_with_a_meaning_and_an_example() {
    let (page, schema) = (reference(), schema());
    assert!(page.len() <= 40_000, "it has {} bytes", page.len());
    assert!(!page.contains("Long form") && !page.contains("From entered by hand"));
    assert_eq!(page.lines().find(|line| line.ends_with(' ') || line.contains("`  ")), None);
    let titles = "Panel Calendar Session Paper Papers Urgent Minutes Recommendation Clause Deadline Hearing Task Condition Example Expect";
    for title in titles.split(' ') {
        let section = page.split("\n## ").find(|it| it.starts_with(&format!("{title}\n"))).unwrap();
        let types = &schema["definitions"];
        for (key, entry) in
            types.get(title).unwrap_or(&types["Spec"])["properties"].as_object().unwrap()
        {
            let is_long = entry["description"].as_str().unwrap().starts_with("Long form");
            assert_eq!(section.contains(&format!("- `{key}: ")), !is_long, "{key} of {title}");
        }
    }
}
