//! The short format: what it expands into, and how mistakes are reported.

mod carers;
mod expansion;
mod filing;
mod limits;
mod long_term;
mod mistakes;
mod reference;
mod trackers;
mod unstated;
mod warnings;

use permanence_plugin::build::{Compiled, RulebookProblem, read};

const ANYTOWN: &str = include_str!("anytown.yaml");
const THREE_LINES: &str =
    "format: 2\ncouncil: { code: anytown, name: Anytown Council, gss: E00000000 }\n";

fn compiled(text: &str) -> Result<Compiled, Vec<RulebookProblem>> {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("anytown.yaml");
    std::fs::write(&file, text).unwrap();
    read(&file)
}

/// The rulebook with one passage replaced.
fn edited(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "the rulebook lacks {old}");
    text.replacen(old, new, 1)
}
