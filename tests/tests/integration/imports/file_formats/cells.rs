//! Every kind of cell is read or reported, and the additions of other programs do no harm.

use super::forms::workbook;

use std::io::{Cursor, Write as _};

use permanence_returns::report::Severity;
use permanence_returns::{Reading, SourceFile, read};

type Grid = Vec<Vec<String>>;

const HEADING: &str = "CHILD,DECOM,DEC,REC,RNE,LS,CIN,PLACE,URN,PLACE_PROVIDER,REASON_PLACE_CHANGE";

fn reading(name: &str, bytes: &[u8]) -> Reading {
    read(&[SourceFile { name, content: bytes.into(), year: None }], "2026-03-31".parse().unwrap())
        .unwrap()
}

fn csv(rows: &str) -> Reading {
    reading("episodes.csv", format!("{HEADING}\n{rows}").as_bytes())
}

fn grid(text: &str) -> Grid {
    text.lines().map(|line| line.split(',').map(str::to_owned).collect()).collect()
}

fn xlsx(rows: &str) -> Reading {
    reading("return.xlsx", &workbook(&[("episodes", &grid(&format!("{HEADING}\n{rows}")))]))
}

/// The table begins in the third row and the second column. A cell that begins with `<` is XML.
fn ods(rows: &str) -> Reading {
    let mut xml = r#"<office:document-content><table:table table:name="episodes"><table:table-row table:number-rows-repeated="2"><table:table-cell/></table:table-row>"#.to_owned();
    for row in grid(&format!("{HEADING}\n{rows}")) {
        xml += "<table:table-row><table:table-cell/>";
        for cell in row {
            let kind = if cell.starts_with("2025-") { "date" } else { "string" };
            let plain = format!(r#"<table:table-cell office:{kind}-value="{cell}"/>"#);
            xml += if cell.starts_with('<') { &cell } else { &plain };
        }
        xml += "</table:table-row>";
    }
    xml += "</table:table></office:document-content>";
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in [
        ("mimetype", "application/vnd.oasis.opendocument.spreadsheet"),
        ("META-INF/manifest.xml", "<manifest:manifest/>"),
        ("content.xml", &xml),
    ] {
        zip.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    reading("return.ods", &zip.finish().unwrap().into_inner())
}

/// The warnings and errors, each as its row, column and code.
fn faults(reading: &Reading) -> Vec<String> {
    let faults = reading.issues.iter().filter(|issue| issue.severity != Severity::Notice);
    faults
        .map(|it| {
            format!(
                "{} {} {}",
                it.row.unwrap_or(0),
                it.column.as_deref().unwrap_or("-"),
                it.rule.id()
            )
        })
        .collect()
}

fn episodes(reading: &Reading) -> Vec<String> {
    let mut found = Vec::new();
    for (reference, child) in &reading.children {
        for episode in &child.history.episodes {
            let end = episode.ended_on.map_or("open".to_owned(), |day| day.to_string());
            found.push(format!("{reference} {} {end}", episode.started_on));
        }
    }
    found
}

#[test]
fn typed_dates_and_the_results_of_formulas_are_read() {
    for end in [
        r#"<c t="d"><v>2025-10-09</v></c>"#,
        r#"<c t="d"><v>2025-10-08T23:00:00Z</v></c>"#,
        r#"<c s="1"><f>B2+182</f><v>45939.5</v></c>"#,
    ] {
        let found = xlsx(&format!("CH-7,2025-04-10,{end},E4A - Went home,S,V2,N1,U6"));
        assert_eq!(episodes(&found), ["CH-7 2025-04-10 2025-10-09"], "{end}");
        assert_eq!(faults(&found), [""; 0]);
    }
}

#[test]
fn a_placeholder_is_an_open_end_but_not_a_start() {
    for end in ["9999-12-31", "31/12/9999", "01/01/1900", r#"<c t="str"><f>""</f><v></v></c>"#] {
        let found = xlsx(&format!("7,2025-04-10,{end},,S,V2,N1,U6\n8,{end},,,S,V2,N1,U6"));
        assert_eq!(episodes(&found), ["7 2025-04-10 open"], "{end}");
        assert_eq!(faults(&found), ["3 DECOM 141"]);
    }
}

#[test]
fn an_end_that_cannot_be_read_never_leaves_an_episode_open() {
    for (end, cause) in [
        (r#"<c t="e"><v>#REF!</v></c>"#, "cell_error"),
        (r#"<c t="e"><v>#N/A</v></c>"#, "cell_error"),
        (r#"<c s="2"><v>45939</v></c>"#, "cell_error"),
        (r#"<c s="1"><v>0.5</v></c>"#, "cell_error"),
        (r#"<c s="1"><v>-1e300</v></c>"#, "cell_error"),
        (r#"<c s="1"><f>B2+182</f><v/></c>"#, "formula_without_value"),
        (r#"<c t="b"><v>0</v></c>"#, "147"),
        ("merge B2:C2", "cell_merged"),
    ] {
        let found = xlsx(&format!("7,2025-04-10,{end},,S,V2,N1,U6"));
        assert_eq!(episodes(&found), [""; 0], "{end}");
        assert_eq!(faults(&found)[0], format!("2 DEC {cause}"));
    }
    for (end, cause) in [
        (r#"table:formula="of:=1""#, "formula_without_value"),
        (r#"office:time-value="PT1H""#, "cell_error"),
    ] {
        let found = ods(&format!("7,2025-04-10,<table:table-cell {end}/>,,S,V2,N1,U6"));
        assert_eq!(faults(&found), [&format!("4 DEC {cause}"), "4 DEC 147"]);
    }
}

#[test]
fn an_error_is_not_stored_as_text() {
    let found = csv("7,2025-04-10,,,S,V2,N1,U6,#REF!");
    assert_eq!(found.children["7"].history.episodes[0].provision, None);
    assert_eq!(faults(&found), ["2 URN cell_error"]);
}

#[test]
fn a_merged_cell_counts_for_its_rows_and_no_others() {
    let rows = |first: &str, second: &str| {
        format!(
            "{first},2025-04-10,2025-06-01,X1,S,V2,N1,U6\n{second},2025-06-01,,,L,C1,N1,U6\n,2025-07-01,,,S,V2,N1,U6"
        )
    };
    let spanning = r#"<table:table-cell office:value="7" table:number-rows-spanned="2"/>"#;
    for (found, last) in [
        (xlsx(&rows("7", "merge A2:A3")), 4),
        (ods(&rows(spanning, "<table:covered-table-cell/>")), 6),
    ] {
        assert_eq!(episodes(&found), ["7 2025-04-10 2025-06-01", "7 2025-06-01 open"]);
        assert_eq!(faults(&found), [format!("{last} CHILD child_missing")]);
    }
}

#[test]
fn a_review_is_cancelled_by_a_boolean_and_not_held_by_an_error() {
    let periods = grid(
        "clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_ceased_date\n7,c1,2025-04-10",
    );
    for (kind, value, held) in [("b", "0", 1), ("b", "1", 0), ("e", "#REF!", 0)] {
        let reviews = grid(&format!(
            "clar_cla_id,clar_cla_review_date,clar_cla_review_cancelled\nc1,2025-05-01,<c t=\"{kind}\"><v>{value}</v></c>"
        ));
        let found = reading("ssd.xlsx", &workbook(&[("e", &periods), ("r", &reviews)]));
        assert_eq!(found.sections[1].used, held, "{value}");
    }
}

#[test]
fn one_date_in_the_other_order_costs_its_row_and_more_cost_the_file() {
    let rows = |days: &[&str]| -> String {
        days.iter()
            .zip(1..)
            .map(|(day, child)| format!("{child},{day}/2025,,,S,V2,N1,U6\n"))
            .collect()
    };
    let one = csv(&rows(&["13/05", "05/14", "15/05", "16/05", "01/06"]));
    assert_eq!(faults(&one), ["3 DECOM date_order_mixed"]);
    assert_eq!(episodes(&one)[3], "5 2025-06-01 open");
    let two = csv(&rows(&["13/05", "05/14", "15/05", "16/05", "05/17"]));
    assert_eq!(faults(&two), ["3 DECOM date_order_mixed"]);
    assert_eq!(episodes(&two), [""; 0]);
}

#[test]
fn the_additions_of_other_programs_are_harmless() {
    let printed = csv("-----,-----,---\n7,2025-04-10,NULL,NULL,S,V2,N1,U6\n\n(1 rows affected)\n");
    assert_eq!((printed.sections[0].read, printed.sections[0].used), (1, 1));
    let general = "Child Unique ID,Gender,Ethnicity,Date of Birth,Allocated Team";
    let list_9 = format!("{general},Eligibility Category,LA in Touch\n7");
    let other = workbook(&[("List 6", &grid(&format!("{general},Plan Start\n7")))]);
    for found in [
        printed,
        reading("returns/~$return.xlsx", b"\x0cAlex Example"),
        reading(".~lock.return.ods#", b"Alex Example,host"),
        reading("list 9.csv", list_9.as_bytes()),
        reading("annex.xlsx", &other),
    ] {
        assert_eq!(faults(&found), [""; 0]);
    }
}
