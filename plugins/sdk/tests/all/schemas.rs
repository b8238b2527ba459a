//! The schema of a clause accepts every question of its worked cases, in the documented form, and stays small.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use permanence_core::rulebook::CouncilPolicy;
use permanence_core::{ClauseId, Facts};
use permanence_plugin::build::compile;
use permanence_plugin::cases::Case;
use serde_json::Value;

/// The longest allowed schema, in bytes. Schemas that repeat the code lists for each fact would be ten times as long.
const MAX_SCHEMA_BYTES: usize = 24_000;

/// The folders of the councils, next to this crate.
fn councils() -> Vec<PathBuf> {
    let plugins = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    let folders = std::fs::read_dir(plugins).unwrap().map(|entry| entry.unwrap().path());
    folders.filter(|folder| folder.join("rulebook").is_dir()).collect()
}

#[test]
fn every_worked_case_fits_the_schema_of_its_clause() {
    for folder in councils() {
        let document = serde_json::from_str(&compile(&folder.join("rulebook")).unwrap()).unwrap();
        let policy = CouncilPolicy::new(document).unwrap();
        let mut schemas: HashMap<(String, ClauseId), jsonschema::Validator> = HashMap::new();
        for case in Case::read(&folder.join("cases")).unwrap() {
            let edition = policy.on(case.as_of).unwrap();
            let read = Facts::read(&case.request().facts, edition.dictionary()).unwrap();
            let named = edition.facts_of(&case.clause);
            let key = (edition.rulebook.edition.id.clone(), case.clause.clone());
            let schema = schemas.entry(key).or_insert_with(|| {
                let schema = edition.dictionary().schema(&named);
                let length = schema.to_string().len();
                assert!(
                    length < MAX_SCHEMA_BYTES,
                    "the schema of {} has {length} bytes",
                    case.clause
                );
                jsonschema::options().should_validate_formats(true).build(&schema).unwrap()
            });
            let question = Value::Object(read.only(&named).to_json());
            let errors: Vec<String> = schema
                .iter_errors(&question)
                .map(|error| error.instance_path().to_string())
                .collect();
            assert!(errors.is_empty(), "{}: {question}: {errors:?}", case.title());
        }
    }
}
