//! The server takes the names of facts and results from the contract in `core`, and the manual lists them all.

use permanence_core::code::snake;
use permanence_core::contract::{Output, fact};

use super::{Source, assert_finds, assert_none, root, server_sources};

/// Calls that take the name of a fact or of a result.
const BY_NAME: [&str; 12] = [
    ".code(\"",
    ".day(\"",
    ".time(\"",
    ".moment(\"",
    ".answer(\"",
    ".is_absent(\"",
    "FactName::new(\"",
    "by_wire_name(\"",
    "results.get(\"",
    "because.get(\"",
    "listed_codes(",
    "given_code(",
];

fn named(source: &Source) -> Vec<String> {
    let names =
        |line: &str| !line.contains("fn ") && BY_NAME.iter().any(|call| line.contains(call));
    let lines = source.code_lines().filter(|(_, line)| names(line));
    lines
        .map(|(at, _)| format!("{}:{at}: take the name from core::contract", source.path))
        .collect()
}

#[test]
fn the_server_names_no_fact_and_no_result_by_a_string() {
    // The loader asks rulebooks by the names that they give.
    let files = server_sources().into_iter().filter(|file| !file.path.starts_with("api/host/"));
    assert_none(&files.flat_map(|file| named(&file)).collect::<Vec<_>>());
}

#[test]
fn a_name_as_a_string_is_found() {
    let source =
        Source::planted("api/src/x.rs", "let quorate = answer.results.get(\"quorate\");\n");
    assert_finds(&named(&source), "api/src/x.rs:1");
}

#[test]
fn the_manual_lists_every_fact_and_result_of_the_contract() {
    let page = std::fs::read_to_string(root().join("docs/plugin-reference.md")).expect("the page");
    let facts = [
        fact::OF_CHILD,
        fact::ON_DEMAND,
        fact::OF_CASE,
        fact::OF_SITTING,
        fact::OF_BOOKING,
        fact::OF_DECISION,
        fact::OF_DRIFT,
        fact::OF_POSTS,
        fact::OF_REPORT,
        fact::OF_MEMBERSHIP,
        fact::MEMBERS,
    ];
    let facts = facts.into_iter().flatten().map(|name| (*name).to_owned());
    let names = facts.chain(Output::ALL.map(|output| snake(output.name())));
    assert_none(&names.filter(|name| !page.contains(&format!("`{name}`"))).collect::<Vec<_>>());
}
