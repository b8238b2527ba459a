//! `permanence rulebook`: the commands for a council's rulebook.

pub mod compare;

use std::io::Write;

use clap::{Args, Subcommand};
use permanence_service::config::Config;

use super::Failure;

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Show what a draft would change on the weekly list
    Compare(compare::Options),
}

/// Runs one of the commands.
pub fn run(options: &Options, config: Config, out: &mut impl Write) -> Result<(), Failure> {
    match &options.command {
        Command::Compare(options) => compare::run(options, config, out),
    }
}
