//! Tests with whole returns: everything that is not used is reported, and several years become one history.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic)]

use std::collections::{BTreeMap, BTreeSet};

use super::format::Table;
use super::report::{Action, Rule};
use super::*;

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

fn read_texts(files: &[(&str, &str)]) -> Reading {
    let files: Vec<SourceFile<'_>> = files
        .iter()
        .map(|(name, text)| SourceFile { name, content: text.as_bytes().into(), year: None })
        .collect();
    read(&files, day("2026-12-18")).unwrap()
}

/// Asserts that the totals of every section are correct, and that every unused row is reported.
fn assert_adds_up(reading: &Reading) {
    let mut refused: BTreeMap<(&str, Option<Table>), BTreeSet<Option<u32>>> = BTreeMap::new();
    let mut left_out: BTreeMap<(&str, Option<Table>), u32> = BTreeMap::new();
    for issue in &reading.issues {
        let place = (issue.file.as_str(), issue.table);
        match issue.action {
            Action::RowNotUsed => {
                let lines = refused.entry(place).or_default();
                assert!(lines.insert(issue.row), "{issue:?} twice");
            }
            Action::FileNotUsed | Action::TableNotKept => {
                *left_out.entry(place).or_default() += issue.rows.unwrap_or_default();
            }
            _ => {}
        }
    }
    for section in &reading.sections {
        let place = (section.file.as_str(), section.table);
        assert_eq!(section.read, section.used + section.not_used, "{section:?}");
        let lines = refused.get(&place).map_or(0, BTreeSet::len);
        let lines =
            u32::try_from(lines).unwrap() + left_out.get(&place).copied().unwrap_or_default();
        assert_eq!(section.not_used, lines, "{section:?}");
    }
}

fn totals(reading: &Reading) -> (u32, u32, u32) {
    reading.sections.iter().fold((0, 0, 0), |(read, used, not_used), section| {
        (read + section.read, used + section.used, not_used + section.not_used)
    })
}

fn rules(reading: &Reading) -> Vec<(&str, Option<u32>, &'static str)> {
    let issues = reading.issues.iter();
    issues.map(|issue| (issue.file.as_str(), issue.row, issue.rule.id())).collect()
}

const EPISODES: &str =
    "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,URN\n";

#[test]
fn the_later_return_wins_in_any_order_of_files() {
    let earlier = format!(
        "{EPISODES}7,01/05/2023,S,V2,N1,U6,PR1,,,,\n8,01/05/2022,S,C2,N1,U6,PR1,01/06/2023,E4A,,\n9,01/05/2023,S,C2,N1,U6,PR1,01/03/2024,E8,,\n"
    );
    let later = format!(
        "{EPISODES}7,01/05/2023,S,V2,N1,U6,PR1,01/09/2024,X1,CARPL,\n7,01/09/2024,B,C1,N1,U3,PR1,,,,\n9,01/05/2023,S,C2,N1,U6,PR1,15/04/2024,E8,,\n"
    );
    let (first, second) =
        (("2023-episodes.csv", earlier.as_str()), ("2024-episodes.csv", later.as_str()));
    for files in [[first, second], [second, first]] {
        let reading = read_texts(&files);
        assert_adds_up(&reading);
        let history = &reading.children["7"].history;
        assert_eq!(history.episodes.len(), 2);
        assert_eq!(history.episodes[0].ended_on, Some(day("2024-09-01")));
        assert_eq!(reading.children["9"].history.episodes[0].ended_on, Some(day("2024-04-15")));
        // An end that was added later is not a contradiction; an end that changed is one.
        let differing: Vec<_> = reading
            .issues
            .iter()
            .filter(|issue| issue.rule == Rule::SourcesDiffer)
            .map(|issue| (issue.child.as_deref(), issue.column.as_deref(), issue.row))
            .collect();
        assert_eq!(differing, [(Some("9"), Some("DEC"), Some(4))]);
    }
}

#[test]
fn an_unusable_row_is_reported_and_affects_no_other_row() {
    let text = format!(
        "{EPISODES},01/05/2023,S,V2,N1,U6,PR1,,,,\n1 2,01/05/2023,S,V2,N1,U6,PR1,,,,\n7,05/2023,S,V2,N1,U6,PR1,,,,\n\
         7,01/05/2023,S,V2,N1,U6,PR1,31/02/2024,X1,,\n7,01/05/2023,S,V2,N1,U6,PR1,30/04/2023,X1,,\n\
         7,02/05/2023,S,V2,N1,K3,PR1,01/02/2024,,,\n7,02/05/2023,S,V2,N1,K3,PR1,01/02/2024,,,\n"
    );
    let reading = read_texts(&[("episodes.csv", &text)]);
    assert_adds_up(&reading);
    let expected = [
        (2, "child_missing"),
        (3, "child_not_usable"),
        (4, "141"),
        (5, "147"),
        (6, "356"),
        (7, "code_not_that_year"),
        (7, "148"),
        (8, "code_not_that_year"),
        (8, "148"),
        (8, "row_repeated"),
    ];
    assert_eq!(rules(&reading), expected.map(|(row, rule)| ("episodes.csv", Some(row), rule)));
    assert_eq!(totals(&reading), (7, 1, 6));
}

#[test]
fn csv_and_xml_give_the_same_history() {
    let episodes = format!("{EPISODES}A1,01/05/2024,S,C2,N1,U6,PR1,01/12/2024,E4A,,\n");
    let csv = read_texts(&[
        ("header.csv", "CHILD,SEX,DOB,ETHNIC\nA1,F,01/02/2015,WBRI\n"),
        ("episodes.csv", &episodes),
        ("reviews.csv", "CHILD,REVIEW,REVIEW_CODE\nA1,20/05/2024,PN1\n"),
        (
            "placed.csv",
            "CHILD,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\nA1,20/06/2024,,\n",
        ),
    ]);
    let xml = "<EXPSSDA903><CHILD><HEADER><CHILDID>A1</CHILDID><SEX>F</SEX><DOB>01/02/2015</DOB><ETHNIC>WBRI</ETHNIC>\
         <AREVIEW><REVIEW>20/05/2024</REVIEW><REVIEW_CODE>PN1</REVIEW_CODE></AREVIEW>\
         <AD_PLACED><DATE_PLACED>20/06/2024</DATE_PLACED></AD_PLACED></HEADER>\
         <EPISODE><DECOM>01/05/2024</DECOM><RNE>S</RNE><LS>C2</LS><CIN>N1</CIN><PL>U6</PL>\
         <PLACE_PROVIDER>PR1</PLACE_PROVIDER><DEC>01/12/2024</DEC><REC>E4A</REC></EPISODE></CHILD></EXPSSDA903>";
    let whole = read_texts(&[("a.xml", xml)]);
    assert!(
        whole.issues.is_empty() && csv.issues.is_empty(),
        "{:?} {:?}",
        whole.issues,
        csv.issues
    );
    let plain = |reading: &Reading| {
        let mut value = serde_json::to_value(&reading.children["A1"].history).unwrap();
        strip_sources(&mut value);
        value
    };
    assert_eq!(plain(&csv), plain(&whole));
    assert_eq!(csv.children["A1"].sex, whole.children["A1"].sex);
    // A truncated file is rejected, because the children after the break would be missing without notice.
    let broken = read_texts(&[("a.xml", &xml[..xml.len() - 20])]);
    assert!(broken.children.is_empty());
    assert_eq!(broken.issues[0].rule, Rule::FileUnreadable);
    assert_adds_up(&broken);
}

fn strip_sources(value: &mut serde_json::Value) {
    match value {
        serde_json::Value::Object(members) => {
            members.remove("source");
            members.values_mut().for_each(strip_sources);
        }
        serde_json::Value::Array(items) => items.iter_mut().for_each(strip_sources),
        _ => {}
    }
}

#[test]
fn a_child_has_one_history_under_every_spelling_of_the_reference() {
    let header = "CHILD,SEX,DOB\n000731,F,04/05/2019\n000732,M,11/12/2022\n";
    let reviews = "CHILD,DOB,REVIEW,REVIEW_CODE\n731,04/05/2019,07/05/2025,PN1\n732.0,11/12/2022,02/06/2025,PN0\n\
                   732,04/05/2019,03/06/2025,PN0\n9945,01/02/2021,03/11/2025,PN1\nTotal,,4,\n1.2E+11,,07/05/2025,PN1\n";
    let reading = read_texts(&[("header.csv", header), ("reviews.csv", reviews)]);
    assert_adds_up(&reading);
    assert_eq!(reading.children.keys().collect::<Vec<_>>(), ["000731", "000732"]);
    assert!(reading.children.values().all(|child| child.history.reviews.len() == 1));
    let expected = [
        (4, "child_other_birth"),
        (5, "child_not_in_return"),
        (6, "child_not_a_reference"),
        (7, "child_shortened"),
    ];
    let mut found = rules(&reading);
    found.sort();
    assert_eq!(found, expected.map(|(row, rule)| ("reviews.csv", Some(row), rule)));
}

#[test]
fn references_that_differ_in_zeros_can_be_two_children() {
    let header = "CHILD,SEX,DOB\n0731,F,04/05/2019\n731,M,11/12/2022\n";
    let reviews = "CHILD,REVIEW,REVIEW_CODE\n731,07/05/2025,PN1\n00731,02/06/2025,PN0\n";
    let reading = read_texts(&[("header.csv", header), ("reviews.csv", reviews)]);
    assert_eq!(reading.children["731"].history.reviews.len(), 1);
    assert!(reading.children["0731"].history.reviews.is_empty());
    assert_eq!(rules(&reading), [("reviews.csv", Some(3), "child_ambiguous")]);
}

#[test]
fn a_faulty_file_is_rejected_as_a_whole() {
    let rows = "7,13/05/2023,S,V2,N1,U6,PR1,,,,\n8,05/13/2023,S,V2,N1,U6,PR1,,,,\n9,01/05/2023,S,V2,N1,U6,PR1,,,,\n";
    let quote = "7,13/05/2023,S,V2,N1,\"U6,PR1,,,,\n8,13/05/2023,S,V2,N1,U6,PR1,,,,\n9,13/05/2023,S,V2,N1,U6,PR1,,,,\n";
    let no_end = "CHILD,DECOM,RNE,LS,PLACE,REC\n7,13/05/2023,S,V2,U6,\n8,13/05/2023,S,V2,U6,E4A\n";
    for (text, rule, column) in [
        (format!("{EPISODES}{rows}"), "date_order_mixed", Some("DECOM")),
        (format!("{EPISODES}{quote}"), "quotation_mark_open", None),
        (no_end.to_owned(), "column_required", Some("DEC")),
        (format!("Name,{}", &EPISODES[6..]), "column_required", Some("CHILD")),
        ("%PDF-1.7\n".to_owned(), "file_is_document", None),
        ("C\0H\0I\0L\0D\0".to_owned(), "file_utf16_without_mark", None),
        ("\0C\0H\0I\0L\0D".to_owned(), "file_utf16_without_mark", None),
        (
            "<html><table><tr><td>CHILD</td></tr></table></html>".to_owned(),
            "file_is_web_page",
            None,
        ),
        ("PK\u{3}\u{4}broken".to_owned(), "archive_not_readable", None),
        ("\n \r\n".to_owned(), "file_empty", None),
        ("Rule code,Rule message\n1,a\n2,b\n".to_owned(), "file_not_recognised", None),
    ] {
        let reading = read_texts(&[("a.csv", &text), ("b.csv", "CHILD,SEX,DOB\n1,F,04/05/2019\n")]);
        assert_adds_up(&reading);
        assert_eq!(reading.children.keys().collect::<Vec<_>>(), ["1"], "{rule}");
        let refusal =
            reading.issues.iter().find(|issue| issue.action == Action::FileNotUsed).unwrap();
        assert_eq!((refusal.file.as_str(), refusal.rule.id()), ("a.csv", rule));
        assert_eq!(refusal.column.as_deref(), column, "{rule}");
    }
}

#[test]
fn no_issue_repeats_a_value() {
    let header = "CHILD,SEX,DOB,ETHNIC,Notes\n689661,X,31/31/2015,*DUMMY*,C251YT\n";
    let reading = read_texts(&[("header.csv", header)]);
    let text = format!(
        "{:?}",
        reading.issues.iter().map(|issue| (issue.rule.text(), &issue.column)).collect::<Vec<_>>()
    );
    assert!(reading.issues.len() >= 3);
    for value in ["31/31/2015", "689661", "C251YT", "*DUMMY*"] {
        assert!(!text.contains(value));
    }
}

#[test]
fn a_change_of_carer_after_respite_starts_a_new_placement() {
    let heading = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,PL_POST,URN\n";
    let placement = |postcode: &str| {
        let rows = format!(
            "{heading}611,10/07/2023,S,C2,N1,U6,PR1,01/12/2025,X1,LS6 1AA,SC9\n\
             611,01/12/2025,P,C2,N1,T4,,05/12/2025,X1,LS7 2BB,\n611,05/12/2025,P,C2,N1,U6,PR1,,,{postcode},SC9\n"
        );
        let reading = read_texts(&[("episodes.csv", &rows)]);
        let history = &reading.children["611"].history;
        let text = serde_json::to_string(history).unwrap();
        assert!(!text.contains("LS6") && !text.contains("BD9"));
        let facts = permanence_core::care::facts(history, day("2026-03-31"));
        facts.to_json()["placementStartedOn"].clone()
    };
    assert_eq!(placement("BD9 3CC"), "2025-12-05");
    assert_eq!(placement("ls61aa"), "2023-07-10");
}

#[test]
fn a_child_born_on_29_february_is_18_on_1_march() {
    for (start, is_adult) in [("28/02/2026", false), ("01/03/2026", true)] {
        let header = "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\n7,M,29/02/2008,WBRI,,,\n";
        let episodes = format!("{EPISODES}7,{start},S,V2,N1,U6,PR1,20/03/2026,E8,,\n");
        let reading =
            read_texts(&[("2025-header.csv", header), ("2025-episodes.csv", episodes.as_str())]);
        let warns = reading.issues.iter().any(|issue| issue.rule == Rule::StartedAsAdult);
        assert_eq!(warns, is_adult, "{start}: {:?}", rules(&reading));
    }
}
