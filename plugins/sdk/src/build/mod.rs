//! Compiles the rulebook files that officers edit into the one document that the server loads.
//!
//! A plugin's `build.rs` is one line:
//!
//! ```no_run
//! permanence_plugin::build::rulebook("rulebook");
//! ```
//!
//! A rulebook is one YAML file, or a folder with one file for each subject.
//! One file has the entry `council` and one has the entry `edition`. The others contain clauses, panels, rules and so on;
//! any file may contain any of them.
//! With the entry `format: 2` the files may use the short format, which is expanded into the long form.
//! A policy with several editions has one folder for each edition, next to the file with the entry `council`.
//! If there is a folder `cases/` with worked cases next to the rulebook folder, the document gets an example request for
//! each of their clauses. The files of a folder `stories/` go into the document as they are.
//! Unknown words, wrong types, references to missing clauses and contradictory rules stop the build.
//! All problems are reported together, each with its file, line and entry.

mod draft;
mod examples;
mod files;
mod long_form;
mod problem;
mod reference;
mod report;
mod short;
mod stories;
mod yaml;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{env, fs, process};

use permanence_core::rulebook::{Council, CouncilPolicy, Policy, PolicyDocument, Rulebook};
use permanence_core::{Answer, ClauseId, Question};

pub use examples::Outcome;
pub use long_form::long_form;
pub use problem::RulebookProblem;
pub use reference::{long_reference, reference, schema};

use crate::CouncilPlugin;
use crate::cases::Case;
use draft::Draft;
use examples::Example;
use report::Report;
use yaml::{At, Node};

/// A rulebook without errors.
#[derive(Debug)]
pub struct Compiled {
    /// The document that the server loads.
    pub json: String,
    /// Its editions, checked.
    pub policy: CouncilPolicy,
    /// Warnings about entries that are valid, but probably not what the author meant.
    pub warnings: Vec<RulebookProblem>,
    examples: Vec<Example>,
    written: BTreeMap<ClauseId, At>,
}

impl Compiled {
    /// The examples of its clauses, and the worked cases next to its folder.
    #[must_use]
    pub fn cases(&self) -> Vec<Case> {
        self.examples.iter().map(|example| example.case.clone()).collect()
    }

    /// Runs the examples, except those that need a plugin's code.
    #[must_use]
    pub fn run_examples(&self) -> Outcome {
        examples::run(&self.policy, &self.examples, None)
    }

    /// Runs all examples. `ask` answers those that need a plugin's code.
    #[must_use]
    pub fn run_examples_with(
        &self,
        ask: impl Fn(&Policy, &Case, &Question) -> Result<Answer, String>,
    ) -> Outcome {
        examples::run(&self.policy, &self.examples, Some(&ask))
    }

    /// The file and the line of a clause whose rule the author wrote; `None` for a clause that was generated from a panel's
    /// entry.
    #[must_use]
    pub fn place_of(&self, clause: &ClauseId) -> Option<(&Path, u64)> {
        self.written.get(clause).map(|at| (&*at.file, at.line))
    }

    /// The clauses of which a story expects a finding, a refusal or a result.
    #[must_use]
    pub fn shown_by_stories(&self) -> BTreeSet<ClauseId> {
        let claimed = crate::page::claims::read(&self.policy.stories).unwrap_or_default();
        claimed.claims.into_values().flat_map(|it| it.finds.into_iter().chain(it.gives)).collect()
    }
}

/// For a plugin's test: runs every example of a rulebook with the plugin's code, and describes each mistake or failure.
#[must_use]
pub fn failed_examples<P: CouncilPlugin>(rulebook: impl AsRef<Path>) -> Vec<String> {
    let run = |compiled: Compiled| {
        let outcome = compiled.run_examples_with(|_, case, _| {
            crate::cases::answer::<P>(&compiled.policy, case)?
                .ok_or_else(|| "there is no edition".to_owned())
        });
        outcome.failures
    };
    read(rulebook.as_ref())
        .map_or_else(|mistakes| mistakes, run)
        .iter()
        .map(ToString::to_string)
        .collect()
}

/// Reads the rulebook folder, checks it and writes `rulebook.json` for [`crate::export_plugin!`].
///
/// For use in `build.rs`: problems are printed as cargo errors, and the build stops.
#[expect(clippy::print_stdout, reason = "cargo reads the output of build scripts")]
pub fn rulebook(folder: impl AsRef<Path>) {
    let folder = folder.as_ref();
    println!("cargo::rerun-if-changed={}", folder.display());
    for beside in [examples::folder(folder), stories::folder(folder)] {
        // If the folder does not exist, this line would make cargo rebuild every time.
        if beside.is_dir() {
            println!("cargo::rerun-if-changed={}", beside.display());
        }
    }
    // A message of cargo must fit on one line.
    let print = |level: &str, problem: &RulebookProblem| {
        println!("cargo::{level}={}", problem.to_string().replace('\n', " "));
    };
    let written = read(folder).and_then(|mut compiled| {
        compiled.warnings.iter().for_each(|warning| print("warning", warning));
        // The plugin's tests run the worked cases.
        compiled.examples.retain(Example::is_of_clause);
        let failures = compiled.run_examples().failures;
        if !failures.is_empty() {
            return Err(failures);
        }
        let out =
            env::var_os("OUT_DIR").map(PathBuf::from).unwrap_or_default().join("rulebook.json");
        fs::write(&out, compiled.json)
            .map_err(|error| vec![RulebookProblem::of(&out, error.to_string())])
    });
    if let Err(problems) = written {
        problems.iter().for_each(|problem| print("error", problem));
        println!("cargo::error=the rulebook has {} problems; nothing was built", problems.len());
        process::exit(1);
    }
}

/// Reads and validates a rulebook file or folder, and returns the document that the server loads.
///
/// # Errors
/// All problems that were found.
pub fn compile(folder: &Path) -> Result<String, Vec<RulebookProblem>> {
    read(folder).map(|compiled| compiled.json)
}

/// Like [`compile`], with the warnings and the examples.
///
/// # Errors
/// All problems that were found, in the order of their files and lines.
pub fn read(path: &Path) -> Result<Compiled, Vec<RulebookProblem>> {
    let (mut report, mut examples) = (Report::default(), Vec::new());
    let files = files::read(path, &mut report.warnings)?;
    let council = only(&files, "council", &mut report).map(|entry| report.read::<Council>(entry));
    if council.is_none() {
        let text = "no file says which council this is: add the entry council to one file";
        report.add(RulebookProblem::of(path, text));
    }
    let editions = editions(&files, &mut report, &mut examples);
    let stories = stories::named(&files, path, &mut report);
    report.errors.sort_by(|one, other| (&one.file, one.line).cmp(&(&other.file, other.line)));
    let Some(council) = council.flatten().filter(|_| report.errors.is_empty()) else {
        return Err(report.errors);
    };
    let mut document = PolicyDocument { council, editions, stories: Default::default() };
    let failed = |text: String| vec![RulebookProblem::of(path, text)];
    let json = serde_json::to_string(&document).map_err(|error| failed(error.to_string()))?;
    // The server will read this JSON and not the YAML files, so validate the JSON.
    let read_back = PolicyDocument::from_json(&json)
        .map_err(|error| failed(format!("the generated rulebook cannot be read again: {error}")))?;
    let mut policy = CouncilPolicy::new(read_back)
        .map_err(|found| found.iter().flat_map(|it| failed(it.to_string())).collect::<Vec<_>>())?;
    if path.is_dir() {
        examples.extend(examples::beside(path, &mut report));
    }
    examples::add(&mut document, &policy, &examples);
    if let Some(folder) = stories {
        document.stories = stories::read(&policy, &folder, &examples).map_err(|it| vec![it])?;
        policy.stories = document.stories.clone();
    }
    let json = serde_json::to_string(&document).map_err(|error| failed(error.to_string()))?;
    Ok(Compiled { json, policy, warnings: report.warnings, examples, written: report.written })
}

/// The editions, oldest first. The files of one folder belong together.
fn editions(files: &[Node], report: &mut Report, examples: &mut Vec<Example>) -> Vec<Rulebook> {
    let format = only(files, "format", report);
    let is_short = format.is_some_and(|format| format.word() != Some("1"));
    if let Some(format) = format.filter(|format| !matches!(format.word(), Some("1" | "2"))) {
        report.error(&format.at, "this program reads format 2, and rulebooks without a format.");
        return Vec::new();
    }
    let mut folders: BTreeMap<&Path, Vec<Node>> = BTreeMap::new();
    let is_shared = |(key, content): &(Node, Node)| {
        let is_empty = content.is_null() || (content.word().is_none() && content.all().len() == 1);
        let key = key.word().unwrap_or_default();
        matches!(key, "format" | "council") || (is_empty && draft::KEYS.contains(&key))
    };
    let has_more = |file: &&Node| !file.entries().iter().all(is_shared);
    let is_bare = !files.iter().any(|file| has_more(&file));
    for file in files.iter().filter(|file| has_more(file) || (is_short && is_bare)) {
        folders
            .entry(file.at.file.parent().unwrap_or(&file.at.file))
            .or_default()
            .push(file.clone());
    }
    let mut editions = Vec::new();
    for files in folders.values() {
        let Some(first) = files.first() else { continue };
        let entry = only(files, "edition", report);
        let start = entry.map_or(&first.at, |entry| &entry.at);
        let edition = entry.and_then(|entry| report.read(entry));
        if is_short {
            editions.extend(short::editions(files, edition, start, report, examples));
            continue;
        }
        if entry.is_none() {
            let text = "no file here says which edition this is: add the entry edition to one file";
            report.error(start, text);
        }
        let mut draft = Draft::new(edition.unwrap_or_else(short::first_edition), report);
        for (key, content) in files.iter().flat_map(Node::entries) {
            draft.add(key, content, &[]);
        }
        editions.push(draft.finish(start, false));
    }
    editions.sort_by_key(|rulebook: &Rulebook| rulebook.edition.effective_from);
    editions
}

/// An entry that only one of the files may have.
fn only<'a>(files: &'a [Node], key: &str, report: &mut Report) -> Option<&'a Node> {
    let mut found = files.iter().filter_map(|file| file.get(key));
    let first = found.next()?;
    // Each file may state the format, so that it can be read alone.
    for again in found.filter(|again| key != "format" || again.word() != first.word()) {
        let text = format!("the entry {key} is here and in {}", first.at.file.display());
        report.error(&again.at, text);
    }
    Some(first)
}
