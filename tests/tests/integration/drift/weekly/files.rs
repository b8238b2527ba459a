//! `permanence report` on files that are incomplete, doubled, of different ages, or have other headings.

use std::process::Command;

use serde_json::{Value, json};

use crate::support::library;

const LIST: &str = "Child Unique ID,Date Started to be Looked After,Date of Latest Statutory Review,\
    What is the permanence plan for this child?,Date Ceased to be Looked After,Reason Ceased to be Looked After";
const EPISODES: &str =
    "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,URN";
const REVIEWS: &str = "CHILD,REVIEW,REVIEW_CODE";
const THIS_YEAR: &str = "2026-27 2026-12-18";

type File = (String, Vec<u8>);

struct Report {
    printed: String,
    /// The reference and the due date of each child who needs action.
    overdue: Vec<String>,
}

/// Twelve children for whom nothing is overdue, each with the rows of `others`, and the rows of the child X1.
fn table(name: &str, heading: &str, others: &[&str], own: &[&str]) -> File {
    let others =
        (1..=12).flat_map(|child| others.iter().map(move |row| format!("K{child},{row}\n")));
    let rows: String = others.chain(own.iter().map(|row| format!("X1,{row}\n"))).collect();
    (name.to_owned(), format!("{heading}\n{rows}").into_bytes())
}

fn list(own: &[&str]) -> File {
    table("list 2026-12-18.csv", LIST, &["2024-01-08,2026-12-14,Adoption,,"], own)
}

fn year(folder: &str, others: &[&str], episodes: &[&str], reviews: &[&str]) -> Vec<File> {
    let reviews: Vec<String> = reviews.iter().map(|day| format!("{day},PN1")).collect();
    let reviews: Vec<&str> = reviews.iter().map(String::as_str).collect();
    vec![
        table(
            &format!("{folder}/episodes.csv"),
            EPISODES,
            &["2024-01-08,S,C2,N1,U6,PR1,,,,"],
            episodes,
        ),
        table(&format!("{folder}/reviews.csv"), REVIEWS, others, &reviews),
    ]
}

fn last_year(episodes: &[&str], reviews: &[&str]) -> Vec<File> {
    year("2025-26", &["2025-10-01,PN1", "2026-03-27,PN1"], episodes, reviews)
}

fn this_year(episodes: &[&str], reviews: &[&str]) -> Vec<File> {
    year(THIS_YEAR, &["2026-07-01,PN1", "2026-12-14,PN1"], episodes, reviews)
}

fn report(files: &[File]) -> Report {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new(library("permanence"));
    command.args(["report", "in", "--out", "week.csv"]).current_dir(&folder).env_clear();
    command.env("TMPDIR", folder.path()).env("PERMANENCE__MODE", "development");
    command.env("PERMANENCE__CLOCK__FIXED", "2026-12-21T09:00:00Z");
    for (name, content) in files {
        let path = folder.path().join("in").join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(&path, content).unwrap();
        if name == "mapping.json" {
            command.arg("--mapping").arg(path);
        }
    }
    let ended = command.output().unwrap();
    let printed = String::from_utf8([ended.stderr, ended.stdout].concat()).unwrap();
    let written = std::fs::read(folder.path().join("week.csv")).unwrap_or_default();
    let mut rows = csv::Reader::from_reader(written.as_slice());
    let due = rows.headers().unwrap().iter().position(|it| it == "dueOn");
    let row = |row: csv::StringRecord| format!("{} {}", &row[0], &row[due.unwrap()]);
    Report { printed, overdue: rows.records().map(Result::unwrap).map(row).collect() }
}

impl Report {
    #[track_caller]
    fn has(&self, overdue: &[&str]) -> &Self {
        assert_eq!(self.overdue, overdue, "{}", self.printed);
        self
    }

    #[track_caller]
    fn says(&self, text: &str) -> &Self {
        assert!(self.printed.contains(text), "{text}: {}", self.printed);
        self
    }
}

const IN_CARE: &str = "2024-01-08,S,C2,N1,U6,PR1,,,,";

#[test]
fn an_empty_review_date_means_that_none_was_held() {
    for review in ["", "2026-02-20"] {
        report(&[list(&[&format!("2026-09-01,{review},Adoption,,")])]).has(&["X1 2026-09-29"]);
    }
    let back = list(&["2026-12-07,,Adoption,,"]);
    report(&[last_year(&[IN_CARE], &["2025-09-01"]), vec![back]].concat()).has(&[]);
}

#[test]
fn an_empty_review_date_is_a_gap_if_the_return_has_a_review() {
    let files = [last_year(&[IN_CARE], &["2026-03-20"]), vec![list(&["2024-01-08,,Adoption,,"])]];
    report(&files.concat()).has(&[]).says("13 children: 0 overdue");
}

#[test]
fn each_list_is_dated_by_its_own_rows_whatever_its_name() {
    for (old, new) in [("a.csv", "b.csv"), ("b.csv", "a.csv")] {
        let mut old_list = table(
            old,
            LIST,
            &["2024-01-08,2026-11-20,Adoption,,"],
            &["2024-01-08,2026-03-20,Adoption,,"],
        );
        old_list.1.extend(b"LEFT,2024-01-08,2026-01-05,Adoption,,\n");
        let new_list = (new.to_owned(), list(&["2024-01-08,2026-12-01,Adoption,,"]).1);
        report(&[old_list, new_list])
            .has(&["LEFT 2026-07-05"])
            .says(&format!("{old}: The import has a newer list"))
            .says("No longer in the data: 1 child");
    }
}

/// A list of 30 children whose reviews are spread over the 120 days up to this one.
fn busy_list(name: &str, last: &str, own: &str) -> File {
    let last: chrono::NaiveDate = last.parse().unwrap();
    let row =
        |at: u64| format!("K{at},2024-01-08,{},Adoption,,\n", last - chrono::Days::new(at * 4));
    (name.to_owned(), format!("{LIST}\n{}{own}\n", (0..30).map(row).collect::<String>()).into())
}

#[test]
fn the_rows_of_a_list_outweigh_its_name_and_one_booked_review() {
    let (late, fine) =
        ("X1,2024-01-08,2026-03-20,Adoption,,", "X1,2024-01-08,2026-12-15,Adoption,,");
    let booked = format!("{late}\nX2,2024-01-08,2026-12-20,Adoption,,");
    for (old, new) in [
        (busy_list("a 2026-12-20.csv", "2026-10-30", late), "b 2026-12-18.csv"),
        (busy_list("2026-12-18/week 50.csv", "2026-12-11", late), "2026-12-18/week 51.csv"),
        (busy_list("a.csv", "2026-10-30", &booked), "b.csv"),
    ] {
        let warning = format!("{}: The import has a newer list", old.0);
        report(&[old, busy_list(new, "2026-12-17", fine)]).has(&[]).says(&warning);
    }
    report(&[busy_list("list 2026-12-18.csv", "2026-08-14", "")])
        .says("list 2026-12-18.csv: The dates in the list stop more than four weeks");
}

#[test]
fn a_row_that_is_cut_off_is_named() {
    let heading = format!(
        "{LIST},Date of Birth,Start date of current legal status,Child's Legal Status,\
        Start Date of Most Recent Placement,Placement Type,Placement Provider"
    );
    let whole = ["2024-01-08,2026-12-14,Adoption,,,2018-06-14,2024-01-08,C2,2024-01-08,U6,PR1"];
    for row in ["2024-01-08", "2024-01-08,"] {
        report(&[table("list.csv", &heading, &whole, &[row])]).has(&[]).says("The row ends before");
    }
    report(&this_year(&["2024-01-08,S,C2,N1,U6"], &["2026-09-10"]))
        .says("row 14 DEC: The row ends before this column");
}

#[test]
fn a_list_in_which_many_reviews_are_empty_is_named() {
    let rows = ["2024-01-08,,Adoption,,"];
    report(&[table("list.csv", LIST, &rows, &["2024-01-08,2026-12-14,Adoption,,"])])
        .says("list.csv: The table has far fewer reviews");
}

#[test]
fn the_list_of_a_small_team_is_not_taken_for_an_older_copy() {
    let team = table(
        "south.csv",
        LIST,
        &[],
        &["2026-06-01,,Adoption,,", "2025-01-06,2025-02-03,Adoption,2025-03-03,E4A"],
    );
    let printed = report(&[("north.csv".to_owned(), list(&[]).1), team]).printed;
    assert!(printed.contains("13 children") && !printed.contains("No longer"), "{printed}");
}

#[test]
fn a_failed_export_of_reviews_is_named_and_makes_no_child_overdue() {
    let failed = year(THIS_YEAR, &[], &[IN_CARE], &[]);
    report(&[last_year(&[IN_CARE], &["2026-03-20"]), failed].concat())
        .has(&[])
        .says("2026-12-18/reviews.csv: The table has a heading but no rows");
}

#[test]
fn a_table_with_far_too_few_reviews_is_named() {
    for reviews in [&[][..], &["2026-12-14"]] {
        report(&year(THIS_YEAR, &[], &[IN_CARE], reviews))
            .says("reviews.csv: The table has far fewer reviews")
            .says("Most children are overdue");
    }
    assert!(!report(&this_year(&[IN_CARE], &["2026-09-10"])).printed.contains("warning"));
}

#[test]
fn an_export_in_which_every_child_leaves_is_named() {
    let row = "2024-01-08,2026-12-14,Adoption,2026-12-18,E4A";
    report(&[table("list.csv", LIST, &[row], &["2024-01-08,2026-12-14,Adoption,,"])])
        .says("list.csv: An unusual share of the children leaves care");
}

#[test]
fn a_move_that_is_coded_as_a_start_keeps_the_time_in_care() {
    let episodes = ["2024-01-08,S,C2,N1,U6,PR1,2026-10-05,X1,,", "2026-10-05,S,C2,N1,U6,PR1,,,,"];
    let files = [last_year(&[IN_CARE], &["2026-03-20"]), this_year(&episodes, &["2026-09-10"])];
    report(&files.concat()).has(&[]).says("row 15 RNE: The episode is coded as the start of care");
}

#[test]
fn a_file_with_reviews_of_earlier_years_has_all_since_then() {
    report(&this_year(&[IN_CARE], &["2025-07-01", "2026-01-02"])).has(&["X1 2026-07-02"]);
}

#[test]
fn a_sheet_with_records_and_no_heading_is_named() {
    let sheet = |name, head: &'static str, row: &str| permanence_pages::Sheet {
        name,
        head: head.split(',').collect(),
        rows: vec![row.split(',').map(Into::into).collect()],
    };
    let row = "K1,2024-01-08,2026-12-14,Adoption,,";
    let book = permanence_pages::workbook(&[
        sheet("List", LIST, row),
        sheet("More", "K2,2024-01-08,2026-12-10,Adoption", "K3,2024-01-08,2026-12-14,Adoption"),
        sheet("Notes", "Author,Version", "Example,2"),
    ]);
    let read = report(&[("list.xlsx".to_owned(), book.unwrap())]);
    assert!(
        !read.says("list.xlsx [More]: The sheet seems to have records").printed.contains("[Notes]")
    );
}

#[test]
fn headings_are_known_with_a_number_a_date_format_or_no_spaces() {
    for heading in [
        "1. Person ID,2. Date Started to be Looked After (DD/MM/YYYY),3. Date of Last Statutory Review,Permanence Plan,Date Ceased to be Looked After",
        "ChildUniqueID,LookedAfterStartDate,LatestStatutoryReviewDate,PermanencePlan,DateCeasedToBeLookedAfter",
    ] {
        let rows = ["2024-01-08,2026-03-20,Adoption,"];
        report(&[table("list.csv", heading, &["2024-01-08,2026-12-14,Adoption,"], &rows)])
            .has(&["X1 2026-09-20"]);
    }
}

#[test]
fn other_headings_get_the_closest_known_one_and_a_mapping_reads_them() {
    let heading = "Mosaic no;Started to be looked after;Last review;Plan";
    let (name, rows) =
        table("list.csv", heading, &["2024-01-08,2026-12-14,LTF"], &["2024-01-08,2026-03-20,LTF"]);
    let file = (name, String::from_utf8(rows).unwrap().replace(',', ";").into_bytes());
    let mapped = |columns: &Value| {
        let entry = json!([{
            "table": "annex_a_list_8", "columns": columns, "fixed": { "Date Ceased to be Looked After": "" },
            "values": { "Permanence plan": { "LTF": "Long-term fostering" } },
        }]);
        report(&[file.clone(), ("mapping.json".to_owned(), entry.to_string().into_bytes())])
    };
    let mut columns = json!({
        "Child Unique ID": "Mosaic no", "Date Started to be Looked After": "Started to be looked after",
        "Date of Latest Statutory Review": "Last review", "Permanence plan": "Plan",
    });
    let read = mapped(&columns);
    assert!(
        !read.has(&["X1 2026-09-20"]).printed.contains("were not recognised"),
        "{}",
        read.printed
    );
    let mut wrong = columns.clone();
    wrong["Permanence plan"] = json!("Plans");
    mapped(&wrong).says("No column has this heading. The closest is `Plan`.");
    columns["Date started"] = json!("Plan");
    mapped(&columns)
        .says("/mapping/0/columns/Date started: The table `annex_a_list_8` has no such column.");

    report(&[table(
        "list.csv",
        "Child ID,Started to be looked after,Latest statutory review",
        &["2024-01-08,"],
        &[],
    )])
    .says(
        "The closest known heading is DATE_STARTED_TO_BE_LOOKED_AFTER of the table annex_a_list_8",
    );
}
