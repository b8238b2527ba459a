//! A list of libraries in a file of its own, which `plugins.list` names.
//!
//! It is written when the libraries are installed, so an upgrade replaces both together and the configuration stays as it is.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs::File;
use std::io::{Read as _, Seek as _};
use std::path::{Path, PathBuf};

use itertools::Itertools as _;
use permanence_core::CouncilCode;
use serde::Deserialize;

use super::config::PluginsConfigError;
use super::digest::Digest;
use super::file;
use super::file::Trust;
use super::problem::{LoadCode, LoadProblem, RefusedLibrary};
use super::source::PinnedLibrary;

const LOG_TARGET: &str = "permanence_api::plugins::list";

/// A list of libraries. The tables have the same names as in the configuration.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ListFile {
    plugins: Section,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Section {
    libraries: Vec<ListedLibrary>,
}

#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ListedLibrary {
    /// The council whose policy the library contains, so that the libraries of other councils need not be loaded.
    pub council: CouncilCode,
    /// Path of the library, relative to the list.
    pub file: PathBuf,
    pub sha256: Digest,
}

/// The libraries of these councils in a list; of all councils if none is named.
pub(super) fn read(
    list: &Path,
    wanted: &[CouncilCode],
    trust: Trust,
) -> Result<Vec<PinnedLibrary>, PluginsConfigError> {
    let listed = listed(list, trust).map_err(|problems| {
        PluginsConfigError::List(RefusedLibrary { file: list.display().to_string(), problems })
    })?;
    let known: BTreeSet<&CouncilCode> = listed.iter().map(|library| &library.council).collect();
    if let Some(unknown) = wanted.iter().find(|code| !known.contains(code)) {
        return Err(PluginsConfigError::NotListed {
            council: unknown.clone(),
            list: list.to_owned(),
            known: known.iter().join(", "),
        });
    }
    let folder = list.parent().unwrap_or(Path::new(""));
    Ok(listed
        .into_iter()
        .filter(|library| wanted.is_empty() || wanted.contains(&library.council))
        .map(|library| PinnedLibrary { file: folder.join(library.file), sha256: library.sha256 })
        .collect())
}

/// Reads the list. It decides which code runs in the server, so it is protected like a library.
fn listed(list: &Path, trust: Trust) -> Result<Vec<ListedLibrary>, Vec<LoadProblem>> {
    let opened = file::open(list, trust, None)?;
    for warning in &opened.warnings {
        tracing::warn!(target: LOG_TARGET, list = %list.display(), "{warning}");
    }
    let mut file = File::from(opened.descriptor);
    let mut text = String::new();
    let problem = |message: String| LoadProblem::new(LoadCode::FileRefused, message);
    file.rewind()
        .and_then(|()| file.read_to_string(&mut text))
        .map_err(|error| problem(format!("it cannot be read: {error}")))?;
    let read: ListFile = toml::from_str(&text)
        .map_err(|error| problem(format!("it is not a list of plugins: {}", error.message())))?;
    Ok(read.plugins.libraries)
}

pub(super) fn text(libraries: &[ListedLibrary]) -> String {
    let mut text = String::from(
        "# The libraries in this folder. To load them, set `plugins.list` to the path of this file.\n\
         # It is written together with the libraries, and replaced with them.\n",
    );
    for ListedLibrary { council, file, sha256 } in libraries {
        // Writing to a string cannot fail.
        let _ = write!(
            text,
            "\n[[plugins.libraries]]\ncouncil = \"{council}\"\nfile = {file:?}\nsha256 = \"{sha256}\"\n"
        );
    }
    text
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn library(council: &str) -> ListedLibrary {
        ListedLibrary {
            council: council.parse().unwrap(),
            file: format!("lib{council}.so").into(),
            sha256: Digest::of(council.as_bytes()),
        }
    }

    #[test]
    fn a_written_list_can_be_read() {
        let libraries = [library("anytown"), library("north-anytown")];
        let read: ListFile = toml::from_str(&text(&libraries)).unwrap();
        assert_eq!(read.plugins.libraries, libraries);
    }

    #[test]
    fn files_are_relative_to_the_list_and_only_wanted_councils_are_named() {
        let folder = tempfile::tempdir().unwrap();
        let list = folder.path().canonicalize().unwrap().join("plugins.toml");
        std::fs::write(&list, text(&[library("anytown"), library("otherton")])).unwrap();
        let read = |wanted: &[&str]| {
            let wanted: Vec<CouncilCode> =
                wanted.iter().map(|code| code.parse().unwrap()).collect();
            read(&list, &wanted, Trust::development())
        };
        assert_eq!(read(&[]).unwrap().len(), 2);
        let only = read(&["otherton"]).unwrap();
        assert_eq!(only.len(), 1);
        assert_eq!(only.first().unwrap().file, list.with_file_name("libotherton.so"));
        let message = read(&["anytown", "nowhere"]).unwrap_err().to_string();
        let expected = format!(
            "configuration key `plugins.councils`: {} has no library for nowhere; it has anytown, otherton",
            list.display()
        );
        assert_eq!(message, expected);
    }
}
