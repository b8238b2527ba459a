//! The weekly page tells what happened to each child.

use permanence_api::auth::Role;
use serde_json::json;
use tempfile::TempDir;

use super::council::{Workbook, add, export, files, folder_of, html, import, report};
use super::{on, page, references};
use crate::on_both_databases;
use crate::support::Callers;

const WAITING: &str = "Waiting longest";

/// The events of March are news on the 9th. The children whose references begin with Q have none.
const CHILDREN: &str = "
REMOVED | 2021-05-01 | Return home | 2023-05-01 S C2 P1, 2026-03-04 P C2 U6, 2026-02-02, 2026-03-18
RETURNED | 2025-05-01 | Adoption | 2025-10-01 S E1 U6, 2026-01-05 P E1 A6, 2026-03-04 P E1 U6
ENDED | 2013-05-01 | Fostering | 2023-05-01 S C2 U4, 2026-03-04 P C2 K2
MOVED | 2013-05-01 | Fostering | 2025-11-03 S C2 U6, 2026-03-04 P C2 U6
ORDER | 2013-05-01 | Fostering | 2025-11-03 S C1 U6, 2026-03-04 L C2 U6
COURT | 2025-10-01 | Other | 2025-11-03 S C1 P1, 2026-03-04 P C1 U6
GROWN | 2008-09-01 | Fostering | 2023-05-01 S C2 U4, 2026-03-04 P C2 K3
LEFT | 2013-05-01 | Return home | 2025-11-03 S V2 U6, 2026-03-04 E4A
QCODE | 2013-05-01 | Fostering | 2023-05-01 S C2 U4, 2026-03-04 T C2 U1
QSTAY | 2013-05-01 | Fostering | 2023-05-01 S C2 U4, 2026-03-03 P C2 T1, 2026-03-05 P C2 U4
";

const NEWS: [&str; 8] = [
    "ENDED | Lost a permanent home",
    "REMOVED | Lost a permanent home",
    "RETURNED | Lost a permanent home",
    "COURT | Moved",
    "GROWN | Moved",
    "MOVED | Moved",
    "ORDER | New legal status",
    "LEFT | Left care",
];

/// The report of a Monday in March, from Friday's files.
fn next(folder: &TempDir, children: &str, day: u8, since: &str) -> String {
    export(folder, children, &format!("2026-03-{:02}", day - 3));
    report(folder, &format!("--as-of 2026-03-{day:02} {since} --out week.xlsx --out week.html"))
}

fn first_week(children: &str) -> TempDir {
    let folder = folder_of(children);
    report(&folder, "--as-of 2026-03-02 --out week.xlsx");
    folder
}

fn changes(folder: &TempDir) -> Vec<String> {
    Workbook::open(folder).lines("Changes", &["Reference", "Change"])
}

#[test]
fn a_lost_home_comes_first_and_stays_listed_until_the_next_review() {
    let folder = first_week(CHILDREN);
    next(&folder, CHILDREN, 9, "--since week.xlsx");
    assert_eq!(changes(&folder), NEWS);
    let rows = Workbook::open(&folder).lines(WAITING, &["Reason", "Next step", "New"]);
    let row = "Lost a permanent home on 4 March 2026. | Hold a statutory review of the plan. Record it in the case system. | New";
    assert_eq!(rows, [row; 3]);
    let page = html(&folder);
    assert!(
        page.contains("<td>was 10</td>")
            && page.contains("home: 3</strong> children. <strong>ENDED</strong>; "),
        "{page}"
    );

    assert!(next(&folder, CHILDREN, 16, "--since week.html").contains("No change."));
    next(&folder, CHILDREN, 23, "--since week.xlsx");
    assert_eq!(changes(&folder), ["REMOVED | Off a list"]);
    assert_eq!(Workbook::open(&folder).lines(WAITING, &["Reference"]).len(), 2);
}

#[test]
fn a_workbook_of_version_1_1_gives_the_same_news() {
    let folder = first_week(CHILDREN);
    let mut book = Workbook::open(&folder);
    book.0.truncate(book.0.iter().position(|it| it.name == "Notes").unwrap());
    let sheet = book.0.last_mut().unwrap();
    sheet.head.truncate(5);
    sheet.rows.retain(|row| row[1] == "wait".into() || row[1] == "duty".into());
    sheet.rows.iter_mut().for_each(|row| row.truncate(5));
    book.save(&folder);
    next(&folder, CHILDREN, 9, "--since week.xlsx");
    assert_eq!(changes(&folder), NEWS);
    assert!(html(&folder).contains("<td>was 10</td>"));
}

#[test]
fn list_8_alone_shows_a_lost_home_from_week_to_week() {
    let children = CHILDREN.lines().filter(|it| it.starts_with("ENDED")).collect::<String>();
    let folder = tempfile::tempdir().unwrap();
    for (drawn_on, today, news) in [
        ("2026-02-27", "2026-03-02", "Waiting too long: 0"),
        ("2026-03-06", "2026-03-09 --since week.xlsx", "2026: Lost a permanent home: 1 (ENDED).\n"),
        (
            "2026-03-13",
            "2026-03-16 --since week.xlsx",
            "Waiting too long: 1 of the 1 in care.\nSince 9 March 2026: No change.",
        ),
    ] {
        export(&folder, &children, drawn_on);
        let entries = std::fs::read_dir(folder.path().join("in")).unwrap().flatten();
        entries
            .filter(|it| it.path().is_dir())
            .for_each(|it| std::fs::remove_dir_all(it.path()).unwrap());
        let printed = report(&folder, &format!("--as-of {today} --out week.xlsx"));
        assert!(printed.contains(news), "{printed}");
    }
}

#[test]
fn a_home_is_lost_after_a_final_order_that_only_list_8_shows() {
    let children = "
        REMOVED | 2022-05-01 | Return home | 2025-01-06 S C1 P1, 2025-08-04 L C2 P1, 2026-03-04 P C2 U6
        RETURNED | 2024-11-01 | Adoption | 2025-01-06 S C1 U6, 2025-07-07 L E1 U6, 2025-11-03 P E1 A6, 2026-03-04 P E1 U6
        COURT | 2022-05-01 | Other | 2025-01-06 S C1 P1, 2026-03-04 P C1 U6";
    let folder = tempfile::tempdir().unwrap();
    for (drawn_on, today) in
        [("2026-02-27", "2026-03-02"), ("2026-03-06", "2026-03-09 --since week.xlsx")]
    {
        export(&folder, children, drawn_on);
        std::fs::remove_dir_all(folder.path().join(format!("in/2025-26 {drawn_on}"))).unwrap();
        report(&folder, &format!("--as-of {today} --out week.xlsx"));
    }
    let lost = ["REMOVED | Lost a permanent home", "RETURNED | Lost a permanent home"];
    assert_eq!(changes(&folder), [lost[0], lost[1], "COURT | Moved"]);
    assert!(Workbook::open(&folder).lines(WAITING, &["Reference"]).contains(&"REMOVED".to_owned()));
}

#[test]
fn after_a_loss_a_new_home_counts_once_it_has_lasted() {
    let carers = "2023-05-01 S C2 U4, 2024-05-01 P C2 U4";
    let folder = first_week(&format!(
        "THIRD | 2019-05-01 | Fostering | {carers}, 2025-12-01 P C2 U4
        LASTED | 2019-05-01 | Fostering | {carers}, 2025-09-01 P C2 U4
        FIRST | 2019-05-01 | Fostering | 2023-05-01 S C2 U6, 2025-12-01 P C2 U4
        ATHOME | 2019-05-01 | Return home | 2023-05-01 S C2 P1"
    ));
    let book = Workbook::open(&folder);
    assert_eq!(
        book.lines(WAITING, &["Reference", "Next step"])[0],
        "THIRD | Check that this home will last, and accept the delay until 1 June 2026."
    );
    let mut homes = book.lines("Tracker", &["Reference", "Permanent home"]);
    homes.sort();
    assert_eq!(
        homes,
        ["ATHOME | Has a home, but still waits", "FIRST | Yes", "LASTED | Yes", "THIRD | No"]
    );
}

#[test]
fn a_placement_order_beside_another_plan_is_named() {
    let folder = folder_of("K1 | 2014-05-01 | Long-term fostering | 2023-05-01 S E1 U4");
    let decision = "CHILD,DOB,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\nK1,2014-05-01,2023-05-01,,\n";
    super::council::add(&folder, "2025-26 2026-02-27/placed_for_adoption.csv", decision);
    report(&folder, "--as-of 2026-03-02 --out week.xlsx");
    let rows = Workbook::open(&folder).lines(WAITING, &["Reason", "Next step"]);
    assert!(rows[0].starts_with("The records disagree") && rows[0].contains("revoke"), "{rows:?}");
}

#[test]
fn a_child_who_is_back_from_guardians_has_lost_a_home() {
    let children = "
        BACK | 2016-05-01 | Fostering | 2023-05-01 S C2 U3, 2024-06-03 E45, 2026-03-04 S C1 U6
        AGAIN | 2016-05-01 | Fostering | 2023-05-01 S V2 U6, 2024-06-03 E4B, 2026-03-04 S C1 U6";
    let folder = first_week(children);
    next(&folder, children, 9, "--since week.xlsx");
    let lost = changes(&folder).into_iter().filter(|it| it.contains("Lost"));
    assert_eq!(Vec::from_iter(lost), ["BACK | Lost a permanent home"]);
    assert!(html(&folder).contains("on 4 March 2026, after a special guardianship order."));
    assert!(!next(&folder, children, 16, "--since week.xlsx").contains("Lost"));
}

const SETTLED: &str = "K1 | 2016-05-01 | PLAN | 2023-05-01 S C2 U4";

#[test]
fn a_new_plan_counts_from_its_week_also_without_a_single_option() {
    // Version 1.2 wrote only twelve columns for the next week.
    for (before, columns) in [("Long-term fostering", 14), ("Other", 14), ("Fostering", 12)] {
        let folder = first_week(&SETTLED.replace("PLAN", before));
        let mut book = Workbook::open(&folder);
        let sheet = book.0.iter_mut().find(|it| it.name == "For next week").unwrap();
        sheet.head.truncate(columns);
        sheet.rows.iter_mut().for_each(|row| row.truncate(columns));
        book.save(&folder);
        let changed = SETTLED.replace("PLAN", "c) SGO/CAO");
        next(&folder, &changed, 9, "--since week.xlsx");
        assert_eq!(changes(&folder), ["K1 | New plan"], "{before}");
        // The name of the order is the same plan.
        let named = SETTLED.replace("PLAN", "Special guardianship order");
        for (children, day) in [(&changed, 16), (&named, 23)] {
            assert!(next(&folder, children, day, "--since week.xlsx").contains("No change."));
            assert!(Workbook::open(&folder).lines(WAITING, &["Reference"]).is_empty());
        }
    }
}

const WAITS: &str = "K1 | 2019-05-01 | Return home | 2023-05-01 S C2 U6";

#[test]
fn a_note_accepts_a_delay_until_the_plan_changes() {
    let folder = first_week(WAITS);
    let mut book = Workbook::open(&folder);
    book.note(WAITING, "K1", "The return is agreed.", "2026-06-01");
    book.save(&folder);
    assert!(next(&folder, WAITS, 9, "--since week.xlsx").contains("Delay accepted: 1 (K1)."));
    let changed = WAITS.replace("Return home", "Adoption");
    next(&folder, &changed, 16, "--since week.xlsx");
    assert_eq!(changes(&folder), ["K1 | Delay no longer accepted", "K1 | New plan"]);
    assert!(html(&folder).contains("The plan has changed since the delay was accepted."));
    assert!(next(&folder, &changed, 23, "--since week.xlsx").contains("No change."));
    let notes = Workbook::open(&folder).lines(WAITING, &["Note"]);
    assert_eq!(
        notes,
        ["The return is agreed. (The plan has changed since the delay was accepted.)"]
    );
}

on_both_databases!(
    async fn a_server_tells_the_same_news(database: &TestDatabase) {
        import(&on(database, "2026-03-02").await, CHILDREN, "2026-02-27").await;
        let day = on(database, "2026-03-09").await;
        import(&day, CHILDREN, "2026-03-06").await;
        let folder = first_week(CHILDREN);
        next(&folder, CHILDREN, 9, "--since week.xlsx");
        let served = day.get(Role::HeadOfService, "/overdue-children?pageOne=true").await.text;
        let table = |page: &str| {
            let rest = page.split_once("Changes since").unwrap().1;
            rest.split_once("</table>").unwrap().0.to_owned()
        };
        assert!(served.contains("<td>was 10</td>"), "{served}");
        for row in table(&html(&folder)).split("<tr>").skip(1) {
            assert!(table(&served).contains(row.split("</tr>").next().unwrap()), "{row}");
        }
    }

    async fn a_plan_for_guardianship_ends_that_of_yesterdays_list(database: &TestDatabase) {
        let lists = [("2026-03-02", "Long-term fostering"), ("2026-03-03", "c) SGO/CAO")];
        for (today, plan) in lists.into_iter().chain([("2026-03-10", "c) SGO/CAO")]) {
            let day = on(database, today).await;
            import(&day, &SETTLED.replace("PLAN", plan), today).await;
            let waiting = page(&day, Role::HeadOfService, "list=waiting_longest").await;
            assert!(references(&waiting).is_empty(), "{today}: {waiting}");
        }
    }

    async fn an_accepted_delay_ends_with_a_plan_that_is_entered_late(database: &TestDatabase) {
        let day = on(database, "2026-03-02").await;
        import(&day, WAITS, "2026-02-27").await;
        let row = &page(&day, Role::HeadOfService, "list=waiting_longest").await["items"][0];
        let case = format!("/cases/{}", row["caseId"].as_str().unwrap());
        let accept = json!({ "code": "long_without_permanent_home", "reasons": "It is agreed.", "plan": "Home in May.", "acceptedUntil": "2026-06-01" });
        day.post(Role::HeadOfService, &format!("{case}/exception-reports"), &accept)
            .created()
            .await;
        let accepted = page(&day, Role::HeadOfService, "list=accepted").await;
        assert_eq!(
            accepted["items"][0]["reason"]["nextStep"],
            "Look at this delay again on 1 June 2026."
        );

        let day = on(database, "2026-03-10").await;
        let plan = json!({ "kind": "permanence_plan", "startedOn": "2026-03-01", "details": { "option": "residential" } });
        day.post(Role::HeadOfService, &format!("{case}/care-events"), &plan).created().await;
        assert_eq!(
            references(&page(&day, Role::HeadOfService, "list=waiting_longest").await),
            ["K1"]
        );
        let served = day.get(Role::HeadOfService, "/overdue-children?pageOne=true").await.text;
        assert!(served.contains("The plan has changed since the delay was accepted."), "{served}");

        day.post(Role::HeadOfService, &format!("{case}/exception-reports"), &accept)
            .created()
            .await;
        assert_eq!(references(&page(&day, Role::HeadOfService, "list=accepted").await), ["K1"]);
    }
);

#[test]
fn the_notes_of_several_copies_are_all_kept() {
    let children = format!("{WAITS}\n{}", WAITS.replace("K1", "K2"));
    let folder = first_week(&children);
    let path = |name: &str| folder.path().join(name);
    std::fs::create_dir(path("copies")).unwrap();
    let copies = [
        ("north", [("Ask the aunt.", ""), ("In hospital.", "2026-06-01")]),
        ("south", [("Ask the lawyer.", ""), ("In hospital.", "2026-05-01")]),
        ("west", [("Ask the aunt.", ""), ("", "")]),
    ];
    for (team, notes) in copies {
        let mut book = Workbook::open(&folder);
        ["K1", "K2"]
            .into_iter()
            .zip(notes)
            .for_each(|(child, it)| book.note(WAITING, child, it.0, it.1));
        let bytes = permanence_pages::workbook(&book.0).unwrap();
        std::fs::write(path(&format!("copies/{team}.xlsx")), bytes).unwrap();
    }
    for since in [
        "--since copies",
        "--since copies/west.xlsx --since copies/south.xlsx --since copies/north.xlsx",
    ] {
        std::fs::remove_file(path("week.xlsx")).unwrap();
        let printed = next(&folder, &children, 9, since);
        assert!(
            printed.contains(
                "north.xlsx, sheet Waiting longest, row 3: Another copy ends this delay earlier"
            ),
            "{printed}"
        );
        let book = Workbook::open(&folder);
        assert_eq!(book.lines(WAITING, &["Note"]), ["Ask the aunt.\nAsk the lawyer."]);
        assert_eq!(
            book.lines("Accepted", &["Note", "Accepted until"]),
            ["In hospital. | 2026-05-01"]
        );
    }
}

#[test]
fn an_untouched_copy_neither_ends_nor_shortens_an_accepted_delay() {
    let folder = first_week(WAITS);
    let week = |day: u8, sheet: &str, copies: [Option<(&str, &str)>; 2]| {
        for (name, note) in ["north", "south"].into_iter().zip(copies) {
            let mut book = Workbook::open(&folder);
            note.into_iter().for_each(|it| book.note(sheet, "K1", it.0, it.1));
            let bytes = permanence_pages::workbook(&book.0).unwrap();
            std::fs::write(folder.path().join(format!("{name}.xlsx")), bytes).unwrap();
        }
        std::fs::remove_file(folder.path().join("week.xlsx")).unwrap();
        next(&folder, WAITS, day, "--since north.xlsx --since south.xlsx");
        let book = Workbook::open(&folder);
        [book.lines("Accepted", &["Note", "Accepted until"]), book.lines("Notes", &["Note"])]
            .concat()
    };
    let first = week(9, WAITING, [Some(("Ill.", "2026-05-01")), Some(("Ask the aunt.", ""))]);
    assert_eq!(first, ["Ill. | 2026-05-01", "Ask the aunt."]);
    assert_eq!(week(16, "Accepted", [None, None]), first);
}

#[test]
fn a_later_date_in_one_copy_counts_beside_an_untouched_one() {
    let folder = first_week(WAITS);
    let mut book = Workbook::open(&folder);
    book.note(WAITING, "K1", "Ill.", "2026-05-01");
    book.save(&folder);
    next(&folder, WAITS, 9, "--since week.xlsx");
    std::fs::copy(folder.path().join("week.xlsx"), folder.path().join("south.xlsx")).unwrap();
    let mut book = Workbook::open(&folder);
    book.note("Accepted", "K1", "Ill.", "2026-07-01");
    book.save(&folder);
    let printed = next(&folder, WAITS, 16, "--since week.xlsx --since south.xlsx");
    assert!(!printed.contains("Another copy"), "{printed}");
    assert_eq!(Workbook::open(&folder).lines("Accepted", &["Accepted until"]), ["2026-07-01"]);
}

#[test]
fn a_stay_in_hospital_is_no_news_if_only_list_8_shows_it() {
    const CHILD: &str = "K1 | 2013-05-01 | Fostering | 2023-05-01 S C2 U4, 2026-03-04 P C2 T1";
    let folder = tempfile::tempdir().unwrap();
    for (day, drawn_on, since) in [(2, "2026-02-27", ""), (9, "2026-03-06", " --since week.xlsx")] {
        std::fs::remove_dir_all(folder.path().join("in")).ok();
        let name = format!("List 8 {drawn_on}.csv");
        add(&folder, &name, &files(CHILD, drawn_on)[&name]);
        report(&folder, &format!("--as-of 2026-03-0{day}{since} --out week.xlsx"));
    }
    assert_eq!(changes(&folder), [""; 0]);
}

#[test]
fn names_can_come_from_a_column_of_list_8() {
    for (head, cells) in [
        ("Child's name", "\"Example, Wren\""),
        ("Forename,Surname", "Wren,Example"),
        ("First name,Last name", "Wren,Example"),
    ] {
        let folder = folder_of(WAITS);
        let path = folder.path().join("in/List 8 2026-02-27.csv");
        let list = std::fs::read_to_string(&path).unwrap();
        let (first, row) = list.trim().split_once('\n').unwrap();
        std::fs::write(path, format!("{first},{head}\n{row},{cells}\n")).unwrap();
        report(&folder, "--as-of 2026-03-02 --out week.html");
        assert!(!html(&folder).contains("Wren"));
        report(&folder, "--as-of 2026-03-02 --names full --out week.html");
        assert!(html(&folder).contains("K1</strong> Wren Example"), "{head}");
    }
}

#[tokio::test]
async fn the_worker_has_the_rows_of_a_restricted_child() {
    let database = crate::databases::TestDatabase::sqlite();
    let day = on(&database, "2026-03-02").await;
    let worker = day.by(Role::SocialWorker).any_version();
    let case = json!({ "reference": "K1", "dateOfBirth": "2019-05-01", "socialWorker": "test-social_worker" });
    let case =
        format!("/cases/{}", crate::support::id(&worker.post("/cases", case).created().await));
    let details = json!({ "start": "S", "legalStatus": "C1", "placement": "U6" });
    let episode = json!({ "kind": "episode", "startedOn": "2025-01-06", "details": details });
    worker.post(&format!("{case}/care-events"), episode).created().await;
    let reason = async || {
        page(&day, Role::SocialWorker, "list=waiting_longest").await["items"][0]["reason"].clone()
    };
    assert_eq!(reason().await["responsibleRole"], "team_manager");

    let restriction = json!({ "restricted": true, "reason": "A relative works here." });
    day.by(Role::HeadOfService)
        .any_version()
        .put(&format!("{case}/restriction"), restriction)
        .ok()
        .await;
    let reason = reason().await;
    assert_eq!(reason["responsibleRole"], "social_worker");
    assert!(reason["nextStep"].as_str().unwrap().contains(" the team manager "), "{reason}");
}
