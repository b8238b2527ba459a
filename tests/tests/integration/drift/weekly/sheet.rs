//! The first sheet of the page. The step `page` of `./test` prints it in a browser.

use std::process::Command;

use permanence_api::auth::Role;
use serde_json::json;

use super::council::{Workbook, add, folder_of, html, import, report};
use super::{on, page};
use crate::on_both_databases;
use crate::support::{Callers, library};

/// In the order of their waits.
const CHILDREN: &str = "
S1 | 2023-01-10 | Adoption | 2023-06-01 S E1 U6
S2 | 2022-01-10 | Adoption | 2023-06-01 S E1 U6
S3 | 2020-01-10 | Adoption | 2023-06-01 S E1 U6
";

fn first_sheet(page: &str) -> &str {
    page.split_once("<div class=\"page\">").unwrap().0
}

fn is_in_order(page: &str, parts: &[&str]) -> bool {
    parts.iter().map(|it| page.find(it).unwrap_or_else(|| panic!("{it}: {page}"))).is_sorted()
}

#[test]
fn in_a_council_like_england_the_sheet_has_the_gravest_drifting_children_and_the_workbook_all() {
    let folder = tempfile::tempdir().unwrap();
    let mut invent = Command::new(library("permanence"));
    invent
        .args("invent --england --children 560 --seed 2 --as-of 2026-03-02 --files in".split(' '));
    let table = String::from_utf8(invent.current_dir(&folder).output().unwrap().stdout).unwrap();
    let drifting: Vec<&str> =
        table.lines().skip(1).map(|it| it.split(',').next().unwrap()).collect();
    let printed = report(
        &folder,
        "--as-of 2026-03-02 --council-name Anytown --out week.html --out week.xlsx",
    );
    assert!(drifting.len() == 25 && !printed.contains("The files have"), "{printed}");
    let (page, book) = (html(&folder), Workbook::open(&folder));
    let lists =
        ["Waiting longest", "Action now", "Questions"].map(|it| book.lines(it, &["Reference"]));
    assert!(drifting.iter().all(|child| lists[..2].iter().flatten().any(|it| it == child)));
    assert!(lists.iter().flatten().all(|it| page.contains(it)));
    let sheet = first_sheet(&page);
    assert!(drifting.iter().filter(|it| sheet.contains(**it)).count() >= 10, "{sheet}");
    let rest = format!("Also waiting too long</a>: {}.", lists[0].len() - 10);
    assert!(is_in_order(
        sheet,
        &[
            "Anytown",
            "Unlawful accommodation",
            "No plan for",
            "Review overdue",
            "Waiting longest",
            &rest
        ]
    ));
    assert!(!page.contains("PRACTICE-") && !page.contains("ENG-"));
}

#[test]
fn lost_homes_leave_room_for_the_longest_waits_and_no_step_is_cut() {
    let lost = (1..=10).map(|it| {
        format!("L{it} | 2013-05-01 | Fostering | 2023-05-01 S C2 U4, 2026-02-16 P C2 U6\n")
    });
    let waiting = "OLD | 2015-01-10 | Long-term fostering | 2023-06-01 S E1 U6";
    let folder = folder_of(&format!("{}{}\n{waiting}", String::from_iter(lost), CHILDREN.trim()));
    report(&folder, "--as-of 2026-03-02 --out week.html --out week.xlsx");
    let page = html(&folder);
    let sheet = first_sheet(&page).split_once("Waiting longest").unwrap().1;
    assert_eq!(sheet.matches("Lost a permanent home on").count(), 3, "{sheet}");
    let counts = ["Also waiting too long</a>: 7.", "Of these, lost a home</a>: 7."];
    assert!(is_in_order(sheet, &[">S1<", ">S2<", ">S3<", counts[0], counts[1]]));
    let rows = Workbook::open(&folder).lines("Waiting longest", &["Reference", "Next step"]);
    assert!(rows.len() == 14 && rows[..10].iter().all(|it| it.starts_with('L')), "{rows:?}");
    for (child, step) in rows[10..].iter().filter_map(|it| it.split_once(" | ")) {
        let row = sheet.split("<tr>").find(|it| it.contains(&format!(">{child}<"))).unwrap();
        assert!(row.replace("&quot;", "\"").contains(&format!("{step}</td>")), "{step}: {row}");
    }
}

#[test]
fn late_actions_are_counted_also_for_children_whom_the_sheet_does_not_name() {
    let child = |it| format!("W{it} | 2019-05-01 | Return home | 2023-05-01 S C2 U6\n");
    let folder = folder_of(&(10..23).map(child).collect::<String>());
    report(&folder, "--as-of 2026-03-02 --out week.xlsx");
    let mut book = Workbook::open(&folder);
    for (child, day) in [("W10", "2026-03-06"), ("W21", "2026-03-09"), ("W22", "2026-03-06")] {
        book.set("Waiting longest", child, "Note", "Ask the aunt.");
        book.set("Waiting longest", child, "By when", day);
    }
    book.save(&folder);
    report(&folder, "--as-of 2026-03-09 --since week.xlsx --out week.html");
    let page = html(&folder);
    let sheet = first_sheet(&page);
    assert!(sheet.contains("Agreed and late: 2.") && !sheet.contains(">W22<"), "{sheet}");
}

#[test]
fn a_placement_in_doubt_is_named_but_not_called_unlawful() {
    let folder = folder_of(
        "Z1 | 2014-01-01 | Residential | 2026-01-05 S C2 Z1\nK3 | 2012-01-01 | Residential | 2026-01-05 S C2 K3",
    );
    report(&folder, "--as-of 2026-03-02 --out week.html");
    assert!(is_in_order(
        first_sheet(&html(&folder)),
        &[
            "Unlawful accommodation: 1",
            "may be unlawful: 1",
            ">K3<",
            ">Z1<",
            "may be unlawful, for 8 weeks. <"
        ]
    ));
}

#[test]
fn a_placement_in_doubt_is_counted_as_a_question_and_a_revocation_has_its_reason() {
    let folder = folder_of(
        "Z1 | 2014-01-01 | Residential | 2026-01-05 S C2 Z1\nR1 | 2015-01-10 | Long-term fostering | 2023-06-01 S E1 U6",
    );
    add(
        &folder,
        "List 10 2026-02-27.csv",
        "Child Unique ID,Date of Decision that Child Should be Placed for Adoption,\
        Date of Decision that Child Should No Longer be Placed for Adoption\nR1,2023-06-01,2024-06-03\n",
    );
    report(&folder, "--as-of 2026-03-02 --out week.html");
    assert!(is_in_order(
        first_sheet(&html(&folder)),
        &[
            "Breaches of the law, and placements to check",
            "No legal duty is known to be overdue. ",
            "Counted as a question. Placement may be unlawful: 1.",
            "Still on a placement order, but the plan is not adoption."
        ]
    ));
}

#[test]
fn siblings_stand_together_and_names_are_a_choice() {
    let folder = folder_of(CHILDREN);
    add(&folder, "names.csv", "reference,givenName,familyName\nS1,Wren,Example\n");
    let list = "Child Unique ID,Family identifier,Date of Decision that Child Should be Placed for Adoption,\
        Date of Decision that Child Should No Longer be Placed for Adoption\nS1,F7,2023-06-01,\nS2,Unknown,2023-06-01,\nS3,F7,2023-06-01,\n";
    add(&folder, "List 10 2026-02-27.csv", list);
    for (option, shown) in
        [("", ""), (" --names initials", " W.E."), (" --names full", " Wren Example")]
    {
        report(&folder, &format!("--as-of 2026-03-02 --out week.html{option}"));
        let page = html(&folder);
        assert!(is_in_order(
            &page,
            &[&format!(">S1</strong>{shown}, age 3"), ">S3<", "Sibling of S1", ">S2<"]
        ));
        assert_eq!(page.contains("Wren"), option.ends_with("full"));
    }
}

on_both_databases!(
    async fn a_hidden_sibling_is_not_named_on_a_servers_page(database: &TestDatabase) {
        let day = on(database, "2026-03-02").await;
        import(&day, CHILDREN, "2026-02-27").await;
        let list = page(&day, Role::HeadOfService, "list=waiting_longest").await;
        let path = |at: usize, rest: &str| {
            format!("/cases/{}/{rest}", list["items"][at]["caseId"].as_str().unwrap())
        };
        let sibling = json!({ "kind": "sibling", "details": { "person": "S1" } });
        day.post(Role::HeadOfService, &path(2, "care-events"), &sibling).created().await;
        let read = async || {
            day.get(Role::PanelAdministrator, "/overdue-children?pageOne=true&names=initials")
                .await
                .expect(200)
                .text
        };
        assert!(is_in_order(&read().await, &[">S1<", ">S3<", "Sibling of S1", ">S2<"]));
        let restriction =
            json!({ "restricted": true, "people": [], "reason": "A relative works here." });
        let version = day.get(Role::HeadOfService, &path(0, "restriction")).await;
        day.put(Role::HeadOfService, &path(0, "restriction"), restriction)
            .if_match(version.etag())
            .ok()
            .await;
        let page = read().await;
        assert!(
            is_in_order(&page, &["is incomplete", ">S2<", ">S3<"]) && !page.contains("S1"),
            "{page}"
        );
        day.get(Role::HeadOfService, "/overdue-children?names=full").await.expect(400);
    }
);
