//! `permanence rulebook check`: where each clause acts, and whether the examples and stories hold.

use std::collections::BTreeSet;
use std::io::{Write, stderr};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use clap::Args;
use itertools::Itertools as _;
use permanence_core::contract::{Acts, effects, fact, origin};
use permanence_core::facts::FactType;
use permanence_core::rulebook::{Clause, Policy, Rule, Step};
use permanence_core::story::Standing;
use permanence_core::vocabulary::Supplier;
use permanence_core::{Capability, Code, FactName};
use permanence_host::plugins::from_document;
use permanence_panel::letters::sample::rulebook_errors;
use permanence_plugin::build::Compiled;

use super::trial::{Trial, is_technical, never_known};
use super::{counted, listed, read};
use crate::cli::Failure;
use crate::stories::{self, Book};

/// Options of the command.
#[derive(Debug, Default, Args)]
pub struct Options {
    /// The rulebook: a YAML file or a folder
    file: PathBuf,
    /// Run the story in this file, or those in this folder, in place of the rulebook's own
    #[arg(long, value_name = "PATH")]
    stories: Option<PathBuf>,
    /// Run the stories on a server in strict mode
    #[arg(long)]
    strict: bool,
    /// Show every request of the stories with its response
    #[arg(long)]
    verbose: bool,
    /// Leave out the lists of clauses
    #[arg(long)]
    quiet: bool,
}

impl Options {
    pub(super) fn of(file: &Path) -> Self {
        Self { file: file.to_owned(), quiet: true, ..Self::default() }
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
    prove(&compiled, options, out)
}

/// Tries each clause in the newest edition that has it, and returns the warnings.
fn try_clauses(
    compiled: &Compiled,
    quiet: bool,
    out: &mut impl Write,
) -> Result<Vec<String>, Failure> {
    let (mut shown, mut warnings, mut with_returns) = (BTreeSet::new(), Vec::new(), Vec::new());
    for policy in compiled.policy.editions().iter().rev() {
        let clauses: Vec<&Clause> =
            policy.rulebook.clauses.iter().filter(|it| shown.insert(&it.id)).collect();
        if clauses.is_empty() {
            continue;
        }
        let trial = Trial::new(policy)?;
        for clause in clauses {
            let tried = trial.run(clause)?;
            warnings
                .extend(tried.warnings.iter().map(|text| format!("clause {}: {text}", clause.id)));
            with_returns.extend(works_with_returns(policy, clause).then(|| clause.id.as_str()));
            if !quiet {
                describe(policy, clause, out)?;
                tried.lines.iter().try_for_each(|line| writeln!(out, "  {line}"))?;
            }
        }
    }
    if !quiet {
        let own = if with_returns.is_empty() { "none".to_owned() } else { with_returns.join(", ") };
        writeln!(
            out,
            "\nClauses that the weekly list can check from SSDA903 returns alone: {own}.\n"
        )?;
    }
    Ok(warnings)
}

/// Whether a clause lists children, and an SSDA903 return shows all that it reads.
fn works_with_returns(policy: &Policy, clause: &Clause) -> bool {
    let is_in_return = |name: &FactName| {
        policy.dictionary().vocabulary().supplier(name.as_str()) == Some(Supplier::CareHistory)
            || [fact::AGE, fact::DATE_OF_BIRTH].contains(&name.as_str())
    };
    effects(policy, &clause.id).contains(&Acts::WeeklyList)
        && policy.rules_of(&clause.id).all(|rule| rule.step.is_none())
        && policy.facts_of(&clause.id).iter().filter(|it| !is_technical(it)).all(is_in_return)
}

fn describe(policy: &Policy, clause: &Clause, out: &mut impl Write) -> Result<(), Failure> {
    let acts = effects(policy, &clause.id).iter().join("; ");
    writeln!(out, "\n{}: {}\n  acts: {acts}", clause.id, clause.says.trim())?;
    let flags: BTreeSet<&str> =
        policy.rules_of(&clause.id).filter_map(Rule::flag).map(Code::as_str).collect();
    if !flags.is_empty() {
        writeln!(out, "  finding: {}", flags.iter().join(", "))?;
    }
    let mut facts = policy.facts_of(&clause.id);
    if facts.contains(Step::TRACKED_FROM) {
        writeln!(out, "  for imported children, set: {}", Step::TRACKED_FROM)?;
    }
    policy.rules_of(&clause.id).for_each(|rule| rule.named_facts(&mut facts));
    // An entry of a checklist can be sent as a fact of its own, but stored papers need none.
    facts.retain(|name| {
        !is_technical(name)
            && policy.dictionary().get(name.as_str()).is_some_and(|it| it.kind != FactType::Answer)
    });
    let never = never_known(policy, clause);
    let origins = facts.iter().into_group_map_by(|fact| match never.contains(*fact) {
        true => "never known to this clause".to_owned(),
        false => origin(policy, fact).to_string(),
    });
    for (origin, names) in origins.into_iter().sorted() {
        writeln!(out, "  {origin}: {}", names.iter().join(", "))?;
    }
    Ok(())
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
    warnings.extend(try_clauses(compiled, options.quiet, out)?);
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
    let examples = compiled.run_examples();
    if !examples.failures.is_empty() {
        return Err(listed(&examples.failures, "failed example"));
    }
    if needs_code(compiled) {
        let (passed, left) =
            (counted(examples.passed, "example"), counted(examples.not_run, "example"));
        return Ok(writeln!(
            out,
            "No mistakes. {passed} passed. The stories and {left} need the plugin's code: run its tests.{to_read}"
        )?);
    }
    let council = from_document(&compiled.json).map_err(|problems| {
        problems.iter().map(|problem| format!("{file}: {problem}")).join("\n")
    })?;
    let council = Arc::new(council);
    let book = match &options.stories {
        Some(path) => Book::at(&council, path)
            .map_err(|cause| format!("--stories {}: {cause}", path.display()))?,
        None => Book::of(&council),
    };
    let passed = run_stories(Book { strict: options.strict, ..book }, options, out)?;
    Ok(writeln!(
        out,
        "No mistakes. {} and {} passed.{to_read}",
        counted(examples.passed, "example"),
        counted(passed, "story")
    )?)
}

/// Returns the number of stories, if all of them pass.
fn run_stories(book: Book, options: &Options, out: &mut impl Write) -> Result<usize, Failure> {
    if book.files.is_empty() {
        return Ok(0);
    }
    // The cause of a response with status 500 is only in the server's log. Setting this fails if a log is set up already.
    let log = tracing_subscriber::fmt().with_max_level(tracing::Level::ERROR).with_writer(stderr);
    let _ = log.try_init();
    let lists_unproved = book.only.is_none() && !options.quiet;
    let Some(report) = stories::run(&[book], options.verbose)?.pop() else { return Ok(0) };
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
