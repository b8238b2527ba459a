//! `permanence report`, run as an analyst would: no configuration and no server.

use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};

use calamine::{Data, DataType as _, Reader as _, Xlsx, open_workbook};
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

use super::{CHILDREN, list_8};
use crate::support::library;

const LIST: &str = "List 8 2026-02-27.csv";

/// A folder with a list, of which one row cannot be read.
fn folder() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let faulty = ["", "01/02/2016", "15/12/2025", "", "", "north", "sw-2"];
    std::fs::write(folder.path().join(LIST), list_8(&[&CHILDREN[..], &[faulty]].concat())).unwrap();
    folder
}

fn command(folder: &TempDir, [path, council, as_of, out]: [&str; 4]) -> Command {
    let mut command = Command::new(library("permanence"));
    command.args(["report", path, "--council", council, "--as-of", as_of, "--out", out]);
    command.current_dir(folder).env_clear().env("TMPDIR", folder.path());
    command
}

/// Returns what the command printed.
fn report(folder: &TempDir, out: &str) -> String {
    let ended = command(folder, [".", "bradford", "2026-03-02", out]).output().unwrap();
    let printed = String::from_utf8([ended.stderr, ended.stdout].concat()).unwrap();
    assert!(ended.status.success(), "{printed}");
    assert_eq!(names(folder), [LIST, out], "nothing else is left behind");
    printed
}

fn names(folder: &TempDir) -> Vec<String> {
    let entries = std::fs::read_dir(folder).unwrap();
    let mut names: Vec<_> =
        entries.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

#[test]
fn the_workbook_has_each_list_with_real_dates_and_text_as_text() {
    let folder = folder();
    report(&folder, "week.xlsx");
    // The second run finds the first report among its files.
    let printed = report(&folder, "week.xlsx");
    assert!(printed.contains("6 children: 3 overdue, 2 due soon"), "{printed}");
    let mut book: Xlsx<_> = open_workbook(folder.path().join("week.xlsx")).unwrap();
    let mut column = |sheet: &str, heading: &str| -> Vec<Data> {
        let range = book.worksheet_range(sheet).unwrap();
        let at = range.headers().unwrap().iter().position(|it| it == heading).unwrap();
        range.rows().skip(1).map(|row| row[at].clone()).collect()
    };
    assert_eq!(column("Action now", "Reference"), ["0071", "0072"]);
    assert_eq!(column("Action now", "Days overdue"), [20.0, 60.0]);
    assert_eq!(column("Questions", "Reference"), ["0073"]);
    assert_eq!(column("Questions", "Team"), ["=south"]);
    assert_eq!(column("Tracker", "Stage"), ["Settled"; 6]);
    let due = &column("Due soon", "Due on")[1];
    assert!(due.is_datetime() && due.as_date() == "2026-03-20".parse().ok(), "{due:?}");
    assert!(column("Missing data", "Fact").iter().any(|it| *it == "recordsKnownTo"));
    assert_eq!(column("Problems in the files", "Row"), [8.0]);
}

#[test]
fn the_table_and_the_page_have_the_children_who_need_action() {
    let read = |out: &str| {
        let folder = folder();
        assert!(report(&folder, out).contains("1 error"));
        std::fs::read_to_string(folder.path().join(out)).unwrap()
    };
    let table = read("week.csv");
    let first_columns = "\u{feff}reference,age,legalStatus,placement,team,socialWorker,reason,daysOverdue,\
        dueOn,nextStep,owner,basis,clauses,furtherReasons,certainty,dataUpTo,rank,";
    assert!(table.starts_with(first_columns), "{table}");
    let lines = table.trim_start_matches('\u{feff}').lines();
    let first: Vec<_> = lines.filter_map(|line| line.split(',').next()).collect();
    assert_eq!(first, ["reference", "0073", "0071", "0072"]);
    let page = read("week.html");
    for text in [
        "from data up to 27 February 2026",
        "may be incomplete",
        "By team",
        "0071",
        "2 weeks overdue",
    ] {
        assert!(page.contains(text), "{text}: {page}");
    }
    assert!(!page.contains("0076"));
}

#[test]
fn a_mistake_is_named_and_nothing_is_written() {
    let folder = folder();
    std::fs::write(folder.path().join("notes.txt"), "Ask about the rota.").unwrap();
    for (arguments, status, cause) in [
        ([".", "bradford", "2026-03-02", "week.pdf"], 2, "must end in .xlsx, .html or .csv"),
        ([".", "bradford", "02-03-26", "week.csv"], 2, "the year first"),
        ([".", "bradford", "2026-03-02", "lost/week.csv"], 1, "lost/week.csv cannot be written"),
        ([".", "anytown", "2026-03-02", "week.csv"], 1, "choose one of: bradford, derby"),
        (["lost", "bradford", "2026-03-02", "week.csv"], 1, "lost cannot be read"),
        (["notes.txt", "bradford", "2026-03-02", "week.csv"], 1, "no child in care"),
        ([".", "bradford", "2026-03-02", LIST], 1, "one of the files to read"),
    ] {
        let ended = command(&folder, arguments).output().unwrap();
        let printed = String::from_utf8(ended.stderr).unwrap();
        assert!(
            ended.status.code() == Some(status) && printed.contains(cause),
            "{arguments:?}: {printed}"
        );
        assert_eq!(names(&folder), [LIST, "notes.txt"]);
    }
}

#[test]
fn an_interrupted_report_leaves_no_data_behind() {
    let folder = folder();
    // The command waits for its standard input, so the signal arrives while the database exists.
    let mut command = command(&folder, ["/dev/stdin", "bradford", "2026-03-02", "week.csv"]);
    let mut running =
        command.arg(LIST).stdin(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(running.stderr.take().unwrap()).lines().map(Result::unwrap);
    assert_eq!(lines.next().unwrap(), "Reading 2 files ...");
    assert_eq!(names(&folder).len(), 2);
    kill_process(Pid::from_child(&running), Signal::INT).unwrap();
    assert_eq!(running.wait().unwrap().code(), Some(1));
    assert_eq!(lines.last().unwrap(), "permanence: interrupted; nothing was written");
    assert_eq!(names(&folder), [LIST]);
}
