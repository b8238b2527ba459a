//! `permanence rulebook check`: where each clause acts, and whether the examples and stories hold.

use std::io::{Write, stderr};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use clap::Args;
use itertools::Itertools as _;
use permanence_core::Capability;
use permanence_core::contract::signatures::{PostAction, open_senior_actions};
use permanence_core::story::Standing;
use permanence_host::plugins::problem::LoadProblem;
use permanence_host::plugins::{self, Council, EditionQuestion, LibraryConfig, PluginsConfig};
use permanence_panel::letters::sample::rulebook_errors;
use permanence_play::stories::{self, Book};
use permanence_play::trial::errors_of_code;
use permanence_plugin::build::Compiled;

use super::clauses::{Verbosity, try_clauses};
use super::{counted, listed, read};
use crate::cli::Failure;
use crate::cli::rulebooks::library;
use crate::routes::API;

const LOG_FILTER: &str = "error,permanence_api::plugins::handle=warn";

/// Options of the command.
#[derive(Debug, Default, Args)]
pub struct Options {
    /// The rulebook: a YAML file or a folder
    file: PathBuf,
    /// Run the story in this file, or those in this folder, in place of the rulebook's own
    #[arg(long, value_name = "PATH")]
    stories: Option<PathBuf>,
    /// Has no effect; scripts may still pass it
    #[arg(long = "strict", hide = true)]
    _strict: bool,
    /// Show every request of the stories with its response
    #[arg(long)]
    verbose: bool,
    /// Leave out the lists of clauses
    #[arg(long)]
    quiet: bool,
    /// Show every clause with where it acts, the code of its finding, and the sources of its facts
    #[arg(long, conflicts_with = "quiet")]
    details: bool,
    /// The library that has the code of its coded rules, to run their examples and the stories
    #[arg(long, value_name = "FILE", value_parser = library)]
    library: Option<LibraryConfig>,
}

impl Options {
    pub(super) fn of(file: &Path, library: Option<&LibraryConfig>) -> Self {
        Self { file: file.to_owned(), quiet: true, library: library.cloned(), ..Self::default() }
    }
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<(), Failure> {
    let compiled = read(&options.file)?;
    let (council, editions) = (&compiled.policy.council, compiled.policy.editions());
    writeln!(out, "{} ({}). The law of England always applies.", council.name, council.code)?;
    for (index, policy) in editions.iter().enumerate() {
        let (book, edition) = (&policy.rulebook, &policy.rulebook.edition);
        // The first edition also applies to all earlier days.
        let from = edition.effective_from.filter(|_| index > 0);
        let from = from.map(|day| format!(" from {day}")).unwrap_or_default();
        let to = edition.effective_to.map(|day| format!(" to {day}")).unwrap_or_default();
        let (panels, clauses) =
            (counted(book.panels.len(), "panel"), counted(book.clauses.len(), "clause"));
        writeln!(out, "Edition {}{from}{to}: {panels}, {clauses}.", edition.id)?;
    }
    note_open_tasks(&compiled, out)?;
    prove(&compiled, options, out)
}

/// Names the tasks of senior posts that others may complete. This is often intended, so it does not count as a warning.
fn note_open_tasks(compiled: &Compiled, out: &mut impl Write) -> Result<(), Failure> {
    let open = open_senior_actions(compiled.policy.editions());
    let Some(PostAction { action: example, .. }) = open.first() else { return Ok(()) };
    writeln!(out, "note: anyone who works on tasks may complete these for a senior post:")?;
    for PostAction { post, action } in &open {
        writeln!(out, "  {action} ({post})")?;
    }
    writeln!(out, "To keep a task for its post, make it a signature:")?;
    Ok(writeln!(out, "  codes: {{ actions: {{ {example}: {{ group: signatures }} }} }}")?)
}

pub(super) fn needs_code(compiled: &Compiled) -> bool {
    let mut editions = compiled.policy.editions().iter();
    editions.any(|policy| Capability::ALL.into_iter().any(|it| policy.needs_code(it)))
}

/// Loads the rulebook as a server would, tries its clauses, and runs its examples and stories.
pub(super) fn prove(
    compiled: &Compiled,
    options: &Options,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let mut warnings: Vec<String> = compiled.warnings.iter().map(ToString::to_string).collect();
    let shown = match (options.quiet, options.details) {
        (true, _) => Verbosity::Nothing,
        (false, false) => Verbosity::Sentences,
        (false, true) => Verbosity::Details,
    };
    warnings.extend(try_clauses(compiled, shown, out)?);
    warnings.iter().try_for_each(|warning| writeln!(out, "warning: {warning}"))?;
    let to_read = match warnings.len() {
        0 => String::new(),
        count => format!(" Read the {} above.", counted(count, "warning")),
    };
    let file = options.file.display();
    let letters: Vec<String> =
        compiled.policy.editions().iter().flat_map(rulebook_errors).collect();
    if !letters.is_empty() {
        return Err(format!("{file}: {}", letters.join("\n")).into());
    }
    // Only the log says why a plugin failed, or a story got a 500. Setting this fails if a log is set up already.
    let log = tracing_subscriber::fmt().with_env_filter(LOG_FILTER).without_time();
    let _ = log.with_writer(stderr).try_init();
    let council = Arc::new(load(compiled, options)?);
    let lacks_code = needs_code(compiled) && options.library.is_none();
    let examples = match lacks_code {
        true => compiled.run_examples(),
        false => compiled.run_examples_with(|policy, case, question| {
            let asked = EditionQuestion {
                edition: policy.rulebook.edition.id.clone(),
                question: question.clone(),
            };
            council.evaluate_clause_here(&case.clause, &asked).map_err(|error| error.to_string())
        }),
    };
    if !examples.failures.is_empty() {
        return Err(listed(&examples.failures, "failed example"));
    }
    for policy in compiled.policy.editions().iter().filter(|_| !lacks_code) {
        let errors = errors_of_code(policy, |clause, question| {
            let asked = EditionQuestion { edition: policy.rulebook.edition.id.clone(), question };
            council.evaluate_clause_here(clause, &asked).map(drop).map_err(|it| it.to_string())
        })?;
        if !errors.is_empty() {
            return Err(listed(&errors, "failed clause"));
        }
    }
    if lacks_code {
        let (passed, left) =
            (counted(examples.passed, "example"), counted(examples.not_run, "example"));
        return Ok(writeln!(
            out,
            "No mistakes. {passed} passed. The stories and {left} need the plugin's code: name it with --library.{to_read}"
        )?);
    }
    let book = match &options.stories {
        Some(path) => Book::at(&council, path)
            .map_err(|cause| format!("--stories {}: {cause}", path.display()))?,
        None => Book::of(&council),
    };
    let passed = run_stories(book, options, out)?;
    Ok(writeln!(
        out,
        "No mistakes. {} and {} passed.{to_read}",
        counted(examples.passed, "example"),
        counted(passed, "story")
    )?)
}

fn load(compiled: &Compiled, options: &Options) -> Result<Council, Failure> {
    let described = |problems: Vec<LoadProblem>| {
        problems.iter().map(|problem| format!("{}: {problem}", options.file.display())).join("\n")
    };
    let council = plugins::without_library(&compiled.json).map_err(described)?;
    let Some(library) = &options.library else { return Ok(council) };
    let settings = PluginsConfig { libraries: vec![library.clone()], ..PluginsConfig::default() }
        .settings(true)?;
    let library = plugins::load(&settings)?.councils.get(council.code().as_str()).cloned();
    let library =
        library.ok_or_else(|| format!("--library: it is not the library of {}", council.code()))?;
    Ok(plugins::with_library(council, library, &settings).map_err(described)?)
}

/// Returns the number of stories, if all of them pass.
fn run_stories(book: Book, options: &Options, out: &mut impl Write) -> Result<usize, Failure> {
    if book.files.is_empty() {
        return Ok(0);
    }
    let lists_unproved = book.only.is_none() && options.details;
    let Some(report) = stories::run(&API, &[book], options.verbose)?.pop() else { return Ok(0) };
    for outcome in &report.outcomes {
        write!(out, "{}", outcome.transcript)?;
        outcome.warning.iter().try_for_each(|warning| writeln!(out, "warning: {warning}"))?;
    }
    let failures: Vec<&str> =
        report.outcomes.iter().filter_map(|it| it.failure.as_deref()).collect();
    if !failures.is_empty() {
        return Err(listed(&failures, "failed story"));
    }
    for (clause, standing) in report.standings.iter().filter(|_| lists_unproved) {
        if let Standing::NotProved { reason } = standing {
            writeln!(out, "not proved: {clause}: {reason}")?;
        }
    }
    Ok(report.outcomes.len())
}
