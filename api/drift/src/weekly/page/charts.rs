//! The charts of the weekly page.

use std::cmp::Reverse;

use itertools::Itertools as _;
use permanence_pages::{Bar, Block};

use crate::weekly::lists::{Row, Weekly};

/// Maximum number of bars of a chart; the smallest groups share the last one.
const MAX_BARS: usize = 9;

pub(super) fn stages(lists: &Weekly) -> Block {
    let stages = lists.stages().filter(|(_, count)| *count > 0);
    chart(
        "Children in care, by stage",
        stages.map(|(it, count)| (it.label().into(), count)).collect(),
    )
}

pub(super) fn by_stage(title: &str, rows: &[Row<'_>]) -> Block {
    let stages = rows.iter().filter_map(|row| row.child.tracked.progress.as_ref());
    chart(title, tally(stages.map(|it| it.stage.label().to_owned())))
}

pub(super) fn by_reason(title: &str, rows: &[Row<'_>]) -> Block {
    chart(title, tally(rows.iter().map(|row| row.main.matter.label())))
}

pub(super) fn by_team(title: &str, rows: &[Row<'_>]) -> Block {
    let team = |row: &Row<'_>| row.child.case.team.clone().unwrap_or("Not recorded".to_owned());
    chart(title, tally(rows.iter().map(team)))
}

/// How often each text occurs, the most frequent first.
pub fn tally(texts: impl Iterator<Item = String>) -> Vec<(String, usize)> {
    let by_text = texts.counts().into_iter().sorted();
    by_text.sorted_by_key(|(_, count)| Reverse(*count)).collect()
}

fn chart(title: &str, mut groups: Vec<(String, usize)>) -> Block {
    if groups.len() > MAX_BARS {
        let others = groups.drain(MAX_BARS - 1..).map(|(_, count)| count).sum();
        groups.push(("All others".to_owned(), others));
    }
    let bar = |(label, count): (String, usize)| Bar { label, count: count.try_into().ok() };
    Block::Chart { title: title.to_owned(), bars: groups.into_iter().map(bar).collect() }
}
