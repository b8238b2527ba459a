//! Creates minimal workbooks that spreadsheets can open: text as text, ISO dates as dates.

use std::io::{Cursor, Write as _};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::Grid;

const TYPES: &str = r#"<?xml version="1.0" encoding="UTF-8"?><Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.worksheet+xml"/><Override PartName="/xl/workbook.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/><Override PartName="/xl/styles.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml"/></Types>"#;
const ROOT: &str = r#"<?xml version="1.0" encoding="UTF-8"?><Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>"#;
/// Style 1 is a date format, style 2 a duration.
const STYLES: &str = r#"<?xml version="1.0" encoding="UTF-8"?><styleSheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><cellXfs count="3"><xf numFmtId="0"/><xf numFmtId="14" applyNumberFormat="1"/><xf numFmtId="46" applyNumberFormat="1"/></cellXfs></styleSheet>"#;

/// A workbook with these sheets. A cell that begins with `<c ` is XML, and one such as `merge A2:A3` is an empty part
/// of those merged cells.
pub fn workbook(sheets: &[(&str, &Grid)]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let mut add = |name: &str, text: &str| {
        zip.start_file(name, SimpleFileOptions::default()).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    };
    let (mut list, mut targets) = (String::new(), String::new());
    for ((name, table), number) in sheets.iter().zip(1..) {
        list += &format!(r#"<sheet name="{name}" sheetId="{number}" r:id="rId{number}"/>"#);
        targets += &format!(
            r#"<Relationship Id="rId{number}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet{number}.xml"/>"#
        );
        add(&format!("xl/worksheets/sheet{number}.xml"), &sheet(table));
    }
    add("[Content_Types].xml", TYPES);
    add("_rels/.rels", ROOT);
    add("xl/styles.xml", STYLES);
    add(
        "xl/workbook.xml",
        &format!(
            r#"<?xml version="1.0" encoding="UTF-8"?><workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets>{list}</sheets></workbook>"#
        ),
    );
    add(
        "xl/_rels/workbook.xml.rels",
        &format!(
            r#"<?xml version="1.0" encoding="UTF-8"?><Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">{targets}<Relationship Id="rId99" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/styles" Target="styles.xml"/></Relationships>"#
        ),
    );
    zip.finish().unwrap().into_inner()
}

fn sheet(table: &Grid) -> String {
    let (mut rows, mut merged) = (String::new(), String::new());
    for (row, line) in table.iter().zip(1..) {
        rows += &format!(r#"<row r="{line}">"#);
        for (cell, place) in row.iter().zip(0..) {
            let at = format!("{}{line}", column(place));
            let day = chrono::NaiveDate::parse_from_str(cell, "%Y-%m-%d");
            rows += &match day {
                Ok(day) => {
                    let epoch = chrono::NaiveDate::from_ymd_opt(1899, 12, 30).unwrap();
                    format!(r#"<c r="{at}" s="1"><v>{}</v></c>"#, (day - epoch).num_days())
                }
                Err(_) if cell.is_empty() => String::new(),
                Err(_) if cell.starts_with("<c ") => {
                    cell.replacen("<c ", &format!(r#"<c r="{at}" "#), 1)
                }
                Err(_) if cell.starts_with("merge ") => {
                    merged +=
                        &format!(r#"<mergeCell ref="{}"/>"#, cell.trim_start_matches("merge "));
                    String::new()
                }
                Err(_) => {
                    let text = cell.replace('&', "&amp;").replace('<', "&lt;");
                    format!(r#"<c r="{at}" t="inlineStr"><is><t>{text}</t></is></c>"#)
                }
            };
        }
        rows += "</row>";
    }
    if !merged.is_empty() {
        merged = format!("<mergeCells>{merged}</mergeCells>");
    }
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?><worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>{rows}</sheetData>{merged}</worksheet>"#
    )
}

fn column(place: u8) -> char {
    char::from(b'A' + place)
}
