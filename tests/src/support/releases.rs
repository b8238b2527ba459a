//! Reads the files of releases, which are stored with gzip.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::read_to_string;

use flate2::read::GzDecoder;
use serde_json::Value;

const DATABASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/data/released");
const DESCRIPTION: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../openapi/released/01c0ec76.json.gz");
const EARLIER_RULEBOOKS: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/released/earlier-rulebooks.json.gz");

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

/// The API description of 1.4.0.
pub fn description() -> Value {
    serde_json::from_str(&decompressed(DESCRIPTION)).expect("JSON")
}

/// The rulebook files that the releases before 1.4.0 built, by commit and format.
pub fn earlier_rulebooks() -> BTreeMap<String, String> {
    serde_json::from_str(&decompressed(EARLIER_RULEBOOKS)).expect("JSON")
}

fn decompressed(path: &str) -> String {
    File::open(path)
        .and_then(|file| read_to_string(GzDecoder::new(file)))
        .unwrap_or_else(|cause| panic!("{path}: {cause}"))
}
