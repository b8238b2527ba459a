//! A return gives the same children, histories and findings in every format in which it can be saved.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use super::forms::{Dates, Encoding, Form, Grid, Names, References, grid, saved, workbook};
use chrono::NaiveDate;
use permanence_core::care::{CareHistory, facts};
use permanence_play::invented::{InventOptions, invent};
use permanence_returns::report::Severity;
use permanence_returns::{SourceFile, read};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::Value;

fn today() -> NaiveDate {
    "2026-03-31".parse().unwrap()
}

/// The tables of an invented council, by name.
fn tables() -> &'static Vec<(String, Grid)> {
    static TABLES: OnceLock<Vec<(String, Grid)>> = OnceLock::new();
    TABLES.get_or_init(|| {
        let mut wanted = InventOptions::new(60, today());
        wanted.years = 3;
        let files = invent(&wanted).files.into_iter();
        files.map(|file| (file.name, grid(&file.text))).collect()
    })
}

/// What is compared for each child: the history without file names and rows, and the facts for the rules.
type Known = BTreeMap<String, (Value, Value)>;

fn known(files: &[(String, Vec<u8>)]) -> Known {
    let sources: Vec<SourceFile<'_>> = files
        .iter()
        .map(|(name, bytes)| SourceFile { name, content: bytes.as_slice().into(), year: None })
        .collect();
    let reading = read(&sources, today()).unwrap();
    let refused: Vec<_> =
        reading.issues.iter().filter(|issue| issue.severity == Severity::Error).collect();
    assert!(refused.is_empty(), "{refused:?}");
    for section in &reading.sections {
        assert_eq!(section.read, section.used + section.not_used, "{section:?}");
    }
    let children = reading.children.into_iter();
    children
        .map(|(reference, child)| (reference, (plain(&child.history), told(&child.history))))
        .collect()
}

fn told(history: &CareHistory) -> Value {
    Value::Object(facts(history, today()).to_json())
}

fn plain(history: &CareHistory) -> Value {
    let mut value = serde_json::to_value(history).unwrap();
    without_places(&mut value);
    value
}

fn without_places(value: &mut Value) {
    match value {
        Value::Object(members) => {
            if let Some(Value::Object(source)) = members.get_mut("source") {
                source.retain(|name, _| name == "years");
            }
            members.values_mut().for_each(without_places);
        }
        Value::Array(items) => items.iter_mut().for_each(without_places),
        _ => {}
    }
}

fn expected() -> &'static Known {
    static EXPECTED: OnceLock<Known> = OnceLock::new();
    EXPECTED.get_or_init(|| {
        let as_sent = form(false).expect_plain();
        let files: Vec<_> =
            tables().iter().map(|(name, table)| (name.clone(), saved(table, &as_sent))).collect();
        let known = known(&files);
        assert!(known.len() >= 60);
        known
    })
}

struct Plain(bool);

fn form(month_first: bool) -> Plain {
    Plain(month_first)
}

impl Plain {
    /// The format that the department asks for.
    fn expect_plain(self) -> Form {
        Form {
            encoding: Encoding::Utf8,
            separator: ',',
            line_end: "\r\n",
            dates: Dates::Numbers,
            month_first: self.0,
            references: References::AsTheyAre,
            names: Names::Upper,
            blank: "",
            above: &[],
            is_quoted: false,
            is_workbook: false,
            order: 0,
            columns: 0,
        }
    }
}

fn any_form(month_first: bool) -> impl Strategy<Value = Form> {
    let text = (
        prop::sample::select(vec![
            Encoding::Utf8,
            Encoding::Utf8WithMark,
            Encoding::Utf16Little,
            Encoding::Utf16Big,
            Encoding::Windows,
        ]),
        prop::sample::select(vec![',', ';', '\t', '|']),
        prop::sample::select(vec!["\r\n", "\n", "\r"]),
        prop::sample::select(vec![
            &[][..],
            &["sep={separator}"],
            &["SSDA903 return, as sent", "Run on 30/04/2026", ""],
        ]),
        any::<bool>(),
        prop::bool::weighted(0.2),
    );
    let cells = (
        prop::sample::select(vec![
            Dates::Numbers,
            Dates::Short,
            Dates::WithTime,
            Dates::Iso,
            Dates::IsoWithTime,
            Dates::MonthName,
            Dates::SqlServer,
            Dates::Serial,
        ]),
        prop::sample::select(vec![
            References::AsTheyAre,
            References::Number,
            References::Decimals,
            References::Formula,
            References::Apostrophe,
        ]),
        prop::sample::select(vec![Names::Upper, Names::Lower, Names::Title]),
        prop::sample::select(vec!["", "NULL", "nan", "-", " "]),
        any::<u64>(),
        0..8_usize,
    );
    (text, cells).prop_map(move |(text, cells)| Form {
        encoding: text.0,
        separator: text.1,
        line_end: text.2,
        above: text.3,
        is_quoted: text.4,
        is_workbook: text.5,
        dates: cells.0,
        month_first,
        references: cells.1,
        names: cells.2,
        blank: cells.3,
        order: cells.4,
        columns: cells.5,
    })
}

/// Whether the references in this table keep their leading zeros. At least one table of each child must keep them.
fn keeps_zeros(name: &str) -> bool {
    name.contains("header")
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, rng_seed: RngSeed::Fixed(903), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_mixture_of_formats_gives_the_same_return(
        (forms, turn) in any::<bool>().prop_flat_map(|month_first| (prop::collection::vec(any_form(month_first), tables().len()), 0..99_usize))
    ) {
        let mut files: Vec<(String, Vec<u8>)> = tables().iter().zip(&forms).map(|((name, table), form)| {
            let mut form = form.clone();
            if keeps_zeros(name) && matches!(form.references, References::Number | References::Decimals) {
                form.references = References::Formula;
            }
            (name.clone(), saved(table, &form))
        }).collect();
        let turn = turn % files.len();
        files.rotate_left(turn);
        let found = known(&files);
        prop_assert_eq!(found.keys().collect::<Vec<_>>(), expected().keys().collect::<Vec<_>>());
        for (reference, history) in &found {
            prop_assert_eq!(history, &expected()[reference], "{}", reference);
        }
    }
}

#[test]
fn a_workbook_with_one_sheet_per_table_and_a_zip_file_are_accepted() {
    let iso = Form { dates: Dates::Iso, ..form(false).expect_plain() };
    let mut zip = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    let mut books = Vec::new();
    for year in ["2023-24", "2024-25", "2025-26"] {
        let of_year: Vec<(String, Grid)> = tables()
            .iter()
            .filter(|(name, _)| name.starts_with(year))
            .map(|(name, table)| {
                let text = String::from_utf8(saved(table, &iso)).unwrap();
                (name[8..].trim_end_matches(".csv").to_owned(), grid(&text))
            })
            .collect();
        let sheets: Vec<(&str, &Grid)> =
            of_year.iter().map(|(name, grid)| (name.as_str(), grid)).collect();
        let book = workbook(&sheets);
        zip.start_file(format!("returns/{year}.xlsx"), zip::write::SimpleFileOptions::default())
            .unwrap();
        std::io::Write::write_all(&mut zip, &book).unwrap();
        books.push((format!("{year}.xlsx"), book));
    }
    assert_eq!(&known(&books), expected());
    let packed = zip.finish().unwrap().into_inner();
    assert_eq!(&known(&[("all.zip".to_owned(), packed)]), expected());
}
