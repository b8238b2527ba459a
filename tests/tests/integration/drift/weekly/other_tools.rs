//! Files as other tools write them, and what they cannot show.

use tempfile::TempDir;

use super::council::{Workbook, add, folder_of, report};

fn read(folder: &TempDir) -> (String, Workbook) {
    (report(folder, "--as-of 2026-03-02 --out week.xlsx"), Workbook::open(folder))
}

#[test]
fn each_text_of_a_plan_is_listed_once_with_its_reading() {
    let standard = "Long term placement with foster carers (intended to last until 18, no return home envisaged)";
    let ticks = r#"{"LTFOST18": "Y", "ADOPTION": ""}"#;
    let plans = [
        standard,
        standard,
        ticks,
        "Long term fostering (adoption ruled out)",
        "Plan: permanent fostering",
    ];
    let rows: Vec<_> = plans
        .iter()
        .zip(1..)
        .map(|(plan, at)| format!("P{at} | 2012-01-01 | {plan} | 2023-05-01 S C2 U4"))
        .collect();
    let (_, book) = read(&folder_of(&rows.join("\n")));
    assert_eq!(book.lines("Tracker", &["Stage"]), ["Settled"; 5]);
    assert_eq!(
        book.lines("Plans", &["Read as", "How", "Rows"]),
        [
            "Not known | Its words do not clearly name one plan: correct it | 1",
            "Permanent fostering | From its words: check it | 1",
            "Permanent fostering | Published spelling | 2",
            "Permanent fostering | Published spelling | 1",
        ]
    );
    assert!(book.lines("Problems in the files", &["Reference"]).contains(&"P4".to_owned()));
}

#[test]
fn a_match_is_not_checked_until_a_list_10_shows_it() {
    let folder = folder_of("M1 | 2024-01-01 | Adoption | 2025-05-01 S E1 U6");
    assert!(read(&folder).0.contains("matches with adopters"));
    let list = "ChildUniqueID,DateOfBirth,EnteredCareDate,ADMSHOBPADecisionDate,PlacementOrderDate,MatchedForAdoptionDate,\
        PlacedForAdoptionDate,AdoptionOrderDate,DecisionReversedDate\nM1,2024-01-01,2025-05-01,2025-05-01,2025-05-01,2026-02-02,,,\n";
    add(&folder, "List 10 2026-02-27.csv", list);
    let (printed, book) = read(&folder);
    assert!(!printed.contains("matches with adopters"), "{printed}");
    assert_eq!(book.lines("Tracker", &["Stage"]), ["Matched"]);
}

#[test]
fn a_return_cannot_show_the_reviews_of_short_breaks() {
    let folder = folder_of("B1 | 2014-01-01 | | 2025-05-01 S V4 K2");
    std::fs::remove_file(folder.path().join("in/List 8 2026-02-27.csv")).unwrap();
    add(
        &folder,
        "2025-26 2026-02-27/header.csv",
        "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\nB1,F,2014-01-01,NOBT,UN1,,\n",
    );
    let (printed, _) = read(&folder);
    assert!(
        printed.contains("0 with missing data") && printed.contains("the reviews of short breaks"),
        "{printed}"
    );
}

#[test]
fn the_newest_of_stacked_extracts_counts_in_any_order() {
    let head = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,Placement Type,\
        What is the permanence plan for this child?,Date Ceased to be Looked After,Date of Latest Statutory Review,\
        Start Date of Most Recent Placement,Date of Last Social Work Visit,Number of Placements in the Last 12 months,Allocated Team\n";
    let quarters = [
        "2025-05-20,2025-05-01,2025-08-20,1,East",
        "2025-11-10,2025-11-03,2025-11-20,6,West",
        "2025-11-10,2025-11-03,2026-02-20,6,North",
    ];
    for order in [[0, 1, 2], [1, 2, 0]] {
        let rows = order.iter().flat_map(|at| {
            (1..=5).map(move |child| {
                format!("Q{child},2012-01-01,2025-05-01,C2,U6,Fostering,,{}\n", quarters[*at])
            })
        });
        let folder = tempfile::tempdir().unwrap();
        add(&folder, "List 8 2026-02-27.csv", &rows.fold(head.to_owned(), |all, row| all + &row));
        let (printed, book) = read(&folder);
        assert!(
            printed.contains(" 0 overdue")
                && printed.contains("2026-02-27.csv: The import has a newer list"),
            "{printed}"
        );
        assert_eq!(
            book.lines("Waiting longest", &["Team", "Reason"]),
            ["North | 5 moves in the last twelve months."; 5]
        );
    }
}

#[test]
fn the_ssd_names_the_allocated_worker_by_a_code() {
    let folder = folder_of("W1 | 2014-01-01 | Fostering | 2025-05-01 S C2 U4");
    let rows = "invo_involvements_id,invo_person_id,invo_professional_id,invo_professional_role_id,invo_professional_team,\
        invo_involvement_start_date,invo_involvement_end_date\n1,W1,SW01,CW,North,2025-05-01,\n2,W1,SW02,IRO,North,2025-06-02,\n";
    add(&folder, "ssd_involvements.csv", rows);
    assert_eq!(read(&folder).1.lines("Tracker", &["Social worker"]), ["SW01"]);
}

/// Replaces a text in this year's episodes.
fn edit_episodes(folder: &TempDir, old: &str, new: &str) {
    let path = folder.path().join("in/2025-26 2026-02-27/episodes.csv");
    let text = std::fs::read_to_string(&path).unwrap();
    assert!(text.contains(old), "{text}");
    std::fs::write(path, text.replace(old, new)).unwrap();
}

#[test]
fn a_zero_is_no_end_and_a_new_code_for_supported_accommodation_no_problem() {
    let folder = folder_of("K1 | 2008-09-01 | Other | 2024-02-01 S V2 H5");
    let path = folder.path().join("in/2024-25/episodes.csv");
    std::fs::write(&path, std::fs::read_to_string(&path).unwrap().replace("H5", "K3")).unwrap();
    edit_episodes(&folder, "H5,,", "K3,0,");
    let problems = read(&folder).1.lines("Problems in the files", &["Column"]);
    assert!(!problems.iter().any(|it| it == "DEC" || it == "PLACE"), "{problems:?}");
}

#[test]
fn a_reason_for_leaving_without_its_day_makes_nothing_certain() {
    let folder = folder_of(
        "K1 | 2015-09-01 | Fostering | 2025-06-02 S C2 U6\nK2 | 2015-09-01 | Fostering | 2024-06-03 S C2 U6",
    );
    std::fs::remove_file(folder.path().join("in/List 8 2026-02-27.csv")).unwrap();
    edit_episodes(&folder, "2024-06-03,S,C2,U6,,", "2024-06-03,S,C2,U6,,E4A");
    let (printed, book) = read(&folder);
    assert!(printed.contains("1 error"), "{printed}");
    assert!(book.lines("Action now", &["Reference"]).is_empty());
    assert!(book.lines("Missing data by child", &["Reference"]).contains(&"K2".to_owned()));
}

#[test]
fn an_extract_that_is_cut_off_has_the_day_of_the_admission() {
    let folder = tempfile::tempdir().unwrap();
    let episodes = "clae_cla_episode_id,clae_person_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,clae_cla_episode_ceased_date,clae_entered_care_date
1,K1,2020-06-18,P,,2016-02-17
2,K2,2020-06-18,S,,2016-02-17
";
    add(&folder, "2026-02-27/ssd_cla_episodes.csv", episodes);
    add(
        &folder,
        "2026-02-27/ssd_person.csv",
        "pers_person_id,pers_sex,pers_dob\nK1,F,2012-12-17\nK2,F,2012-12-17\n",
    );
    let mut rows = read(&folder).1.lines("Tracker", &["Reference", "In care since"]);
    rows.sort();
    assert_eq!(rows, ["K1 | 2016-02-17", "K2 | 2020-06-18"]);
}
