//! PDF files as other programs write them, and what poppler reads in one.

use std::process::Command;

/// A PDF file of these objects, numbered from 1. The first is the catalogue.
pub fn of_objects(objects: &[&str]) -> Vec<u8> {
    let (mut file, mut index) = (String::from("%PDF-1.7\n"), String::new());
    for (object, number) in objects.iter().zip(1..) {
        index += &format!("{:010} 00000 n \n", file.len());
        file += &format!("{number} 0 obj\n{object}\nendobj\n");
    }
    let (size, start) = (objects.len() + 1, file.len());
    file += &format!("xref\n0 {size}\n0000000000 65535 f \n{index}");
    file += &format!("trailer\n<</Size {size}/Root 1 0 R>>\nstartxref\n{start}\n%%EOF\n");
    file.into_bytes()
}

pub fn stream(members: &str, content: &str) -> String {
    format!("<<{members}/Length {}>>\nstream\n{content}\nendstream", content.len())
}

pub const FONTS: &str = "<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>";

pub fn saying(text: &str) -> String {
    format!("BT /F 12 Tf 20 20 Td ({text}) Tj ET")
}

/// One page with a text. The page has these further members.
pub fn paper(text: &str, members: &str) -> Vec<u8> {
    of_objects(&[
        "<</Type/Catalog/Pages 2 0 R>>",
        "<</Type/Pages/Count 1/Kids[3 0 R]>>",
        &format!(
            "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Resources{FONTS}/Contents 4 0 R{members}>>"
        ),
        &stream("", &saying(text)),
    ])
}

/// What a program of poppler prints about a file, in which it must find no fault.
pub fn read(program: &str, options: &[&str], pdf: &[u8]) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, pdf).unwrap();
    let mut command = Command::new(program);
    command.args(options).arg(file.path()).args((program == "pdftotext").then_some("-"));
    let output = command.output().expect("poppler is installed: run .ci/tools");
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    assert!(output.status.success(), "{program}: {}", output.status);
    String::from_utf8(output.stdout).unwrap()
}

/// The text of each page, with single spaces between its words.
pub fn pages(pdf: &[u8]) -> Vec<String> {
    let words = |page: &str| page.split_whitespace().collect::<Vec<_>>().join(" ");
    read("pdftotext", &["-layout"], pdf).split_terminator('\u{c}').map(words).collect()
}
