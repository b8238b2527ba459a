//! Loads a council from a rulebook file: a built JSON file, or in development mode its YAML source.
//!
//! A built file has the same format as the rulebook that a library returns, so both get the same checks. It stays a separate file
//! because data inside a library could not be reloaded. The program passes in the YAML reader, so that a change to the SDK does
//! not recompile the server's crates.

use std::fs::File;
use std::io::{Read as _, Seek as _};
use std::path::Path;

use itertools::Itertools as _;
use permanence_core::mechanism::Coded;
use permanence_core::rulebook::{CouncilPolicy, Policy, PolicyDocument};
use permanence_os::files::Descriptor;
use permanence_os::library::Platform;
use permanence_plugin_abi::BODY_LIMIT;

use super::council::{Council, PluginIdentity};
use super::digest::Digest;
use super::file::{self, CheckedFile, Trust, refused};
use super::problem::{LoadCode, LoadProblem};
use super::schemas;

/// The size of a built rulebook is limited like that of the rulebook in a library.
pub const MAX_RULEBOOK_BYTES: usize = BODY_LIMIT;

/// Maximum number of lists and objects inside each other in a built rulebook.
pub const MAX_RULEBOOK_DEPTH: usize = 64;

/// How the name of a built rulebook ends, after the code of its council.
pub const RULEBOOK_SUFFIX: &str = ".rulebook.json";

/// Builds the document of a YAML file or folder, or describes each problem. The program supplies it, because the reader is
/// part of the SDK.
pub type Compile = fn(&Path) -> Result<String, Vec<String>>;

/// What a listed path contains, judged by its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileKind {
    Library,
    /// A rulebook as `permanence rulebook build` writes it.
    Built,
    /// A rulebook in YAML: one file, or a folder with such files.
    Yaml,
}

impl FileKind {
    pub fn of(path: &Path) -> Self {
        let Ok(entries) = path.read_dir() else { return Self::by_name(path) };
        // A folder without YAML files is treated as a library, so that the loader reports that it is not a file.
        match entries.flatten().any(|entry| Self::by_name(&entry.path()) == Self::Yaml) {
            true => Self::Yaml,
            false => Self::Library,
        }
    }

    fn by_name(path: &Path) -> Self {
        match path.extension().unwrap_or_default().to_ascii_lowercase().to_str() {
            Some("yaml" | "yml") => Self::Yaml,
            Some("json") => Self::Built,
            _ => Self::Library,
        }
    }
}

/// Builds a council from a document in memory. Its digest is that of the text.
///
/// # Errors
///
/// If the document is too large or too deep, contradicts itself, or has an invalid schema or a coded rule.
pub fn from_document(json: &str) -> Result<Council, Vec<LoadProblem>> {
    let council = without_library(json)?;
    check_without_code(council.policy())?;
    Ok(council)
}

/// Like [`from_document`], but accepts coded rules. They fail until the council is [joined to a library](super::with_library).
pub fn without_library(json: &str) -> Result<Council, Vec<LoadProblem>> {
    let policy = policy_of_file(json)?;
    schemas::check(&policy)?;
    let edition = policy.editions().last().map(|last| last.rulebook.edition.id.clone());
    let identity = PluginIdentity {
        id: format!("{}.rulebook", policy.council.code),
        version: edition.unwrap_or_default(),
        digest: Digest::of(json.as_bytes()),
    };
    Ok(Council::new(policy, json, identity, None))
}

/// Builds a council from a document that was in service earlier, to read its rules. Its coded rules cannot be evaluated.
///
/// # Errors
///
/// If this version does not accept the document.
pub fn from_archive(json: &str, identity: PluginIdentity) -> Result<Council, Vec<LoadProblem>> {
    let policy = CouncilPolicy::archived(document_of(json)?)
        .map_err(|problems| contradictions(problems.iter()))?;
    Ok(Council::new(policy, json, identity, None))
}

/// Reads and checks a document, whether it comes from a file or a library.
pub(super) fn policy_of(json: &str) -> Result<CouncilPolicy, Vec<LoadProblem>> {
    CouncilPolicy::new(document_of(json)?).map_err(|problems| contradictions(problems.iter()))
}

fn document_of(json: &str) -> Result<PolicyDocument, Vec<LoadProblem>> {
    PolicyDocument::from_json(json)
        .map_err(|error| bad(format!("its rulebook cannot be read: {error}")).into())
}

/// Checks the JSON Schemas of a policy, and runs the program's further checks (`also`) on each edition.
pub(super) fn check_contents(
    policy: &CouncilPolicy,
    also: fn(&Policy) -> Vec<String>,
) -> Result<(), Vec<LoadProblem>> {
    schemas::check(policy)?;
    let problems = contradictions(policy.editions().iter().flat_map(also));
    if problems.is_empty() { Ok(()) } else { Err(problems) }
}

pub(super) fn policy_of_file(json: &str) -> Result<CouncilPolicy, Vec<LoadProblem>> {
    check_size(json.len())?;
    if is_too_deep(json) {
        let message = format!("it has more than {MAX_RULEBOOK_DEPTH} levels of lists and objects");
        return Err(bad(message).into());
    }
    policy_of(json)
}

/// The coded rules of all editions.
pub(super) fn coded_rules(policy: &CouncilPolicy) -> impl Iterator<Item = &Coded> {
    let rules = policy.editions().iter().flat_map(|edition| &edition.rulebook.rules);
    rules.filter_map(|rule| rule.rule.coded())
}

pub(super) fn check_without_code(policy: &CouncilPolicy) -> Result<(), LoadProblem> {
    let names = coded_rules(policy).map(|coded| coded.name.as_str()).sorted().dedup().join(", ");
    if names.is_empty() {
        return Ok(());
    }
    Err(bad(format!(
        "it has coded rules ({names}), so it needs the council's library: list that too under `plugins`, or name it with --library"
    )))
}

/// Opens a rulebook with the checks of a library, or compiles it. Returns its document in a file that no one can change.
pub(super) fn open(
    platform: Platform,
    path: &Path,
    trust: Trust,
    pin: Option<Digest>,
    compile: Option<Compile>,
) -> Result<CheckedFile, Vec<LoadProblem>> {
    let is_yaml = FileKind::of(path) == FileKind::Yaml;
    let is_unpinned = pin == Some(Digest::NONE);
    if !trust.only_warn && (is_yaml || is_unpinned) {
        let message = match is_yaml {
            true => format!(
                "only development mode reads YAML; run `permanence rulebook build {}`, and list the built file with its sha256",
                path.display()
            ),
            false => format!(
                "only development mode loads a rulebook without its sha256; list it in `plugins.libraries` with the digest that `permanence plugin check {}` prints",
                path.display()
            ),
        };
        return Err(refused(message).into());
    }
    let pin = pin.filter(|_| !is_unpinned);
    let (json, warnings) = if is_yaml {
        let compile = compile.ok_or_else(|| refused("this program cannot read YAML"))?;
        let json = compile(path).map_err(|found| found.into_iter().map(bad).collect::<Vec<_>>())?;
        (json, Vec::new())
    } else {
        // The size is checked before the file is hashed. If it cannot be read here, `open_on` reports why.
        let size = path.symlink_metadata().map_or(0, |status| status.len());
        check_size(usize::try_from(size).unwrap_or(usize::MAX))?;
        let opened = file::open_on(platform, path, trust, pin)?;
        (text_of(opened.descriptor)?, opened.warnings)
    };
    // The digest is computed again from the text that was read, because the file may have changed since it was hashed.
    let digest = Digest::of(json.as_bytes());
    if let Some(pin) = pin.filter(|pin| *pin != digest) {
        let message = format!(
            "the configuration pins the SHA-256 {pin}, but the built rulebook has {digest}"
        );
        return Err(LoadProblem::new(LoadCode::DigestMismatch, message).into());
    }
    let copy = platform
        .anonymous_file("rulebook", &mut json.as_bytes())
        .map_err(|error| refused(format!("it cannot be copied for its check: {error}")))?;
    Ok(CheckedFile { descriptor: copy.into(), digest, warnings })
}

pub(super) fn text_of(document: Descriptor) -> Result<String, LoadProblem> {
    let (mut file, mut bytes) = (File::from(document), Vec::new());
    file.rewind()
        .and_then(|()| file.take(MAX_RULEBOOK_BYTES as u64 + 1).read_to_end(&mut bytes))
        .map_err(|error| refused(format!("the file cannot be read: {error}")))?;
    check_size(bytes.len())?;
    String::from_utf8(bytes).map_err(|_| bad("it is not text, so it is not a built rulebook"))
}

fn check_size(bytes: usize) -> Result<(), LoadProblem> {
    match bytes > MAX_RULEBOOK_BYTES {
        true => {
            Err(refused(format!("a built rulebook may have at most {MAX_RULEBOOK_BYTES} bytes")))
        }
        false => Ok(()),
    }
}

fn is_too_deep(json: &str) -> bool {
    let (mut depth, mut in_text, mut escaped) = (0_usize, false, false);
    json.bytes().any(|byte| {
        match byte {
            _ if escaped => escaped = false,
            b'\\' => escaped = in_text,
            b'"' => in_text = !in_text,
            b'[' | b'{' if !in_text => depth += 1,
            b']' | b'}' if !in_text => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth > MAX_RULEBOOK_DEPTH
    })
}

fn contradictions(found: impl Iterator<Item = impl std::fmt::Display>) -> Vec<LoadProblem> {
    let texts = found.map(|problem| format!("its rulebook: {problem}"));
    texts.map(|text| LoadProblem::new(LoadCode::RulebookContradiction, text)).collect()
}

pub(super) fn bad(message: impl Into<String>) -> LoadProblem {
    LoadProblem::new(LoadCode::BadRulebook, message)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_in_texts_do_not_count_as_levels() {
        let nested = |levels: usize| "[".repeat(levels) + &"]".repeat(levels);
        assert!(!is_too_deep(&nested(MAX_RULEBOOK_DEPTH).repeat(2)));
        assert!(is_too_deep(&nested(MAX_RULEBOOK_DEPTH + 1)));
        assert!(!is_too_deep(&format!(r#"["\"{}"]"#, nested(100))));
        assert!(is_too_deep(&format!(r#"["\\",{}]"#, nested(100))));
    }
}
