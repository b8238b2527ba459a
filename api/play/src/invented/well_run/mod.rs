//! An invented council that keeps the time limits, but for 25 children.
//!
//! Everything about it is in its files, so it shows what a council sees after its first import. The due dates are
//! computed here and not by the evaluator, so that one can check the other.

mod delays;
mod england;
mod paths;
mod reviews;

use chrono::NaiveDate;

use super::chance::Chance;
use super::life::Life;
use super::{InventOptions, InventedFile, after, before, lists, months_after, reference, returns};
pub use delays::Delay;
pub use england::{LikeEngland, like_england, like_england_earlier};
use paths::LifePath;

/// The files of a well-run council, and its overdue children.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WellRun {
    /// The returns of all years, and lists 8 and 10 of Annex A.
    pub files: Vec<InventedFile>,
    /// The last day that the files cover.
    pub drawn_on: NaiveDate,
    /// The overdue children: 25, or all children of a smaller council.
    pub overdue: Vec<OverdueChild>,
}

/// A child for whom a time limit ran out before the files were drawn.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OverdueChild {
    pub reference: String,
    /// The time limit. Others may have run out as a result.
    pub delay: Delay,
    /// The last day that was in time.
    pub due_on: NaiveDate,
}

/// Generates a council whose files were drawn three days before `options.as_of`.
#[must_use]
pub fn well_run(options: &InventOptions) -> WellRun {
    let (mut delays, mut overdue) = (delays::planted(), Vec::new());
    let (files, drawn_on) = council(options, 0, |path, covered_from| {
        let Some(delay) = delays.next() else { return path.in_care() };
        let (life, due_on) = path.delayed(delay, covered_from);
        overdue.push(OverdueChild { reference: path.reference.clone(), delay, due_on });
        life
    });
    overdue.sort_by_key(|child| (child.delay, child.due_on));
    WellRun { files, drawn_on, overdue }
}

/// The files of a council and their day. `in_care` invents each child in care, and gets the first day of the returns.
/// The files can show the same children as they were some days earlier.
fn council(
    options: &InventOptions,
    days_earlier: u64,
    mut in_care: impl FnMut(&mut LifePath, NaiveDate) -> Life,
) -> (Vec<InventedFile>, NaiveDate) {
    let drawn_on = before(options.as_of, 3);
    let options = InventOptions { as_of: drawn_on, ..*options };
    let covered_from = options.covered_from();
    let covered = days_between(covered_from, drawn_on);
    // Three children leave each year for every ten in care.
    let leavers = u32::try_from(u64::from(options.children) * covered * 3 / 3_650).unwrap_or(0);
    let mut chance = Chance::new(options.seed);
    let mut lives = Vec::new();
    for number in 1..=options.children.saturating_add(leavers) {
        let reference = reference(options.seed, number);
        let mut path = LifePath { reference, until: drawn_on, chance: chance.fork() };
        lives.push(if number > options.children {
            path.until = after(covered_from, path.chance.between(0, covered));
            path.left_care()
        } else {
            in_care(&mut path, covered_from)
        });
    }
    lives.sort_by(|one, other| one.reference.cmp(&other.reference));
    let options = InventOptions { as_of: before(drawn_on, days_earlier), ..options };
    if days_earlier > 0 {
        lives = lives.into_iter().filter_map(|life| life.known_on(options.as_of)).collect();
    }
    let mut files = returns::write(&lives, &options);
    files.extend(lists::write(&lives, &options, &mut chance));
    (files, options.as_of)
}

fn days_between(first: NaiveDate, last: NaiveDate) -> u64 {
    u64::try_from((last - first).num_days()).unwrap_or(0)
}

#[cfg(test)]
mod tests;
