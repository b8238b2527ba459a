//! What one report hands to the next: its snapshot and its notes.

use std::io::Cursor;
use std::path::Path;

use calamine::{Data, DataType as _, Range, Reader as _};
use chrono::NaiveDate;
use permanence_core::Code;
use permanence_drift::weekly::notes::Note;
use permanence_drift::weekly::snapshot::{Matter, Snapshot, Topic};
use permanence_pages::{Cell, Sheet, overview_data};
use serde::{Deserialize, Serialize};

use super::Report;
use super::notes::{self, Written};
use super::sheets::{ABOUT, AS_OF, NAMED};
use crate::cli::{Failure, hints};

/// The sheet with the snapshot. People sort, filter and cut the others.
const SNAPSHOT: &str = "For next week";
const HEAD: [&str; 5] = ["Reference", "Topic", "Matter", "Is accepted", "Has a permanent home"];
const YES: &str = "Yes";
/// The topics of [`NAMED`], and their headings on a page of version 1.0.
const TOPICS: [(Topic, &str); 3] = [
    (Topic::Duty, "Overdue duties"),
    (Topic::Wait, "Waiting longest"),
    (Topic::Question, "Questions about the record"),
];

pub(super) struct Earlier {
    pub snapshot: Snapshot,
    pub notes: Vec<Written>,
}

/// What a page has in its head.
#[derive(Serialize, Deserialize)]
struct PageData {
    on: NaiveDate,
    /// The children who are named. Version 1.0 wrote nothing else.
    references: Vec<String>,
    snapshot: Option<Snapshot>,
    #[serde(default)]
    notes: Vec<Note>,
}

pub(super) fn data(report: &Report) -> serde_json::Result<String> {
    let snapshot = report.lists.snapshot();
    let named =
        snapshot.children.iter().filter(|(_, it)| it.matters.iter().any(|it| !it.is_accepted));
    let references = named.map(|(reference, _)| reference.clone()).collect();
    serde_json::to_string(&PageData {
        on: snapshot.on,
        references,
        snapshot: Some(snapshot),
        notes: report.notes.clone(),
    })
}

pub(super) fn sheet(snapshot: &Snapshot) -> Sheet {
    let answer = |is: bool| if is { YES } else { "No" };
    let rows = snapshot.children.iter().flat_map(|(reference, child)| {
        child.matters.iter().map(|it| {
            let name = it.name.as_ref().map_or("", Code::as_str);
            [
                reference.as_str(),
                it.topic.into(),
                name,
                answer(it.is_accepted),
                answer(child.has_home),
            ]
            .map(Cell::from)
            .to_vec()
        })
    });
    Sheet { name: SNAPSHOT, head: HEAD.to_vec(), rows: rows.collect() }
}

pub(super) fn read(path: &Path) -> Result<Earlier, Failure> {
    let bytes = std::fs::read(path).map_err(|cause| {
        let why = hints::if_missing(&cause, "leave out --since for a first report");
        format!("--since: {} cannot be read: {why}", path.display())
    })?;
    let earlier = of_page(&bytes).or_else(|| of_workbook(&bytes));
    Ok(earlier.ok_or("--since: the file is not a report as .html or .xlsx that has the children who wait longest")?)
}

/// Refuses to replace a workbook with notes that this report does not read.
pub(super) fn keep_notes(out: &Path, earlier: Option<&Earlier>) -> Result<(), Failure> {
    let is_read = |Written { note, .. }: &Written| {
        earlier
            .iter()
            .flat_map(|it| &it.notes)
            .any(|it| (&it.note.reference, &it.note.text) == (&note.reference, &note.text))
    };
    match read(out) {
        Ok(old) if !old.notes.iter().all(is_read) => Err(format!(
            "--out: {} has notes that would be lost; give it as --since, choose another name, or delete it",
            out.display()
        )
        .into()),
        _ => Ok(()),
    }
}

fn of_page(bytes: &[u8]) -> Option<Earlier> {
    let page = std::str::from_utf8(bytes).ok()?;
    let data: PageData = serde_json::from_str(&overview_data(page)?).ok()?;
    let snapshot = data.snapshot.unwrap_or_else(|| {
        let named = TOPICS.into_iter().flat_map(|(topic, heading)| {
            let section = page.split("<h2>").find(|it| it.starts_with(heading)).unwrap_or_default();
            let own = data
                .references
                .iter()
                .filter(move |it| section.contains(&format!("<strong>{it}</strong>")));
            own.map(move |it| (it.clone(), topic))
        });
        without_matters(data.on, named)
    });
    Some(Earlier { snapshot, notes: data.notes.into_iter().map(Written::carried).collect() })
}

fn of_workbook(bytes: &[u8]) -> Option<Earlier> {
    let sheets = calamine::Xlsx::new(Cursor::new(bytes)).ok()?.worksheets();
    let sheet = |name: &str| sheets.iter().find(|(own, _)| own == name).map(|(_, it)| it);
    let as_of = sheet(ABOUT)?.rows().find(|row| row.first().is_some_and(|name| name == AS_OF))?;
    let on = as_of.get(1)?.as_date()?;
    let snapshot = if let Some(sheet) = sheet(SNAPSHOT) {
        of_sheet(on, sheet)?
    } else {
        let mut named = Vec::new();
        for (name, (topic, _)) in NAMED.into_iter().zip(TOPICS) {
            named.extend(
                sheet(name)?
                    .rows()
                    .skip(1)
                    .filter_map(|row| Some((row.first()?.as_string()?, topic))),
            );
        }
        without_matters(on, named.into_iter())
    };
    Some(Earlier {
        snapshot,
        notes: sheets.iter().flat_map(|(name, sheet)| notes::read(name, sheet, on)).collect(),
    })
}

fn of_sheet(on: NaiveDate, sheet: &Range<Data>) -> Option<Snapshot> {
    let mut snapshot = Snapshot { on, children: [].into() };
    for row in sheet.rows().skip(1).filter(|row| !row.iter().all(Data::is_empty)) {
        let [reference, topic, name, is_accepted, has_home, ..] = row else { return None };
        let child = snapshot.children.entry(reference.as_string()?).or_default();
        child.has_home = has_home == YES;
        let (topic, name) = (topic.get_string()?.parse().ok()?, Code::new(name.get_string()?).ok());
        child.matters.push(Matter { topic, name, is_accepted: is_accepted == YES });
    }
    Some(snapshot)
}

fn without_matters(on: NaiveDate, named: impl Iterator<Item = (String, Topic)>) -> Snapshot {
    let mut snapshot = Snapshot { on, children: [].into() };
    for (reference, topic) in named {
        snapshot.children.entry(reference).or_default().matters.push(Matter {
            topic,
            name: None,
            is_accepted: false,
        });
    }
    snapshot
}
