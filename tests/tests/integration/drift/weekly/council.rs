//! The files of a small council on any day, and an analyst who reports on them.

use std::collections::BTreeMap;
use std::process::Command;

use calamine::{Data, DataType as _, Reader as _, Xlsx};
use permanence_api::auth::Role;
use permanence_pages::{Cell, Sheet};
use serde_json::json;
use tempfile::TempDir;

use crate::support::{Callers, Day, library};

pub(super) fn rows(table: &str) -> impl Iterator<Item = Vec<&str>> {
    table.trim().lines().map(|line| line.split('|').map(str::trim).collect())
}

/// Three returns and list 8, drawn on a day of 2025-26. A row of `children` begins: reference | birth | plan | events.
///
/// An event is an episode (`2025-01-06 S C2 U6`), an end of care (`2025-02-03 E4A`) or a review (`2025-02-03`). A child
/// without a review had one on 2 February 2026.
pub(super) fn files(children: &str, drawn_on: &str) -> BTreeMap<String, String> {
    let mut files = BTreeMap::new();
    let mut add = |name: String, head: &str, row: String| {
        *files.entry(name).or_insert_with(|| format!("{head}\n")) += &format!("{row}\n");
    };
    for row in rows(children) {
        let events = row[3].split(", ").map(|it| it.split(' ').collect::<Vec<_>>());
        let (reviews, events): (Vec<_>, Vec<_>) =
            events.filter(|it| it[0] <= drawn_on).partition(|it| it.len() == 1);
        let ending = |next: Option<&Vec<&str>>| match next.map(Vec::as_slice) {
            Some([day, reason]) => format!("{day},{reason}"),
            Some([day, ..]) => format!("{day},X1"),
            _ => ",".to_owned(),
        };
        for year in 2023..2026 {
            let (first, last) = (format!("{year}-04-01"), format!("{}-03-31", year + 1));
            let drawn = if year == 2025 { format!(" {drawn_on}") } else { String::new() };
            for (at, episode) in events.iter().enumerate().filter(|(_, it)| it.len() == 4) {
                let next = events.get(at + 1);
                if episode[0] <= &*last && next.is_none_or(|it| it[0] >= &*first) {
                    let end = ending(next.filter(|it| it[0] <= &*last));
                    let name = format!("{year}-{}{drawn}/episodes.csv", year - 1999);
                    let head = "CHILD,DECOM,RNE,LS,PLACE,DEC,REC,CIN,PLACE_PROVIDER";
                    add(name, head, format!("{},{},{end},N1,PR1", row[0], episode.join(",")));
                }
            }
        }
        let time = &events[events.iter().rposition(|it| it[1] == "S").unwrap()..];
        let last = time.iter().rfind(|it| it.len() == 4).unwrap();
        let ordered = time.iter().find(|it| it[2] == last[2]).unwrap()[0];
        let placed = time.iter().rfind(|it| ["S", "P"].contains(&it[1])).unwrap()[0];
        let (reviewed, end) = (
            reviews.last().map_or("2026-02-02", |it| it[0]),
            ending(time.last().filter(|it| it.len() == 2)),
        );
        let head = "Child Unique ID,Date of Birth,What is the permanence plan for this child?,\
            Date Started to be Looked After,Start date of current legal status,Child's Legal Status,\
            Start Date of Most Recent Placement,Placement Type,Date of Latest Statutory Review,\
            Date Ceased to be Looked After,Reason Ceased to be Looked After";
        let plan = format!("\"{}\"", row[2].replace('"', "\"\""));
        let row =
            [row[0], row[1], &plan, time[0][0], ordered, last[2], placed, last[3], reviewed, &end];
        add(format!("List 8 {drawn_on}.csv"), head, row.join(","));
    }
    files
}

pub(super) async fn import(day: &Day, children: &str, drawn_on: &str) {
    let files = files(children, drawn_on)
        .into_iter()
        .map(|(name, content)| json!({ "name": name, "content": content }));
    day.by(Role::IntegrationClient).import_files(files.collect::<Vec<_>>()).await;
}

/// A folder whose folder `in` has the files of 27 February 2026.
pub(super) fn folder_of(children: &str) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    export(&folder, children, "2026-02-27");
    folder
}

pub(super) fn export(folder: &TempDir, children: &str, drawn_on: &str) {
    std::fs::remove_dir_all(folder.path().join("in")).ok();
    files(children, drawn_on).iter().for_each(|(name, content)| add(folder, name, content));
}

pub(super) fn add(folder: &TempDir, name: &str, content: &str) {
    let path = folder.path().join("in").join(name);
    std::fs::create_dir_all(path.parent().unwrap()).unwrap();
    std::fs::write(path, content).unwrap();
}

/// What the command printed.
pub(super) fn report(folder: &TempDir, arguments: &str) -> String {
    let mut command = Command::new(library("permanence"));
    command.args(["report", "in"]).args(arguments.split(' '));
    let ended =
        command.current_dir(folder).env_clear().env("TMPDIR", folder.path()).output().unwrap();
    String::from_utf8([ended.stderr, ended.stdout].concat()).unwrap()
}

/// The page `week.html`, without its head.
pub(super) fn html(folder: &TempDir) -> String {
    std::fs::read_to_string(folder.path().join("week.html"))
        .unwrap()
        .split_once("<main>")
        .unwrap()
        .1
        .to_owned()
}

/// The workbook `week.xlsx`.
pub(super) struct Workbook(pub Vec<Sheet>);

impl Workbook {
    pub fn open(folder: &TempDir) -> Self {
        Self::of(std::fs::read(folder.path().join("week.xlsx")).unwrap())
    }

    pub fn of(bytes: Vec<u8>) -> Self {
        let mut book = Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
        let cell = |it: &Data| {
            if it.is_datetime() { it.as_date().into() } else { Cell::from(&*it.to_string()) }
        };
        let sheets = book.worksheets().into_iter().map(|(name, range)| Sheet {
            name: name.leak(),
            head: range.headers().unwrap().into_iter().map(|it| &*it.leak()).collect(),
            rows: range.rows().skip(1).map(|row| row.iter().map(cell).collect()).collect(),
        });
        Self(sheets.collect())
    }

    pub fn save(&self, folder: &TempDir) {
        std::fs::write(
            folder.path().join("week.xlsx"),
            permanence_pages::workbook(&self.0).unwrap(),
        )
        .unwrap();
    }

    /// Each row of a sheet as its texts under these headings.
    pub fn lines(&self, sheet: &str, headings: &[&str]) -> Vec<String> {
        let sheet = self.0.iter().find(|it| it.name == sheet).unwrap();
        let text = |row: &[Cell], heading| match &row
            [sheet.head.iter().position(|it| it == heading).unwrap()]
        {
            Cell::Text(text) => text.clone(),
            Cell::Day(day) => day.to_string(),
            _ => "-".to_owned(),
        };
        sheet
            .rows
            .iter()
            .map(|row| headings.iter().map(|it| text(row, it)).collect::<Vec<_>>().join(" | "))
            .collect()
    }

    pub fn note(&mut self, sheet: &str, child: &str, note: &str, until: &str) {
        self.set(sheet, child, "Note", note);
        self.set(sheet, child, "Accepted until", until);
    }

    /// Types into the child's first row. A day with the year first becomes a date.
    pub fn set(&mut self, sheet: &str, child: &str, column: &str, text: &str) {
        let sheet = self.0.iter_mut().find(|it| it.name == sheet).unwrap();
        let at = sheet.head.iter().position(|it| *it == column).unwrap();
        let row = sheet.rows.iter_mut().find(|row| row[0] == child.into()).unwrap();
        row[at] = text.parse().map_or(text.into(), Cell::Day);
    }
}
