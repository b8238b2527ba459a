//! The structure of the repository: dependencies between crates, the contents of each layer, and links in documents.
//!
//! These tests read the repository, not the server.
//! Each check is a function that returns the faults it found. A second test gives it a deliberate fault, so that a check
//! that no longer works is noticed.

mod builds;
mod codes;
mod commands;
mod contract;
mod dependencies;
mod documents;
mod import_order;
mod layers;
mod log_targets;
mod manifests;
mod operations;
mod sentences;
mod systems;
mod tables;
mod tasks;
mod unused;

use std::fs;
use std::path::{Path, PathBuf};

/// The crates with use cases.
const SUBJECTS: [&str; 8] =
    ["policy", "cases", "panel", "events", "imports", "drift", "case-file", "reports"];

/// The crate of a file of the server or of its loader: its folder in `api`, or `src` for the program itself.
fn server_crate(path: &str) -> Option<&str> {
    let folder = path.strip_prefix("api/")?.split('/').next()?;
    let is_server = ["src", "play", "host", "store", "service", "http"].contains(&folder)
        || SUBJECTS.contains(&folder);
    (is_server && path.contains("/src/")).then_some(folder)
}

/// The text of a file, or of each Rust file in a folder.
pub fn texts_below(path: &str) -> Vec<String> {
    match fs::read_to_string(root().join(path)) {
        Ok(text) => vec![text],
        Err(_) => sources(path, "rs").into_iter().map(|it| it.text).collect(),
    }
}

/// A text file of the repository: its path from the root, and what it holds.
struct Source {
    path: String,
    text: String,
}

impl Source {
    /// A file that exists only in a test.
    fn planted(path: &str, text: &str) -> Self {
        Self { path: path.to_owned(), text: text.to_owned() }
    }

    /// Lines with their numbers, up to the tests at the bottom of the file.
    fn production_lines(&self) -> impl Iterator<Item = (usize, &str)> {
        let is_test_file = self.path.contains("/tests/") || self.path.ends_with("tests.rs");
        self.text
            .lines()
            .enumerate()
            .map(|(index, line)| (index + 1, line))
            .take_while(move |(_, line)| !is_test_file && line.trim() != "#[cfg(test)]")
    }

    /// Production lines that are code: comments are left out, but not what follows code on its line.
    fn code_lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.production_lines().filter(|(_, line)| !line.trim_start().starts_with("//"))
    }
}

/// The repository's root.
fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .expect("the tests are a member of the workspace")
        .to_owned()
}

/// All files below `folder` that end in `.{extension}`, sorted; builds, caches and hidden folders are left out.
fn sources(folder: &str, extension: &str) -> Vec<Source> {
    let root = root();
    let mut found = Vec::new();
    let mut open = vec![root.join(folder)];
    while let Some(next) = open.pop() {
        for entry in fs::read_dir(&next).unwrap_or_else(|e| panic!("{}: {e}", next.display())) {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap().to_string_lossy().into_owned();
            if path.is_dir() {
                if !name.starts_with('.') && name != "target" && name != "node_modules" {
                    open.push(path);
                }
            } else if path.extension().is_some_and(|e| e == extension) {
                let from_root = path.strip_prefix(&root).unwrap().to_string_lossy().into_owned();
                found.push(Source { path: from_root, text: fs::read_to_string(&path).unwrap() });
            }
        }
    }
    found.sort_by(|a, b| a.path.cmp(&b.path));
    found
}

/// The code of the server and of its loader.
fn server_sources() -> Vec<Source> {
    sources("api", "rs").into_iter().filter(|file| server_crate(&file.path).is_some()).collect()
}

/// The councils that have a folder, by its name (`east-riding`).
fn councils() -> Vec<String> {
    let mut names: Vec<String> = fs::read_dir(root().join("plugins"))
        .unwrap()
        .map(|entry| entry.unwrap().file_name().to_string_lossy().into_owned())
        .filter(|name| {
            name != "abi"
                && name != "sdk"
                && root().join("plugins").join(name).join("Cargo.toml").exists()
        })
        .collect();
    names.sort();
    names
}

/// Fails with one finding a line.
#[track_caller]
fn assert_none(findings: &[String]) {
    assert!(findings.is_empty(), "\n{}\n", findings.join("\n"));
}

/// Fails unless there is one finding, and it holds `part`.
#[track_caller]
fn assert_finds(findings: &[String], part: &str) {
    assert_eq!(findings.len(), 1, "wanted one finding with {part:?}, got {findings:?}");
    assert!(findings[0].contains(part), "wanted {part:?} in {:?}", findings[0]);
}
