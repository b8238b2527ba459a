//! Runs all checks of a library or a rulebook file, for developers and operators.

use std::fmt;
use std::path::Path;
use std::time::Duration;

use permanence_os::files::Descriptor;
use permanence_os::library::Platform;
use serde::Serialize;

use super::check::{Check, warnings};
use super::digest::Digest;
use super::file;
use super::file::Trust;
use super::probe::Probe;
use super::problem::{LoadCode, LoadProblem};
use super::rulebook::{self, Compile, FileKind};
use super::source::name_of;

/// Maximum duration of a check, with time to spare for a busy machine.
const CHECK_TIMEOUT: Duration = Duration::from_secs(60);

/// Maximum processor time of a check in seconds, of all its threads together.
const MAX_PROCESSOR_SECONDS: u64 = 20;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Examination {
    /// The file, as given on the command line.
    pub file: String,
    /// The digest to pin in the configuration; absent if the file cannot be read.
    pub sha256: Option<Digest>,
    pub passed: bool,
    pub checks: Vec<CheckResult>,
    /// Problems with the location of the file and not with the library itself.
    pub notes: Vec<LoadProblem>,
    /// Mistakes in the rulebook that do not prevent its use, such as a misspelt role.
    pub warnings: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CheckResult {
    /// As [`Check::name`], or `opens` for the file itself.
    pub check: &'static str,
    /// The requirement that the check verifies.
    pub sentence: &'static str,
    pub passed: bool,
    /// Empty if the library passed.
    pub problems: Vec<LoadProblem>,
}

/// Runs all checks of a library or a rulebook, each in a separate process. The digest of a rulebook in YAML is that of the built file.
///
/// If the library does not load, the other checks are skipped, because they would fail for the same reason.
pub fn examine(path: &Path, program: &Path, compile: Option<Compile>) -> Examination {
    let file = path.display().to_string();
    let trust = Trust { only_warn: true, ..Trust::PRODUCTION };
    let kind = FileKind::of(path);
    let (opened, wanted) = match kind {
        FileKind::Library => (file::open(path, trust, None), Check::ALL.as_slice()),
        _ => (
            rulebook::open(Platform::NATIVE, path, trust, None, compile),
            [Check::Rulebook].as_slice(),
        ),
    };
    let opened = match opened {
        Ok(opened) => opened,
        Err(problems) => {
            let check = CheckResult {
                check: "opens",
                sentence: match kind {
                    FileKind::Yaml => "it can be built",
                    _ => "it can be opened, and its path has no symbolic links",
                },
                passed: false,
                problems,
            };
            return Examination {
                file,
                sha256: None,
                passed: false,
                checks: vec![check],
                notes: Vec::new(),
                warnings: Vec::new(),
            };
        }
    };
    let name = name_of(path);
    let mut checks = Vec::with_capacity(wanted.len());
    for &check in wanted {
        let problems = problems_of(check, program, &opened.descriptor, &name);
        let passed = problems.is_empty();
        checks.push(CheckResult {
            check: check.name(),
            sentence: check.sentence(),
            passed,
            problems,
        });
        if check == Check::Loads && !passed {
            break;
        }
    }
    let passed = checks.iter().all(|check| check.passed);
    let loads = checks.first().is_some_and(|check| check.passed);
    let lines = loads.then(|| warnings_of(kind, program, opened.descriptor, &name));
    let warnings = lines.unwrap_or_default().lines().map(str::to_owned).collect();
    Examination {
        file,
        sha256: Some(opened.digest),
        passed,
        checks,
        notes: opened.warnings,
        warnings,
    }
}

/// One line for each mistake in the rulebook of a file that loads.
fn warnings_of(kind: FileKind, program: &Path, file: Descriptor, name: &str) -> String {
    let lines = match kind {
        FileKind::Library => {
            let probe = Probe::first_steps(program, CHECK_TIMEOUT, MAX_PROCESSOR_SECONDS);
            Probe { check: Check::Warnings, ..probe }.run(&file, name).ok().flatten()
        }
        _ => {
            let text = rulebook::text_of(file).ok();
            let policy = text.and_then(|text| rulebook::policy_of_file(&text).ok());
            policy.map(|policy| {
                let lacks = rulebook::check_without_code(&policy).err();
                lacks.map(|it| format!("{}\n", it.message)).unwrap_or_default() + &warnings(&policy)
            })
        }
    };
    lines.unwrap_or_else(|| "its rulebook could not be searched for mistakes".to_owned())
}

fn problems_of(check: Check, program: &Path, library: &Descriptor, name: &str) -> Vec<LoadProblem> {
    let here = Probe { check, ..Probe::first_steps(program, CHECK_TIMEOUT, MAX_PROCESSOR_SECONDS) };
    let result = match check {
        Check::Elsewhere => same_elsewhere(&here, library, name),
        _ => here.run(library, name).map(|_| ()),
    };
    result.err().unwrap_or_default()
}

/// Compares the answers of three child processes with different time zones, languages and working folders.
fn same_elsewhere(
    here: &Probe<'_>,
    library: &Descriptor,
    name: &str,
) -> Result<(), Vec<LoadProblem>> {
    let tokyo = Probe {
        environment: &[("TZ", "Asia/Tokyo"), ("LC_ALL", "tr_TR.UTF-8")],
        folder: permanence_os::process::OTHER_FOLDER,
        ..*here
    };
    let apia = Probe { environment: &[("TZ", "Pacific/Apia"), ("LANG", "C")], ..*here };
    let first = here.run(library, name)?;
    if first == tokyo.run(library, name)? && first == apia.run(library, name)? {
        return Ok(());
    }
    let message = "its answers depend on the time zone, the language or the folder of the process";
    Err(LoadProblem::new(LoadCode::Misbehaves, message).into())
}

impl fmt::Display for Examination {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.file)?;
        if let Some(sha256) = self.sha256 {
            writeln!(f, "SHA-256 {sha256}")?;
        }
        for check in &self.checks {
            writeln!(
                f,
                "  {} {}: {}",
                if check.passed { "ok    " } else { "FAILED" },
                check.check,
                check.sentence
            )?;
            for problem in &check.problems {
                writeln!(f, "         - {problem}")?;
            }
        }
        for warning in &self.warnings {
            writeln!(f, "  warning {warning}")?;
        }
        for note in &self.notes {
            writeln!(f, "  note   production mode would reject this location: {note}")?;
        }
        match (FileKind::of(Path::new(&self.file)), self.passed) {
            (FileKind::Library, true) => write!(f, "This library can be used."),
            (FileKind::Library, false) => write!(f, "This library must not be used."),
            (FileKind::Built, true) => write!(f, "This rulebook can be used."),
            (FileKind::Yaml, true) => write!(
                f,
                "This rulebook can be used in development mode. For production mode run `permanence rulebook build {}`.",
                self.file
            ),
            (_, false) => write!(f, "This rulebook must not be used."),
        }
    }
}
