//! Managers type into their copies of the workbook, and the next report has what they agreed.

use permanence_api::auth::Role;
use serde_json::json;
use tempfile::TempDir;

use super::council::{Workbook, add, export, folder_of, html, import, report};
use super::{on, page};
use crate::on_both_databases;
use crate::support::Callers;

const WAITING: &str = "Waiting longest";
const MISSING: &str = "Missing data by child";
const NOTE: [&str; 4] = ["Reference", "Note", "Who", "By when"];

/// K3's proceedings end on 17 March, and K4 goes home on 24 March.
const CHILDREN: &str = "
K1 | 2019-05-01 | Return home | 2023-05-01 S C2 U6
K2 | 2023-01-10 | Adoption | 2024-06-03 S C1 U6
K3 | 2022-01-10 | Adoption | 2024-06-03 S C1 U6, 2026-03-17 L E1 U6
K4 | 2018-05-01 | Return home | 2023-05-01 S C2 U6, 2026-03-24 E4A
";

/// The sheet, the child, the column and the text of a cell.
type Typed<'a> = (&'a str, &'a str, &'a str, &'a str);

fn first_week() -> TempDir {
    let folder = folder_of(CHILDREN);
    report(&folder, "--as-of 2026-03-02 --out week.xlsx");
    std::fs::create_dir(folder.path().join("copies")).unwrap();
    folder
}

/// A manager's copy of this week's workbook.
fn hand_back(folder: &TempDir, name: &str, cells: &[Typed<'_>]) {
    let mut book = Workbook::open(folder);
    cells.iter().for_each(|(sheet, child, column, text)| book.set(sheet, child, column, text));
    let bytes = permanence_pages::workbook(&book.0).unwrap();
    std::fs::write(folder.path().join(format!("copies/{name}.xlsx")), bytes).unwrap();
}

/// Runs the report of a Monday twice, and then from its own result. Each time the result must be the same.
fn monday(folder: &TempDir, day: &str, names: &str) -> (String, Workbook) {
    let friday = day.parse::<chrono::NaiveDate>().unwrap() - chrono::Days::new(3);
    export(folder, CHILDREN, &friday.to_string());
    let run = |since: &str| {
        let options =
            format!("--as-of {day} --since {since} --out week.xlsx --out week.html{names}");
        (report(folder, &options), Workbook::open(folder).0, html(folder))
    };
    let first = run("copies");
    assert!(first.0.contains("Written to"), "{}", first.0);
    assert_eq!(run("copies"), first);
    assert_eq!(run("week.xlsx"), first);
    (first.0, Workbook(first.1))
}

fn answers(book: &Workbook) -> Vec<String> {
    book.lines(MISSING, &["Reference", "Value"])
}

#[test]
fn six_weeks_of_three_managers_lose_no_typed_value() {
    let folder = first_week();
    hand_back(
        &folder,
        "north",
        &[
            (WAITING, "K1", "Note", "Ask the aunt."),
            (WAITING, "K1", "Who", "Sam Example"),
            (WAITING, "K1", "By when", "20/03/2026"),
        ],
    );
    hand_back(
        &folder,
        "south",
        &[(MISSING, "K2", "Value", "01/06/2026"), (WAITING, "K3", "Note", "=Ask <Legal>.")],
    );
    hand_back(
        &folder,
        "west",
        &[(WAITING, "K4", "Note", "Plan the return."), (MISSING, "K3", "Value", "in spring")],
    );
    let (printed, book) = monday(&folder, "2026-03-09", "");
    let notes = [
        "K1 | Ask the aunt. | Sam Example | 2026-03-20",
        "K3 | =Ask <Legal>. | - | -",
        "K4 | Plan the return. | - | -",
    ];
    assert_eq!(book.lines("Notes", &NOTE), notes);
    assert_eq!(answers(&book), ["K3 | -", "K2 | 2026-06-01"]);
    assert!(
        printed.contains("child K3, Value of proceedingsExtendedTo: Expected")
            && !printed.contains("in spring"),
        "{printed}"
    );
    assert_eq!(book.lines("Not carried on", &["Child", "What was typed"]), ["K3 | in spring"]);

    // One changes a note, and the untouched copies do not bring the old one back. The west hands nothing back.
    hand_back(&folder, "north", &[(WAITING, "K1", "Note", "Ask the uncle.")]);
    hand_back(&folder, "south", &[]);
    let (_, book) = monday(&folder, "2026-03-16", "");
    assert_eq!(
        book.lines("Notes", &NOTE),
        [&notes[0].replace("aunt", "uncle"), notes[1], notes[2]]
    );
    assert_eq!(book.lines("Not carried on", &["Child"]), [""; 0]);

    // Two change one note. K3's warning changes with the order, and the note stays.
    hand_back(&folder, "north", &[("Notes", "K1", "Note", "Visit the uncle.")]);
    hand_back(&folder, "south", &[(WAITING, "K1", "Note", "Assess the uncle.")]);
    let (_, book) = monday(&folder, "2026-03-23", " --names initials");
    let both = "K1 | Assess the uncle.\nVisit the uncle. | Sam Example | 2026-03-20";
    assert_eq!(book.lines("Notes", &NOTE), [both, notes[1], notes[2]]);
    assert!(book.lines(WAITING, &["Reference", "Note"]).contains(&"K3 | =Ask <Legal>.".to_owned()));
    let sheet = html(&folder).split_once("<div class=\"page\">").unwrap().0.to_owned();
    assert!(
        sheet.contains(
            "<strong>Late: due 20 March. </strong>Sam Example: Assess the uncle. / Visit the uncle."
        ),
        "{sheet}"
    );
    assert!(sheet.contains("=Ask &lt;Legal&gt;."), "{sheet}");

    // K4 has gone home. The copy of the west is three weeks old by now.
    hand_back(&folder, "north", &[(WAITING, "K3", "Note", "")]);
    hand_back(
        &folder,
        "south",
        &[
            (WAITING, "K2", "Note", "The hearing is in May."),
            (WAITING, "K2", "Accepted until", "2026-04-10"),
        ],
    );
    let (printed, book) = monday(&folder, "2026-03-30", "");
    assert_eq!(book.lines("Notes", &NOTE), [both]);
    assert!(printed.contains("child K4, Note: The child has left care."), "{printed}");
    assert_eq!(book.lines("Not carried on", &["What was typed"]), ["Plan the return."]);
    assert_eq!(book.lines("Accepted", &["Reference", "Note"]), ["K2 | The hearing is in May."]);
    let whole = std::fs::read_to_string(folder.path().join("week.html")).unwrap();
    assert!(whole.contains("Late: due 20 March."), "{whole}");
    assert!(
        ["uncle", "Sam", "in May", "Plan the return"].iter().all(|it| !whole.contains(it)),
        "{whole}"
    );

    hand_back(&folder, "north", &[(WAITING, "K1", "By when", "2026-04-20")]);
    hand_back(&folder, "south", &[(WAITING, "K1", "By when", "2026-04-27")]);
    hand_back(&folder, "west", &[]);
    let (printed, book) = monday(&folder, "2026-04-06", "");
    assert!(
        printed.contains("south.xlsx, sheet Waiting longest, row")
            && printed.contains("earlier date"),
        "{printed}"
    );
    assert_eq!(book.lines("Notes", &["By when", "Late"]), ["2026-04-20 | -"]);

    // The accepted delay is over, and its reason is still there.
    ["north", "south", "west"].into_iter().for_each(|it| hand_back(&folder, it, &[]));
    let (_, book) = monday(&folder, "2026-04-13", "");
    assert_eq!(book.lines("Notes", &["Reference", "Note"])[1], "K2 | The hearing is in May.");
    assert_eq!(answers(&book), ["K2 | 2026-06-01"]);
}

#[test]
fn a_copied_row_adds_to_the_note_and_names_the_later_date() {
    let folder = first_week();
    let first = [("Note", "Ring the aunt."), ("Who", "Sam"), ("By when", "2026-03-20")];
    hand_back(&folder, "north", &first.map(|(column, text)| (WAITING, "K1", column, text)));
    let (_, mut book) = monday(&folder, "2026-03-09", "");
    let sheet = book.0.iter_mut().find(|it| it.name == WAITING).unwrap();
    let row = sheet.rows.iter().find(|it| it[0] == "K1".into()).unwrap().clone();
    sheet.rows.push(row);
    book.save(&folder);
    let second = [("Note", "Book the panel."), ("Who", "Jo"), ("By when", "2026-04-10")];
    hand_back(&folder, "north", &second.map(|(column, text)| (WAITING, "K1", column, text)));
    let (_, book) = monday(&folder, "2026-03-16", "");
    assert_eq!(
        book.lines("Notes", &NOTE),
        ["K1 | Ring the aunt.\nBook the panel. | Sam\nJo | 2026-03-20"]
    );
    assert_eq!(book.lines("Not carried on", &["Child", "What was typed"]), ["K1 | 2026-04-10"]);
}

#[test]
fn two_additions_to_one_note_have_its_old_words_once() {
    let folder = first_week();
    let notes = |name: &str, texts: [&str; 3]| {
        let children = ["K1", "K2", "K3"].into_iter().zip(texts);
        let cells: Vec<_> = children.map(|(child, text)| (WAITING, child, "Note", text)).collect();
        hand_back(&folder, name, &cells);
    };
    notes("north", ["Ask the aunt.", "Ask legal", "Visit."]);
    monday(&folder, "2026-03-09", "");
    notes("north", ["Ask the aunt. Ash rang.", "Ask legal about contact", "Ash went. Visit."]);
    notes("south", ["Ask the aunt. Bo wrote.", "Ask legal by Friday", "Bo went. Visit."]);
    let (_, book) = monday(&folder, "2026-03-16", "");
    assert_eq!(
        book.lines("Notes", &["Note"]),
        [
            "Ask the aunt. Ash rang.\nBo wrote.",
            "Ask legal about contact\n… by Friday",
            "Ash went. Visit.\nBo went."
        ]
    );
}

#[test]
fn with_names_each_sheet_about_children_has_them() {
    let folder = first_week();
    let accepted = [("Note", "The hearing is in May."), ("Accepted until", "2026-06-01")];
    hand_back(&folder, "north", &accepted.map(|(column, text)| (WAITING, "K2", column, text)));
    add(&folder, "names.csv", "reference,givenName,familyName\nK2,Wren,Example\n");
    report(&folder, "--as-of 2026-03-09 --since copies --out week.xlsx --names full");
    for _ in 0..2 {
        let book = Workbook::open(&folder);
        for sheet in ["Accepted", MISSING] {
            let lines = book.lines(sheet, &["Reference", "Known as"]);
            assert!(lines.contains(&"K2 | Wren Example".to_owned()), "{sheet}: {lines:?}");
        }
        assert_eq!(book.lines("Not carried on", &["Child"]), [""; 0]);
        report(&folder, "--as-of 2026-03-10 --since week.xlsx --out week.xlsx --names full");
    }
}

#[test]
fn an_answer_can_be_taken_back_and_gives_way_to_a_source() {
    let folder = first_week();
    let answer = |text| [(MISSING, "K2", "Value", text), (MISSING, "K3", "Value", "2026-05-01")];
    hand_back(&folder, "north", &answer("2026-06-01"));
    hand_back(&folder, "south", &answer("2026-07-01"));
    let (printed, book) = monday(&folder, "2026-03-09", "");
    assert!(
        printed.contains("neither is used") && printed.contains("1 with missing data"),
        "{printed}"
    );
    assert_eq!(answers(&book), ["K2 | -", "K3 | 2026-05-01"]);

    let mut book = Workbook::open(&folder);
    book.set(MISSING, "K2", "Value", "2026-06-01");
    book.set(MISSING, "K3", "Value", "");
    book.save(&folder);
    let again = "--as-of 2026-03-09 --since week.xlsx --out week.xlsx";
    report(&folder, again);
    assert_eq!(answers(&Workbook::open(&folder)), ["K3 | -", "K2 | 2026-06-01"]);

    add(&folder, "facts.csv", "reference,fact,value\nK2,proceedingsExtendedTo,2026-03-05\n");
    let printed = report(&folder, again);
    assert!(
        printed.contains("child K2, Value of proceedingsExtendedTo: The files now have their own"),
        "{printed}"
    );
    assert_eq!(Workbook::open(&folder).lines("Action now", &["Reference"]), ["K2"]);
}

#[test]
fn what_cannot_be_read_is_named() {
    let folder = first_week();
    let typed = [(MISSING, "K2", "Value", "n/a"), (WAITING, "K1", "Note", "#VALUE!")];
    hand_back(&folder, "north", &typed);
    let mut book = Workbook::open(&folder);
    let sheet = book.0.iter_mut().find(|it| it.name == WAITING).unwrap();
    sheet.head.push("Comments");
    sheet.rows[0].push("Ring the school.".into());
    let copies = folder.path().join("copies");
    std::fs::write(copies.join("south.xlsx"), permanence_pages::workbook(&book.0).unwrap())
        .unwrap();
    std::fs::write(copies.join("west.ods"), "").unwrap();
    std::fs::create_dir(copies.join("east")).unwrap();
    let printed = report(&folder, "--as-of 2026-03-03 --since copies --out week.xlsx");
    for part in ["west.ods was not read", "east was not read", "as written: 3."] {
        assert!(printed.contains(part), "{part}: {printed}");
    }
    let book = Workbook::open(&folder);
    let mut dropped = book.lines("Not carried on", &["What was typed"]);
    dropped.sort();
    assert_eq!(dropped, ["#VALUE!", "Ring the school.", "n/a"]);
    assert_eq!(answers(&book).len(), 2);
    assert!(answers(&book).iter().all(|it| it.ends_with("| -")));
}

#[test]
fn text_in_a_renamed_or_inserted_column_is_named() {
    let folder = first_week();
    hand_back(&folder, "north", &[(WAITING, "K1", "Note", "Ask the aunt.")]);
    report(&folder, "--as-of 2026-03-03 --since copies --out week.xlsx");
    let mut book = Workbook::open(&folder);
    book.set(WAITING, "K4", "Note", "Ring the school.");
    book.set("Notes", "K1", "Note", "Ask the uncle.");
    book.set(MISSING, "K2", "Value", "By June");
    for sheet in book.0.iter_mut().filter(|it| [WAITING, "Notes", MISSING].contains(&it.name)) {
        let typed = sheet.head.iter_mut().find(|it| ["Note", "Value"].contains(it)).unwrap();
        *typed = "Agreed";
        sheet.head.insert(1, if sheet.name == WAITING { "Who" } else { "Mine" });
        sheet.rows.iter_mut().for_each(|it| it.insert(1, "".into()));
    }
    let waiting = book.0.iter_mut().find(|it| it.name == WAITING).unwrap();
    let second = waiting.head.iter().rposition(|it| *it == "Who").unwrap();
    waiting.rows[0][second] = "The lawyer".into();
    book.0.iter_mut().find(|it| it.name == MISSING).unwrap().rows[0][1] = "See the file.".into();
    let copy = folder.path().join("changed.xlsx");
    std::fs::write(copy, permanence_pages::workbook(&book.0).unwrap()).unwrap();

    report(&folder, "--as-of 2026-03-04 --since changed.xlsx --out week.xlsx");
    let book = Workbook::open(&folder);
    let mut dropped = book.lines("Not carried on", &["What was typed"]);
    dropped.sort();
    let typed = ["Ask the uncle.", "By June", "Ring the school.", "See the file.", "The lawyer"];
    assert_eq!(dropped, typed);
    assert_eq!(book.lines("Notes", &["Note"]), ["Ask the aunt."]);
}

#[test]
fn text_is_named_on_every_sheet_and_in_any_place() {
    let folder = first_week();
    let mut book = Workbook::open(&folder);
    book.set("Tracker", "K1", "Next step", "Ask the aunt.");
    book.set(WAITING, "K2", "Further reasons", "Ring the court.");
    let mut typed = vec!["Ask the aunt.".to_owned(), "Ring the court.".to_owned()];
    for sheet in &mut book.0 {
        let [beside, below] = ["Beside", "Below"].map(|it| format!("{it} {}", sheet.name));
        let empty = vec!["".into(); sheet.head.len()];
        if sheet.rows.is_empty() {
            sheet.rows.push(empty);
        }
        sheet.head.push("Comments");
        sheet.rows[0].push(beside.as_str().into());
        typed.push(beside);
        if !["For next week", "Remembered"].contains(&sheet.name) {
            sheet.rows.push(vec![below.as_str().into()]);
            typed.push(below);
        }
    }
    book.0.push(permanence_pages::Sheet { name: "Mine", head: vec!["Agenda"], rows: Vec::new() });
    typed.push("Agenda".to_owned());
    book.save(&folder);

    let refused = report(&folder, "--as-of 2026-03-03 --out week.xlsx");
    assert!(refused.contains("has notes that would be lost"), "{refused}");
    let printed = report(&folder, "--as-of 2026-03-03 --since week.xlsx --out week.xlsx");
    assert!(printed.contains("sheet Tracker, row 2") && !printed.contains("aunt"), "{printed}");
    let book = Workbook::open(&folder);
    let mut dropped = book.lines("Not carried on", &["What was typed"]);
    dropped.sort();
    typed.sort();
    assert_eq!(dropped, typed);
    let children = book.lines("Not carried on", &["Child", "What was typed"]);
    assert!(children.contains(&"K1 | Ask the aunt.".to_owned()), "{children:?}");

    report(&folder, "--as-of 2026-03-04 --since week.xlsx --out week.xlsx");
    assert!(Workbook::open(&folder).lines("Not carried on", &["Where"]).is_empty());
}

#[test]
fn the_workbook_can_lie_among_the_files() {
    let folder = folder_of(CHILDREN);
    report(&folder, "--as-of 2026-03-02 --out week.xlsx");
    let mut book = Workbook::open(&folder);
    book.set(MISSING, "K2", "Value", "2026-06-01");
    book.set(WAITING, "K1", "Note", "Ask the aunt.");
    std::fs::write(
        folder.path().join("in/week.xlsx"),
        permanence_pages::workbook(&book.0).unwrap(),
    )
    .unwrap();
    for day in ["2026-03-03", "2026-03-04"] {
        let printed =
            report(&folder, &format!("--as-of {day} --since in/week.xlsx --out in/week.xlsx"));
        assert!(
            printed.contains("1 with missing data") && !printed.contains("week.xlsx ["),
            "{printed}"
        );
    }
    // Without --since it is one of the files, as in version 1.2.
    let printed = report(&folder, "--as-of 2026-03-04 --out week.csv");
    assert!(printed.contains("4 children") && printed.contains("1 with missing data"), "{printed}");
}

#[test]
fn a_workbook_of_version_1_2_keeps_all_its_notes() {
    let folder = first_week();
    let mut book = Workbook::open(&folder);
    book.set(WAITING, "K1", "Note", "Ask the aunt.");
    book.0.retain(|it| !["Notes", "Not carried on", "Remembered"].contains(&it.name));
    for sheet in &mut book.0 {
        let added = sheet.head.iter().position(|it| ["Who", "Last row of list 8"].contains(it));
        sheet.head.truncate(added.unwrap_or(usize::MAX));
        sheet.rows.iter_mut().for_each(|it| it.truncate(added.unwrap_or(usize::MAX)));
    }
    let row = |cells: &str| cells.split('|').map(Into::into).collect();
    book.0.iter_mut().find(|it| it.name == "Accepted").unwrap().rows = vec![
        row("K1|||Ask the lawyer.||statutory_review|2026-02-23|"),
        row(
            "K4|||It is agreed.|2026-06-01|plan_and_placement_disagree, permanent_home|2026-02-23|2026-06-01",
        ),
    ];
    // A child whose delay is accepted has no other row.
    let waiting = book.0.iter_mut().find(|it| it.name == WAITING).unwrap();
    waiting.rows.retain(|it| it[0] != "K4".into());
    book.save(&folder);
    export(
        &folder,
        &CHILDREN.replace("K2 | 2023-01-10 | Adoption", "K2 | 2023-01-10 | Fostering"),
        "2026-03-06",
    );
    let printed = report(&folder, "--as-of 2026-03-09 --since week.xlsx --out week.xlsx");
    assert!(printed.contains("New plan: 1 (K2)") && !printed.contains("--since,"), "{printed}");
    let book = Workbook::open(&folder);
    assert_eq!(
        book.lines("Notes", &["Reference", "Note"]),
        ["K1 | Ask the aunt.\nAsk the lawyer."]
    );
    assert_eq!(book.lines("Accepted", &["Note", "Accepted until"]), ["It is agreed. | 2026-06-01"]);
}

#[test]
fn a_page_without_names_says_what_it_does_not_hand_on() {
    let folder = first_week();
    hand_back(
        &folder,
        "north",
        &[(WAITING, "K1", "Note", "Ill."), (WAITING, "K1", "Accepted until", "2026-06-01")],
    );
    monday(&folder, "2026-03-09", "");
    let printed = report(&folder, "--as-of 2026-03-10 --since week.html --out next.xlsx");
    assert!(
        printed.contains("the earlier page does not have: 1.") && printed.contains("No change."),
        "{printed}"
    );
    let refusal = report(&folder, "--as-of 2026-03-10 --since week.html --out week.xlsx");
    assert!(refusal.contains("has notes that would be lost"), "{refusal}");
}

const SETTLED: &str = "K1 | 2014-05-01 | Fostering | 2023-05-01 S C2 U4";

on_both_databases!(
    async fn the_wait_of_a_new_plan_begins_with_that_plan(database: &TestDatabase) {
        let folder = folder_of(SETTLED);
        report(&folder, "--as-of 2026-03-02 --out week.xlsx");
        import(&on(database, "2026-03-02").await, SETTLED, "2026-02-27").await;
        let changed = SETTLED.replace("Fostering", "Return home");
        for (drawn_on, today, news) in [
            ("2026-03-06", "2026-03-09", "2026: New plan: 1 (K1).\n"),
            ("2026-03-13", "2026-03-16", "2026: No change.\n"),
        ] {
            export(&folder, &changed, drawn_on);
            let printed =
                report(&folder, &format!("--as-of {today} --since week.xlsx --out week.xlsx"));
            assert!(printed.contains(news) && printed.contains("Waiting too long: 0"), "{printed}");
            let day = on(database, today).await;
            import(&day, &changed, drawn_on).await;
            let row = &page(&day, Role::HeadOfService, "list=tracker").await["items"][0];
            let since = Workbook::open(&folder).lines("Tracker", &["In stage since"]);
            assert_eq!(since, [row["stageSince"].as_str().unwrap()]);
        }
    }

    async fn the_wait_of_a_first_plan_begins_after_the_last_list_without_one(
        database: &TestDatabase,
    ) {
        let without = "K1 | 2014-05-01 | No plan | 2024-05-01 S C2 U6";
        let folder = folder_of(without);
        report(&folder, "--as-of 2026-03-02 --out week.xlsx");
        import(&on(database, "2026-03-02").await, without, "2026-02-27").await;
        let planned = without.replace("No plan", "Fostering");
        for (drawn_on, today) in [("2026-03-06", "2026-03-09"), ("2026-03-13", "2026-03-16")] {
            export(&folder, &planned, drawn_on);
            report(&folder, &format!("--as-of {today} --since week.xlsx --out week.xlsx"));
            let since = Workbook::open(&folder).lines("Tracker", &["In stage since"]);
            assert_eq!(since, ["2026-02-28"]);
            let day = on(database, today).await;
            import(&day, &planned, drawn_on).await;
            let row = &page(&day, Role::HeadOfService, "list=tracker").await["items"][0];
            assert_eq!(row["stageSince"], "2026-02-28");
        }
    }

    async fn a_servers_sheet_has_the_next_action_that_a_person_typed(database: &TestDatabase) {
        let day = on(database, "2026-03-02").await;
        import(&day, "K1 | 2019-05-01 | Return home | 2023-05-01 S C2 U6", "2026-02-27").await;
        let case =
            page(&day, Role::HeadOfService, "list=waiting_longest").await["items"][0]["caseId"]
                .clone();
        let mut ids = Vec::new();
        for (text, due_on) in
            [("Assess the uncle.", "2026-03-20"), ("Ask <the> aunt.", "2026-03-06")]
        {
            let action = json!({ "caseId": case, "description": text, "dueOn": due_on });
            ids.push(
                day.post(Role::HeadOfService, "/actions", action).created().await["id"].clone(),
            );
        }
        let day = on(database, "2026-03-09").await;
        let sheet = async |names: &str| {
            let page = day
                .get(Role::HeadOfService, &format!("/overdue-children?pageOne=true{names}"))
                .await
                .text;
            page.split_once("<div class=\"page\">").unwrap().0.to_owned()
        };
        let late = "<strong>Late: due 6 March. </strong>";
        assert!(
            sheet("&names=full")
                .await
                .contains(&format!("{late}Social worker: Ask &lt;the&gt; aunt."))
        );
        let without = sheet("").await;
        assert!(without.contains(late) && !without.contains("aunt"), "{without}");
        let done = format!("/follow-ups/{}/completion", ids[1].as_str().unwrap());
        day.by(Role::HeadOfService).any_version().post(&done, json!({})).ok().await;
        assert!(
            sheet("&names=full").await.contains("By 20 March. Social worker: Assess the uncle.")
        );
    }
);
