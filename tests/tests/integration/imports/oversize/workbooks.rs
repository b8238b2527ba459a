//! Creates the smallest archives and workbooks of each format that the server can open.

use std::io::{Cursor, Write as _};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// A text in the row and the column with these indexes.
pub type Cell<'a> = (u32, u32, &'a str);

pub fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        let options = SimpleFileOptions::default().compression_level(Some(1));
        zip.start_file(*name, options).expect("a file");
        zip.write_all(content).expect("its content");
    }
    zip.finish().expect("an archive").into_inner()
}

/// The archive, in which the files with this beginning of a name declare this unpacked size.
pub fn declaring(mut zip: Vec<u8>, name: &str, size: u32) -> Vec<u8> {
    for (mark, size_at, name_at) in [(b"PK\x03\x04", 22, 30), (b"PK\x01\x02", 24, 46)] {
        for at in 0..zip.len() - name_at {
            if zip[at..].starts_with(mark) && zip[at + name_at..].starts_with(name.as_bytes()) {
                zip[at + size_at..][..4].copy_from_slice(&size.to_le_bytes());
            }
        }
    }
    zip
}

fn relationship(kind: &str, target: &str) -> String {
    format!(
        r#"<Relationships><Relationship Id="r" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}" Target="{target}"/></Relationships>"#
    )
}

/// An `.xlsx` workbook with this XML of rows, and with one shared text.
pub fn xlsx(rows: &str, shared: &str) -> Vec<u8> {
    let sheet = format!("<worksheet><sheetData>{rows}</sheetData></worksheet>");
    zip(&[
        ("_rels/.rels", relationship("officeDocument", "xl/workbook.xml").as_bytes()),
        ("xl/workbook.xml", br#"<workbook><sheets><sheet name="A" r:id="r"/></sheets></workbook>"#),
        ("xl/_rels/workbook.xml.rels", relationship("worksheet", "worksheets/a.xml").as_bytes()),
        ("xl/sharedStrings.xml", format!("<sst><si><t>{shared}</t></si></sst>").as_bytes()),
        ("xl/worksheets/a.xml", sheet.as_bytes()),
    ])
}

/// An `.ods` workbook; the cells are in the order of rows and columns.
pub fn ods(cells: &[Cell<'_>]) -> Vec<u8> {
    let (mut xml, mut next_row) = (String::new(), 0);
    for row in cells.chunk_by(|one, other| one.0 == other.0) {
        if let gap @ 1.. = row[0].0 - next_row {
            xml += &format!(r#"<table:table-row table:number-rows-repeated="{gap}"/>"#);
        }
        xml += "<table:table-row>";
        let mut next_column = 0;
        for (_, column, text) in row {
            xml += &"<table:table-cell/>".repeat((column - next_column) as usize);
            xml += &format!(r#"<table:table-cell office:string-value="{text}"/>"#);
            next_column = column + 1;
        }
        xml += "</table:table-row>";
        next_row = row[0].0 + 1;
    }
    zip(&[
        ("mimetype", b"application/vnd.oasis.opendocument.spreadsheet"),
        ("META-INF/manifest.xml", b"<manifest:manifest/>"),
        ("content.xml", format!(r#"<table:table table:name="A">{xml}</table:table>"#).as_bytes()),
    ])
}

fn numbers(numbers: &[u32]) -> Vec<u8> {
    numbers.iter().flat_map(|number| number.to_le_bytes()).collect()
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

/// An `.xlsb` workbook (MS-XLSB) with these bytes as its shared texts, if there are any.
pub fn xlsb(cells: &[Cell<'_>], shared: &[u8]) -> Vec<u8> {
    let record = |kind: u16, data: &[u8]| {
        let kind = match kind {
            ..0x80 => vec![kind as u8],
            _ => vec![kind as u8 | 0x80, (kind >> 7) as u8],
        };
        [&kind, &[data.len() as u8][..], data].concat()
    };
    let text = |text: &str| [numbers(&[text.len() as u32]), utf16(text)].concat();
    let sheets = record(0x9c, &[numbers(&[0, 1]), text("r"), text("A")].concat());
    let book = [sheets, record(0x90, &[]), record(0x84, &[])].concat();
    let mut sheet = [record(0x94, &[0; 16]), record(0x91, &[])].concat();
    for (row, column, value) in cells {
        sheet.extend(record(0, &numbers(&[*row])));
        sheet.extend(record(6, &[numbers(&[*column, 0]), text(value)].concat()));
    }
    sheet.extend([record(0x92, &[]), record(0x82, &[])].concat());
    zip(&[
        ("xl/workbook.bin", &book),
        ("xl/_rels/workbook.bin.rels", relationship("worksheet", "worksheets/a.bin").as_bytes()),
        ("xl/worksheets/a.bin", &sheet),
        (if shared.is_empty() { "unused" } else { "xl/sharedStrings.bin" }, shared),
    ])
}

/// An `.xls` workbook (MS-XLS): one stream of eight sectors in a compound file (MS-CFB).
pub fn xls(cells: &[Cell<'_>]) -> Vec<u8> {
    const NONE: u32 = u32::MAX;
    const END: u32 = u32::MAX - 1;
    let record =
        |kind: u32, data: &[u8]| [&numbers(&[kind | (data.len() as u32) << 16]), data].concat();
    let begin = |part: u32| record(0x809, &numbers(&[0x600 | part << 16, 0, 0, 0]));
    let list = record(0x85, &[37, 0, 0, 0, 0, 0, 1, 0, b'A']);
    let mut stream = [begin(5), list, record(0xa, &[]), begin(0x10)].concat();
    for (row, column, text) in cells {
        let place = numbers(&[row | column << 16, (text.len() as u32) << 16]);
        stream.extend(record(0x204, &[&place, &[0][..], text.as_bytes()].concat()));
    }
    stream.extend(record(0xa, &[]));
    let sized = |mut bytes: Vec<u8>, size, filler| {
        bytes.resize(size, filler);
        bytes
    };
    let entry = |name: &str, kind: u32, child, start, size| {
        let length = if name.is_empty() { 0 } else { 2 * name.len() as u32 + 2 };
        let links = numbers(&[length | kind << 16 | 1 << 24, NONE, NONE, child]);
        [sized(utf16(name), 64, 0), sized(links, 52, 0), numbers(&[start, size, 0])].concat()
    };
    let mark = [0xe011_cfd0, 0xe11a_b1a1, 0, 0, 0, 0, 0x3_003e, 0x9_fffe, 6, 0];
    let header = numbers(&[mark, [0, 1, 1, 0, 4096, END, 0, END, 0, 0]].concat());
    [
        sized(header, 512, 0xff),
        sized(numbers(&[END - 1, END, 3, 4, 5, 6, 7, 8, 9, END]), 512, 0xff),
        entry("Root Entry", 5, 1, END, 0),
        entry("Workbook", 2, NONE, 2, 4096),
        entry("", 0, NONE, 0, 0).repeat(2),
        sized(stream, 4096, 0),
    ]
    .concat()
}
