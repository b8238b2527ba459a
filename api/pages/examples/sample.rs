//! Writes a sample of every part of a document as HTML and PDF into a folder, to look at.

use std::path::PathBuf;

use permanence_pages::{Bar, Block, Document, Text, html, pdf};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let folder = PathBuf::from(std::env::args().nth(1).ok_or("name a folder")?);
    let mut document = Document {
        title: "Agenda of 25 March 2026".into(),
        footer: "Permanence panel, 25 March 2026. Confidential.".into(),
        blocks: Vec::new(),
    };
    document.heading(1, "Permanence panel").paragraph("25 March 2026, 13:30\nCommittee room 2");
    document.heading(2, "Agenda");
    let row = |time: &str, child: &str, papers: &str| {
        vec![time.into(), Text::bold(child), "Permanent fostering match".into(), papers.into()]
    };
    let papers = "Child chronology, updated single assessment, last statutory review minutes";
    let rows = (0..24).map(|hour| row(&format!("{hour:02}:30"), "Wren Finch\nCH-20417", papers));
    document.table(&["Time", "Child", "Request", "Papers"], rows.collect());
    document
        .heading(2, "Notes")
        .list(vec!["Apologies were received.".into(), "A second point.".into()]);
    document.heading(2, "Names and signs: نور مثال, ሰላም ምሳሌ");
    document.list(vec![
        "Arabic: عبد الله علاء مثال, 12 March 2026 (مُحَمَّد)".into(),
        "Urdu: ننھی چڑیا ٹہنی; Farsi: گل‌پری نمونه ۱۴۰۴; Pashto: ښکلې مرغۍ; Kurdish: ڕۆژین چۆلەکە"
            .into(),
        "Amharic and Tigrinya: ሰላም ምሳሌ፣ ቕድስቲ ኣብነት።".into(),
        "Signs: ✓ ✔ ✅ ✗ ❌ ☐ ☑ ☒ → ⇒ ↔ ➢ £ € ₹ ₦ ≤ ≥ ≠ − ± ½ ⅓ ² • ◦ ▪ ● ★ ⚠ ☎ ① “so” – ™ №"
            .into(),
        "Without a font: 王芳".into(),
    ]);
    let words = "أريد أن أبقى مع أختي (وعمرها 12 سنة) في البيت نفسه، وأن أرى جدتي كل أسبوع";
    document.paragraph(format!(
        "The child was asked where she would like to live, and wrote: {words}. 3 people read it."
    ));
    let bar = |label: &str, count| Bar { label: label.into(), count };
    let bars = vec![bar("Approved", Some(12)), bar("Deferred", Some(5)), bar("Refused", None)];
    document.blocks.push(Block::Chart { title: "Decisions".into(), bars });
    std::fs::write(folder.join("sample.html"), html(&document))?;
    std::fs::write(folder.join("sample.pdf"), pdf(&document)?)?;
    Ok(())
}
