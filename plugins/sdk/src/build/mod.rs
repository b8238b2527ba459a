//! Compiles the rulebook files that officers edit into the one document that a plugin contains.
//!
//! A plugin's `build.rs` is one line:
//!
//! ```no_run
//! permanence_plugin::build::rulebook("rulebook");
//! ```
//!
//! The folder contains one YAML file for each subject.
//! One file has the entry `council` and one has the entry `edition`. The others contain clauses, panels, rules and so on;
//! any file may contain any of them.
//! A policy with several editions has one folder for each edition, next to the file with the entry `council`.
//! If there is a folder `cases/` with worked cases next to the rulebook folder, the document gets an example request for
//! each of their clauses. The files of a folder `stories/` go into the document as they are.
//! Unknown words, wrong types, references to missing clauses and contradictory rules stop the build.
//! All problems are reported together, each with its file, line and entry.

mod examples;
mod part;
mod problem;
mod stories;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs, process};

use permanence_core::rulebook::{Council, CouncilPolicy, PolicyDocument, Rulebook};

pub use problem::RulebookProblem;

use part::{Part, Places};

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
    let written = compile(folder).and_then(|json| {
        let out =
            env::var_os("OUT_DIR").map(PathBuf::from).unwrap_or_default().join("rulebook.json");
        fs::write(&out, json).map_err(|error| vec![RulebookProblem::of(&out, error.to_string())])
    });
    if let Err(problems) = written {
        for problem in &problems {
            // A cargo error must fit on one line.
            println!("cargo::error={}", problem.to_string().replace('\n', " "));
        }
        println!("cargo::error=the rulebook has {} problems; nothing was built", problems.len());
        process::exit(1);
    }
}

/// Reads and validates a rulebook folder, and returns the document that a plugin contains.
///
/// # Errors
/// All problems that were found.
pub fn compile(folder: &Path) -> Result<String, Vec<RulebookProblem>> {
    let mut places = Places::default();
    let mut document = read(folder, &mut places)?;
    let failed = |text: String| vec![RulebookProblem::of(folder, text)];
    let json = serde_json::to_string(&document).map_err(|error| failed(error.to_string()))?;
    // The plugin will read this JSON and not the YAML files, so validate the JSON.
    let read_back = PolicyDocument::from_json(&json)
        .map_err(|error| failed(format!("the generated rulebook cannot be read again: {error}")))?;
    let policy = CouncilPolicy::new(read_back).map_err(|found| {
        found.iter().map(|problem| places.locate(folder, problem)).collect::<Vec<_>>()
    })?;
    examples::add(&mut document, &policy, &examples::folder(folder));
    document.stories = stories::read(&policy, folder)?;
    serde_json::to_string(&document).map_err(|error| failed(error.to_string()))
}

fn read(folder: &Path, places: &mut Places) -> Result<PolicyDocument, Vec<RulebookProblem>> {
    let mut problems = Vec::new();
    let mut council: Option<(PathBuf, Council)> = None;
    let mut editions: BTreeMap<PathBuf, Vec<(PathBuf, Part)>> = BTreeMap::new();
    for path in files(folder)? {
        let mut part = match Part::read(&path) {
            Ok(part) => part,
            Err(problem) => {
                problems.push(problem);
                continue;
            }
        };
        if let Some(named) = part.council.take() {
            match &council {
                None => council = Some((path.clone(), named)),
                Some((first, _)) => problems.push(twice(&path, "council", first)),
            }
        }
        if !part.is_empty() {
            let parent = path.parent().unwrap_or(folder).to_owned();
            editions.entry(parent).or_default().push((path, part));
        }
    }
    if !problems.is_empty() {
        return Err(problems);
    }
    let mut rulebooks = Vec::new();
    for (edition_folder, parts) in editions {
        match assemble(&edition_folder, parts, places) {
            Ok(rulebook) => rulebooks.push(rulebook),
            Err(found) => problems.extend(found),
        }
    }
    rulebooks.sort_by_key(|rulebook: &Rulebook| rulebook.edition.effective_from);
    match council {
        Some((_, council)) if problems.is_empty() => {
            Ok(PolicyDocument { council, editions: rulebooks, stories: Default::default() })
        }
        Some(_) => Err(problems),
        None => {
            let text = "no file says which council this is: add the entry council to one file";
            problems.push(RulebookProblem::of(folder, text));
            Err(problems)
        }
    }
}

/// Assembles one edition from the files of its folder, in the order of their names.
fn assemble(
    folder: &Path,
    parts: Vec<(PathBuf, Part)>,
    places: &mut Places,
) -> Result<Rulebook, Vec<RulebookProblem>> {
    let mut problems = Vec::new();
    let mut named = None;
    for (path, part) in &parts {
        let Some(edition) = &part.edition else {
            continue;
        };
        match &named {
            None => named = Some((path.clone(), edition.clone())),
            Some((first, _)) => problems.push(twice(path, "edition", first)),
        }
    }
    let Some((_, edition)) = named else {
        let text = "no file here says which edition this is: add the entry edition to one file";
        problems.push(RulebookProblem::of(folder, text));
        return Err(problems);
    };
    let mut rulebook = Rulebook {
        edition,
        silent: Vec::new(),
        clauses: Vec::new(),
        panels: Vec::new(),
        rules: Vec::new(),
        forms: Vec::new(),
        letters: Vec::new(),
        trackers: Vec::new(),
        reports: Vec::new(),
        duties: Vec::new(),
        recorded: Vec::new(),
        holders: BTreeMap::new(),
        facts: BTreeMap::new(),
        derived: BTreeMap::new(),
        codes: BTreeMap::new(),
        older_forms: BTreeMap::new(),
        examples: BTreeMap::new(),
    };
    let mut older_names = Vec::new();
    for (path, part) in parts {
        places.note(&path, &part, &rulebook);
        rulebook.silent.extend(part.silent);
        rulebook.clauses.extend(part.clauses.into_iter().map(|clause| clause.value));
        rulebook.panels.extend(part.panels.into_iter().map(|panel| panel.value));
        rulebook.rules.extend(part.rules.into_iter().map(|rule| rule.value));
        rulebook.forms.extend(part.forms);
        rulebook.letters.extend(part.letters);
        rulebook.trackers.extend(part.trackers);
        rulebook.reports.extend(part.reports);
        rulebook.duties.extend(part.duties);
        rulebook.recorded.extend(part.recorded.into_iter().map(|entry| entry.value));
        for (post, roles) in part.holders {
            rulebook.holders.entry(post).or_default().extend(roles);
        }
        for (name, fact) in part.facts {
            if rulebook.facts.insert(name.clone(), fact).is_some() {
                let text = format!("the fact {name} is defined twice");
                problems.push(RulebookProblem::of(&path, text));
            }
        }
        for (name, derived) in part.derived {
            if rulebook.derived.insert(name.clone(), derived.value).is_some() {
                let text = format!("the derived fact {name} is defined twice");
                problems.push(RulebookProblem::of(&path, text));
            }
        }
        older_names.extend(part.older_names.into_iter().map(|older| (path.clone(), older)));
        rulebook.older_forms.extend(part.older_forms);
        for (name, list) in part.codes {
            if rulebook.codes.insert(name.clone(), list).is_some() {
                let text = format!("the code list {name} is defined twice");
                problems.push(RulebookProblem::of(&path, text));
            }
        }
    }
    for name in rulebook.older_forms.keys().filter(|name| !rulebook.facts.contains_key(*name)) {
        let text = format!("{name} has older forms, but no file here defines this fact");
        problems.push(RulebookProblem::of(folder, text));
    }
    for (path, (name, older)) in older_names {
        match rulebook.facts.get_mut(&name) {
            Some(fact) => fact.aliases.extend(older),
            None => {
                let text = format!("{name} has older names, but no file here defines this fact");
                problems.push(RulebookProblem::of(&path, text));
            }
        }
    }
    if problems.is_empty() { Ok(rulebook) } else { Err(problems) }
}

/// The YAML files of the folder and its subfolders, sorted by path.
fn files(folder: &Path) -> Result<Vec<PathBuf>, Vec<RulebookProblem>> {
    let mut files = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(current) = folders.pop() {
        let unreadable = |error: std::io::Error| {
            vec![RulebookProblem::of(&current, format!("cannot be read: {error}"))]
        };
        for entry in fs::read_dir(&current).map_err(unreadable)? {
            let path = entry.map_err(unreadable)?.path();
            if path.is_dir() {
                folders.push(path);
            } else if path
                .extension()
                .is_some_and(|extension| extension == "yaml" || extension == "yml")
            {
                files.push(path);
            }
        }
    }
    files.sort();
    if files.is_empty() {
        return Err(vec![RulebookProblem::of(folder, "there is no YAML file in this folder")]);
    }
    Ok(files)
}

fn twice(path: &Path, entry: &str, first: &Path) -> RulebookProblem {
    RulebookProblem::of(path, format!("the entry {entry} is here and in {}", first.display()))
}
