//! What a reader of the server's disk finds: traces of imports, modes of files, backups and secrets.

mod backups;
mod keys;
mod messages;
mod modes;
mod traces;

use std::path::{Path, PathBuf};

use crate::support::Process;

type Settings<'a> = &'a [(&'a str, &'a str)];

/// Runs a command, and returns whether it succeeded and all that it printed.
fn run(home: &Path, arguments: &[&str], settings: Settings<'_>) -> (bool, String) {
    let output = Process::command(home, arguments, settings).output().expect("it starts");
    (
        output.status.success(),
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into(),
    )
}

pub(super) fn succeeds(home: &Path, arguments: &[&str], settings: Settings<'_>) -> String {
    let (is_ok, said) = run(home, arguments, settings);
    assert!(is_ok, "{arguments:?}: {said}");
    said
}

pub(super) fn fails(home: &Path, arguments: &[&str], settings: Settings<'_>, why: &str) -> String {
    let (is_ok, said) = run(home, arguments, settings);
    assert!(!is_ok && said.contains(why), "{arguments:?}: {said}");
    said
}

/// All files and folders below a folder.
fn below(folder: &Path) -> Vec<PathBuf> {
    let entries = folder.read_dir().into_iter().flatten().flatten();
    entries.flat_map(|entry| [vec![entry.path()], below(&entry.path())].concat()).collect()
}

/// The files below a folder that contain this text.
fn containing(folder: &Path, text: &str) -> Vec<PathBuf> {
    let text = regex::bytes::Regex::new(&regex::escape(text)).expect("a pattern");
    let has_it = |file: &PathBuf| std::fs::read(file).is_ok_and(|bytes| text.is_match(&bytes));
    below(folder).into_iter().filter(has_it).collect()
}
