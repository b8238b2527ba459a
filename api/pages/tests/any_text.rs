//! Every text can be printed as PDF, and read from the file again.

#![allow(clippy::unwrap_used)]

use std::io::Write as _;
use std::process::{Command, Stdio};

use permanence_pages::{Document, Text, pdf_file};
use proptest::prelude::*;

const NAMES: [&str; 10] = [
    "Zoë Żółć Nguyễn Ɗanɛ",
    "عبد الله علاء مثال",
    "ننھی چڑیا ٹہنی",
    "مُحَمَّد مِثَال",
    "لالا الأمل",
    "گل\u{200C}پری نمونه",
    "ښکلې مرغۍ",
    "ڕۆژین چۆلەکە",
    "ሰላም ምሳሌ",
    "ቕድስቲ ኣብነት",
];

/// A document with a text in every place.
fn everywhere(text: &str) -> Document {
    let mut document = Document { title: text.into(), footer: text.into(), blocks: Vec::new() };
    document.heading(1, text).paragraph(text).list(vec![text.into()]);
    document.table(&[text, "Date"], vec![vec![Text::bold(text), text.into()]]);
    document
}

/// What `pdftotext` reads from a paragraph, without its own marks of direction.
fn extracted(text: &str) -> String {
    let file = pdf_file(Document::default().paragraph(text)).unwrap();
    let mut command = Command::new("pdftotext");
    command.args(["-", "-"]).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut reader = command.spawn().unwrap();
    reader.stdin.take().unwrap().write_all(&file.bytes).unwrap();
    let read = String::from_utf8(reader.wait_with_output().unwrap().stdout).unwrap();
    read.replace(['\u{202A}', '\u{202B}', '\u{202C}'], "")
}

#[test]
fn names_and_common_signs_have_a_font() {
    let signs = "✓✔✅✗✘❌☐☑☒ ←↑→↓↔⇒➔➢ £€¥₹₦₺ ≤≥≠≈−±×÷√∞½⅓²° •◦▪■●○★⚠☎① “”‘’–—…™©§†";
    for text in NAMES.into_iter().chain([signs, "\u{F0B7} A bullet from Word"]) {
        assert_eq!(pdf_file(&everywhere(text)).unwrap().unprintable, 0, "{text}");
    }
}

#[test]
#[ignore = "needs pdftotext: run ./test --all"]
fn a_name_is_read_from_the_file_as_it_was_typed_and_before_its_date() {
    for name in NAMES {
        let read = extracted(&format!("The panel heard about {name} 12 days ago."));
        let after = read.split_once(name).map(|(_, after)| after.trim_start());
        assert!(after.is_some_and(|after| after.starts_with("12 days ago.")), "{name}: {read}");
        assert!(!read.contains("could not be printed"), "{read}");
    }
}

#[test]
#[ignore = "needs pdftotext: run ./test --all"]
fn a_right_to_left_text_begins_on_its_first_line() {
    let read = extracted(&format!("بداية {}نهاية", "كلمة ".repeat(60)));
    let lines: Vec<&str> = read.lines().filter(|line| line.contains("كلمة")).collect();
    assert!(lines.len() > 1 && lines.first().unwrap().starts_with("بداية"), "{read}");
    assert!(lines.last().unwrap().ends_with("نهاية"), "{read}");
}

#[test]
#[ignore = "needs pdftotext: run ./test --all"]
fn a_character_without_a_font_is_marked_counted_and_explained() {
    assert_eq!(pdf_file(&everywhere("王芳 王")).unwrap().unprintable, 2);
    let read = extracted("Wren 王芳 Finch");
    assert!(read.contains("Wren \u{FFFD}\u{FFFD} Finch"), "{read}");
    assert!(read.contains("could not be printed"), "{read}");
}

#[test]
fn odd_and_very_long_words_are_printed() {
    let odd = [
        "\0",
        "\u{FEFF}",
        "\u{200D}",
        "\u{301}",
        "\u{E000}",
        "\u{FFFE}",
        "\u{202E}a",
        "ل\u{200D}ا",
    ];
    let long = ["لا", "ሰ", "\u{301}", "\u{64E}", "ا(", "王"].map(|part| part.repeat(600));
    for text in odd.into_iter().chain(long.iter().map(String::as_str)) {
        assert!(pdf_file(&everywhere(text)).is_ok(), "{text:?}");
    }
}

#[test]
fn every_character_is_printed_or_marked() {
    let all = ('\0'..='\u{2FFF}').chain('\u{FB00}'..='\u{FFFF}');
    let text: String = all.collect();
    assert!(pdf_file(Document::default().paragraph(text)).is_ok());
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn any_mixture_is_printed(
        text in "([\\x00-\\x7F]|[ ()1]|[\u{300}-\u{36F}]|[\u{600}-\u{6FF}]{1,4}|[\u{1200}-\u{137F}]|[\u{2000}-\u{206F}]|.){0,40}",
    ) {
        prop_assert_eq!(pdf_file(&everywhere(&text)).err(), None);
    }
}
