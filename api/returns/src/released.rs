//! Items that the server no longer uses, and that keep their released paths.

use std::io;

use chrono::NaiveDate;
use permanence_core::care::{EndReason, Episode, EpisodeStart, LegalStatus};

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

/// A cell with a code of the return.
#[must_use]
pub fn cell_code(text: &str) -> String {
    permanence_core::identifier::code(&crate::cells::clean(text))
}

/// The day on which the child left care with this episode. An end without a reason for leaving does not count.
#[must_use]
pub fn left_care_on(episode: &Episode) -> Option<NaiveDate> {
    episode.ended_on.filter(|_| episode.end.is_some_and(EndReason::ends_care))
}

/// The position of an episode that contradicts the end of care in the last one: it has no end, the same data has both, and no
/// move or change of status follows from it. The episodes are in the order of their first days.
#[must_use]
pub fn never_ended(episodes: &[Episode]) -> Option<usize> {
    let last = episodes
        .last()
        .filter(|it| left_care_on(it).is_some() && it.end != Some(EndReason::Died))?;
    let last_seen = |it: &Episode| (it.source.years.last().copied(), it.source.known_on);
    let is_break = |it: &Episode| it.legal_status.is_some_and(LegalStatus::is_short_breaks);
    episodes.iter().zip(episodes.iter().skip(1)).rposition(|(open, next)| {
        let is_continued = || {
            next.start != Some(EpisodeStart::StartedCare)
                && !is_break(next)
                && episodes.iter().all(|it| it.ended_on != Some(next.started_on))
        };
        open.ended_on.is_none()
            && !is_break(open)
            && last_seen(open) == last_seen(last)
            && !is_continued()
    })
}
