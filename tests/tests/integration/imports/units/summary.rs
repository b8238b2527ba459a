//! The summary of an import on the command line.

use permanence_imports::summary::{Summary, place};
use serde_json::Value;
use serde_json::json;

#[test]
fn each_table_is_listed_with_its_year_and_the_reason_for_it() {
    let table = |file: &str, table: Option<&str>, year: Option<&str>, reason: Option<&str>| {
        json!({
            "file": file, "table": table, "collectionYear": year, "yearFrom": reason,
            "rowsRead": 1, "rowsUsed": 1, "rowsNotUsed": 0, "columnsNotKept": [],
        })
    };
    let result = json!({
        "rowsRead": 3, "rowsUsed": 2, "rowsNotUsed": 1, "errors": 1,
        "sections": [
            table("episodes.csv", Some("episodes"), Some("2024-25"), Some("dates")),
            table("reviews.csv", Some("reviews"), Some("2024-25"), Some("a_new_reason")),
            table("list8.csv", Some("annex_a_list_8"), None, None),
            table("notes.csv", None, None, None),
        ],
    });
    let text = Summary::of_response(result).unwrap().to_string();
    assert_eq!(
        text.lines().collect::<Vec<_>>(),
        [
            "episodes.csv: episodes of 2024-25 (from its dates), 1 row read, 1 used",
            "reviews.csv: reviews of 2024-25, 1 row read, 1 used",
            "list8.csv: annex_a_list_8, 1 row read, 1 used",
            "notes.csv: not recognised",
            "Rows: 3 read, 2 used, 1 not used.",
            "Cases: 0 created, 0 changed, 0 closed, 0 reopened.",
            "Care events: 0 created, 0 changed, 0 withdrawn.",
            "Report: 1 error, 0 warnings, 0 notices.",
        ]
    );
}

#[test]
fn an_issue_is_located_as_precisely_as_possible() {
    assert_eq!(place(Some("a.csv"), Some(3), Some("DOB")), "a.csv row 3 DOB: ");
    assert_eq!(place(Some("a.csv"), None, None), "a.csv: ");
    assert_eq!(place(None, None, None), "");
}

#[test]
fn a_failed_import_has_an_empty_summary() {
    let text = Summary::of_response(Value::Null).unwrap().to_string();
    assert!(text.starts_with("Rows: 0 read"), "{text}");
}
