//! The `plugins` section of the configuration.

use std::path::PathBuf;
use std::time::Duration;

use permanence_core::CouncilCode;
use serde::Deserialize;

use super::digest::Digest;
use super::file::Trust;
use super::list;
use super::load::LoadSettings;
use super::problem::RefusedLibrary;
use super::rulebook::FileKind;
use super::source::{PinnedLibrary, Source};

#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PluginsConfig {
    pub libraries: Vec<LibraryConfig>,
    /// File with more libraries; empty for none.
    pub list: PathBuf,
    /// Councils to load from `list`; empty for all.
    pub councils: Vec<CouncilCode>,
    /// Development mode only: a folder whose libraries and built rulebooks are all loaded, if `libraries` is empty.
    pub folder: PathBuf,
    /// Maximum duration of a plugin call in milliseconds.
    pub call_budget_ms: u64,
    /// Program that checks a library before it is loaded; empty for the running program.
    pub probe_program: PathBuf,
}

#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(try_from = "Entry")]
pub struct LibraryConfig {
    /// A library or a rulebook.
    pub file: PathBuf,
    /// Required SHA-256, as printed by `permanence plugin check`; [`Digest::NONE`] if a rulebook is listed without a digest.
    pub sha256: Digest,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    file: PathBuf,
    sha256: Option<Digest>,
}

impl TryFrom<Entry> for LibraryConfig {
    type Error = &'static str;

    fn try_from(Entry { file, sha256 }: Entry) -> Result<Self, Self::Error> {
        let unpinned = (FileKind::of(&file) != FileKind::Library).then_some(Digest::NONE);
        Ok(Self { file, sha256: sha256.or(unpinned).ok_or("missing field `sha256`")? })
    }
}

#[derive(Debug, thiserror::Error)]
pub enum PluginsConfigError {
    #[error(
        "configuration key `plugins.folder`: a folder is only allowed in development mode; list each library with its sha256"
    )]
    FolderInProduction,
    #[error("configuration key `plugins.list`: {0}")]
    List(RefusedLibrary),
    #[error("configuration key `plugins.councils`: {} has no library for {council}; it has {known}", .list.display())]
    NotListed {
        council: CouncilCode,
        list: PathBuf,
        /// The councils in the list.
        known: String,
    },
    #[error(
        "configuration key `plugins.councils`: it selects councils from a list; set `plugins.list` too, or remove it"
    )]
    NoList,
    /// The path of the running program is unknown, so plugins cannot be checked.
    #[error("cannot determine the path of this program, which is needed to check plugins: {0}")]
    NoProgram(std::io::Error),
}

impl Default for PluginsConfig {
    fn default() -> Self {
        Self {
            libraries: Vec::new(),
            list: PathBuf::new(),
            councils: Vec::new(),
            folder: PathBuf::new(),
            call_budget_ms: 2_000,
            probe_program: PathBuf::new(),
        }
    }
}

impl PluginsConfig {
    /// The settings for loading the plugins of this section.
    ///
    /// # Errors
    ///
    /// If the section uses an option that the operating mode does not allow.
    pub fn settings(&self, development: bool) -> Result<LoadSettings, PluginsConfigError> {
        if !development && !self.folder.as_os_str().is_empty() {
            return Err(PluginsConfigError::FolderInProduction);
        }
        let program = std::env::current_exe().map_err(PluginsConfigError::NoProgram)?;
        let named = !self.libraries.is_empty() || !self.list.as_os_str().is_empty();
        let source = if named || !development {
            Source::Pinned(self.pinned(development)?)
        } else if self.folder.as_os_str().is_empty() {
            Source::of_program(&program)
        } else {
            Source::Folder(self.folder.clone())
        };
        let probe_program = match self.probe_program.as_os_str().is_empty() {
            true => program,
            false => self.probe_program.clone(),
        };
        let mut settings = LoadSettings::new(source, development, probe_program);
        settings.pool.budget = Duration::from_millis(self.call_budget_ms.clamp(1, 60_000));
        Ok(settings)
    }

    /// The libraries that the configuration names itself, followed by those in the file `plugins.list`.
    fn pinned(&self, development: bool) -> Result<Vec<PinnedLibrary>, PluginsConfigError> {
        let pin = |library: &LibraryConfig| PinnedLibrary {
            file: library.file.clone(),
            sha256: library.sha256,
        };
        let mut pinned: Vec<PinnedLibrary> = self.libraries.iter().map(pin).collect();
        if !self.list.as_os_str().is_empty() {
            let trust = if development { Trust::development() } else { Trust::PRODUCTION };
            pinned.extend(list::read(&self.list, &self.councils, trust)?);
        } else if !self.councils.is_empty() {
            return Err(PluginsConfigError::NoList);
        }
        Ok(pinned)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn section(text: &str) -> PluginsConfig {
        toml::from_str(text).unwrap()
    }

    #[test]
    fn a_folder_is_only_allowed_in_development_mode() {
        let section = section("folder = 'target/debug'");
        assert_eq!(section.settings(true).unwrap().source, Source::Folder("target/debug".into()));
        assert!(matches!(section.settings(false), Err(PluginsConfigError::FolderInProduction)));
    }

    #[test]
    fn development_mode_defaults_to_the_libraries_of_the_program() {
        let program = std::env::current_exe().unwrap();
        assert_eq!(section("").settings(true).unwrap().source, Source::of_program(&program));
        assert_eq!(section("").settings(false).unwrap().source, Source::Pinned(Vec::new()));
    }

    #[test]
    fn councils_can_only_be_selected_from_a_list() {
        let message = section("councils = ['anytown']").settings(false).unwrap_err().to_string();
        assert!(message.contains("`plugins.councils`"), "{message}");
        let message = section("list = '/nowhere/plugins.toml'").settings(false).unwrap_err();
        let expected = "configuration key `plugins.list`: /nowhere/plugins.toml:\n  - its folder does not exist";
        assert_eq!(message.to_string(), expected);
    }

    #[test]
    fn listed_libraries_have_their_digests() {
        let sha256 = Digest::of(b"");
        let section = section(&format!("[[libraries]]\nfile = '/opt/a.so'\nsha256 = '{sha256}'"));
        let expected = Source::Pinned(vec![PinnedLibrary { file: "/opt/a.so".into(), sha256 }]);
        assert_eq!(section.settings(false).unwrap().source, expected);
        assert!(toml::from_str::<PluginsConfig>("[[libraries]]\nfile = '/opt/a.so'").is_err());
    }
}
