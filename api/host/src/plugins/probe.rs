//! Runs the checks of a library in a child process, so that a crash does not affect the server.
//!
//! The child receives the open library as standard input, so it loads exactly the file that was hashed. It runs the same steps as
//! the server, and prints its report as one line that begins with `REPORT_PREFIX`.

use std::io::{BufRead as _, BufReader, Read};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use permanence_core::rulebook::Policy;
use permanence_os::files::Descriptor;
use permanence_os::library::Platform;
use permanence_os::process;
use serde::{Deserialize, Serialize};

use super::check::Check;
use super::problem::{LoadCode, LoadProblem};

const LOG_TARGET: &str = "permanence_api::plugins::probe";

/// Marks the line with the report, because a library can print to the same stream.
const REPORT_PREFIX: &str = "permanence-probe-report: ";

const MAX_STREAM_BYTES: u64 = 1024 * 1024;

/// How often the parent checks whether the child has ended. It is short, because the start of the server waits for the child.
const POLL_INTERVAL: Duration = Duration::from_millis(2);

#[derive(Debug, Clone, Copy)]
pub struct Probe<'a> {
    pub program: &'a Path,
    /// Maximum duration. A library that waits for something uses no processor time, so only this limit ends it.
    pub limit: Duration,
    /// Maximum processor time in seconds. It ends an endless loop early, and does not depend on how busy the machine is.
    pub processor_seconds: u64,
    pub check: Check,
    /// The complete environment of the child. Nothing is inherited, so that variables cannot redirect the dynamic linker.
    pub environment: &'a [(&'a str, &'a str)],
    /// Working folder of the child.
    pub folder: &'a str,
}

#[derive(Debug, Serialize, Deserialize)]
struct Report {
    problems: Vec<LoadProblem>,
    /// Fingerprint of the answers, for comparison with another run.
    fingerprint: Option<String>,
}

impl<'a> Probe<'a> {
    /// The start-up check that every library must pass before it is loaded.
    pub fn first_steps(program: &'a Path, limit: Duration, processor_seconds: u64) -> Self {
        let check = Check::Loads;
        Self { program, limit, processor_seconds, check, environment: &[], folder: "/" }
    }

    /// Checks a library in a child process and returns the fingerprint of its answers.
    pub fn run(
        &self,
        library: &Descriptor,
        name: &str,
    ) -> Result<Option<String>, Vec<LoadProblem>> {
        self.run_on(Platform::NATIVE, library, name)
    }

    pub(super) fn run_on(
        &self,
        platform: Platform,
        library: &Descriptor,
        name: &str,
    ) -> Result<Option<String>, Vec<LoadProblem>> {
        let mut child = self.start(library, name).map_err(|error| {
            unavailable(format!("the process for the checks could not be started: {error}"))
        })?;
        // If the processor time cannot be limited, the timeout still ends the child.
        if let Err(error) = platform.limit_processor_time(&child, self.processor_seconds) {
            tracing::debug!(target: LOG_TARGET, %error, "the processor time of a check has no limit");
        }
        let output = child.stdout.take().map(|stream| drain(stream, REPORT_PREFIX));
        let stderr = child.stderr.take().map(|stream| drain(stream, ""));
        let in_time = has_ended_within(&mut child, self.limit);
        let status = process::end(&mut child).map_err(|error| {
            unavailable(format!("the process for the checks could not be monitored: {error}"))
        })?;
        if !in_time {
            let seconds = self.limit.as_secs_f32();
            let message = format!(
                "it did not finish within {seconds} seconds; it waits for something or has an endless loop"
            );
            return Err(LoadProblem::new(LoadCode::TimedOut, message).into());
        }
        if process::is_out_of_time(status) {
            let message = format!(
                "it did not finish within {} seconds of processor time; it has an endless loop",
                self.processor_seconds
            );
            return Err(LoadProblem::new(LoadCode::TimedOut, message).into());
        }
        let report =
            output.and_then(last_line).and_then(|line| serde_json::from_str::<Report>(&line).ok());
        match report {
            Some(report) if status.success() && report.problems.is_empty() => {
                Ok(report.fingerprint)
            }
            Some(report) if status.success() => Err(report.problems),
            _ => Err(crashed(status, stderr.and_then(last_line)).into()),
        }
    }

    fn start(&self, library: &Descriptor, name: &str) -> std::io::Result<Child> {
        process::isolate(&mut Command::new(self.program))
            .args(["plugin", "probe", "--name", name, "--check", self.check.name()])
            .envs(self.environment.iter().copied())
            .current_dir(self.folder)
            .stdin(Stdio::from(library.try_clone()?))
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
    }
}

/// Runs in the child: performs a check and writes the report. `also` checks each edition for what the loader cannot read, such
/// as the templates of letters.
#[expect(clippy::print_stdout, reason = "the report is read by the parent process")]
pub fn answer(library: Descriptor, name: &str, check: Check, also: fn(&Policy) -> Vec<String>) {
    let report = match check.perform(library, name, also) {
        Ok(fingerprint) => Report { problems: Vec::new(), fingerprint },
        Err(problems) => Report { problems, fingerprint: None },
    };
    match serde_json::to_string(&report) {
        // The leading line break ends any incomplete line printed by the library.
        Ok(report) => println!("\n{REPORT_PREFIX}{report}"),
        Err(error) => {
            tracing::error!(target: LOG_TARGET, %error, "the report could not be written")
        }
    }
}

/// Whether the child ends before the limit.
fn has_ended_within(child: &mut Child, limit: Duration) -> bool {
    let deadline = Instant::now() + limit;
    loop {
        match process::has_ended(child) {
            Ok(false) if Instant::now() < deadline => std::thread::sleep(POLL_INTERVAL),
            ended => return ended.unwrap_or(false),
        }
    }
}

/// Reads a stream to its end on a separate thread, and returns the last line with the mark.
fn drain(stream: impl Read + Send + 'static, mark: &'static str) -> JoinHandle<Option<String>> {
    std::thread::spawn(move || {
        let mut last = None;
        for line in BufReader::new(stream.take(MAX_STREAM_BYTES)).split(b'\n').map_while(Result::ok)
        {
            let line = String::from_utf8_lossy(&line).into_owned();
            if let Some(rest) = line.strip_prefix(mark).filter(|rest| !rest.trim().is_empty()) {
                last = Some(rest.to_owned());
            }
        }
        last
    })
}

fn last_line(reader: JoinHandle<Option<String>>) -> Option<String> {
    reader.join().ok().flatten()
}

fn crashed(status: ExitStatus, stderr: Option<String>) -> LoadProblem {
    let how = match (process::crash(status), status.code()) {
        (Some(cause), _) => format!("it crashed while loading ({cause})"),
        (None, Some(code)) => {
            format!("it ended the process while loading, with exit status {code}")
        }
        (None, None) => "it ended the process while loading".to_owned(),
    };
    let said = stderr
        .map(|line| format!("; its last message: {}", line.chars().take(200).collect::<String>()));
    LoadProblem::new(LoadCode::Crashed, how + &said.unwrap_or_default())
}

fn unavailable(message: String) -> Vec<LoadProblem> {
    LoadProblem::new(LoadCode::ProbeUnavailable, message).into()
}
