//! Starts, limits and ends the child processes that do work which may crash. It also reads the command line of this process.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, Write as _};
use std::os::windows::io::AsHandle as _;
use std::os::windows::process::CommandExt as _;
use std::process::{Child, Command, ExitStatus};
use std::ptr::null;

use windows_sys::Win32::Foundation::{
    ERROR_NOT_ENOUGH_QUOTA, STATUS_QUOTA_EXCEEDED, STATUS_STACK_BUFFER_OVERRUN,
};
use windows_sys::Win32::System::JobObjects::{
    AssignProcessToJobObject, CreateJobObjectW, JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION,
    JOB_OBJECT_LIMIT_PROCESS_MEMORY, JOB_OBJECT_LIMIT_PROCESS_TIME,
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION, JobObjectExtendedLimitInformation,
    SetInformationJobObject,
};
use windows_sys::Win32::System::Threading::{CREATE_NEW_PROCESS_GROUP, GetCurrentProcess};

use super::{checked, cleaner, wildcards};

pub const OTHER_FOLDER: &str = ".";

/// Windows counts processor time in ticks of 100 nanoseconds.
const TICKS_A_SECOND: i64 = 10_000_000;

/// Returns the command line. In the process that only removes temporary folders, this does that work and exits.
pub fn begin() -> Vec<OsString> {
    if std::env::args_os().skip(1).eq([cleaner::COMMAND]) {
        std::process::exit(i32::from(!cleaner::clean()));
    }
    // In `"C:\data\"` the last backslash escapes the closing quotation mark, so the rest of the line becomes part of the path.
    let is_cut = |text: &str| text.matches('"').count() == 1;
    if std::env::args_os().any(|it| is_cut(&it.to_string_lossy())) {
        let tip = "a path in quotation marks must not end with a backslash";
        drop(writeln!(io::stderr(), "permanence: warning: {tip}"));
    }
    std::env::args_os().flat_map(wildcards::expand).collect()
}

pub fn own_program() -> io::Result<Command> {
    Ok(Command::new(std::env::current_exe()?))
}

/// Without these variables, a process finds neither the system's libraries nor a folder for temporary files.
pub fn isolate(command: &mut Command) -> &mut Command {
    let needed = ["SystemRoot", "TMP", "TEMP"].into_iter();
    let needed = needed.filter_map(|name| Some((name, std::env::var_os(name)?)));
    command.env_clear().envs(needed).creation_flags(CREATE_NEW_PROCESS_GROUP)
}

pub fn input_file() -> io::Result<File> {
    Ok(io::stdin().as_handle().try_clone_to_owned()?.into())
}

pub fn output_file() -> io::Result<File> {
    Ok(io::stdout().as_handle().try_clone_to_owned()?.into())
}

/// The process joins a job with these limits, which stays open until it ends.
pub fn limit_self(bytes: u64, seconds: u64) -> io::Result<()> {
    let mut limits = JOBOBJECT_EXTENDED_LIMIT_INFORMATION {
        ProcessMemoryLimit: bytes.try_into().unwrap_or(usize::MAX),
        ..Default::default()
    };
    let basic = &mut limits.BasicLimitInformation;
    basic.PerProcessUserTimeLimit = seconds.cast_signed().saturating_mul(TICKS_A_SECOND);
    basic.LimitFlags = JOB_OBJECT_LIMIT_PROCESS_MEMORY
        | JOB_OBJECT_LIMIT_PROCESS_TIME
        | JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
    let size = size_of_val(&limits).try_into().map_err(io::Error::other)?;
    // SAFETY: the job has neither a name nor attributes; `limits` has the type and the size that are passed with it.
    unsafe {
        let job = CreateJobObjectW(null(), null());
        checked((!job.is_null()).into())?;
        let limits = (&raw const limits).cast();
        checked(SetInformationJobObject(job, JobObjectExtendedLimitInformation, limits, size))?;
        checked(AssignProcessToJobObject(job, GetCurrentProcess()))
    }
}

/// A failed allocation aborts with the first of these codes; the others end a process whose time is over.
pub fn is_at_limit(status: ExitStatus) -> bool {
    [STATUS_STACK_BUFFER_OVERRUN, STATUS_QUOTA_EXCEEDED, ERROR_NOT_ENOUGH_QUOTA.cast_signed()]
        .map(Some)
        .contains(&status.code())
}

pub fn is_out_of_time(_: ExitStatus) -> bool {
    false
}

pub fn has_ended(child: &mut Child) -> io::Result<bool> {
    Ok(child.try_wait()?.is_some())
}

pub fn end(child: &mut Child) -> io::Result<ExitStatus> {
    let _ = child.kill();
    child.wait()
}

/// The code of an exception has its two highest bits set.
pub fn crash(status: ExitStatus) -> Option<String> {
    let code = status.code()?.cast_unsigned();
    (code >> 30 == 0b11 && code != u32::MAX).then(|| format!("exception {code:#X}"))
}
