//! Expands `*` and `?` in an argument, which neither PowerShell nor `cmd` does.
//!
//! No file name can contain them. So they are also expanded inside quotation marks, which a path with spaces needs.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use glob::{MatchOptions, glob_with};

/// The matching files in the order of their names, or else the argument itself.
pub fn expand(argument: OsString) -> Vec<OsString> {
    let is_pattern = |text: &&str| {
        text.contains(['*', '?']) && !text.starts_with('-') && !Path::new(text).exists()
    };
    let found = argument.to_str().filter(is_pattern).map(matching).unwrap_or_default();
    if found.is_empty() { vec![argument] } else { found }
}

fn matching(text: &str) -> Vec<OsString> {
    let options = MatchOptions { case_sensitive: false, ..MatchOptions::new() };
    // `[` is escaped, because it is an ordinary character in a file name but special in a glob.
    let found = glob_with(&text.replace('[', "[[]"), options).into_iter().flatten();
    // A folder that cannot be read is passed on, so that the command says so.
    let found = found.map(|path| path.unwrap_or_else(|error| error.path().to_owned()));
    // Excel keeps a hidden lock file beside an open workbook, which must not match.
    let is_lock =
        |path: &PathBuf| path.file_name().is_some_and(|it| it.to_string_lossy().starts_with("~$"));
    found.filter(|path| !is_lock(path)).map(PathBuf::into_os_string).collect()
}
