//! Four weeks in a row: `report` and a server give each change the same reason.

use permanence_api::auth::Role;
use serde_json::json;

use super::council::{Workbook, export, folder_of, html, import, report};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day};

const CHILDREN: &str = "
BABY1 | 2024-10-01 | Other | 2024-10-02 S C1 U6, 2026-03-04 L C2 U6
HOME1 | 2023-01-10 | Adoption | 2024-06-03 S E1 U6, 2026-03-04 P E1 A6
LEFT1 | 2020-05-01 | SGO/CAO | 2024-06-03 S C2 U3, 2026-03-11 E45
DONE1 | 2012-05-01 | Fostering | 2023-05-01 S C2 U4, 2025-08-01, 2026-03-05
LATE1 | 2012-05-01 | Fostering | 2023-05-01 S C2 U4, 2025-09-10
DUTY1 | 2021-05-01 | Fostering | 2024-06-03 S C2 U6, 2025-09-03
AGE16 | 2010-03-18 | Residential | 2025-10-01 S C2 K3
AGE18 | 2008-03-15 | Fostering | 2023-05-01 S C2 U4, 2026-03-15 E17
ASK1 | 2016-05-01 | Fostering | 2024-03-12 S C2 U6, 2026-03-18 T C2 U4
";

/// The day of the files, that of the report, and its changes.
const WEEKS: [(&str, &str, &[&str]); 3] = [
    (
        "2026-03-06",
        "2026-03-09",
        &[
            "DUTY1 | Newly overdue",
            "HOME1 | Permanent home",
            "BABY1 | New legal status",
            "DONE1 | Duty done",
        ],
    ),
    (
        "2026-03-13",
        "2026-03-16",
        &["LATE1 | Newly overdue", "LEFT1 | Left care", "ASK1 | Off a list", "AGE18 | Turned 18"],
    ),
    (
        "2026-03-20",
        "2026-03-23",
        &["ASK1 | Permanent home", "AGE18 | Left care", "AGE16 | Duty ended"],
    ),
];

/// `report` has only the law here. The server also has Dudley's policy, which adds this change.
const NOT_RATIFIED: &str = "<tr><td><strong>Newly overdue</strong></td><td><strong>ASK1</strong></td><td>No team recorded</td>\
    <td>The placement is recorded as long-term fostering, and no Head of Service has ratified the match.</td></tr>\n";

fn changes(page: &str) -> &str {
    page.split_once("Changes since").unwrap().1.split_once("</table>").unwrap().0
}

on_both_databases!(
    async fn each_change_has_its_reason_with_and_without_a_server(database: &TestDatabase) {
        let on = async |day: &str| Day::at(database, "dudley", &format!("{day}T09:30:00Z")).await;
        let folder = folder_of(CHILDREN);
        report(&folder, "--as-of 2026-03-02 --out week.xlsx");
        import(&on("2026-03-02").await, CHILDREN, "2026-02-27").await;
        for ((drawn_on, today, expected), since) in WEEKS.into_iter().zip(["xlsx", "html", "xlsx"])
        {
            export(&folder, CHILDREN, drawn_on);
            report(
                &folder,
                &format!("--as-of {today} --since week.{since} --out week.xlsx --out week.html"),
            );
            assert_eq!(
                Workbook::open(&folder).lines("Changes", &["Reference", "Change"]),
                expected
            );
            let day = on(today).await;
            import(&day, CHILDREN, drawn_on).await;
            let served = day.get(Role::HeadOfService, "/overdue-children?pageOne=true").await.text;
            let served = changes(&served);
            assert_eq!(served.contains(NOT_RATIFIED), today == "2026-03-23", "{served}");
            assert_eq!(served.replace(NOT_RATIFIED, ""), changes(&html(&folder)));
            let other = day
                .get(Role::SocialWorker, "/overdue-children?pageOne=true")
                .await
                .expect(200)
                .text;
            assert!(!other.contains("Changes since"), "{other}");
        }
    }
);

#[test]
fn a_report_of_version_1_0_can_be_last_weeks() {
    let folder = folder_of(CHILDREN);
    report(&folder, "--as-of 2026-03-02 --out week.xlsx");
    let mut book = Workbook::open(&folder);
    book.0.truncate(10);
    book.save(&folder);
    let data =
        r#"{"on":"2026-03-02","references":["DONE1","DUTY1","HOME1"]}"#.replace('"', "&quot;");
    let page = format!(
        "<meta name=\"permanence\" content=\"{data}\"><h2>Waiting longest</h2><strong>DUTY1</strong><strong>HOME1</strong>\
        <h2>Overdue duties</h2><strong>DONE1</strong>"
    );
    std::fs::write(folder.path().join("week.html"), page).unwrap();
    export(&folder, CHILDREN, "2026-03-06");
    for since in ["week.xlsx", "week.html"] {
        let printed =
            report(&folder, &format!("--as-of 2026-03-09 --since {since} --out week.csv"));
        let news = [
            "DUTY1). ",
            "Permanent home: 1 (HOME1). New legal status: 1 (BABY1). Duty done: 1 (DONE1).",
        ];
        assert!(news.iter().all(|it| printed.contains(it)), "{printed}");
        assert!(printed.contains("version 1.0"), "{printed}");
    }
}

#[tokio::test]
async fn a_merge_explains_why_a_row_has_gone() {
    let database = TestDatabase::sqlite();
    let twice = ["T1", "T2"]
        .map(|it| format!("{it} | 2023-01-10 | Adoption | 2024-06-03 S C1 U6"))
        .join("\n");
    import(&super::on(&database, "2026-03-02").await, &twice, "2026-02-27").await;
    let day = super::on(&database, "2026-03-09").await;
    let rows = &super::page(&day, Role::HeadOfService, "list=waiting_longest").await["items"];
    let merge = json!({ "caseId": rows[0]["caseId"], "duplicateId": rows[1]["caseId"], "reason": "Entered twice." });
    let merged = day.post(Role::HeadOfService, "/case-merges", merge).await.text;
    let page = day.get(Role::HeadOfService, "/overdue-children?pageOne=true").await.text;
    assert!(
        page.contains("Records merged: 1.")
            && changes(&page).contains(">T1<")
            && !page.contains("T2"),
        "{merged}{page}"
    );
}
