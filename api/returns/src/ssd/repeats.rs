//! Notices that an SSD extract stays the same. If the dataset's own refresh stops, the old tables arrive under each new date, and
//! every review that falls due would count as missed.

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use crate::format::Table;

/// With fewer children, a week can pass without a change.
const MIN_CHILDREN: usize = 100;
/// The longest time for which an extract may stay the same. It allows for the holidays at Christmas and Easter.
const MAX_UNCHANGED_DAYS: i64 = 5;

/// A digest of all rows that does not depend on their order or their files.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Contents(u128);

/// The latest large extract of a council.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LastExtract {
    digest: String,
    /// The day of the first extract with these contents.
    since: NaiveDate,
    /// The day up to which these contents count as current.
    counts_to: NaiveDate,
}

impl Contents {
    pub(crate) fn add<'a>(
        &mut self,
        table: Table,
        cells: impl Iterator<Item = (&'a str, &'a str)>,
    ) {
        let mut row = table.name().to_owned();
        row.extend(cells.flat_map(|(column, text)| ["\0", column, "\0", text]));
        let start = Sha256::digest(row).first_chunk().copied().unwrap_or_default();
        self.0 = self.0.wrapping_add(u128::from_le_bytes(start));
    }

    /// `None` if the extract has too few children to judge it.
    pub(crate) fn digest(self, children: usize) -> Option<String> {
        (children >= MIN_CHILDREN).then(|| format!("{:032x}", self.0))
    }
}

impl LastExtract {
    /// The council's latest extract after importing one with this digest and day, and whether it has been unchanged for too
    /// long.
    pub(crate) fn after(last: Option<Self>, digest: String, day: NaiveDate) -> (Self, bool) {
        match last {
            Some(last) if day < last.counts_to => (last, false),
            Some(last) if digest == last.digest => {
                let is_stale = (day - last.since).num_days() > MAX_UNCHANGED_DAYS;
                (if is_stale { last } else { Self { counts_to: day, ..last } }, is_stale)
            }
            _ => (Self { digest, since: day, counts_to: day }, false),
        }
    }

    #[must_use]
    pub const fn since(&self) -> NaiveDate {
        self.since
    }

    #[must_use]
    pub const fn counts_to(&self) -> NaiveDate {
        self.counts_to
    }
}
