//! `permanence rulebook`: writes, checks, explains and builds a council's rulebook, without a compiler.

mod check;
mod clauses;
pub mod compare;

use std::fmt::Display;
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};

use chrono::NaiveDate;
use clap::{Args, Subcommand};
use itertools::Itertools as _;
use permanence_core::{ClauseId, CouncilCode};
use permanence_host::plugins::{Digest, FileKind, LibraryConfig, RULEBOOK_SUFFIX, template};
use permanence_plugin::build::{self, Compiled};
use permanence_plugin::{RulebookOnly, page};
use permanence_service::config::Config;
use tempfile::NamedTempFile;

use super::rulebooks::library;
use super::{Failure, hints};

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Write CODE.yaml, unless it exists: a small rulebook to start from
    New {
        /// Code of the council, such as `anytown`
        code: CouncilCode,
        /// Leave out the example policy: only the law and one ordinary panel, for use with real children
        #[arg(long)]
        law_only: bool,
    },
    /// Report mistakes, try each clause on invented children, and run the examples and stories
    ///
    /// The command fails if the rulebook has a mistake, or if an example or a story fails.
    ///
    /// Each clause is tried on 100 invented cases, and on up to 900 if it seldom applies. A clause gets a warning if it
    /// never gives a finding, always gives one, or reads a fact that it can never have. It also gets one if it would
    /// put a quarter of the children under missing data, and hardly any on the weekly list.
    ///
    /// A rulebook can have 2 MB of files, 2 MB of stories, and 40 levels of nesting. One file can have 250,000 words,
    /// including those that YAML aliases repeat. There can be 50 editions, with 500,000 words in all.
    Check(check::Options),
    /// Show the long form that a rulebook is expanded into, or the page for officers
    Explain {
        /// The rulebook: a YAML file or a folder
        file: PathBuf,
        /// Only this clause
        clause: Option<ClauseId>,
        /// The edition in force on this day [default: the newest]
        #[arg(long, value_name = "DATE")]
        on: Option<NaiveDate>,
        /// Write the page for officers, as Markdown
        #[arg(long, conflicts_with_all = ["clause", "on"])]
        page: bool,
    },
    /// Check a rulebook, write the file that a server loads, and print its SHA-256
    Build {
        /// The rulebook: a YAML file or a folder
        file: PathBuf,
        /// File to write [default: CODE.rulebook.json beside the rulebook]
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
        /// The library that has the code of its coded rules, to run their examples and the stories
        #[arg(long, value_name = "FILE", value_parser = library)]
        library: Option<LibraryConfig>,
    },
    /// Write the JSON Schema of a rulebook, for completion in an editor
    Schema {
        /// Write the officer's reference of keys, facts and codes instead, as Markdown
        #[arg(long)]
        reference: bool,
        /// With --reference: the page for plugin authors, with the long form
        #[arg(long, requires = "reference")]
        long: bool,
    },
    /// Show what a draft would change on the weekly list
    ///
    /// The command asks a running server. If you give it returns, it compares on those, without a server.
    ///
    /// The law, accepted delays and `steps_tracked_from` apply under both rulebooks. Rules in a plugin's code keep
    /// their present answers, and a new one gives no answer.
    ///
    /// "Newly overdue" and "no longer overdue" refer to one clause. "Past the new date, but not known to be overdue"
    /// usually means that the records end before the draft's due date; --json counts such a child as
    /// `no_longer_overdue`. "With another date" means that a due date moves. For a rule with `for_each`, a moved date
    /// is shown only once it has passed. A clause applies "to no child" if no child is known to meet its conditions, or
    /// to have the date from which it counts.
    Compare(compare::Options),
}

/// Runs one of the commands.
pub fn run(options: &Options, config: Config, out: &mut impl Write) -> Result<(), Failure> {
    match &options.command {
        Command::New { code, law_only } => new(code, *law_only, out),
        Command::Check(options) => check::run(options, out),
        Command::Explain { file, page: true, .. } => officers_page(&read(file)?, out),
        Command::Explain { file, clause, on, .. } => {
            explain(&read(file)?, clause.as_ref(), *on, out)
        }
        Command::Build { file, out: target, library } => {
            write_built(file, target.as_deref(), library.as_ref(), out)
        }
        Command::Schema { long: true, .. } => Ok(write!(out, "{}", build::long_reference())?),
        Command::Schema { reference: true, .. } => Ok(write!(out, "{}", build::reference())?),
        Command::Schema { .. } => Ok(writeln!(out, "{:#}", build::schema())?),
        Command::Compare(options) => compare::run(options, config, out),
    }
}

fn read(file: &Path) -> Result<Compiled, Failure> {
    file.metadata().map_err(|cause| {
        let why = hints::if_missing(&cause, hints::NEW_RULEBOOK);
        format!("{}: cannot be read: {why}", file.display())
    })?;
    if file.is_file() && FileKind::of(file) != FileKind::Yaml {
        let advice = "expected a file that ends in .yaml, or a folder; `permanence plugin check` checks a built file";
        return Err(format!("{}: {advice}", file.display()).into());
    }
    build::read(file).map_err(|mistakes| listed(&mistakes, "mistake"))
}

fn listed(problems: &[impl Display], what: &str) -> Failure {
    format!("{}\n{}", counted(problems.len(), what), problems.iter().join("\n")).into()
}

fn counted(count: usize, noun: &str) -> String {
    match (count, noun.strip_suffix('y')) {
        (1, _) => format!("1 {noun}"),
        (_, Some(stem)) => format!("{count} {stem}ies"),
        (_, None) => format!("{count} {noun}s"),
    }
}

fn new(code: &CouncilCode, is_law_only: bool, out: &mut impl Write) -> Result<(), Failure> {
    let (text, next) = match is_law_only {
        true => (
            template::law_only(code),
            "Check your council's name in it, then run: permanence rulebook build",
        ),
        false => (
            template::rulebook(code),
            "Put your policy into it, then run: permanence rulebook check",
        ),
    };
    let path = format!("{code}.yaml");
    let mut file = File::create_new(&path).map_err(|cause| format!("{path}: {cause}"))?;
    file.write_all(text.as_bytes())?;
    Ok(writeln!(out, "Wrote {path}. {next} {path}")?)
}

fn explain(
    compiled: &Compiled,
    clause: Option<&ClauseId>,
    on: Option<NaiveDate>,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let edition = compiled.policy.on(on.unwrap_or(NaiveDate::MAX)).ok_or("there is no edition")?;
    if let Some(id) = clause.filter(|id| edition.clause(id).is_none()) {
        let ids: Vec<&str> = edition.rulebook.clauses.iter().map(|it| it.id.as_str()).collect();
        let closest = permanence_core::facts::closest_word(id.as_str(), &ids);
        let hint = closest.map(|id| format!(" Did you mean {id}?")).unwrap_or_default();
        return Err(
            format!("edition {} has no clause {id}.{hint}", edition.rulebook.edition.id).into()
        );
    }
    Ok(write!(out, "{}", build::long_form(edition, clause)?)?)
}

fn officers_page(compiled: &Compiled, out: &mut impl Write) -> Result<(), Failure> {
    let policy = &compiled.policy;
    let newest = policy.editions().last().and_then(|it| it.rulebook.edition.effective_from);
    let mut cases = compiled.cases();
    cases.retain(|case| policy.editions().len() == 1 || Some(case.as_of) >= newest);
    let is_coded = |clause: &ClauseId| {
        policy
            .editions()
            .iter()
            .any(|it| it.rules_of(clause).any(|rule| rule.rule.coded().is_some()))
    };
    cases.retain(|case| !is_coded(&case.clause));
    Ok(write!(out, "{}", page::write::<RulebookOnly>(policy, &cases)?)?)
}

fn write_built(
    file: &Path,
    target: Option<&Path>,
    library: Option<&LibraryConfig>,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let compiled = read(file)?;
    check::prove(&compiled, &check::Options::of(file, library), out)?;
    let name = format!("{}{RULEBOOK_SUFFIX}", compiled.policy.council.code);
    let target = target.map_or_else(|| file.with_file_name(name), Path::to_owned);
    if FileKind::of(&target) != FileKind::Built {
        return Err("--out: the name of a built rulebook ends in .json".into());
    }
    // A server that reloads must never see half a file.
    let write = || -> std::io::Result<PathBuf> {
        let target = std::path::absolute(&target)?;
        let mut whole = NamedTempFile::new_in(target.parent().unwrap_or(&target))?;
        whole.write_all(compiled.json.as_bytes())?;
        permanence_os::files::set_mode(whole.path(), 0o644)?;
        whole.persist(&target)?;
        target.canonicalize()
    };
    let path = write().map_err(|cause| format!("{}: {cause}", target.display()))?;
    writeln!(out, "Wrote {}. To load it, add this to the configuration:", target.display())?;
    let built = LibraryConfig { file: path, sha256: Digest::of(compiled.json.as_bytes()) };
    let mut list = |note: &str, LibraryConfig { file, sha256 }: &LibraryConfig| {
        writeln!(out, "\n{note}[[plugins.libraries]]\nfile = {file:?}\nsha256 = \"{sha256}\"")
    };
    list("", &built)?;
    match library {
        Some(library) => list(
            "# The code, unless the configuration or its list has this library already.\n",
            library,
        )?,
        None if check::needs_code(&compiled) => writeln!(
            out,
            "\n# List the council's library too: it has the code of the coded rules."
        )?,
        None => {}
    }
    Ok(())
}
