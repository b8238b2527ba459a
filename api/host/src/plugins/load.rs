//! Loads libraries and builds the councils from them; defines the order of the checks and the handling of failures.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use permanence_core::CouncilCode;
use permanence_core::rulebook::{CouncilPolicy, PolicyDocument};
use permanence_plugin_abi::operation;

use super::breaker::BreakerLimits;
use super::council::{Council, PluginIdentity};
use super::councils::Councils;
use super::embedded::EmbeddedLibrary;
use super::file::{CheckedFile, Trust};
use super::handle::Handle;
use super::library::{CallFailure, Instance, Library};
use super::manifest::Manifest;
use super::platform::Platform;
use super::pool::PoolLimits;
use super::probe::Probe;
use super::problem::{LoadCode, LoadError, LoadProblem, RefusedLibrary};
use super::source::{Candidate, Source, name_of};

const LOG_TARGET: &str = "permanence_api::plugins::load";

#[derive(Debug, Clone)]
pub struct LoadSettings {
    /// Where the libraries are; it also decides whether a faulty one prevents the start.
    pub source: Source,
    pub trust: Trust,
    /// Program that checks libraries in a child process: the running program.
    pub probe_program: PathBuf,
    /// Maximum duration of a check. Its processor time has a lower limit of its own, so this can be generous.
    pub probe_limit: Duration,
    pub probe_processor_seconds: u64,
    pub pool: PoolLimits,
    /// When a failing plugin is taken out of service, and for how long.
    pub breaker: BreakerLimits,
}

#[derive(Debug)]
pub struct Loaded {
    pub councils: Councils,
    /// Libraries that were rejected; always empty for pinned libraries.
    pub refused: Vec<RefusedLibrary>,
}

/// A library that passed the start-up check.
#[derive(Debug)]
pub(super) struct Inspected {
    pub library: &'static Library,
    pub instance: Instance,
    pub manifest: Manifest,
    pub policy: CouncilPolicy,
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
        }
    }
}

/// Loads all libraries; `embedded` are those of [`Source::Embedded`]. Blocks for up to the maximum duration of a check.
///
/// # Errors
///
/// All problems of all pinned libraries; for a folder only if it cannot be read.
pub fn load_on(
    platform: Platform,
    settings: &LoadSettings,
    embedded: &'static [EmbeddedLibrary],
) -> Result<Loaded, LoadError> {
    let candidates = settings.source.candidates(embedded)?;
    let mut refused = Vec::new();
    let mut councils: BTreeMap<CouncilCode, (String, Arc<Council>)> = BTreeMap::new();
    for (path, outcome) in load_all(platform, &candidates, settings) {
        let file = path.display().to_string();
        let council = match outcome {
            Ok(council) => council,
            Err(problems) => {
                refused.push(RefusedLibrary { file, problems });
                continue;
            }
        };
        let code = council.policy().council.code.clone();
        if let Some((first, _)) = councils.get(&code) {
            let message = format!("its council {code} is already provided by {first}");
            refused.push(RefusedLibrary {
                file,
                problems: LoadProblem::new(LoadCode::CouncilTaken, message).into(),
            });
            continue;
        }
        councils.insert(code, (file, Arc::new(council)));
    }
    for library in &refused {
        tracing::error!(target: LOG_TARGET, file = library.file, problems = ?library.problems, "plugin rejected");
    }
    if matches!(settings.source, Source::Pinned(_)) && !refused.is_empty() {
        return Err(LoadError { refused });
    }
    let councils: Councils = councils.into_values().map(|(_, council)| council).collect();
    Ok(Loaded { councils: councils.without(refused.clone()), refused })
}

/// Checks and loads all libraries in parallel, because a check mostly waits for its process.
fn load_all<'a>(
    platform: Platform,
    candidates: &'a [Candidate],
    settings: &LoadSettings,
) -> Vec<(&'a Path, Result<Council, Vec<LoadProblem>>)> {
    std::thread::scope(|scope| {
        let threads: Vec<_> = candidates
            .iter()
            .map(|candidate| {
                let handle = scope.spawn(move || {
                    let path = candidate.path();
                    platform.check_trust(settings.trust)?;
                    let file = candidate.open(platform, settings.trust)?;
                    let (program, seconds) =
                        (&settings.probe_program, settings.probe_processor_seconds);
                    Probe::first_steps(program, settings.probe_limit, seconds).run_on(
                        platform,
                        &file.descriptor,
                        &name_of(path),
                    )?;
                    load_checked(platform, file, path, settings)
                });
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

/// Loads a checked library into this process and builds the council from it.
fn load_checked(
    platform: Platform,
    file: CheckedFile,
    path: &Path,
    settings: &LoadSettings,
) -> Result<Council, Vec<LoadProblem>> {
    let name = name_of(path);
    for warning in &file.warnings {
        tracing::warn!(target: LOG_TARGET, plugin = name, "{warning}");
    }
    let digest = file.digest;
    let Inspected { library, instance, manifest, policy } =
        inspect(Library::map(platform, file.descriptor, &name)?)?;
    let identity =
        PluginIdentity { id: manifest.id.clone(), version: manifest.version.clone(), digest };
    tracing::info!(
        target: LOG_TARGET,
        plugin = identity.id,
        version = identity.version,
        sha256 = %digest,
        council = %policy.council.code,
        rustc = manifest.rustc,
        "plugin loaded"
    );
    let handle = manifest
        .answers_by_code()
        .then(|| Handle::new(&identity.id, library, instance, settings.pool, settings.breaker));
    Ok(Council::new(policy, identity, handle))
}

/// Runs the start-up check of a loaded library: manifest, instance, rulebook and their consistency. The child process also checks
/// the schemas, which takes longer than everything here.
pub(super) fn inspect(library: &'static Library) -> Result<Inspected, Vec<LoadProblem>> {
    let manifest = Manifest::read(library.manifest())?;
    let instance = library.create()?;
    let policy = read_rulebook(&instance)?;
    let coded = policy
        .editions()
        .iter()
        .flat_map(|edition| &edition.rulebook.rules)
        .find_map(|rule| rule.rule.coded());
    if let Some(rule) = coded.filter(|_| !manifest.answers_by_code()) {
        let message = format!(
            "its rulebook has the coded rule {}, but its manifest does not provide the operation coded",
            rule.name
        );
        return Err(LoadProblem::new(LoadCode::BadManifest, message).into());
    }
    Ok(Inspected { library, instance, manifest, policy })
}

fn read_rulebook(instance: &Instance) -> Result<CouncilPolicy, Vec<LoadProblem>> {
    let bad = |message: String| vec![LoadProblem::new(LoadCode::BadRulebook, message)];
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
    let text = str::from_utf8(&bytes)
        .map_err(|error| bad(format!("its rulebook cannot be read: {error}")))?;
    let document = PolicyDocument::from_json(text)
        .map_err(|error| bad(format!("its rulebook cannot be read: {error}")))?;
    CouncilPolicy::new(document).map_err(|problems| {
        let texts = problems.iter().map(|problem| format!("its rulebook: {problem}"));
        texts.map(|text| LoadProblem::new(LoadCode::RulebookContradiction, text)).collect()
    })
}

/// Loads all libraries, also those inside the program. Blocks for up to the maximum duration of a check.
///
/// # Errors
///
/// All problems of all pinned libraries; for a folder only if it cannot be read.
pub fn load(settings: &LoadSettings) -> Result<Loaded, LoadError> {
    load_on(Platform::NATIVE, settings, super::embedded::EMBEDDED)
}
