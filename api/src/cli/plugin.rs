//! `permanence plugin`: checks a council's library, writes those that come with the program, or creates a new plugin. The server
//! also uses it to check libraries in a child process.

use std::io::Write;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_host::plugins::check::Check;
use permanence_host::plugins::{FileKind, examine, export, probe, template};
use permanence_panel::letters::sample::rulebook_errors;

use super::Failure;
use super::rulebooks::compile;

/// The sources that a plugin builds on; `build.rs` packs them.
const SDK: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/sdk.z"));

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Check a library or a rulebook file as the server does, and print its SHA-256
    ///
    /// The command fails if one of the checks fails.
    Check {
        /// Path of the library or the rulebook
        file: PathBuf,
        /// Write JSON
        #[arg(long)]
        json: bool,
    },
    /// Write the plugins that come with this program, and a list of them for `plugins.list`
    Export {
        /// Folder to write them to; files of the same names are replaced
        folder: PathBuf,
    },
    /// Create a plugin for a council: a crate that builds, with the SDK and the C header
    New {
        /// Code of the council, such as `anytown`
        council: CouncilCode,
        /// Folder to create [default: the code of the council]
        #[arg(long)]
        folder: Option<PathBuf>,
        /// Path of the crate `permanence-plugin` [default: a copy in the new folder, under `sdk`]
        #[arg(long)]
        sdk: Option<PathBuf>,
    },
    /// Run a check on the library at standard input; used by the server to check libraries in a child process
    #[command(hide = true)]
    Probe {
        /// Name of the library in reports
        #[arg(long)]
        name: String,
        /// The check to run
        #[arg(long)]
        check: Check,
    },
}

pub fn run(options: &Options, out: &mut impl Write) -> Result<(), Failure> {
    match &options.command {
        Command::Check { file, json } => {
            let examination = examine(file, &std::env::current_exe()?, Some(compile));
            match json {
                true => writeln!(out, "{}", serde_json::to_string_pretty(&examination)?)?,
                false => writeln!(out, "{examination}")?,
            }
            match examination.passed {
                true => Ok(()),
                false if FileKind::of(file) == FileKind::Library => {
                    Err("the library failed its checks".into())
                }
                false => Err("the rulebook failed its checks".into()),
            }
        }
        Command::Export { folder } => {
            let councils = export::write(folder)?;
            let list = folder.canonicalize()?.join(export::LIST);
            writeln!(
                out,
                "Wrote the libraries of {} to {}.\nTo load them, add this to the configuration:\n\n[plugins]\nlist = {list:?}",
                councils.iter().join(", "),
                folder.display(),
            )?;
            Ok(())
        }
        Command::New { council, folder, sdk } => {
            let folder = folder.clone().unwrap_or_else(|| PathBuf::from(council.as_str()));
            match sdk {
                Some(sdk) => template::write(council, &folder, Some(sdk))?,
                None => template::write_with_sdk(council, &folder, SDK)?,
            }
            writeln!(
                out,
                "Created a plugin for {council} in {}; see its README for the next steps.",
                folder.display()
            )?;
            Ok(())
        }
        Command::Probe { name, check } => {
            let library = permanence_os::process::input_file()?.into();
            probe::answer(library, name, *check, rulebook_errors);
            Ok(())
        }
    }
}
