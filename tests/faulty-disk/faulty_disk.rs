//! A disk that fails on request, and that records what would survive a power failure.
//!
//! The tests preload this library (`LD_PRELOAD`) into a server. It stands between the program and the kernel for the files in one
//! folder, which `FAULTY_DISK_FILES` names. `FAULTY_DISK_CONTROL` names a folder of the test:
//!
//! - Whenever a file is synced, its content is copied to `disk/` there. After a power failure at the worst moment, a real disk
//!   holds exactly these copies.
//! - While the file `fault` exists there, operations fail as it says: `full`, `read-only`, `broken` or `broken-sync`.
//! - With `broken-blocks` a sync fails too, and the part by which the file has grown since its last sync stays empty on the
//!   disk. Later writes and syncs of that part succeed, and change nothing there until the file is emptied or created again.
#![allow(missing_docs)]
#![allow(unsafe_code, reason = "these functions replace those of the C library")]

use std::ffi::{CStr, OsString, c_char, c_int, c_uint, c_void};
use std::os::fd::BorrowedFd;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use rustix::fs::{CWD, Mode, OFlags};
use rustix::io::Errno;

unsafe extern "C" {
    fn __errno_location() -> *mut c_int;
}

struct Setup {
    files: PathBuf,
    control: PathBuf,
}

fn setup() -> Option<&'static Setup> {
    static SETUP: OnceLock<Option<Setup>> = OnceLock::new();
    let folder = |name: &str| std::env::var_os(name).map(|path: OsString| PathBuf::from(path));
    SETUP
        .get_or_init(|| {
            let (files, control) = (folder("FAULTY_DISK_FILES")?, folder("FAULTY_DISK_CONTROL")?);
            Some(Setup { files, control })
        })
        .as_ref()
}

/// The fault that the test asks for, if this path is on the faulty disk.
fn fault(path: &Path) -> Option<String> {
    let setup = setup().filter(|setup| path.starts_with(&setup.files))?;
    std::fs::read_to_string(setup.control.join("fault")).ok()
}

/// What a write to this path does: the error, if it fails.
fn write_fault(path: &Path) -> Option<Errno> {
    match fault(path)?.as_str() {
        "full" => Some(Errno::NOSPC),
        "read-only" => Some(Errno::ROFS),
        "broken" => Some(Errno::IO),
        _ => None,
    }
}

fn path_of(descriptor: c_int) -> PathBuf {
    std::fs::read_link(format!("/proc/self/fd/{descriptor}")).unwrap_or_default()
}

fn borrowed<'a>(descriptor: c_int) -> BorrowedFd<'a> {
    // SAFETY: the caller passes an open descriptor, as it would to the C library.
    unsafe { BorrowedFd::borrow_raw(descriptor) }
}

/// The result as the C library returns it: -1 and `errno` for an error.
fn answer<T: TryInto<isize>>(outcome: Result<T, Errno>) -> isize {
    match outcome {
        Ok(value) => value.try_into().unwrap_or(isize::MAX),
        Err(fault) => {
            // SAFETY: the C library returns the address of this thread's errno.
            unsafe { *__errno_location() = fault.raw_os_error() };
            -1
        }
    }
}

fn small(result: isize) -> c_int {
    c_int::try_from(result).unwrap_or(-1)
}

fn bytes<'a>(start: *const c_void, count: usize) -> &'a [u8] {
    // SAFETY: the caller passes a buffer of this length, as it would to the C library.
    unsafe { std::slice::from_raw_parts(start.cast(), count) }
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn open64(path: *const c_char, flags: c_int, mode: c_uint) -> c_int {
    // SAFETY: the caller passes a C string.
    let text = unsafe { CStr::from_ptr(path) };
    let flags = OFlags::from_bits_retain(flags.cast_unsigned());
    let writes = flags.intersects(OFlags::WRONLY | OFlags::RDWR);
    // `fault` opens a file itself, but never for writing.
    if writes {
        use std::os::unix::ffi::OsStrExt as _;
        let path = Path::new(std::ffi::OsStr::from_bytes(text.to_bytes()));
        match write_fault(path) {
            Some(Errno::NOSPC) if !flags.contains(OFlags::CREATE) || path.exists() => {}
            Some(error) => return small(answer::<isize>(Err(error))),
            None if !path.exists() => forget_lost_part(path),
            None => {}
        }
    }
    let opened = rustix::fs::openat(CWD, text, flags, Mode::from_bits_retain(mode));
    small(answer(
        opened.map(|file| isize::try_from(std::os::fd::IntoRawFd::into_raw_fd(file)).unwrap_or(-1)),
    ))
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
#[expect(invalid_runtime_symbol_definitions, reason = "Linux passes `mode` like a fixed argument")]
pub unsafe extern "C" fn open(path: *const c_char, flags: c_int, mode: c_uint) -> c_int {
    // SAFETY: the same arguments.
    unsafe { open64(path, flags, mode) }
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn write(file: c_int, start: *const c_void, count: usize) -> isize {
    if let Some(error) = write_fault(&path_of(file)) {
        return answer::<isize>(Err(error));
    }
    answer(rustix::io::write(borrowed(file), bytes(start, count)))
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn pwrite64(
    file: c_int,
    start: *const c_void,
    count: usize,
    offset: i64,
) -> isize {
    if let Some(error) = write_fault(&path_of(file)) {
        return answer::<isize>(Err(error));
    }
    let offset = u64::try_from(offset).unwrap_or(0);
    answer(rustix::io::pwrite(borrowed(file), bytes(start, count), offset))
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn pwrite(
    file: c_int,
    start: *const c_void,
    count: usize,
    offset: i64,
) -> isize {
    // SAFETY: the same arguments.
    unsafe { pwrite64(file, start, count, offset) }
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn fdatasync(file: c_int) -> c_int {
    let path = path_of(file);
    if let Some(fault) = fault(&path).filter(|fault| fault.starts_with("broken")) {
        if fault == "broken-blocks" {
            note_lost_part(&path);
        }
        return small(answer::<isize>(Err(Errno::IO)));
    }
    let outcome = rustix::fs::fdatasync(borrowed(file));
    if outcome.is_ok() {
        record(&path);
    }
    small(answer(outcome.map(|()| 0_isize)))
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn fsync(file: c_int) -> c_int {
    // SAFETY: the same argument.
    unsafe { fdatasync(file) }
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn ftruncate64(file: c_int, length: i64) -> c_int {
    let outcome = rustix::fs::ftruncate(borrowed(file), u64::try_from(length).unwrap_or(0));
    if outcome.is_ok() && length == 0 {
        forget_lost_part(&path_of(file));
    }
    small(answer(outcome.map(|()| 0_isize)))
}

/// # Safety
///
/// As for the function of the C library.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn ftruncate(file: c_int, length: i64) -> c_int {
    // SAFETY: the same arguments.
    unsafe { ftruncate64(file, length) }
}

/// The note of a file's lost part, which outlasts the process, and the file's copy.
fn lost_part_files(path: &Path) -> Option<(PathBuf, PathBuf)> {
    let setup = setup().filter(|setup| path.starts_with(&setup.files))?;
    let name = path.file_name()?;
    let note = setup.control.join(format!("lost-{}", name.display()));
    Some((note, setup.control.join("disk").join(name)))
}

fn note_lost_part(path: &Path) {
    let Some((note, copy)) = lost_part_files(path) else { return };
    let length = |file: &Path| file.metadata().map_or(0, |it| it.len());
    let _ = std::fs::write(note, format!("{} {}", length(&copy), length(path)));
}

fn forget_lost_part(path: &Path) {
    if let Some((note, _)) = lost_part_files(path) {
        let _ = std::fs::remove_file(note);
    }
}

/// Fills the lost part of a file with zeros in its copy.
fn empty_lost_part(path: &Path, copy: &Path) -> Option<()> {
    let note = std::fs::read_to_string(lost_part_files(path)?.0).ok()?;
    let (start, end) = note.split_once(' ')?;
    let mut bytes = std::fs::read(copy).ok()?;
    bytes.get_mut(start.parse::<usize>().ok()?..end.parse().ok()?)?.fill(0);
    std::fs::write(copy, bytes).ok()
}

/// Copies a synced file, and gives the copy its name only when it is complete.
/// A synced folder no longer contains the files that were removed from it.
fn record(path: &Path) {
    static COPYING: std::sync::Mutex<()> = std::sync::Mutex::new(());
    let Some(setup) = setup().filter(|setup| path.starts_with(&setup.files)) else {
        return;
    };
    let _turn = COPYING.lock();
    let disk = setup.control.join("disk");
    if path.is_dir() {
        for copy in std::fs::read_dir(&disk).into_iter().flatten().flatten() {
            if !path.join(copy.file_name()).exists() {
                let _ = std::fs::remove_file(copy.path());
            }
        }
    } else if let Some(name) = path.file_name() {
        let unfinished = setup.control.join("unfinished");
        if std::fs::create_dir_all(&disk).is_ok() && std::fs::copy(path, &unfinished).is_ok() {
            empty_lost_part(path, &unfinished);
            let _ = std::fs::rename(&unfinished, disk.join(name));
        }
    }
}
