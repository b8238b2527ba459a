//! Merges the reviews of several sources. Some sources list every review of a period, others only the latest one. The
//! result is one list, and the days between which no review can be missing.
//!
//! For the days that a source covers, only that source is used: the same review is often recorded a day apart, and
//! would be counted twice. A review well after its last one is added, because it decides when the next is due.

use chrono::NaiveDate;

use super::{
    Account, CareValue, ChosenFact, FactSource, SettledFacts, SourcedValue, choose, ranked,
};

pub(super) const LIST: &str = "reviews";
pub(super) const FROM: &str = "reviews_known_from";
pub(super) const TO: &str = "reviews_known_to";

/// The facts that are merged here.
pub(super) const NAMES: [&str; 3] = [LIST, FROM, TO];

/// Two sources that date a review at most this many days apart mean the same one.
const SAME_WITHIN_DAYS: i64 = 7;

/// The reviews of one source, and the days for which it lists all of them.
#[derive(Debug, Clone)]
struct SourceReviews {
    by: FactSource,
    known_on: NaiveDate,
    held: Vec<CareValue>,
    /// `None` means from the first day in care.
    from: Option<NaiveDate>,
    to: NaiveDate,
}

pub(super) fn add(settled: &mut SettledFacts, accounts: &[Account]) {
    let mut known: Vec<SourceReviews> =
        ranked(accounts, &[LIST, FROM]).into_iter().filter_map(read).collect();
    // If another source has a review in this time in care, an empty cell of a list means "not filled in" and not "no review".
    let began = settled.get("became_looked_after_on").and_then(|it| it.sourced.value.day());
    let days = known.iter().flat_map(|it| &it.held).filter_map(held_on);
    let first = days.filter(|on| Some(*on) >= began).min().unwrap_or(NaiveDate::MAX);
    known.retain(|it| it.by != FactSource::AnnexA || !it.held.is_empty() || it.to < first);
    // Sort the sources by the last day that they cover.
    known.sort_by_key(|known| known.to);
    let Some(all) = known.into_iter().reduce(join) else {
        return settled.extend(choose(accounts, &[TO]).into_iter().map(|it| (TO.into(), it.1)));
    };
    let mut set = |name: &str, value: CareValue| {
        let sourced = SourcedValue { value, known_on: all.known_on, may_be_earlier: false };
        settled.insert(name.into(), ChosenFact { by: all.by, sourced });
    };
    if let Some(from) = all.from {
        set(FROM, from.into());
    }
    set(TO, all.to.into());
    if all.from.is_none() || !all.held.is_empty() {
        set(LIST, CareValue::List(all.held));
    }
}

fn read(account: &Account) -> Option<SourceReviews> {
    // A return that begins during the time in care and has no review still gives the first day that it covers.
    let list = account.facts.get(LIST).or_else(|| account.facts.get(FROM))?;
    let on = |name: &str| account.facts.get(name).and_then(|sourced| sourced.value.day());
    Some(SourceReviews {
        by: account.by,
        known_on: list.known_on,
        held: list.value.as_list().unwrap_or_default().to_vec(),
        from: on(FROM),
        to: on(TO).unwrap_or(list.known_on),
    })
}

fn held_on(review: &CareValue) -> Option<NaiveDate> {
    Some(review.review()?.on)
}

/// Merges two lists; the second must not end before the first. For days that both cover, the list that covers more days
/// is used.
fn join(first: SourceReviews, second: SourceReviews) -> SourceReviews {
    let (from, is_apart) = match (first.from, second.from) {
        (_, Some(from)) if from > first.to => (Some(from), true),
        (Some(one), Some(other)) => (Some(one.min(other)), false),
        _ => (None, false),
    };
    let (by, known_on, to) = (second.by, second.known_on, second.to);
    let (more, less) = if is_apart || second.length() <= first.length() {
        (first, second)
    } else {
        (second, first)
    };
    let mut held = more.held.clone();
    let beside = less.held.into_iter();
    let last = more.held.iter().filter_map(held_on).max();
    let is_later =
        |on: NaiveDate| last.is_none_or(|last| (on - last).num_days() > SAME_WITHIN_DAYS);
    let is_other = |on| !more.covers(on) || is_later(on);
    held.extend(beside.filter(|review| held_on(review).is_some_and(is_other)));
    held.sort_by_key(held_on);
    SourceReviews { by, known_on, held, from, to }
}

impl SourceReviews {
    fn covers(&self, day: NaiveDate) -> bool {
        self.from.is_none_or(|from| from <= day) && day <= self.to
    }

    /// Number of days that it covers; the maximum if it starts with the first day in care.
    fn length(&self) -> i64 {
        let days = |from: NaiveDate| (self.to - from).num_days();
        self.from.map_or(i64::MAX, days)
    }
}
