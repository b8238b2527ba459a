//! A simulated council: random years of lives and work on a real server, with invariants. See `CONTRIBUTING.md`.
#![allow(clippy::expect_used, clippy::panic, clippy::indexing_slicing, clippy::print_stdout)]

mod councils;
mod driver;
mod fault;
mod invariants;
mod model;
mod pilot;
mod run;
#[cfg(test)]
mod tests;
mod trace;

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Instant, UNIX_EPOCH};

use clap::Parser;

use crate::councils::{COUNCILS, Council, TUTORIAL};
use crate::model::generate;
use crate::model::step::{ScenarioStep, parse};
use crate::model::world::World;
use crate::run::{Checks, Simulation};

/// Runs a simulated council on a real server, until an invariant fails.
#[derive(Parser)]
#[command(bin_name = "./test --simulate")]
struct Options {
    /// Begins further seeds for so long. Without it, one seed runs.
    seconds: Option<u64>,
    /// The first seed. Default: a new one.
    #[arg(long)]
    seed: Option<u32>,
    /// The number of steps of each seed.
    #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u16).range(1..=200))]
    length: u16,
    /// `law` or a council. Default: each in turn.
    #[arg(long, value_parser = Council::named)]
    council: Option<&'static Council>,
    /// Uses PostgreSQL in place of SQLite.
    #[arg(long)]
    postgres: bool,
    /// Plays these steps, such as 'Life(A, Enters); Wait(40)'.
    #[arg(long, value_parser = fitting, conflicts_with_all = ["seconds", "seed", "length"])]
    steps: Option<Box<[ScenarioStep]>>,
    /// Goes on after a fault, and does not shorten its steps.
    #[arg(long)]
    keep_going: bool,
    /// Checks nothing, and writes the tasks, mail and offers after each step to a file in this folder.
    #[arg(long, value_name = "FOLDER")]
    trace: Option<PathBuf>,
    /// Runs pilots of so many weeks in place of the steps: staff do what their lists say.
    #[arg(long, value_name = "WEEKS", conflicts_with_all = ["steps", "length", "trace"])]
    pilot: Option<u16>,
    /// Runs each pilot twice, by a sync and by SSD tables, and compares the rows and tasks.
    #[arg(long, requires = "pilot")]
    both_ways: bool,
    /// Runs each pilot by SSD tables alone, and counts the work of its staff.
    #[arg(long, requires = "pilot", conflicts_with = "both_ways")]
    by_tables: bool,
    #[command(flatten)]
    tables: pilot::tables::Setup,
}

impl Options {
    /// Runs a pilot and prints its report. Returns whether it has found nothing.
    fn run_pilot(&self, seed: u64, council: &'static Council, weeks: u16) -> bool {
        let council = if council.code == "law" { &TUTORIAL } else { council };
        if self.by_tables {
            let figures = pilot::tables::run(council, &self.tables, seed, weeks, self.postgres);
            println!("pilot {seed}, {}: {figures}", council.code);
            return figures.report.is_clean();
        }
        if self.both_ways {
            let comparison = pilot::twins::run(council, seed, weeks, self.postgres);
            println!("pilot {seed}, {}: {comparison}", council.code);
            return comparison.is_clean();
        }
        let report = pilot::run(council, seed, weeks, self.postgres);
        println!("pilot {seed}, {}: {report}", council.code);
        report.is_clean()
    }

    /// Plays steps and prints the result. Returns whether they have passed.
    fn play(&self, name: &str, council: &'static Council, steps: &[ScenarioStep]) -> bool {
        let simulation =
            Simulation { council, on_postgres: self.postgres, keeps_going: self.keep_going };
        if let Some(folder) = &self.trace {
            let file = folder.join(format!("{}-{}.txt", name.replace(' ', "-"), council.code));
            let written = std::fs::write(&file, simulation.trace(steps));
            return written.inspect_err(|cause| println!("{}: {cause}", file.display())).is_ok();
        }
        let played = simulation.play(steps, Checks::EveryStep);
        let result = if played.faults.is_empty() { "ok" } else { "FAILED" };
        let (code, length, decisions) = (council.code, played.steps, played.decisions);
        println!("{name}, {code}: {result} after {length} steps, with {decisions} decisions");
        played.faults.iter().for_each(|(step, fault)| println!("  step {step}: {fault}"));
        match played.faults.last() {
            Some((length, _)) if self.keep_going => {
                println!("{}", simulation.command(&steps[..*length]))
            }
            Some(_) => println!("{}", simulation.shorten(steps, &played)),
            None => {}
        }
        played.faults.is_empty()
    }
}

fn main() -> ExitCode {
    let options = Options::parse();
    let has_passed = match &options.steps {
        Some(steps) => replay(&options, steps),
        None => explore(&options),
    };
    if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn replay(options: &Options, steps: &[ScenarioStep]) -> bool {
    let mut has_passed = true;
    for council in options.council.map_or(COUNCILS, std::slice::from_ref) {
        has_passed &= options.play("given steps", council, steps);
    }
    has_passed
}

fn explore(options: &Options) -> bool {
    let (begun, mut has_passed) = (Instant::now(), true);
    let first = options.seed.unwrap_or(UNIX_EPOCH.elapsed().expect("a time").subsec_nanos());
    for seed in u64::from(first).. {
        let council = options.council.unwrap_or(&COUNCILS[seed as usize % COUNCILS.len()]);
        has_passed &= match options.pilot {
            Some(weeks) => options.run_pilot(seed, council, weeks),
            None => {
                let steps = generate::steps(seed, options.length.into());
                options.play(&format!("seed {seed}"), council, &steps)
            }
        };
        let is_over = begun.elapsed().as_secs() >= options.seconds.unwrap_or(0);
        if is_over || !(has_passed || options.keep_going) {
            break;
        }
    }
    has_passed
}

fn fitting(text: &str) -> Result<Box<[ScenarioStep]>, String> {
    let (steps, mut world) = (parse(text)?, World::new());
    match steps.iter().position(|step| !world.apply(*step)) {
        Some(place) => Err(format!(
            "step {}, {:?}, is not possible there; see tests/simulation/model/conditions.rs",
            place + 1,
            steps[place]
        )),
        None if steps.is_empty() => Err("there is no step".to_owned()),
        None => Ok(steps.into()),
    }
}
