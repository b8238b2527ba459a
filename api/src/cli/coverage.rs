//! `permanence coverage`: shows how each clause of the loaded councils is implemented, and which ones their stories prove.

use std::io::{Write, stderr};
use std::path::PathBuf;

use clap::{ArgGroup, Args};
use permanence_core::CouncilCode;
use permanence_play::coverage::{Coverage, Listing};
use permanence_play::stories::{self, Book, Variation};
use permanence_service::config::Config;

use super::rulebooks::Rulebooks;
use super::{Failure, hints};
use crate::routes::API;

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

/// Writes the coverage of the latest edition of each council.
///
/// # Errors
///
/// If a clause is not implemented, its link names an unknown operation of the API, or a story fails.
pub fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let coverage = coverage(options, config)?;
    if options.json {
        serde_json::to_writer_pretty(&mut *out, &coverage.to_json())?;
        writeln!(out)?;
    } else {
        let is_one_story = options.stories.as_ref().is_some_and(|path| path.is_file());
        coverage.write(Listing { every_clause: options.clauses, is_one_story }, out)?;
    }
    match (coverage.clauses_not_implemented(), coverage.failed_stories()) {
        (0, 0) => Ok(()),
        (0, 1) => Err("1 story fails".into()),
        (0, count) => Err(format!("{count} stories fail").into()),
        (count, _) => Err(format!("{count} clauses are not implemented").into()),
    }
}

fn coverage(options: &Options, config: &Config) -> Result<Coverage, Failure> {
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
        false => stories::run_with_variations(&API, &books, options.verbose, &|_, it| {
            chosen.is_empty() || chosen.contains(&it)
        })?,
    };
    Ok(Coverage::new(&API, &books, reports))
}
