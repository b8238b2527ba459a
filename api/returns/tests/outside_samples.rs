//! In published sample returns, every row is accounted for.
//!
//! `PERMANENCE_SAMPLE_RETURNS` names a folder with one folder for each sample. The samples are not part of this
//! repository; other tests cover all of their formats.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

use std::path::{Path, PathBuf};

use permanence_returns::report::Action;
use permanence_returns::{Reading, SourceFile, read};

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths
}

fn reading(folder: &Path) -> Reading {
    let paths = files(folder);
    let names: Vec<String> =
        paths.iter().map(|path| path.file_name().unwrap().to_string_lossy().into_owned()).collect();
    let sources: Vec<SourceFile<'_>> = names
        .iter()
        .zip(&paths)
        .map(|(name, path)| SourceFile { name, content: path.clone().into(), year: None })
        .collect();
    read(&sources, "2026-12-18".parse().unwrap()).unwrap()
}

#[test]
fn every_row_of_a_published_sample_is_used_or_reported() {
    let Some(samples) = std::env::var_os("PERMANENCE_SAMPLE_RETURNS") else {
        return;
    };
    let folders: Vec<PathBuf> =
        files(Path::new(&samples)).into_iter().filter(|path| path.is_dir()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        let reading = reading(&folder);
        let mut refused = 0;
        for issue in &reading.issues {
            refused += match issue.action {
                Action::RowNotUsed => 1,
                Action::FileNotUsed | Action::TableNotKept => issue.rows.unwrap_or(0),
                _ => 0,
            };
        }
        let sections = || reading.sections.iter();
        assert!(sections().any(|section| section.read > 0), "{}", folder.display());
        assert!(sections().all(|section| section.read == section.used + section.not_used));
        let not_used: u32 = sections().map(|section| section.not_used).sum();
        assert_eq!(not_used, refused, "{}", folder.display());
    }
}
