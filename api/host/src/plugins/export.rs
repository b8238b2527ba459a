//! Writes the councils' libraries that come with this program to a folder, with the list that a production configuration names.

use std::fs;
use std::fs::File;
use std::io::{Error, Read, Result, Seek as _, Write as _, copy};
use std::path::{Path, PathBuf};

use permanence_core::CouncilCode;
use permanence_os::files;
use permanence_os::library::Platform;

use super::embedded::EMBEDDED;
use super::list;
use super::list::ListedLibrary;
use super::load::{LoadSettings, load_on};
use super::source::Source;

pub const LIST: &str = "plugins.toml";

pub const NO_COUNCILS: &str = "this program comes with no councils: there is no council's library inside it or beside it. \
    In a checkout, `cargo build --workspace` builds them beside the program; `cargo install --git` puts them inside it. \
    For libraries in another folder, set `plugins.folder` (development mode) or `plugins.list`";

/// Writes the libraries and their list, and returns the councils.
///
/// Each file is replaced as a whole, because a running server has the old one in use.
pub fn write(folder: &Path) -> Result<Vec<CouncilCode>> {
    let program = std::env::current_exe()?;
    let settings = LoadSettings::new(Source::of_program(&program), true, program);
    let loaded = load_on(Platform::NATIVE, &settings, EMBEDDED).map_err(Error::other)?;
    if let Some(refused) = loaded.refused.first() {
        return Err(Error::other(refused.to_string()));
    }
    if loaded.councils.is_empty() {
        return Err(Error::other(NO_COUNCILS));
    }
    fs::create_dir_all(folder)?;
    let mut listed = Vec::new();
    for candidate in settings.source.candidates(EMBEDDED).map_err(Error::other)? {
        let path = candidate.path().display().to_string();
        let failed = |problem: &str| Error::other(format!("{path}: {problem}"));
        let opened = candidate
            .open(Platform::NATIVE, settings.trust)
            .map_err(|_| failed("cannot be opened again"))?;
        let council = loaded.councils.iter().find(|it| it.plugin().digest == opened.digest);
        let council = council.ok_or_else(|| failed("was changed while it was copied"))?;
        let name = PathBuf::from(candidate.path().file_name().unwrap_or_default());
        let mut library = File::from(opened.descriptor);
        library.rewind()?;
        replace(&folder.join(&name), &mut library)?;
        listed.push(ListedLibrary {
            council: council.code().clone(),
            file: name,
            sha256: opened.digest,
        });
    }
    listed.sort_by(|a, b| a.council.cmp(&b.council));
    replace(&folder.join(LIST), &mut list::text(&listed).as_bytes())?;
    Ok(listed.into_iter().map(|library| library.council).collect())
}

/// Writes a file under another name and then renames it.
fn replace(path: &Path, content: &mut impl Read) -> Result<()> {
    let new = path.with_added_extension("new");
    let failed = |error: Error| Error::new(error.kind(), format!("{}: {error}", new.display()));
    // A temporary file from an interrupted run may have another owner or mode.
    let _ = fs::remove_file(&new);
    let mut file =
        files::options_with_mode(0o644).write(true).create_new(true).open(&new).map_err(failed)?;
    copy(content, &mut file).map_err(failed)?;
    file.flush()?;
    file.sync_all()?;
    fs::rename(&new, path)
}
