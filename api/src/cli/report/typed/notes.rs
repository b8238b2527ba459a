//! Joins the versions that several people have made of one note.

use std::collections::BTreeSet;

use itertools::Itertools as _;

/// Signs that end a statement.
const ENDS: [char; 4] = ['.', '!', '?', ';'];

/// The lines of all versions, each once. If several people have added to one line of `earlier`, its words come once too.
pub(super) fn joined<'a>(
    versions: impl Iterator<Item = &'a str>,
    earlier: impl Iterator<Item = &'a str>,
) -> String {
    let earlier: BTreeSet<&str> = earlier.flat_map(str::lines).collect();
    let (mut seen, mut all): (BTreeSet<&str>, Vec<String>) = Default::default();
    for version in versions {
        let is_there = |old: &&&str| seen.iter().any(|line| around(line, old).is_some());
        let repeated: Vec<&str> = earlier.iter().filter(is_there).copied().collect();
        for line in version.lines().filter(|it| seen.insert(*it)) {
            all.push(repeated.iter().fold(line.to_owned(), |line, old| without(&line, old)));
        }
    }
    all.iter().filter(|it| !it.is_empty()).unique().join("\n")
}

/// The parts of a line before and after some whole words.
fn around<'a>(line: &'a str, words: &str) -> Option<(&'a str, &'a str)> {
    line.split_once(words).filter(|(before, after)| {
        !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
    })
}

/// What was added to an old line. "…" stands for the old words, unless the addition is a statement of its own.
fn without(line: &str, old: &str) -> String {
    let Some((before, after)) = around(line, old) else { return line.to_owned() };
    match (before.trim_end(), after.trim_start()) {
        ("", after) if after.is_empty() || old.ends_with(ENDS) || after.starts_with(ENDS) => {
            after.trim_start_matches(ENDS).trim_start().to_owned()
        }
        (before, "") if before.ends_with(ENDS) => before.to_owned(),
        _ => format!("{before}…{after}"),
    }
}
