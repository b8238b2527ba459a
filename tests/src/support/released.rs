//! Reads the files of releases, which are stored with gzip.

use std::collections::BTreeMap;
use std::fs::{File, read_dir};
use std::io::read_to_string;

use flate2::read::GzDecoder;
use serde_json::Value;

const DATABASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/data/released");
const DESCRIPTIONS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../openapi/released");

/// The SQL of a release's database. `name` is its commit and its kind, such as `44fc3f5.sqlite`.
pub fn dump(name: &str) -> String {
    decompressed(&format!("{DATABASES}/{name}.sql.gz"))
}

/// The responses that the release gave for that database, by path.
pub fn responses(name: &str) -> Value {
    serde_json::from_str(&decompressed(&format!("{DATABASES}/{name}.json.gz"))).expect("JSON")
}

/// The last sync that the database of a release received.
pub fn sync(commit: &str) -> Value {
    let file = File::open(format!("{DATABASES}/{commit}.sync.json")).expect("it is committed");
    serde_json::from_str(&read_to_string(file).expect("text")).expect("JSON")
}

/// The SSD tables that a release's database imported last, by the names of their files.
pub fn tables(name: &str) -> BTreeMap<String, String> {
    serde_json::from_str(&decompressed(&format!("{DATABASES}/{name}.tables.json.gz")))
        .expect("JSON")
}

/// The API description of a release.
pub fn description(commit: &str) -> Value {
    serde_json::from_str(&decompressed(&format!("{DESCRIPTIONS}/{commit}.json.gz"))).expect("JSON")
}

/// The commit and the API description of each release.
pub fn descriptions() -> impl Iterator<Item = (String, Value)> {
    read_dir(DESCRIPTIONS).expect("it is committed").map(|entry| {
        let name = entry.expect("an entry").file_name().into_string().expect("a name");
        let commit = name.strip_suffix(".json.gz").expect("each file is named COMMIT.json.gz");
        (commit.to_owned(), description(commit))
    })
}

fn decompressed(path: &str) -> String {
    File::open(path)
        .and_then(|file| read_to_string(GzDecoder::new(file)))
        .unwrap_or_else(|cause| panic!("{path}: {cause}"))
}
