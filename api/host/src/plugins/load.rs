//! Loads libraries and rulebook files and builds the councils from them; defines the order of the checks and the handling of failures.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::rulebook::CouncilPolicy;
use permanence_os::library::Platform;
use permanence_plugin_abi::operation;

use super::breaker::BreakerLimits;
use super::check::Check;
use super::council::{Council, PluginIdentity};
use super::councils::Councils;
use super::embedded::EmbeddedLibrary;
use super::file::{CheckedFile, Trust};
use super::handle::Handle;
use super::library::{CallFailure, Instance, Library};
use super::manifest::Manifest;
use super::pair::with_library;
use super::pool::PoolLimits;
use super::probe::Probe;
use super::problem::{LoadCode, LoadError, LoadProblem, RefusedLibrary};
use super::rulebook::{self, Compile, FileKind, bad};
use super::source::{Candidate, Source, name_of};

const LOG_TARGET: &str = "permanence_api::plugins::load";

#[derive(Debug, Clone)]
pub struct LoadSettings {
    /// Where the libraries are. The source also decides whether a faulty library prevents the start.
    pub source: Source,
    pub trust: Trust,
    /// Program that checks libraries in a child process: the running program.
    pub probe_program: PathBuf,
    /// Maximum duration of a check. It can be generous, because the processor time of a check has its own, lower limit.
    pub probe_limit: Duration,
    pub probe_processor_seconds: u64,
    pub pool: PoolLimits,
    /// When a failing plugin is taken out of service, and for how long.
    pub breaker: BreakerLimits,
    /// Reads a rulebook in YAML; without it only built files are loaded.
    pub compile: Option<Compile>,
}

#[derive(Debug)]
pub struct Loaded {
    pub councils: Councils,
    /// Libraries that were rejected; always empty for pinned libraries.
    pub refused: Vec<RefusedLibrary>,
}

/// A library that passed the start-up check.
#[derive(Debug)]
pub(super) struct InspectedLibrary {
    pub library: &'static Library,
    pub instance: Instance,
    pub manifest: Manifest,
    pub policy: CouncilPolicy,
    pub document: String,
}

impl LoadSettings {
    pub fn new(source: Source, development: bool, probe_program: PathBuf) -> Self {
        let trust = if development { Trust::development() } else { Trust::PRODUCTION };
        Self {
            source,
            trust,
            probe_program,
            probe_limit: Duration::from_secs(60),
            probe_processor_seconds: 10,
            pool: PoolLimits::default(),
            breaker: BreakerLimits::default(),
            compile: None,
        }
    }
}

/// Loads all libraries; `embedded` is used for [`Source::Embedded`]. Blocks for up to the maximum duration of a check.
///
/// # Errors
///
/// All problems of all pinned libraries; for a folder only if it cannot be read.
pub fn load_on(
    platform: Platform,
    settings: &LoadSettings,
    embedded: &'static [EmbeddedLibrary],
) -> Result<Loaded, LoadError> {
    load_beside(&Councils::default(), platform, settings, embedded)
}

/// Loads the councils again for a reload. The libraries of the `active` councils are reused.
///
/// # Errors
///
/// All problems of all files, also of those in a folder. A changed library is an error, because a library cannot be unloaded.
pub fn load_again(settings: &LoadSettings, active: &Councils) -> Result<Councils, LoadError> {
    let Loaded { councils, refused } =
        load_beside(active, Platform::NATIVE, settings, super::embedded::EMBEDDED)?;
    if refused.is_empty() { Ok(councils) } else { Err(LoadError { refused }) }
}

fn load_beside(
    active: &Councils,
    platform: Platform,
    settings: &LoadSettings,
    embedded: &'static [EmbeddedLibrary],
) -> Result<Loaded, LoadError> {
    let candidates = settings.source.candidates(embedded)?;
    let mut refused = Vec::new();
    let [mut libraries, mut files] =
        [(); 2].map(|()| BTreeMap::<CouncilCode, (String, Council)>::new());
    for (path, outcome) in load_all(active, platform, &candidates, settings) {
        let file = path.display().to_string();
        let council = match outcome {
            Ok(council) => council,
            Err(problems) => {
                refused.push(RefusedLibrary { file, problems });
                continue;
            }
        };
        let code = council.code().clone();
        let of_kind =
            if FileKind::of(path) == FileKind::Library { &mut libraries } else { &mut files };
        if let Some((first, _)) = of_kind.get(&code) {
            let message = format!("its council {code} is already provided by {first}");
            refused.push(RefusedLibrary {
                file,
                problems: LoadProblem::new(LoadCode::CouncilTaken, message).into(),
            });
            continue;
        }
        of_kind.insert(code, (file, council));
    }
    let mut councils = Vec::new();
    for (code, (file, council)) in files {
        let whole = match libraries.remove(&code) {
            Some((_, library)) => with_library(council, Arc::new(library), settings),
            None => {
                rulebook::check_without_code(council.policy()).map(|()| council).map_err(Vec::from)
            }
        };
        match whole {
            Ok(council) => councils.push(council),
            Err(problems) => refused.push(RefusedLibrary { file, problems }),
        }
    }
    councils.extend(libraries.into_values().map(|(_, council)| council));
    for library in &refused {
        let problems = library.problems.iter().join("; ");
        tracing::error!(target: LOG_TARGET, file = library.file, problems, "plugin rejected");
    }
    if matches!(settings.source, Source::Pinned(_)) && !refused.is_empty() {
        return Err(LoadError { refused });
    }
    let councils: Councils = councils.into_iter().map(Arc::new).collect();
    Ok(Loaded { councils: councils.without(refused.clone()), refused })
}

/// Checks and loads all libraries in parallel, because a check mostly waits for its process.
fn load_all<'a>(
    active: &Councils,
    platform: Platform,
    candidates: &'a [Candidate],
    settings: &LoadSettings,
) -> Vec<(&'a Path, Result<Council, Vec<LoadProblem>>)> {
    std::thread::scope(|scope| {
        let threads: Vec<_> = candidates
            .iter()
            .map(|candidate| {
                let handle = scope.spawn(move || load_one(active, platform, candidate, settings));
                (candidate.path(), handle)
            })
            .collect();
        threads
            .into_iter()
            .map(|(path, council)| {
                let message = "the checks of this library failed unexpectedly";
                let failed = || LoadProblem::new(LoadCode::ProbeUnavailable, message).into();
                (path, council.join().unwrap_or_else(|_| Err(failed())))
            })
            .collect()
    })
}

/// Opens a file, lets a child process check it, and builds its council.
fn load_one(
    active: &Councils,
    platform: Platform,
    candidate: &Candidate,
    settings: &LoadSettings,
) -> Result<Council, Vec<LoadProblem>> {
    settings.trust.check_platform(platform)?;
    let name = name_of(candidate.path());
    let (file, check) = match candidate {
        Candidate::File { path, pin } if FileKind::of(path) != FileKind::Library => (
            rulebook::open(platform, path, settings.trust, *pin, settings.compile)?,
            Check::Rulebook,
        ),
        _ => (candidate.open(platform, settings.trust)?, Check::Loads),
    };
    let mut loaded = active.iter().flat_map(|council| council.replaced.iter().chain([council]));
    if let Some(same) = loaded.find(|council| council.plugin().digest == file.digest) {
        return Ok(same.without_settings());
    }
    let (program, seconds) = (&settings.probe_program, settings.probe_processor_seconds);
    let probe = Probe { check, ..Probe::first_steps(program, settings.probe_limit, seconds) };
    let code = probe.run_on(platform, &file.descriptor, &name)?;
    if code.and_then(|code| active.get(&code)).is_some_and(|council| council.has_library()) {
        let message = "the library of its council has changed; restart the server to load it";
        return Err(LoadProblem::new(LoadCode::NeedsRestart, message).into());
    }
    for warning in &file.warnings {
        tracing::warn!(target: LOG_TARGET, plugin = name, "{warning}");
    }
    let (council, rustc) = match check {
        Check::Rulebook => (rulebook::without_library(&rulebook::text_of(file.descriptor)?)?, None),
        _ => load_library(platform, file, &name, settings)?,
    };
    let PluginIdentity { id, version, digest } = council.plugin();
    tracing::info!(
        target: LOG_TARGET,
        plugin = id,
        version,
        sha256 = %digest,
        council = %council.code(),
        rustc,
        "plugin loaded"
    );
    Ok(council)
}

/// Loads a checked library into this process. Returns its council, and its compiler if known.
fn load_library(
    platform: Platform,
    file: CheckedFile,
    name: &str,
    settings: &LoadSettings,
) -> Result<(Council, Option<String>), Vec<LoadProblem>> {
    let InspectedLibrary { library, instance, manifest, policy, document } =
        inspect(Library::map(platform, file.descriptor, name)?)?;
    let handle = manifest.answers_by_code().then(|| {
        Handle::new(&manifest.id, library, None, instance, settings.pool, settings.breaker)
    });
    let identity =
        PluginIdentity { id: manifest.id, version: manifest.version, digest: file.digest };
    Ok((Council::new(policy, &document, identity, handle), manifest.rustc))
}

/// Runs the start-up check of a loaded library: manifest, instance, rulebook and their consistency. The child process also checks
/// the schemas, which takes longer than everything here.
pub(super) fn inspect(library: &'static Library) -> Result<InspectedLibrary, Vec<LoadProblem>> {
    let manifest = Manifest::read(library.manifest())?;
    let instance = library.create(None)?;
    let document = read_rulebook(&instance)?;
    let policy = rulebook::policy_of(&document)?;
    let coded = rulebook::coded_rules(&policy).next();
    if let Some(rule) = coded.filter(|_| !manifest.answers_by_code()) {
        let message = format!(
            "its rulebook has the coded rule {}, but its manifest does not provide the operation coded",
            rule.name
        );
        return Err(LoadProblem::new(LoadCode::BadManifest, message).into());
    }
    Ok(InspectedLibrary { library, instance, manifest, policy, document })
}

fn read_rulebook(instance: &Instance) -> Result<String, LoadProblem> {
    let bytes = instance.call(operation::RULEBOOK, &[]).map_err(|failure| {
        bad(match failure {
            CallFailure::Status(permanence_plugin_abi::status::PANIC, _) => {
                "it panicked when asked for its rulebook".into()
            }
            CallFailure::Status(status, _) => {
                format!("it did not provide its rulebook (status {status})")
            }
            CallFailure::Reply(_) => {
                "its response with the rulebook violates the plugin interface".into()
            }
        })
    })?;
    String::from_utf8(bytes).map_err(|error| bad(format!("its rulebook cannot be read: {error}")))
}

/// Loads all libraries, also those inside the program. Blocks for up to the maximum duration of a check.
///
/// # Errors
///
/// All problems of all pinned libraries; for a folder only if it cannot be read.
pub fn load(settings: &LoadSettings) -> Result<Loaded, LoadError> {
    load_on(Platform::NATIVE, settings, super::embedded::EMBEDDED)
}
