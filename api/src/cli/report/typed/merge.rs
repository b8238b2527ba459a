//! Several managers can each edit a copy of last week's workbook. This merges their edits into the values that the newest
//! report wrote.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_drift::weekly::notes::latest_review_date;
use permanence_returns::reference_key;

use super::cells::Row;
use super::edits::{self, Edit};
use super::notes::joined;
use super::strays::Stray;
use super::{Field, Key, TypedValues, Value};

/// An earlier report as someone has handed it back.
pub(in crate::cli::report) struct Copy {
    pub on: NaiveDate,
    /// The file's name and a comma, as a prefix for messages; empty if there is only one copy.
    pub name: String,
    pub written: TypedValues,
    /// The rows in which people can type. An HTML page has none.
    pub rows: Vec<Row>,
    pub strays: Vec<Stray>,
    pub is_workbook: bool,
}

impl Copy {
    /// Each line that was written or typed, with the child that it is for.
    pub(in crate::cli::report) fn lines(&self) -> impl Iterator<Item = (String, &str)> {
        let written = self.written.values.iter().map(|(key, it)| (&key.0, &it.text));
        let typed = self.rows.iter().flat_map(|row| row.texts().map(|it| (&row.reference, it)));
        written
            .chain(typed)
            .chain(self.strays.iter().map(|it| (&it.reference, &it.text)))
            .flat_map(|(child, text)| text.lines().map(|it| (reference_key(child), it)))
    }

    /// A key that orders the copies from old to new. One day can have several reports, each made from the one before.
    pub(in crate::cli::report) fn age(&self) -> (NaiveDate, usize, bool) {
        (self.on, self.written.read.values().map(|it| it.len()).sum(), self.is_workbook)
    }

    fn has_row_of(&self, reference: &str, field: &Field) -> bool {
        let is_it =
            |row: &Row| row.reference == reference && Field::Until(row.matters.clone()) == *field;
        !self.is_workbook || self.rows.iter().any(is_it)
    }
}

pub(in crate::cli::report) fn merge(copies: &[Copy], as_of: NaiveDate) -> TypedValues {
    let newest = copies.iter().max_set_by_key(|it| it.age());
    let Some(&first) = newest.first() else { return TypedValues::default() };
    let mut typed = first.written.clone();
    // Managers cut the rows of other teams from a workbook of version 1.2, and with them its delays.
    typed.values.extend(newest.iter().rev().flat_map(|it| it.written.values.clone()));
    let is_read =
        |it: &Edit| first.written.read.get(&it.on).is_some_and(|all| all.contains(&it.digest()));
    let mut all: Vec<Edit> = Vec::new();
    for copy in copies {
        let own = edits::of(copy, as_of).into_iter();
        all.extend(own.filter(|it| copy.age() == first.age() || !is_read(it)));
    }
    // A second report of one day repeats what the first has said, unless that was corrected.
    typed.dropped.retain(|it| first.on == as_of && all.iter().all(|edit| edit.key != it.key));
    typed.overtaken.retain(|_| first.on == as_of);
    typed.read.retain(|on, _| as_of <= latest_review_date(*on));
    for edit in &mut all {
        typed.read.entry(edit.on).or_default().insert(edit.digest());
        if let Some(fault) = edit.fault {
            typed.dropped.insert(edit.dropped(fault));
            edit.text.clear();
        }
    }
    // A mistake in the date of an accepted delay ends it. Any other mistake changes nothing.
    all.retain(|it| {
        it.fault.is_none() || (matches!(it.key.1, Field::Until(_)) && !it.was.is_empty())
    });
    let is_cut = |(reference, field): &&Key| {
        matches!(field, Field::Until(_)) && !newest.iter().any(|it| it.has_row_of(reference, field))
    };
    for key in typed.values.keys().filter(is_cut).cloned().collect_vec() {
        typed.drop_value(key, "No copy has its row any more, so the delay has ended.", true);
    }
    all.sort_by_cached_key(|it| (it.key.clone(), it.text != it.was, it.text.clone()));
    all.chunk_by(|one, next| one.key == next.key).for_each(|edits| apply(&mut typed, edits));
    typed
}

/// Applies the edits of one field: an unchanged text first, and then the others in the order of their texts.
fn apply(typed: &mut TypedValues, edits: &[Edit]) {
    let Some(Edit { key, .. }) = edits.first() else { return };
    let before = typed.values.remove(key);
    // Someone who edited an old copy has not seen the current value, so that value is kept beside theirs.
    let unseen = before.as_ref().filter(|it| edits.iter().all(|edit| edit.was != it.text));
    let all =
        unseen.iter().map(|it| it.text.as_str()).chain(edits.iter().map(|it| it.text.as_str()));
    let filled = all.clone().filter(|it| !it.is_empty());
    let (text, why) = match key.1 {
        Field::Note | Field::Who | Field::Reason(_) => {
            (joined(all, edits.iter().map(|it| it.was.as_str())), None)
        }
        Field::By => (
            filled.min().unwrap_or_default().to_owned(),
            Some("Another cell has an earlier date for this child, and that counts."),
        ),
        Field::Until(_) => (
            all.min().unwrap_or_default().to_owned(),
            Some("Another copy ends this delay earlier, and that counts."),
        ),
        Field::Answer(_) => (
            filled.unique().exactly_one().unwrap_or_default().to_owned(),
            Some(
                "Another copy has a different answer, so neither is used. Type the right one again.",
            ),
        ),
    };
    if let Some(why) = why {
        let is_lost = |other: &str| !other.is_empty() && other != text;
        typed.dropped.extend(edits.iter().filter(|it| is_lost(&it.text)).map(|it| it.dropped(why)));
        if let Some(lost) = unseen.filter(|it| is_lost(&it.text)) {
            typed.values.insert(key.clone(), lost.clone());
            typed.drop_value(key.clone(), why, true);
        }
    }
    let typed_on = edits.iter().map(|it| it.on).max();
    // A delay that is extended still dates from its first acceptance.
    let is_delay = matches!(key.1, Field::Until(_));
    let first_on = before.as_ref().map(|it| it.on).filter(|_| is_delay);
    let of_law = edits.iter().map(|it| &it.of_law).chain(before.iter().map(|it| &it.of_law));
    let of_law = of_law.flatten().filter(|_| is_delay).cloned();
    let of_law = of_law.reduce(|one, next| one.into_iter().chain(next).unique().collect());
    if let Some(on) = first_on.or(typed_on).filter(|_| !text.is_empty()) {
        typed.values.insert(key.clone(), Value { text, on, of_law });
    }
}
