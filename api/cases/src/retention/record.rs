//! The retention of a case, and what the records show of an adoption or a death.

use chrono::NaiveDate;
use permanence_core::care::EndReason;
use permanence_core::retention::{Adopted, Life, Period, RetentionSettings};
use permanence_service::signs::{EPISODE, Sign};

use crate::merged::duplicates;
use crate::record::Case;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retention {
    pub life: Life,
    pub period: Period,
    /// Whether a hold on the case or on the council is in force.
    pub on_hold: bool,
}

/// The birth, adoption and death on which a case's retention depends. `signs` are the records that show these, of the
/// case and its duplicates. If they disagree, the longest period counts.
pub(super) fn life(case: &Case, signs: &[&Sign], settings: RetentionSettings) -> Life {
    let episodes = signs.iter().filter(|sign| sign.kind == EPISODE);
    let has_end = episodes
        .max_by_key(|it| (it.started_on, it.end().is_some()))
        .and_then(|it| it.end())
        .is_some();
    let by_reason = (is_closed_as_adopted(case) && !has_end).then_some(Adopted::Undated);
    let last = signs.iter().filter_map(|sign| sign.adopted()).chain(by_reason).max();
    let day = last.and_then(Adopted::day);
    // An adoption that began after the last known order is another one, and an order before the birth has a wrong day.
    let is_unknown =
        signs.iter().any(|it| it.adopted() == Some(Adopted::Undated) && it.started_on > day)
            || day.is_some_and(|day| Some(day) < case.date_of_birth);
    let adopted = if is_unknown { Some(Adopted::Undated) } else { last };
    let deaths = signs.iter().filter(|sign| sign.end() == Some(EndReason::Died));
    // A death counts only if no record is later. The store's condition `ENDS` tests that within one case; this also
    // covers duplicates.
    let is_last = |day: &NaiveDate| {
        let is_later = |it: &&Sign| {
            it.started_on > Some(*day) || (it.kind == EPISODE && it.ended_on > Some(*day))
        };
        !signs.iter().any(is_later)
    };
    let died_on = deaths.filter_map(|sign| sign.ended_on).max().filter(is_last);
    let born = |born_on| Life { born_on, died_on, adopted };
    let end = |life: Life| life.period(settings).until.unwrap_or(NaiveDate::MAX);
    let others = duplicates(case).into_iter().filter_map(|it| it.date_of_birth).map(Some).map(born);
    others.fold(
        born(case.date_of_birth),
        |longest, it| if end(it) > end(longest) { it } else { longest },
    )
}

pub(super) fn is_closed_as_adopted(case: &Case) -> bool {
    case.closed_reason.as_deref().is_some_and(names_adoption)
}

/// Whether a reason for closure says that the child was adopted, and nothing else.
pub fn names_adoption(reason: &str) -> bool {
    let reason = reason.to_lowercase();
    let words = reason.split(|it: char| !it.is_alphanumeric());
    let words: Vec<&str> = words.filter(|it| !["", "the", "child", "was"].contains(it)).collect();
    matches!(
        words.as_slice(),
        ["adopted" | "adoption" | "e11" | "e12"]
            | ["adoption", "order"]
            | ["adoption", "order", "made" | "granted"]
    )
}
