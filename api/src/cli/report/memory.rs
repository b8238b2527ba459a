//! The sheet in which a workbook stores data for next week's report: the values that this report wrote into the cells for
//! typing, and the snapshot that it was compared with. Each row is one JSON value.

use calamine::{Data, Range};
use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_drift::weekly::notes::Delay;
use permanence_drift::weekly::snapshot::{Snapshot, SnapshotChild};
use permanence_pages::{Cell, Sheet};
use serde::{Deserialize, Serialize};

use super::typed::strays::OwnTexts;
use super::typed::{DroppedValue, Key, TypedValues, Value};

pub(super) const MEMORY: &str = "Remembered";
pub(super) const MEMORY_HEAD: &str = "Do not edit: --since reads it";

/// The number of digests that fit a cell with room to spare.
const DIGESTS: usize = 500;

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Line {
    Typed(Key, Value),
    Dropped(DroppedValue),
    Read(NaiveDate, Vec<String>),
    Overtaken(Delay),
    /// The report that this one was compared with, without its children, and whether it has all of them.
    Before(Snapshot, bool),
    ChildBefore(String, Box<SnapshotChild>),
    OwnTexts(Vec<String>),
}

/// Builds the sheet. `others` are all other sheets of the workbook.
pub(super) fn sheet(
    typed: &TypedValues,
    before: Option<&Snapshot>,
    others: &[Sheet],
) -> serde_json::Result<Sheet> {
    let mut lines = Vec::new();
    lines.extend(typed.values.clone().into_iter().map(|(key, value)| Line::Typed(key, value)));
    lines.extend(typed.dropped.iter().cloned().map(Line::Dropped));
    lines.extend(typed.overtaken.iter().cloned().map(Line::Overtaken));
    for (on, digests) in &typed.read {
        let digests = digests.iter().cloned().collect_vec();
        lines.extend(digests.chunks(DIGESTS).map(|some| Line::Read(*on, some.to_vec())));
    }
    if let Some(mut before) = before.cloned() {
        let (children, has_all) = (std::mem::take(&mut before.children), before.has_all);
        lines.push(Line::Before(before, has_all));
        lines
            .extend(children.into_iter().map(|(child, it)| Line::ChildBefore(child, Box::new(it))));
    }
    let own = Vec::from_iter(OwnTexts::of(others).0);
    lines.extend(own.chunks(DIGESTS).map(|some| Line::OwnTexts(some.to_vec())));
    let rows = lines.iter().map(|it| Ok(vec![Cell::Text(serde_json::to_string(it)?)]));
    Ok(Sheet {
        name: MEMORY,
        head: vec![MEMORY_HEAD],
        rows: rows.collect::<serde_json::Result<_>>()?,
    })
}

/// Reads the sheet; `None` if someone has changed a row.
pub(super) fn read(sheet: &Range<Data>) -> Option<(TypedValues, Option<Snapshot>, OwnTexts)> {
    let mut own = OwnTexts::default();
    let (mut typed, mut before, mut children) = (TypedValues::default(), None, Vec::new());
    for cell in sheet.rows().skip(1).filter_map(<[Data]>::first).filter(|it| **it != Data::Empty) {
        match serde_json::from_str(&cell.to_string()).ok()? {
            Line::Typed(key, value) => _ = typed.values.insert(key, value),
            Line::Dropped(it) => _ = typed.dropped.insert(it),
            Line::Read(on, digests) => typed.read.entry(on).or_default().extend(digests),
            Line::Overtaken(it) => typed.overtaken.push(it),
            Line::Before(it, has_all) => before = Some(Snapshot { has_all, ..it }),
            Line::ChildBefore(child, it) => children.push((child, *it)),
            Line::OwnTexts(digests) => own.0.extend(digests),
        }
    }
    Some((typed, before.map(|it| Snapshot { children: children.into_iter().collect(), ..it }), own))
}
