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
use paths::Path;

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

/// Generates a council whose files were drawn three days before `wanted.as_of`.
#[must_use]
pub fn well_run(wanted: &InventOptions) -> WellRun {
    let (mut delays, mut overdue) = (delays::planted(), Vec::new());
    let (files, drawn_on) = council(wanted, 0, |path, covered_from| {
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
    wanted: &InventOptions,
    days_earlier: u64,
    mut in_care: impl FnMut(&mut Path, NaiveDate) -> Life,
) -> (Vec<InventedFile>, NaiveDate) {
    let drawn_on = before(wanted.as_of, 3);
    let wanted = InventOptions { as_of: drawn_on, ..*wanted };
    let covered_from = wanted.covered_from();
    let covered = days_between(covered_from, drawn_on);
    // Three children leave each year for every ten in care.
    let leavers = u32::try_from(u64::from(wanted.children) * covered * 3 / 3_650).unwrap_or(0);
    let mut chance = Chance::new(wanted.seed);
    let mut lives = Vec::new();
    for number in 1..=wanted.children.saturating_add(leavers) {
        let reference = reference(wanted.seed, number);
        let mut path = Path { reference, until: drawn_on, chance: chance.fork() };
        lives.push(if number > wanted.children {
            path.until = after(covered_from, path.chance.between(0, covered));
            path.left_care()
        } else {
            in_care(&mut path, covered_from)
        });
    }
    lives.sort_by(|one, other| one.reference.cmp(&other.reference));
    let wanted = InventOptions { as_of: before(drawn_on, days_earlier), ..wanted };
    if days_earlier > 0 {
        lives = lives.into_iter().filter_map(|life| life.known_on(wanted.as_of)).collect();
    }
    let mut files = returns::write(&lives, &wanted);
    files.extend(lists::write(&lives, &wanted, &mut chance));
    (files, wanted.as_of)
}

fn days_between(first: NaiveDate, last: NaiveDate) -> u64 {
    u64::try_from((last - first).num_days()).unwrap_or(0)
}

#[cfg(test)]
mod tests;
