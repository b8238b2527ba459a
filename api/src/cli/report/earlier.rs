//! Reads the earlier reports that `--since` names. It also writes the data that an HTML report embeds for the next report.

use std::collections::{BTreeSet, HashMap};
use std::io::Cursor;
use std::path::{Path, PathBuf};

use calamine::{DataType as _, Reader as _};
use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_drift::weekly::notes::Delay;
use permanence_drift::weekly::snapshot::{FIGURES, Matter, Snapshot, Topic};
use permanence_pages::overview_data;
use permanence_returns::reference_key;
use serde::{Deserialize, Serialize};

use super::Report;
use super::memory::{self, MEMORY};
use super::sheets::{ABOUT, AS_OF, DATA_UP_TO, NAMED};
use super::snapshot::{SNAPSHOT, add_last_rows, of_sheet};
use super::typed::merge::{Copy, merge};
use super::typed::strays::OwnTexts;
use super::typed::{Field, Key, TypedValues, Value, cells};
use crate::cli::{Failure, hints};

/// The topics of [`NAMED`], and their headings on a page of version 1.0.
const TOPICS: [(Topic, &str); 3] = [
    (Topic::Duty, "Overdue duties"),
    (Topic::Wait, "Waiting longest"),
    (Topic::Question, "Questions about the record"),
];

const OTHER_SPREADSHEETS: [&str; 5] = ["ods", "xls", "xlsb", "xlsm", "numbers"];

/// Stands for the reason of a delay on a page without names.
const WITHHELD: &str = "The reason is in an earlier workbook.";

/// The earlier reports of `--since`.
pub(super) struct EarlierReports {
    /// The snapshot of the newest report.
    pub snapshot: Snapshot,
    /// The snapshot of the report with which the newest was compared.
    pub before: Option<Snapshot>,
    pub copies: Vec<Copy>,
    pub files: Vec<PathBuf>,
    /// The folders and other spreadsheets that lie among the workbooks.
    pub unread: Vec<PathBuf>,
    /// The number of typed values that the newest report lacks, because it is an HTML page.
    pub withheld: usize,
}

/// The data in the head of an HTML report. People pass the page on, so this has nothing that the page would not print.
#[derive(Serialize, Deserialize)]
struct PageData {
    on: NaiveDate,
    /// The children who are named. Version 1.0 wrote nothing else.
    references: Vec<String>,
    snapshot: Option<Snapshot>,
    /// The notes and delays of versions 1.1 and 1.2.
    #[serde(default, skip_serializing)]
    notes: Vec<Delay>,
    #[serde(default)]
    before: Option<Snapshot>,
    #[serde(default)]
    typed: Vec<(Key, Value)>,
    #[serde(default)]
    withheld: usize,
}

pub(super) fn data(report: &Report) -> serde_json::Result<String> {
    let of_named = |mut snapshot: Snapshot| {
        snapshot.children.retain(|_, it| !it.matters.is_empty());
        snapshot
    };
    let snapshot = of_named(report.lists.snapshot());
    let named =
        snapshot.children.iter().filter(|(_, it)| it.matters.iter().any(|it| !it.is_accepted));
    let shown = |(key, value): (&Key, &Value)| {
        let is_named = snapshot.children.contains_key(&key.0);
        let text = match key.1 {
            Field::Until(_) => &value.text,
            Field::Reason(_) if report.names.is_none() || !is_named => WITHHELD,
            Field::By if is_named => &value.text,
            Field::Note | Field::Who | Field::Reason(_) if is_named && report.names.is_some() => {
                &value.text
            }
            _ => return None,
        };
        Some((key.clone(), Value { text: text.to_owned(), ..value.clone() }))
    };
    let typed: Vec<(Key, Value)> = report.typed.values.iter().filter_map(shown).collect();
    let whole = typed.iter().filter(|it| it.1.text != WITHHELD).count();
    serde_json::to_string(&PageData {
        on: snapshot.on,
        references: named.map(|(reference, _)| reference.clone()).collect(),
        notes: Vec::new(),
        before: report.earlier.clone().map(of_named),
        withheld: report.typed.values.len() - whole,
        typed,
        snapshot: Some(snapshot),
    })
}

/// Reads the newest of these reports, and what was typed into any of them. A folder stands for its workbooks.
pub(super) fn read_all(paths: &[PathBuf]) -> Result<Option<EarlierReports>, Failure> {
    let (mut files, mut unread) = (Vec::new(), Vec::new());
    for path in paths {
        let (own, others) =
            if path.is_dir() { workbooks(path)? } else { (vec![path.clone()], Vec::new()) };
        files.extend(own);
        unread.extend(others);
    }
    unread.retain(|it| !paths.contains(it));
    let mut all: Vec<EarlierReports> = files.iter().map(|it| read(it)).try_collect()?;
    let newest = all.iter().position_max_by_key(|it| it.copies.first().map(Copy::age));
    let mut copies = Vec::new();
    for (file, earlier) in files.iter().zip(&mut all) {
        let name = if files.len() > 1 { format!("{}, ", file.display()) } else { String::new() };
        copies.extend(earlier.copies.drain(..).map(|it| Copy { name: name.clone(), ..it }));
    }
    let newest = newest.and_then(|at| all.into_iter().nth(at));
    Ok(newest.map(|it| EarlierReports { copies, files, unread, ..it }))
}

impl EarlierReports {
    /// Spells each reference as this week's files do.
    pub(super) fn rename(&mut self, current: &impl Fn(&str) -> String) {
        for snapshot in self.before.iter_mut().chain([&mut self.snapshot]) {
            add_last_rows(snapshot);
            let children = std::mem::take(&mut snapshot.children).into_iter();
            snapshot.children = children.map(|(child, it)| (current(&child), it)).collect();
        }
        for copy in &mut self.copies {
            copy.written.rename(current);
            copy.rows.iter_mut().for_each(|it| it.reference = current(&it.reference));
        }
    }

    /// The snapshot to compare with. A second report on one day compares with the same snapshot as the first.
    pub(super) fn compared(&self, as_of: NaiveDate) -> &Snapshot {
        self.before.as_ref().filter(|_| self.snapshot.on == as_of).unwrap_or(&self.snapshot)
    }
}

/// The workbooks of a folder, and what else in it may have notes.
fn workbooks(folder: &Path) -> Result<(Vec<PathBuf>, Vec<PathBuf>), Failure> {
    let unreadable = |cause| format!("--since: {} cannot be read: {cause}", folder.display());
    let entries = std::fs::read_dir(folder).map_err(unreadable)?;
    let mut files: Vec<PathBuf> =
        entries.map_ok(|it| it.path()).try_collect().map_err(unreadable)?;
    // Excel keeps such a file beside an open workbook.
    files.retain(|it| it.file_name().is_none_or(|it| !it.as_encoded_bytes().starts_with(b"~$")));
    files.sort();
    let ends =
        |file: &Path, end: &str| file.extension().is_some_and(|it| it.eq_ignore_ascii_case(end));
    let (files, mut others): (Vec<_>, Vec<_>) = files.into_iter().partition(|it| ends(it, "xlsx"));
    others.retain(|it| it.is_dir() || OTHER_SPREADSHEETS.iter().any(|end| ends(it, end)));
    if files.is_empty() {
        return Err(format!("--since: {} has no .xlsx file", folder.display()).into());
    }
    Ok((files, others))
}

fn read(path: &Path) -> Result<EarlierReports, Failure> {
    let bytes = std::fs::read(path).map_err(|cause| {
        let why = hints::if_missing(&cause, "leave out --since for a first report");
        format!("--since: {} cannot be read: {why}", path.display())
    })?;
    let earlier = of_page(&bytes).or_else(|| of_workbook(&bytes));
    Ok(earlier.ok_or_else(|| format!("--since: the file is not a report as .html or .xlsx that has the children who wait longest, or someone has deleted a sheet or edited one that is only for the next report: {}", path.display()))?)
}

/// Refuses to replace a workbook with typed values that this report does not read.
pub(super) fn keep_notes(out: &Path, earlier: Option<&EarlierReports>) -> Result<(), Failure> {
    // An earlier run on these same copies has joined their notes into new lines. Those lines count as read too.
    let merged = earlier.map(|it| merge(&it.copies, it.snapshot.on)).unwrap_or_default();
    let joined = merged.values.iter().flat_map(|((child, _), value)| {
        value.text.lines().map(|line| (reference_key(child), line))
    });
    let mut read_lines: HashMap<String, BTreeSet<&str>> = HashMap::new();
    for (child, line) in
        earlier.iter().flat_map(|it| &it.copies).flat_map(Copy::lines).chain(joined)
    {
        read_lines.entry(child).or_default().insert(line);
    }
    // The report adds to the reason of a delay that has ended early.
    let is_read = |(child, line): (String, &str)| {
        let is_it = |it: &&str| {
            line.strip_prefix(*it)
                .is_some_and(|rest| rest.is_empty() || rest.ends_with("accepted.)"))
        };
        read_lines.get(&child).is_some_and(|all| all.iter().any(is_it))
    };
    match read(out) {
        Ok(old) if !old.copies.iter().flat_map(Copy::lines).all(is_read) => Err(format!(
            "--out: {} has notes that would be lost; give it as --since, choose another name, or delete it",
            out.display()
        )
        .into()),
        _ => Ok(()),
    }
}

fn of_page(bytes: &[u8]) -> Option<EarlierReports> {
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
    let mut written =
        TypedValues { values: data.typed.into_iter().collect(), ..TypedValues::default() };
    data.notes.iter().for_each(|it| written.add_delay(it));
    let copy = Copy {
        on: data.on,
        name: String::new(),
        written,
        rows: Vec::new(),
        strays: Vec::new(),
        is_workbook: false,
    };
    Some(EarlierReports {
        snapshot,
        before: data.before,
        copies: vec![copy],
        files: Vec::new(),
        unread: Vec::new(),
        withheld: data.withheld,
    })
}

fn of_workbook(bytes: &[u8]) -> Option<EarlierReports> {
    let sheets = calamine::Xlsx::new(Cursor::new(bytes)).ok()?.worksheets();
    let sheet = |name: &str| sheets.iter().find(|(own, _)| own == name).map(|(_, it)| it);
    let about = |name: &str| {
        sheet(ABOUT)?.rows().rfind(|row| row.first().is_some_and(|it| it == name))?.get(1)
    };
    let (on, known_to) = (about(AS_OF)?.as_date()?, about(DATA_UP_TO).and_then(cells::day));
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
    let figures = figures.and_then(|it| it.try_into().ok());
    let (mut written, before, own) = match sheet(MEMORY) {
        Some(sheet) => memory::read(sheet)?,
        None => (TypedValues::default(), None, OwnTexts::default()),
    };
    let (mut rows, mut strays) = (Vec::new(), Vec::new());
    for (name, sheet) in &sheets {
        let read = cells::rows(name, sheet, &snapshot);
        strays.extend(own.strays(name, sheet, &read));
        rows.extend(read);
    }
    if sheet(MEMORY).is_none() {
        rows.iter().filter_map(cells::Row::earlier_delay).for_each(|it| written.add_delay(&it));
    }
    Some(EarlierReports {
        snapshot: Snapshot { figures, known_to, ..snapshot },
        before,
        copies: vec![Copy { on, name: String::new(), written, rows, strays, is_workbook: true }],
        files: Vec::new(),
        unread: Vec::new(),
        withheld: 0,
    })
}

fn without_matters(on: NaiveDate, named: impl Iterator<Item = (String, Topic)>) -> Snapshot {
    let mut snapshot = Snapshot::empty(on);
    for (reference, topic) in named {
        snapshot.children.entry(reference).or_default().matters.push(Matter {
            topic,
            name: None,
            is_accepted: false,
            is_of_law: None,
        });
    }
    snapshot
}
