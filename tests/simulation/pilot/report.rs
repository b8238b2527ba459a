//! What a pilot has found.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The rows and tasks whose step the pilot cannot take, each with the reason.
const EXCUSED: [(&str, &str); 1] =
    [("ratify_urgent_decision", "The sitting that hears the item ends this task.")];

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Problem {
    /// A child in care is not in the list by stage, or not on a list that must have them.
    Hidden,
    /// A row is certain about something that only the case system can know.
    ClaimsTooMuch,
    /// No one has the task, or the owner of the row cannot read it.
    NoOwner,
    SeveralOwners,
    /// A signature or an approval is awaited, and its holder has no task.
    NoOneIsAsked,
    /// The step contradicts the child's records.
    WrongStep,
    /// The owner is refused, or the step is undone at once.
    Impossible,
    /// The row or the task is the same after its step.
    Stays,
    /// The task has been open for so long that the list would grow without end.
    Lingers,
    /// The pilot cannot take the step, and [`EXCUSED`] does not say why.
    NotTried,
    /// A request of the set-up failed, which ends the pilot.
    Failed,
}

#[derive(Default)]
pub struct Report {
    /// The rows and tasks that were seen.
    seen: BTreeSet<String>,
    /// For each problem and code: the rows or tasks that have it, and an example.
    found: BTreeMap<(Problem, String), (BTreeSet<String>, String)>,
    /// The codes of [`EXCUSED`] that the pilot has met.
    not_tried: BTreeSet<String>,
    /// The kinds of step that were taken.
    pub kinds: BTreeSet<String>,
    /// The operations that have succeeded.
    pub used: BTreeSet<String>,
    /// The number of open tasks on each day that they were read.
    pub open_tasks: Vec<usize>,
    /// The same for the reasons on the lists.
    pub rows: Vec<usize>,
}

impl Report {
    pub fn see(&mut self, key: &str) {
        self.seen.insert(key.to_owned());
    }

    /// `key` identifies the row or the task, so that it counts once however long it stays.
    pub fn add(&mut self, problem: Problem, code: &str, key: &str, example: impl ToString) {
        let entry = self.found.entry((problem, code.to_owned()));
        entry.or_insert_with(|| (BTreeSet::new(), example.to_string())).0.insert(key.to_owned());
        self.see(key);
    }

    /// For a row or a task whose step the pilot cannot take.
    pub fn skip(&mut self, code: &str, key: &str) {
        match EXCUSED.iter().any(|(excused, _)| *excused == code) {
            true => _ = self.not_tried.insert(code.to_owned()),
            false => self.add(Problem::NotTried, code, key, "the pilot cannot take its step"),
        }
    }

    /// The number of different rows, and of those whose step does not work.
    pub fn rows_and_failures(&self) -> (usize, usize) {
        let is_row = |key: &&String| key.starts_with('[');
        let of_steps = self.found.iter().filter(|((it, _), _)| *it != Problem::ClaimsTooMuch);
        let failed: BTreeSet<&String> =
            of_steps.flat_map(|(_, (keys, _))| keys).filter(is_row).collect();
        (self.seen.iter().filter(is_row).count(), failed.len())
    }

    pub fn count(&self, problem: Problem) -> usize {
        let found = self.found.iter().filter(|((it, _), _)| *it == problem);
        found.map(|(_, (keys, _))| keys.len()).sum()
    }

    pub fn is_clean(&self) -> bool {
        self.found.is_empty()
    }
}

impl fmt::Display for Report {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let wrong: BTreeSet<&String> = self.found.values().flat_map(|(keys, _)| keys).collect();
        writeln!(out, "{} of {} rows and tasks have a problem", wrong.len(), self.seen.len())?;
        for ((problem, code), (keys, example)) in &self.found {
            writeln!(out, "  {problem:?}, {code}, {} times: {example:.400}", keys.len())?;
        }
        writeln!(out, "  open tasks: {:?}", self.open_tasks)?;
        writeln!(out, "  rows: {:?}", self.rows)?;
        writeln!(out, "  used: {:?}", self.used)?;
        writeln!(out, "  steps: {:?}", self.kinds)?;
        write!(out, "  not tried: {:?}", self.not_tried)
    }
}
