//! A note and a date in the workbook are read back next week.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use permanence_api::auth::Role;
use serde_json::{Value, json};
use tempfile::TempDir;

use super::council::{Workbook, export, folder_of, html, report};
use crate::databases::TestDatabase;
use crate::support::{Callers as _, id, text};

const WAITING: &str = "Waiting longest";
const CHILDREN: &str = "
K1 | 2023-01-10 | Adoption | 2024-06-03 S C1 U6, 2025-09-03
K2 | 2023-01-10 | Adoption | 2024-06-03 S C1 U6, 2025-08-01
K3 | 2023-01-10 | Adoption | 2024-06-03 S C1 U6
K4 | 2012-01-10 | Fostering | 2023-06-05 S C2 U6
";

fn first_week() -> (TempDir, Workbook) {
    let folder = folder_of(CHILDREN);
    report(&folder, "--as-of 2026-03-02 --out week.xlsx");
    let book = Workbook::open(&folder);
    (folder, book)
}

/// The report of a Monday in March, from Friday's files.
fn next(folder: &TempDir, children: &str, day: u8) -> (String, Workbook) {
    export(folder, children, &format!("2026-03-{:02}", day - 3));
    let printed = report(
        folder,
        &format!(
            "--as-of 2026-03-{day:02} --since week.xlsx --out week.xlsx --out week.html --names full"
        ),
    );
    (printed, Workbook::open(folder))
}

#[test]
fn an_accepted_delay_covers_its_matter_until_its_date() {
    let (folder, mut book) = first_week();
    book.note(WAITING, "K1", "The hearing is in May.", "2026-06-01");
    book.note("Action now", "K2", "In hospital.", "23/03/2026");
    book.note(WAITING, "K3", "Ask <Legal>.", "");
    book.note("Questions", "K4", "Booked for the panel.", "1 May 2026");
    book.save(&folder);
    assert!(
        report(&folder, "--as-of 2026-03-09 --out week.xlsx")
            .contains("has notes that would be lost")
    );

    let (printed, book) = next(&folder, CHILDREN, 9);
    assert!(
        printed.contains("Newly overdue: 1 (K1). Delay accepted: 3 (K1, K2, K4)."),
        "{printed}"
    );
    assert_eq!(book.lines("Action now", &["Reference", "New"]), ["K1 | New"]);
    assert_eq!(book.lines(WAITING, &["Reference", "Note"]), ["K2 | -", "K3 | Ask <Legal>."]);
    let page = html(&folder);
    assert!(
        page.contains("Delay accepted</a>: 3")
            && page.contains("Agreed</strong>: Ask &lt;Legal&gt;."),
        "{page}"
    );

    // One faulty export loses no note.
    let (printed, _) = next(&folder, CHILDREN.trim().split_once('\n').unwrap().1, 16);
    assert!(printed.contains("2026: No longer known: 1 (K1)."), "{printed}");
    let (printed, book) = next(&folder, CHILDREN, 23);
    assert!(
        printed.contains("Delay no longer accepted: 1 (K2).") && !printed.contains("--since,"),
        "{printed}"
    );
    assert_eq!(
        book.lines("Accepted", &["Reference", "Accepted until"]),
        ["K4 | 2026-05-01", "K1 | 2026-06-01"]
    );
    assert_eq!(book.lines("Action now", &["Reference", "Note"]), ["K2 | In hospital.", "K1 | -"]);
}

#[test]
fn a_mistake_names_its_row_and_hides_no_child() {
    let (folder, mut book) = first_week();
    book.note(WAITING, "K1", "Known.", "2027-03-10");
    book.note(WAITING, "K2", "Known.", "Easter");
    book.note(WAITING, "K3", "", "2026-06-01");
    book.note("Questions", "K4", "Known.", "2025-06-01");
    book.save(&folder);
    let (printed, mut book) = next(&folder, CHILDREN, 9);
    for fault in [
        "Waiting longest, row 2: Accepted until must be at most a year ahead",
        "row 3: Accepted until is not a date",
        "row 4: Note must say why",
        "Questions, row 2: Accepted until has already passed",
    ] {
        assert!(printed.contains(fault), "{fault}: {printed}");
    }
    assert_eq!(book.lines(WAITING, &["Note"]), ["Known.", "Known.", "-"]);
    book.note(WAITING, "K1", "Known.", "2027-03-09");
    book.save(&folder);
    let (_, mut book) = next(&folder, CHILDREN, 9);
    assert_eq!(book.lines(WAITING, &["Reference"]), ["K2", "K3"]);
    book.note("Accepted", "K1", "", "");
    book.save(&folder);
    assert_eq!(next(&folder, CHILDREN, 9).1.lines(WAITING, &["Reference"]), ["K1", "K2", "K3"]);
}

#[tokio::test]
async fn an_import_of_the_workbook_names_only_what_it_leaves_behind() {
    let (folder, mut book) = first_week();
    book.note(WAITING, "K1", "The hearing is in May.", "2026-06-01");
    book.note(WAITING, "K3", "Ask the aunt.", "");
    book.save(&folder);
    next(&folder, CHILDREN, 9);
    let day = super::on(&TestDatabase::sqlite(), "2026-03-09").await;
    super::council::import(&day, CHILDREN, "2026-03-06").await;
    let content = STANDARD.encode(std::fs::read(folder.path().join("week.xlsx")).unwrap());
    let system = day.by(Role::IntegrationClient);
    let warnings = async |mapping: Value| {
        let files = [json!({ "name": "week.xlsx", "content": content, "encoding": "base64" })];
        let import =
            system.import(&json!({ "kind": "ssda903", "files": files, "mapping": mapping })).await;
        let path = format!("/imports/{}/issues?severity=error&severity=warning", id(&import));
        system.all(&path).await.iter().map(|it| text(&it["file"])).collect::<Vec<_>>()
    };
    assert_eq!(warnings(json!([])).await, ["week.xlsx [Accepted]", "week.xlsx [Notes]"]);

    let manual = include_str!("../../../../../docs/weekly-list.md");
    let mapping = manual.lines().find(|it| it.contains(r#""sheet": "Notes""#)).unwrap();
    assert_eq!(warnings(serde_json::from_str(mapping).unwrap()).await, ["week.xlsx [Accepted]"]);
    let actions = day.by(Role::HeadOfService).tasks("kind=action").await;
    assert!(
        actions.iter().any(|it| it["details"]["description"] == "Ask the aunt."),
        "{actions:#?}"
    );
}
