//! `permanence evaluate`: evaluates exceptions and checkpoints for many children at once, without a database or a server.

use std::fs::File;
use std::io::{BufReader, BufWriter, Read, Write, stdin};
use std::num::NonZero;
use std::path::PathBuf;
use std::thread::available_parallelism;
use std::time::Instant;

use chrono::NaiveDate;
use clap::Args;
use permanence_host::batch::{Settings, judge};
use permanence_service::config::Config;

use super::rulebooks::Rulebooks;
use super::{Failure, hints};

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    /// File with one child on each line: `{"id": .., "council": .., "asOf": .., "facts": {..}}`; `-` reads standard input
    #[arg(default_value = "-")]
    file: PathBuf,
    /// Date for lines without `asOf` [default: today]
    #[arg(long, value_name = "DATE")]
    as_of: Option<NaiveDate>,
    /// Write only the totals and the rejected lines
    #[arg(long)]
    count: bool,
    /// Number of threads [default: two for each core, because half of them wait for a plugin]
    #[arg(long)]
    workers: Option<usize>,
    #[command(flatten)]
    rulebooks: Rulebooks,
}

/// Evaluates every line, and writes the totals to standard error.
pub fn run(
    options: &Options,
    config: &Config,
    out: &mut (impl Write + Send),
) -> Result<(), Failure> {
    let started = Instant::now();
    let councils = options.rulebooks.councils(config)?;
    let settings = Settings {
        today: match options.as_of {
            Some(day) => day,
            None => config.clock()?.today(),
        },
        workers: options
            .workers
            .unwrap_or_else(|| 2 * available_parallelism().map_or(1, NonZero::get)),
        write: !options.count,
    };
    let input: Box<dyn Read> = if options.file.as_os_str() == "-" {
        Box::new(stdin())
    } else {
        Box::new(File::open(&options.file).map_err(|cause| {
            let hint = "for invented children, run `permanence invent | permanence evaluate`";
            format!(
                "{} cannot be read: {}",
                options.file.display(),
                hints::if_missing(&cause, hint)
            )
        })?)
    };
    let loaded = started.elapsed();
    let mut input = BufReader::with_capacity(1 << 16, input);
    let mut output = BufWriter::with_capacity(1 << 16, out);
    let totals = judge(&councils, &settings, &mut input, &mut output)?;
    writeln!(
        std::io::stderr(),
        "{} children evaluated, {} lines rejected: {} findings of delay ({} certain), {} findings on due dates; {:.2} s, of which {:.2} s for loading {} councils",
        totals.judged,
        totals.refused,
        totals.exceptions,
        totals.certain,
        totals.checkpoints,
        started.elapsed().as_secs_f64(),
        loaded.as_secs_f64(),
        councils.iter().len(),
    )?;
    if totals.refused > 0 && councils.is_empty() {
        return Err(hints::no_council(&councils, &config.plugins, true).into());
    }
    if totals.refused > 0 {
        return Err(format!("{} lines could not be evaluated", totals.refused).into());
    }
    Ok(())
}
