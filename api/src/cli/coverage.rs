//! `permanence coverage`: shows how each clause of the loaded councils is implemented, and which ones their stories prove.

mod links;
mod text;

use std::io::{Write, stderr};
use std::path::PathBuf;

use clap::{ArgGroup, Args};
use permanence_core::coverage::{Met, coverage};
use permanence_core::story::Standing;
use permanence_core::{ClauseId, CouncilCode};
use permanence_http::openapi::set;
use permanence_service::config::Config;
use serde_json::{Value, json};

use super::rulebooks::Rulebooks;
use super::{Failure, hints};
use crate::stories::{self, Book, Outcome, Report, Variation};

/// Options of the command.
#[derive(Debug, Args)]
#[command(group = ArgGroup::new("chosen").args(["council", "rulebook"]).multiple(true))]
pub struct Options {
    /// Only this council
    #[arg(long, value_name = "CODE")]
    council: Option<CouncilCode>,
    /// List every clause with its implementation and its story, in addition to the totals
    #[arg(long)]
    clauses: bool,
    /// Write JSON
    #[arg(long)]
    json: bool,
    /// Run the story in this file, or those in this folder, in place of the rulebook's own; needs --council or
    /// --rulebook
    #[arg(long, value_name = "PATH", requires = "chosen")]
    stories: Option<PathBuf>,
    /// Run no story, and show only how the clauses are implemented
    #[arg(long, conflicts_with_all = ["stories", "verbose"])]
    no_stories: bool,
    /// Run each story again with every variation that fits, or with those named, separated by commas [default: moved]
    #[arg(long, value_name = "NAME", num_args = 0.., value_delimiter = ',', conflicts_with = "no_stories")]
    variations: Option<Vec<Variation>>,
    /// Show every request of the stories with its response
    #[arg(long, conflicts_with = "json")]
    verbose: bool,
    #[command(flatten)]
    rulebooks: Rulebooks,
}

struct Covered {
    council: String,
    edition: String,
    clauses: Vec<Met>,
    /// `None` if no story was to be run.
    report: Option<Report>,
}

/// The numbers of clauses of kind `rule` that are enforced, only answer, and are not proved.
type Figures = [usize; 3];

/// Writes the coverage of the latest edition of each council.
///
/// # Errors
///
/// If a clause is not implemented, its link names an unknown operation of the API, or a story fails.
pub fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let covered = covered(options, config)?;
    let unmet = links::unmet(&covered);
    if options.json {
        let councils: Vec<Value> = covered.iter().map(Covered::to_json).collect();
        serde_json::to_writer_pretty(&mut *out, &json!({ "councils": councils, "unmet": unmet }))?;
        writeln!(out)?;
    } else {
        text::write(&covered, &unmet, options, out)?;
    }
    let outcomes = covered.iter().flat_map(Covered::outcomes);
    match (unmet.len(), outcomes.filter(|outcome| outcome.failure.is_some()).count()) {
        (0, 0) => Ok(()),
        (0, 1) => Err("1 story fails".into()),
        (0, count) => Err(format!("{count} stories fail").into()),
        (count, _) => Err(format!("{count} clauses are not implemented").into()),
    }
}

fn covered(options: &Options, config: &Config) -> Result<Vec<Covered>, Failure> {
    let councils = options.rulebooks.at_least_one(config)?;
    let mut books: Vec<Book> = Vec::new();
    for council in councils.iter() {
        if options.council.as_ref().is_none_or(|code| code == council.code()) {
            let book = match &options.stories {
                Some(path) => Book::at(council, path)
                    .map_err(|cause| format!("--stories {}: {cause}", path.display()))?,
                None => Book::of(council),
            };
            books.push(book);
        }
    }
    if books.is_empty() {
        return Err(hints::unknown_council(&councils).into());
    }
    // The cause of a response with status 500 is only in the server's log. Setting this fails if a log is set up already.
    let log = tracing_subscriber::fmt().with_max_level(tracing::Level::ERROR).with_writer(stderr);
    let _ = log.try_init();
    let chosen = options.variations.as_deref().unwrap_or(&[Variation::Moved]);
    let reports = match options.no_stories {
        true => Vec::new(),
        false => stories::run_varied(&books, options.verbose, &|_, it| {
            chosen.is_empty() || chosen.contains(&it)
        })?,
    };
    let mut reports = reports.into_iter();
    let covered = books.iter().filter_map(|book| {
        let report = reports.next();
        let policy = book.council.policy().editions().last()?;
        Some(Covered {
            council: book.council.code().to_string(),
            edition: policy.rulebook.edition.id.clone(),
            clauses: coverage(policy),
            report,
        })
    });
    Ok(covered.collect())
}

impl Covered {
    fn outcomes(&self) -> &[Outcome] {
        self.report.as_ref().map(|report| report.outcomes.as_slice()).unwrap_or_default()
    }

    fn standing(&self, clause: &ClauseId) -> Option<&Standing> {
        self.report.as_ref()?.standings.get(clause)
    }

    fn to_json(&self) -> Value {
        let mut council =
            json!({ "council": self.council, "edition": self.edition, "clauses": self.clauses });
        if let Some(report) = &self.report {
            let [enforced, only_answers, not_proved] = figures(&[self]);
            let story = |it: &Outcome| json!({ "story": it.story, "failure": it.failure, "warning": it.warning });
            set(&mut council, "enforced", json!(enforced));
            set(&mut council, "onlyAnswers", json!(only_answers));
            set(&mut council, "notProved", json!(not_proved));
            set(&mut council, "proofs", json!(report.standings));
            set(&mut council, "stories", report.outcomes.iter().map(story).collect());
        }
        council
    }
}

fn figures(covered: &[&Covered]) -> Figures {
    let [mut enforced, mut only_answers, mut not_proved]: Figures = [0; 3];
    for report in covered.iter().filter_map(|it| it.report.as_ref()) {
        for standing in report.standings.values() {
            match standing {
                Standing::Enforced { .. } => enforced += 1,
                Standing::OnlyAnswers { .. } => only_answers += 1,
                Standing::NotProved { .. } => not_proved += 1,
            }
        }
    }
    [enforced, only_answers, not_proved]
}
