//! The export of a case as a document, to read, to check and to print.

use permanence_pages::{Document, Text};
use permanence_panel::sittings::page::day_text;
use permanence_service::codes::words;
use serde_json::Value;

use super::marks::{Marks, is_empty};
use super::service::{CaseExport, ExportedRecord, Readers};
use crate::history::service::pointer_to;

/// Members of a record that say nothing about the child. Members with such a name further down do, so they are written.
const LEFT_OUT: [&str; 3] = ["id", "caseId", "version"];

pub(super) fn page(council: &str, export: &CaseExport) -> Document {
    let day = day_text(export.at.date_naive());
    let title = format!("Records of one child, {day}");
    let footer = format!("Confidential. {council}, {day}");
    let mut document = Document { title, footer, blocks: Vec::new() };
    document
        .heading(1, "Records of one child")
        .paragraph(format!("{council}, {day}"))
        .paragraph(Text::bold("Check the marked parts before you give this document to anybody."))
        .paragraph(
            "\"Restricted\" may be withheld, such as legal advice. \"Others\" is about other people, or is free text that may name them.",
        );
    for record in &export.records {
        let head = format!(
            "{}, {}",
            words(&record.record.kind),
            day_text(record.record.since.date_naive())
        );
        document.heading(2, head);
        document.table(&["Member", "Value", "Check"], rows(record));
    }
    if !export.readers.is_empty() {
        document.heading(2, "Who read these records");
        let line = |one: &Readers| -> Vec<Text> {
            let role = one.role.as_deref().map_or_else(|| "Other".to_owned(), words);
            let last = day_text(one.last_at.date_naive());
            vec![
                role.into(),
                one.people.to_string().into(),
                one.reads.to_string().into(),
                last.into(),
            ]
        };
        document
            .table(&["Role", "People", "Reads", "Last"], export.readers.iter().map(line).collect());
    }
    document
}

fn rows(record: &ExportedRecord) -> Vec<Vec<Text>> {
    let mut rows = Vec::new();
    spread("", &record.record.document, &record.marks, &mut rows);
    rows
}

fn spread(pointer: &str, value: &Value, marks: &Marks, rows: &mut Vec<Vec<Text>>) {
    if is_empty(value) {
        return;
    }
    match value {
        Value::Object(members) => {
            for (name, value) in members {
                if !pointer.is_empty() || !LEFT_OUT.contains(&name.as_str()) {
                    spread(&pointer_to(pointer, name), value, marks, rows);
                }
            }
        }
        Value::Array(values) => {
            for (index, value) in values.iter().enumerate() {
                spread(&format!("{pointer}/{index}"), value, marks, rows);
            }
        }
        _ => {
            let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            let name = pointer.trim_start_matches('/').replace('/', ", ");
            let within = |all: &Vec<String>| {
                all.iter().any(|mark| {
                    pointer
                        .strip_prefix(mark)
                        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
                })
            };
            let check = match (within(&marks.restricted), within(&marks.third_party)) {
                (true, _) => "Restricted",
                (false, true) => "Others",
                (false, false) => "",
            };
            rows.push(vec![words(&name).into(), text.into(), check.into()]);
        }
    }
}
