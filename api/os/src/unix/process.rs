//! Starts, limits and ends the child processes that do work which may crash. It also reads the command line of this process.

use std::ffi::OsString;
use std::fs::File;
use std::io;
use std::os::fd::AsFd as _;
use std::os::unix::process::{CommandExt as _, ExitStatusExt as _};
use std::process::{Child, Command, ExitStatus};

use rustix::io::Errno;
use rustix::process::{
    Pid, Resource, Rlimit, Signal, WaitId, WaitIdOptions, getrlimit, kill_process_group, setrlimit,
    waitid,
};
use tokio::signal::unix::{SignalKind, signal};

/// A folder that exists on every machine, and is not the root.
pub const OTHER_FOLDER: &str = "/tmp";

/// Call it first in the program. Returns the command line, with its wildcards expanded.
pub fn begin() -> Vec<OsString> {
    std::env::args_os().collect()
}

/// A command that starts this program again.
pub fn own_program() -> io::Result<Command> {
    // On Linux this path is the running program even after an upgrade has replaced its file.
    let program =
        if cfg!(target_os = "linux") { "/proc/self/exe".into() } else { std::env::current_exe()? };
    let mut command = Command::new(program);
    command.arg0("permanence");
    Ok(command)
}

/// Isolates a child process: it inherits no environment variables, and does not receive Ctrl-C.
pub fn isolate(command: &mut Command) -> &mut Command {
    command.env_clear().process_group(0)
}

pub fn input_file() -> io::Result<File> {
    Ok(io::stdin().as_fd().try_clone_to_owned()?.into())
}

pub fn output_file() -> io::Result<File> {
    Ok(io::stdout().as_fd().try_clone_to_owned()?.into())
}

/// Limits the memory and the processor time of this process, which from now on ends only by itself or at a limit.
pub fn limit_self(bytes: u64, seconds: u64) -> io::Result<()> {
    for (resource, limit) in
        [(Resource::Core, 0), (Resource::Data, bytes), (Resource::Cpu, seconds)]
    {
        let limit = Some(getrlimit(resource).maximum.map_or(limit, |maximum| maximum.min(limit)));
        setrlimit(resource, Rlimit { current: limit, maximum: limit })?;
    }
    // SIGTERM is ignored from here on. A service manager sends it to all processes of the server, and if this child ended, its
    // import would fail instead of resuming. Tokio never removes the handler that it installs.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    runtime.block_on(async { signal(SignalKind::terminate()) }).map(drop)
}

/// Whether a process has reached a limit of [`limit_self`]. A failed allocation aborts; the kernel kills one whose time is over.
pub fn is_at_limit(status: ExitStatus) -> bool {
    [Signal::ABORT, Signal::KILL].map(|signal| Some(signal.as_raw())).contains(&status.signal())
}

/// Whether a process has used the processor time that its parent allowed.
pub fn is_out_of_time(status: ExitStatus) -> bool {
    status.signal() == Some(Signal::XCPU.as_raw())
}

/// Whether an isolated child has ended. It is not reaped yet, so that its process id still identifies its group.
pub fn has_ended(child: &mut Child) -> io::Result<bool> {
    let look = WaitIdOptions::EXITED | WaitIdOptions::NOWAIT | WaitIdOptions::NOHANG;
    match waitid(WaitId::Pid(Pid::from_child(child)), look) {
        Err(Errno::INTR) => Ok(false),
        ended => Ok(ended?.is_some()),
    }
}

/// Kills an isolated child and all processes that it started, which would otherwise keep its streams open.
pub fn end(child: &mut Child) -> io::Result<ExitStatus> {
    let _ = kill_process_group(Pid::from_child(child), Signal::KILL);
    child.wait()
}

/// Why a process crashed; `None` if it ended by itself.
pub fn crash(status: ExitStatus) -> Option<String> {
    let signal = status.signal()?;
    let name = match Signal::from_named_raw(signal) {
        Some(Signal::ILL) => "SIGILL: an instruction that this processor does not support",
        Some(Signal::ABORT) => "SIGABRT: it aborted",
        Some(Signal::BUS) => "SIGBUS: the file is truncated or damaged",
        Some(Signal::FPE) => "SIGFPE: an invalid calculation",
        Some(Signal::KILL) => {
            "SIGKILL: killed from outside, possibly because of insufficient memory"
        }
        Some(Signal::SEGV) => "SIGSEGV: an invalid memory access",
        _ => return Some(format!("signal {signal}")),
    };
    Some(name.to_owned())
}
