//! Lists and removes the files of a watched folder, and recognises the marker files that set the options of an import.

use std::io::ErrorKind;
use std::path::{Component, Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};

/// Folder for files that have been imported.
pub(super) const DONE: &str = "imported";
/// File extensions that programs use for files that are still being written.
const UNFINISHED: [&str; 5] = ["tmp", "part", "partial", "filepart", "crdownload"];

/// A file, with the attributes that show whether it has changed.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ScannedFile {
    /// Path relative to the folder.
    pub(super) name: PathBuf,
    pub(super) bytes: u64,
    changed: Option<SystemTime>,
}

/// A file that is not imported itself, but sets an option for the import of the other files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Marker {
    Confirm,
    DryRun,
    Mapping,
}

impl ScannedFile {
    /// A marker can be in a subfolder, so that one rename delivers it with the files.
    pub(super) fn marker(&self) -> Option<Marker> {
        match self.name.file_name()?.to_string_lossy().to_ascii_lowercase().as_str() {
            "confirm" | "confirm.txt" => Some(Marker::Confirm),
            "dry-run" | "dry-run.txt" => Some(Marker::DryRun),
            "mapping.json" => Some(Marker::Mapping),
            _ => None,
        }
    }
}

/// Lists the files below a folder, without files that are imported, hidden or still being written.
pub(super) fn list(base: &Path) -> io::Result<Vec<ScannedFile>> {
    let mut found = Vec::new();
    list_below(base, Path::new(""), &mut found)?;
    Ok(found)
}

fn list_below(base: &Path, below: &Path, found: &mut Vec<ScannedFile>) -> io::Result<()> {
    let mut entries: Vec<fs::DirEntry> =
        fs::read_dir(base.join(below))?.collect::<io::Result<_>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let file = entry.file_name();
        let name = below.join(&file);
        let is_unfinished = name
            .extension()
            .is_some_and(|end| UNFINISHED.iter().any(|word| end.eq_ignore_ascii_case(word)));
        let is_done = below == Path::new("") && file == DONE;
        if is_done || is_unfinished || file.to_string_lossy().starts_with(['.', '~']) {
            continue;
        }
        let facts = entry.metadata()?;
        if facts.is_dir() {
            list_below(base, &name, found)?;
        } else {
            found.push(ScannedFile { name, bytes: facts.len(), changed: facts.modified().ok() });
        }
    }
    Ok(())
}

/// Removes a file, and the folders above it that are then empty. It follows no link, because others can write to the folder.
pub(super) fn remove_below(base: &Path, file: &Path) -> io::Result<()> {
    let folders = || file.ancestors().skip(1).filter(|folder| !folder.as_os_str().is_empty());
    let is_folder = |name: &Path| base.join(name).symlink_metadata().is_ok_and(|it| it.is_dir());
    if !file.components().all(|part| matches!(part, Component::Normal(_)))
        || !folders().all(is_folder)
    {
        return Ok(());
    }
    match fs::remove_file(base.join(file)) {
        Err(cause) if cause.kind() != ErrorKind::NotFound => return Err(cause),
        _ => {}
    }
    drop(folders().try_for_each(|folder| fs::remove_dir(base.join(folder))));
    Ok(())
}
