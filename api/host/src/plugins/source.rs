//! Where libraries come from: files named in the configuration, a folder, or this program itself.
//!
//! Digests can be in a list that is replaced with the libraries, so that an upgrade does not change the configuration.

use std::env::consts::{DLL_EXTENSION, DLL_PREFIX};
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use permanence_core::CouncilCode;
use permanence_os::library::Platform;

use super::digest::Digest;
use super::embedded::EmbeddedLibrary;
use super::file;
use super::file::{CheckedFile, Trust};
use super::problem::{LoadCode, LoadError, LoadProblem, RefusedLibrary};
use super::rulebook::{FileKind, RULEBOOK_SUFFIX};

/// File name prefix of council plugins, after the `lib` of Unix; other libraries in a folder are ignored.
const LIBRARY_PREFIX: &str = "permanence_council_";

/// Where the libraries are, and whether a faulty one prevents the start.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Source {
    /// Libraries listed in the configuration with their digests. If one fails, the server does not start.
    Pinned(Vec<PinnedLibrary>),
    /// All libraries and built rulebooks in a folder, in development mode only. Those that fail are reported, and the others are used.
    Folder(PathBuf),
    /// The libraries inside this program, in development mode only. Failures are treated as those of a folder.
    Embedded,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PinnedLibrary {
    pub file: PathBuf,
    pub sha256: Digest,
}

/// A library that has not been opened yet.
#[derive(Debug)]
pub(super) enum Candidate {
    File { path: PathBuf, pin: Option<Digest> },
    Embedded(&'static EmbeddedLibrary),
}

impl Source {
    /// The libraries that come with a program: those beside it, as in a build folder, those in `../lib/permanence`, as in a Debian
    /// package, or else those inside it.
    pub fn of_program(program: &Path) -> Self {
        let beside = program.parent().map(Path::to_owned).unwrap_or_default();
        let installed = beside.join("../lib/permanence");
        let is_library = |path: &PathBuf| FileKind::of(path) == FileKind::Library;
        let has_some = |folder: &PathBuf| scan(folder).is_ok_and(|it| it.iter().any(is_library));
        [beside, installed].into_iter().find(has_some).map_or(Self::Embedded, Self::Folder)
    }

    /// All libraries, sorted by name unless the configuration gives an order.
    pub(super) fn candidates(
        &self,
        embedded: &'static [EmbeddedLibrary],
    ) -> Result<Vec<Candidate>, LoadError> {
        let unpinned = |path| Candidate::File { path, pin: None };
        match self {
            Self::Pinned(pinned) => Ok(pinned
                .iter()
                .map(|pin| Candidate::File { path: pin.file.clone(), pin: Some(pin.sha256) })
                .collect()),
            Self::Folder(folder) => match scan(folder) {
                Ok(files) => Ok(files.into_iter().map(unpinned).collect()),
                Err(error) => {
                    let message = format!("the plugin folder cannot be read: {error}");
                    let problems = LoadProblem::new(LoadCode::FileRefused, message).into();
                    let file = folder.display().to_string();
                    Err(LoadError { refused: vec![RefusedLibrary { file, problems }] })
                }
            },
            Self::Embedded => Ok(embedded.iter().map(Candidate::Embedded).collect()),
        }
    }
}

impl Candidate {
    /// The path of the library; for an embedded one only its file name.
    pub fn path(&self) -> &Path {
        match self {
            Self::File { path, .. } => path,
            Self::Embedded(library) => Path::new(library.name),
        }
    }

    /// Opens and hashes the library.
    pub fn open(&self, platform: Platform, trust: Trust) -> Result<CheckedFile, Vec<LoadProblem>> {
        match self {
            Self::File { path, pin } => file::open_on(platform, path, trust, *pin),
            Self::Embedded(library) => library.open(platform).map_err(|error| {
                let message =
                    format!("this library inside the program cannot be unpacked: {error}");
                LoadProblem::new(LoadCode::FileRefused, message).into()
            }),
        }
    }
}

/// Lists the council libraries and built rulebooks in a folder by name. The folder's real path is used, because a checkout can be
/// reached through a symbolic link.
fn scan(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder.canonicalize()?)? {
        let path = entry?.path();
        let name = path.file_name().and_then(OsStr::to_str).unwrap_or_default();
        let is_library = after_prefix(name).is_some()
            && path.extension().is_some_and(|extension| extension == DLL_EXTENSION);
        if is_library || name.ends_with(RULEBOOK_SUFFIX) {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

/// The council's code, taken from the name of its library or rulebook file.
pub(super) fn council_of(file: &str) -> Option<CouncilCode> {
    if let Some(path) = file.strip_suffix(RULEBOOK_SUFFIX) {
        return CouncilCode::new(Path::new(path).file_name()?.to_str()?).ok();
    }
    let name = name_of(Path::new(file));
    CouncilCode::new(after_prefix(&name)?.replace('_', "-")).ok()
}

fn after_prefix(name: &str) -> Option<&str> {
    name.strip_prefix(DLL_PREFIX)?.strip_prefix(LIBRARY_PREFIX)
}

pub fn name_of(path: &Path) -> String {
    path.file_stem().map_or_else(|| "plugin".into(), |name| name.to_string_lossy().into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn libraries_beside_a_program_come_first_and_those_inside_it_last() {
        let root = tempfile::tempdir().unwrap();
        let beside = root.path().join("bin");
        let installed = beside.join("../lib/permanence");
        std::fs::create_dir(&beside).unwrap();
        std::fs::create_dir_all(&installed).unwrap();
        let program = beside.join("permanence");
        assert_eq!(Source::of_program(&program), Source::Embedded);
        for folder in [installed, beside] {
            let library =
                folder.join(format!("{DLL_PREFIX}{LIBRARY_PREFIX}anytown.{DLL_EXTENSION}"));
            std::fs::write(library, "").unwrap();
            assert_eq!(Source::of_program(&program), Source::Folder(folder));
        }
    }
}
