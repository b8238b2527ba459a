//! Items that the server no longer uses, and that keep their released paths.

use std::io;

use chrono::NaiveDate;

use crate::plain::Claimed;
use crate::{Context, Holds, Reader, SourceFile, open_mapped};

/// Decides whether a row of a file, or of a sheet in it, is the heading of a plain table.
pub type Claim<'a> = &'a dyn Fn(&str, Option<&str>, &[String]) -> bool;

/// As [`open_mapped`], without translations.
pub fn open_claiming(
    files: &[SourceFile<'_>],
    context: &Context<'_>,
    cases: &[(String, Option<NaiveDate>)],
    holds: Holds,
    claim: Claim<'_>,
) -> io::Result<Reader> {
    open_mapped(files, context, cases, holds, &|file, sheet, row| Claimed {
        is_plain: claim(file, sheet, row),
        translation: None,
    })
}
