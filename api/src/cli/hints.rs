//! Hints for the errors that several commands share. Each hint says what to type next.

use std::io::{self, ErrorKind};
use std::path::Path;

use clap::error::{ContextKind, ContextValue};
use itertools::Itertools as _;
use permanence_host::plugins::export::NO_COUNCILS;
use permanence_host::plugins::{Councils, PluginsConfig};

pub(super) const NEW_RULEBOOK: &str = "to start a rulebook, run `permanence rulebook new anytown`";

const OWN_SETTINGS: &str =
    "give this command its settings with --config FILE (`permanence-admin` in the package)";

/// The text of an error; with the hint if the file does not exist.
pub(super) fn if_missing(cause: &io::Error, hint: &str) -> String {
    match cause.kind() {
        ErrorKind::NotFound => format!("{cause}; {hint}"),
        // Windows calls a wildcard that matches nothing an invalid name.
        ErrorKind::InvalidFilename => format!("no file matches this name; {hint}"),
        _ => cause.to_string(),
    }
}

/// Adds a tip to the error for a missing `--token`.
pub(super) fn with_token_tip(mut error: clap::Error) -> clap::Error {
    const TIP: &str = "give a token with --token or PERMANENCE_TOKEN; for a development server, `permanence token` creates one";
    if let Some(ContextValue::Strings(missing)) = error.get(ContextKind::InvalidArg)
        && missing.iter().any(|argument| argument.starts_with("--token"))
    {
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![TIP.into()]));
    }
    error
}

/// Why `councils` is empty. Only with `development` are the program's own councils loaded by default.
pub(super) fn no_council(
    councils: &Councils,
    plugins: &PluginsConfig,
    development: bool,
) -> String {
    let is_set = |path: &Path| !path.as_os_str().is_empty();
    if !councils.missing().is_empty() {
        format!("no council was loaded: {}", councils.missing().iter().join("; "))
    } else if is_set(&plugins.folder) || is_set(&plugins.list) {
        "there is no council in `plugins.folder` or `plugins.list`; `permanence plugin export FOLDER` writes those that come \
        with this program"
            .to_owned()
    } else if development {
        NO_COUNCILS.to_owned()
    } else {
        format!(
            "no council is configured. For an installed service, {OWN_SETTINGS}; for a development server, run \
            `export PERMANENCE__MODE=development`"
        )
    }
}

/// The error for a `--council` that is not among `councils`.
pub(super) fn unknown_council(councils: &Councils) -> String {
    let codes = councils.iter().map(|council| council.code().as_str()).join(", ");
    format!("--council: no council with this code is loaded; choose one of: {codes}")
}
