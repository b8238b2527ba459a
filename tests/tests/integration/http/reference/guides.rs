//! The first panel and the programs of the manual need only the core operations.

use std::collections::BTreeSet;
use std::process::Command;

use regex::Regex;

use crate::support::{Operation, Sandbox, Spec};

/// The code blocks of a page that have this language.
fn blocks(page: &str, language: &str) -> Vec<String> {
    let page = std::fs::read_to_string(format!("{}/../docs/{page}", env!("CARGO_MANIFEST_DIR")));
    let block =
        Regex::new(&format!("(?ms)^```{language}(?: [^\n]*)?\n(.*?)^```$")).expect("a pattern");
    block.captures_iter(&page.expect("the page")).map(|it| it[1].to_owned()).collect()
}

/// Takes methods with their paths, and operations that must be among them.
#[track_caller]
fn assert_core(requests: impl Iterator<Item = (String, String)>, expected: &[&str]) {
    let (all, mut used, mut outside) =
        (Spec::of_this_build().operations(), BTreeSet::new(), BTreeSet::new());
    for (method, path) in requests {
        let fits = |it: &&Operation| {
            let (pattern, given) = (it.path.split('/'), path.split('/'));
            it.method == method
                && pattern.clone().count() == given.clone().count()
                && pattern.zip(given).all(|(own, given)| own == given || own.starts_with('{'))
        };
        let found = all.iter().filter(fits).min_by_key(|it| it.path.matches('{').count());
        let Operation { id, said, .. } =
            found.unwrap_or_else(|| panic!("no operation: {method} {path}"));
        used.insert(id.as_str());
        outside.extend((said["x-core"] != true).then_some(id));
    }
    assert!(outside.is_empty(), "add {outside:?} to the core in api/src/reference.rs");
    assert!(expected.iter().all(|id| used.contains(id)), "only {used:?} were found");
}

#[tokio::test]
#[ignore = "needs curl and jq: run ./test --all"]
async fn the_first_panel_gets_from_the_booking_to_the_letter_with_the_core() {
    let home = tempfile::tempdir().expect("a folder");
    let blocks = blocks("first-panel.md", "sh");
    let options = blocks[0].strip_prefix("permanence sandbox").expect("it begins with the sandbox");
    let _sandbox = Sandbox::start(home.path(), &Vec::from_iter(options.split_whitespace())).await;
    let script = format!(
        "set -euo pipefail\ncurl() {{ command curl -v \"$@\"; }}\n{}",
        blocks[1..].concat()
    );
    let run = Command::new("bash").args(["-c", &script]).current_dir(&home).output().expect("bash");
    let log = String::from_utf8_lossy(&run.stderr);
    assert!(run.status.success(), "{log}");
    let request = Regex::new("([A-Z]+) (/v1/[^? ]+)[^ ]* HTTP/").expect("a pattern");
    let requests = request.captures_iter(&log).map(|it| (it[1].to_owned(), it[2].to_owned()));
    assert_core(requests, &["createBooking", "recordDecision", "getLetterPage"]);
}

#[test]
fn the_programs_to_sync_and_to_file_call_only_the_core() {
    let programs = blocks("integration.md", "python").concat();
    let request = Regex::new(r#""([A-Z]+)", f?"(?:\{council\})?(/[^"?]+)"#).expect("a pattern");
    let requests = request
        .captures_iter(&programs)
        .map(|it| (it[1].to_owned(), format!("/v1/councils/anytown{}", &it[2])));
    assert_core(requests, &["syncCases", "listTasks", "completeTask"]);
}
