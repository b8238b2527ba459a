//! What one report hands to the next: its snapshot and its notes.

use std::io::Cursor;
use std::path::{Path, PathBuf};

use calamine::{Data, DataType as _, Range, Reader as _};
use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::weekly::Circumstances;
use permanence_drift::weekly::notes::Note;
use permanence_drift::weekly::snapshot::{FIGURES, Matter, Snapshot, Topic};
use permanence_pages::{Cell, Sheet, overview_data};
use serde::{Deserialize, Serialize};

use super::Report;
use super::notes::{self, Written};
use super::sheets::{ABOUT, AS_OF, DATA_UP_TO, NAMED};
use crate::cli::{Failure, hints};

/// The sheet with the snapshot. People sort, filter and cut the others.
const SNAPSHOT: &str = "For next week";
/// Versions before 1.2 wrote the first five columns.
const HEAD: [&str; 12] = [
    "Reference",
    "Topic",
    "Matter",
    "Is accepted",
    "Has a permanent home",
    "Was in care",
    "Moved on",
    "Status",
    "Option",
    "Match",
    "Lasting home since",
    "Lasting home",
];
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
    pub files: Vec<PathBuf>,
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
    let mut snapshot = report.lists.snapshot();
    // A page is passed on, and must not hide data about children whom it does not name.
    snapshot.children.retain(|_, it| !it.matters.is_empty());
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
    let code = |it: Option<&Code>| Cell::from(it.map_or("", Code::as_str));
    let mut rows = Vec::new();
    for (reference, child) in &snapshot.children {
        let then = child.circumstances.clone().unwrap_or_default();
        let (home_since, home) = then.lasting_home.unzip();
        let matters = child.matters.iter().map(Some).pad_using(1, |_| None);
        rows.extend(matters.map(|matter| {
            vec![
                reference.as_str().into(),
                matter.map_or("", |it| it.topic.into()).into(),
                code(matter.and_then(|it| it.name.as_ref())),
                matter.map_or("", |it| answer(it.is_accepted)).into(),
                answer(child.has_home).into(),
                answer(child.circumstances.is_some()).into(),
                then.placed_on.into(),
                code(then.legal_status.as_ref()),
                code(then.plan.as_ref()),
                then.matched_on.into(),
                home_since.into(),
                code(home.as_ref()),
            ]
        }));
    }
    Sheet { name: SNAPSHOT, head: HEAD.to_vec(), rows }
}

/// The newest of some reports, with the notes of all. A folder stands for its workbooks.
pub(super) fn read_all(paths: &[PathBuf]) -> Result<Option<Earlier>, Failure> {
    let mut files = Vec::new();
    for path in paths {
        files.extend(if path.is_dir() { workbooks(path)? } else { vec![path.clone()] });
    }
    let mut all: Vec<Earlier> = files.iter().map(|it| read(it)).try_collect()?;
    let mut notes = Vec::new();
    for (file, earlier) in files.iter().zip(&mut all) {
        let file = (files.len() > 1).then_some(file.as_path());
        notes.extend(earlier.notes.drain(..).map(|it| it.in_file(file)));
    }
    let newest = all.into_iter().max_by_key(|it| it.snapshot.on);
    Ok(newest.map(|it| Earlier { notes, files, ..it }))
}

fn workbooks(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    let unreadable = |cause| format!("--since: {} cannot be read: {cause}", folder.display());
    let entries = std::fs::read_dir(folder).map_err(unreadable)?;
    let mut files: Vec<PathBuf> =
        entries.map_ok(|it| it.path()).try_collect().map_err(unreadable)?;
    files.retain(|it| {
        // Excel keeps such a file beside an open workbook.
        let is_lock = it.file_name().is_some_and(|it| it.as_encoded_bytes().starts_with(b"~$"));
        it.extension().is_some_and(|it| it.eq_ignore_ascii_case("xlsx")) && !is_lock
    });
    files.sort();
    if files.is_empty() {
        return Err(format!("--since: {} has no .xlsx file", folder.display()).into());
    }
    Ok(files)
}

fn read(path: &Path) -> Result<Earlier, Failure> {
    let bytes = std::fs::read(path).map_err(|cause| {
        let why = hints::if_missing(&cause, "leave out --since for a first report");
        format!("--since: {} cannot be read: {why}", path.display())
    })?;
    let earlier = of_page(&bytes).or_else(|| of_workbook(&bytes));
    Ok(earlier.ok_or_else(|| format!("--since: the file is not a report as .html or .xlsx that has the children who wait longest: {}", path.display()))?)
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
    Some(Earlier {
        snapshot,
        notes: data.notes.into_iter().map(Written::carried).collect(),
        files: Vec::new(),
    })
}

fn of_workbook(bytes: &[u8]) -> Option<Earlier> {
    let sheets = calamine::Xlsx::new(Cursor::new(bytes)).ok()?.worksheets();
    let sheet = |name: &str| sheets.iter().find(|(own, _)| own == name).map(|(_, it)| it);
    let about = |name: &str| {
        sheet(ABOUT)?.rows().rfind(|row| row.first().is_some_and(|it| it == name))?.get(1)
    };
    let (on, known_to) = (about(AS_OF)?.as_date()?, about(DATA_UP_TO).and_then(notes::day));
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
    let figure = |name: &str| usize::try_from(about(name)?.as_i64()?).ok();
    let figures: Option<Vec<usize>> = FIGURES.into_iter().map(figure).collect();
    Some(Earlier {
        snapshot: Snapshot {
            figures: figures.and_then(|it| it.try_into().ok()),
            known_to,
            ..snapshot
        },
        files: Vec::new(),
        notes: sheets.iter().flat_map(|(name, sheet)| notes::read(name, sheet, on)).collect(),
    })
}

fn of_sheet(on: NaiveDate, sheet: &Range<Data>) -> Option<Snapshot> {
    let mut snapshot = Snapshot::empty(on);
    for row in sheet.rows().skip(1).filter(|row| !row.iter().all(Data::is_empty)) {
        let [reference, topic, name, is_accepted, has_home, rest @ ..] = row else { return None };
        let child = snapshot.children.entry(reference.as_string()?).or_default();
        child.has_home = has_home == YES;
        child.circumstances = circumstances(rest);
        snapshot.has_all |= !rest.is_empty();
        if topic.to_string().is_empty() {
            continue;
        }
        let (topic, name) = (topic.get_string()?.parse().ok()?, Code::new(name.get_string()?).ok());
        child.matters.push(Matter { topic, name, is_accepted: is_accepted == YES });
    }
    Some(snapshot)
}

fn circumstances(cells: &[Data]) -> Option<Circumstances> {
    let code = |at: usize| Code::new(cells.get(at)?.get_string()?).ok();
    let day = |at: usize| notes::day(cells.get(at)?);
    let mut then = Circumstances::default();
    (then.placed_on, then.legal_status, then.plan) = (day(1), code(2), code(3));
    (then.matched_on, then.lasting_home) = (day(4), day(5).zip(code(6)));
    (cells.first()? == YES).then_some(then)
}

fn without_matters(on: NaiveDate, named: impl Iterator<Item = (String, Topic)>) -> Snapshot {
    let mut snapshot = Snapshot::empty(on);
    for (reference, topic) in named {
        snapshot.children.entry(reference).or_default().matters.push(Matter {
            topic,
            name: None,
            is_accepted: false,
        });
    }
    snapshot
}
