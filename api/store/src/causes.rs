//! Formats an error with its chain of causes, because the last cause often says what is wrong.

use std::error::Error;

/// An error and its causes in one line. Some libraries repeat a cause in their own text, which is left out.
#[must_use]
pub fn with_causes(error: &dyn Error) -> String {
    let mut text = error.to_string();
    for cause in std::iter::successors(error.source(), |&cause| cause.source()) {
        let why = cause.to_string();
        if !text.contains(&why) {
            text = format!("{text}: {why}");
        }
    }
    text
}
