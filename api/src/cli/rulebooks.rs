//! The councils of a command: those of the configuration, or the files of `--rulebook`.

use std::env::consts::{DLL_PREFIX, DLL_SUFFIX};
use std::path::{Path, PathBuf};

use clap::Args;
use itertools::Itertools as _;
use permanence_host::plugins::file::{self, Trust};
use permanence_host::plugins::{
    self, Councils, Digest, FileKind, LibraryConfig, LoadSettings, PluginsConfig,
    PluginsConfigError,
};
use permanence_service::config::Config;

use super::{Failure, hints};

pub(super) const ONLY_IN_DEVELOPMENT: &str = "--rulebook: a server takes it only in development mode; run `export PERMANENCE__MODE=development` to try it. \
    For real cases run `permanence rulebook build FILE`, and list the built file in `plugins.libraries`";

#[derive(Debug, Clone, Default, Args)]
pub(crate) struct Rulebooks {
    /// Use this rulebook in place of the configured councils: a YAML file, a folder or a built file; repeat for several
    #[arg(id = "rulebook", long, value_name = "FILE", value_parser = rulebook)]
    pub files: Vec<PathBuf>,
    /// With --rulebook: the library that has the code of its coded rules; repeat for several
    #[arg(id = "library", long, value_name = "FILE", value_parser = library, requires = "rulebook")]
    pub libraries: Vec<LibraryConfig>,
}

impl Rulebooks {
    /// The configuration with these files, if there are any, as its only councils.
    pub fn apply(&self, mut config: Config) -> Config {
        if !self.files.is_empty() {
            let unpinned =
                |file: &PathBuf| LibraryConfig { file: file.clone(), sha256: Digest::NONE };
            config.plugins = PluginsConfig {
                libraries: self.files.iter().map(unpinned).chain(self.libraries.clone()).collect(),
                call_budget_ms: config.plugins.call_budget_ms,
                probe_program: config.plugins.probe_program,
                ..PluginsConfig::default()
            };
        }
        config
    }

    /// The councils for commands that only evaluate policies: these files, those in the configuration or, if it lists none,
    /// those next to this program.
    pub fn councils(&self, config: &Config) -> Result<Councils, Failure> {
        let is_pinned = self.files.is_empty() && !config.plugins.libraries.is_empty();
        let development = config.is_development() || !is_pinned;
        let loaded = plugins::load(&settings(&self.apply(config.clone()), development)?)?;
        if loaded.refused.is_empty() {
            return Ok(loaded.councils);
        }
        let refused: Vec<String> = loaded.refused.iter().map(ToString::to_string).collect();
        Err(refused.join("\n").into())
    }

    /// Like [`Self::councils`], for a command that cannot work without a council.
    pub fn at_least_one(&self, config: &Config) -> Result<Councils, Failure> {
        let councils = self.councils(config)?;
        if councils.is_empty() {
            return Err(hints::no_council(&councils, &config.plugins, true).into());
        }
        Ok(councils)
    }
}

/// The settings for loading the councils of a configuration.
pub(crate) fn settings(
    config: &Config,
    development: bool,
) -> Result<LoadSettings, PluginsConfigError> {
    Ok(LoadSettings { compile: Some(compile), ..config.plugins.settings(development)? })
}

/// Builds the document of a YAML file or folder.
pub(crate) fn compile(path: &Path) -> Result<String, Vec<String>> {
    let built = permanence_plugin::build::compile(path);
    built.map_err(|problems| problems.iter().map(ToString::to_string).collect())
}

pub(super) fn rulebook(text: &str) -> Result<PathBuf, String> {
    let path = Path::new(text);
    let real = path.canonicalize().map_err(|cause| {
        format!("it cannot be read: {}", hints::if_missing(&cause, hints::NEW_RULEBOOK))
    })?;
    match FileKind::of(path) {
        FileKind::Yaml => Ok(path.to_owned()),
        // The loader follows no symbolic links.
        FileKind::Built => Ok(real),
        FileKind::Library => {
            Err("expected a file that ends in .yaml or .json, or a folder with YAML files".into())
        }
    }
}

/// A library, pinned as it is when the command starts.
pub(super) fn library(text: &str) -> Result<LibraryConfig, String> {
    let file =
        Path::new(text).canonicalize().map_err(|cause| format!("it cannot be read: {cause}"))?;
    if FileKind::of(&file) != FileKind::Library {
        return Err(format!(
            "expected a library, such as {DLL_PREFIX}permanence_council_anytown{DLL_SUFFIX}"
        ));
    }
    let opened = file::open(&file, Trust::development(), None)
        .map_err(|problems| problems.iter().join("; "))?;
    Ok(LibraryConfig { file, sha256: opened.digest })
}
