//! `permanence invent`: writes invented children of all loaded councils, as input for `permanence evaluate`, or the
//! files of one invented council.

use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use chrono::NaiveDate;
use clap::Args;
use permanence_host::batch::Child;
use permanence_host::plugins::Council;
use permanence_play::invented::{InventOptions, facts_of_children, like_england, well_run};
use permanence_service::config::Config;
use serde_json::{Map, Value};

use super::Failure;
use super::rulebooks::Rulebooks;

/// Number of children generated at a time.
const BATCH_SIZE: u32 = 1_000;

/// The largest council whose files are written. They are generated in memory.
const MAX_IN_COUNCIL: u32 = 100_000;

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    /// Number of children, up to 10,000,000; with --files, up to 100,000
    #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(1..=10_000_000))]
    children: u32,
    /// Last date of their histories [default: today]
    #[arg(long, value_name = "DATE")]
    as_of: Option<NaiveDate>,
    /// Seed of the random data; another number gives other children
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Write the returns and Annex A lists of one well-run council into this new or empty folder, and print as CSV
    /// up to 25 children with a delay: some are overdue under the law, and the others only wait too long
    #[arg(long, value_name = "FOLDER", conflicts_with = "rulebook")]
    files: Option<PathBuf>,
    /// With --files, give the council England's proportions: 25 children with a delay among many ordinary waits
    #[arg(long, requires = "files")]
    england: bool,
    #[command(flatten)]
    rulebooks: Rulebooks,
}

/// Writes one child on each line, or the files of a council.
pub fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let as_of = match options.as_of {
        Some(day) => day,
        None => config.clock()?.today(),
    };
    if let Some(folder) = &options.files {
        let invent =
            InventOptions { seed: options.seed, ..InventOptions::new(options.children, as_of) };
        return write_council(&invent, options.england, folder, out);
    }
    let councils = options.rulebooks.at_least_one(config)?;
    let mut out = BufWriter::new(out);
    let all: Vec<_> = councils.iter().collect();
    let mut of_council = all.iter().cycle();
    let mut left = options.children;
    let mut seed = options.seed;
    while left > 0 {
        let invent =
            InventOptions { seed, ..InventOptions::new(left.clamp(24, BATCH_SIZE), as_of) };
        let children = facts_of_children(&invent)?;
        if children.is_empty() {
            return Err("no children were generated".into());
        }
        for (reference, facts) in children {
            let Some(council) = of_council.next().filter(|_| left > 0) else {
                break;
            };
            let child = Child {
                id: Some(format!("{seed}-{reference}")),
                council: council.code().clone(),
                as_of: Some(as_of),
                edition: None,
                facts: in_dictionary(council, as_of, facts),
            };
            serde_json::to_writer(&mut out, &child)?;
            writeln!(out)?;
            left -= 1;
        }
        seed = seed.wrapping_add(1);
    }
    out.flush()?;
    Ok(())
}

fn write_council(
    invent: &InventOptions,
    is_like_england: bool,
    folder: &Path,
    out: &mut impl Write,
) -> Result<(), Failure> {
    if invent.children > MAX_IN_COUNCIL {
        return Err(format!("with --files, --children must be at most {MAX_IN_COUNCIL}").into());
    }
    let failed = |error: std::io::Error| format!("cannot write to {}: {error}", folder.display());
    std::fs::create_dir_all(folder).map_err(failed)?;
    // Invented files must neither replace real returns nor be imported with them.
    if std::fs::read_dir(folder).map_err(failed)?.next().is_some() {
        return Err(format!("--files: the folder {} is not empty", folder.display()).into());
    }
    let (files, lines): (_, Vec<String>) = if is_like_england {
        let council = like_england(invent);
        (
            council.files,
            council.drifting.iter().map(|(child, kind)| format!("{child},{kind},")).collect(),
        )
    } else {
        let council = well_run(invent);
        let lines = council
            .overdue
            .iter()
            .map(|it| format!("{},{},{}", it.reference, it.delay.code(), it.due_on));
        (council.files, lines.collect())
    };
    for file in &files {
        std::fs::write(folder.join(&file.name), &file.text).map_err(failed)?;
    }
    writeln!(out, "reference,kind,due_on\n{}", lines.join("\n"))?;
    Ok(())
}

/// Keeps the facts that are in the council's dictionary.
fn in_dictionary(
    council: &Council,
    as_of: NaiveDate,
    mut facts: Map<String, Value>,
) -> Map<String, Value> {
    if let Some(policy) = council.policy().on(as_of) {
        facts.retain(|name, _| policy.dictionary().by_wire_name(name).is_some());
    }
    facts
}
